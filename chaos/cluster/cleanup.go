package cluster

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"time"
)

// manifestName is the file in a run's directory that lists what must be cleaned up if the harness
// dies.
const manifestName = "running.json"

const (
	// exitTimeout bounds the wait for a killed process group to disappear.
	exitTimeout      = 5 * time.Second
	exitPollInterval = 10 * time.Millisecond
)

// cleanupManifest lists the processes, mounts and directories that would be leaked if the harness
// died now. It is kept in a file, from which Sweep cleans up after such a run.
type cleanupManifest struct {
	Harness   processID   `json:"harness"`
	Processes []processID `json:"processes"`
	Mounts    []mount     `json:"mounts"`
	// Dirs are the directories to remove.
	Dirs []string `json:"dirs"`
}

// processID identifies a process by its PID and start time, which is unique even if PIDs are
// reused. A process group is identified by its leader.
type processID struct {
	PID     int    `json:"pid"`
	Started string `json:"started"`
}

// mount is a tmpfs that the harness has mounted.
type mount struct {
	Dir string `json:"dir"`
}

func newProcessID(pid int) processID { return processID{PID: pid, Started: startTime(pid)} }

// isAlive reports whether this process, and not just another with its PID, still exists.
func (m processID) isAlive() bool {
	return m.PID > 1 && m.Started != "" && startTime(m.PID) == m.Started
}

// harnessVariable is an environment variable that marks a node's process and its children with the
// harness that started them.
const harnessVariable = "CHAOS_HARNESS"

func (m processID) environEntry() string {
	return fmt.Sprintf("%s=%d@%s", harnessVariable, m.PID, m.Started)
}

// write atomically replaces the manifest in a run's directory.
func (l *cleanupManifest) write(dir string) error {
	text, err := json.MarshalIndent(l, "", "  ")
	if err != nil {
		return err
	}
	name := filepath.Join(dir, manifestName)
	if err := os.WriteFile(name+".tmp", text, 0o644); err != nil {
		return err
	}
	return os.Rename(name+".tmp", name)
}

// Sweep cleans up after earlier runs whose harness died. Each run is a subdirectory of dir. Runs
// whose harness is still alive are skipped. Sweep returns a description of each action.
func Sweep(dir string) (did []string, err error) {
	files, err := filepath.Glob(filepath.Join(dir, "*", manifestName))
	if err != nil {
		return nil, err
	}
	seen := map[string]bool{}
	for _, name := range files {
		real, e := filepath.EvalSymlinks(name)
		if e != nil || seen[real] {
			continue // a symbolic link to a run that was already handled
		}
		seen[real] = true
		done, e := sweepRun(real)
		did, err = append(did, done...), errors.Join(err, e)
	}
	return did, err
}

func sweepRun(name string) (did []string, err error) {
	text, err := os.ReadFile(name)
	if err != nil {
		return nil, err
	}
	var l cleanupManifest
	if err := json.Unmarshal(text, &l); err != nil {
		return nil, fmt.Errorf("%s: %w", name, err)
	}
	if l.Harness.isAlive() {
		return nil, nil
	}
	did, err = l.clean(filepath.Dir(name))
	if err != nil {
		return did, err
	}
	return did, os.Remove(name)
}

// clean kills the processes, unmounts the file systems, and then removes the directories. As a
// safeguard, it removes only directories directly within dir.
func (l *cleanupManifest) clean(dir string) (did []string, err error) {
	for _, p := range l.Processes {
		if !l.isGroupAlive(p) {
			continue
		}
		if e := syscall.Kill(-p.PID, syscall.SIGKILL); e != nil && !errors.Is(e, syscall.ESRCH) {
			err = errors.Join(err, fmt.Errorf("kill process group %d: %w", p.PID, e))
			continue
		}
		l.awaitExit(p)
		did = append(did, fmt.Sprintf("killed process group %d", p.PID))
	}
	for _, m := range l.Mounts {
		if e := unmount(m.Dir); e == nil {
			did = append(did, "unmounted "+m.Dir)
		} else if !errors.Is(e, syscall.EINVAL) && !errors.Is(e, os.ErrNotExist) {
			// EINVAL and ErrNotExist are ignored, because they only mean that the directory is not
			// mounted.
			err = errors.Join(err, e)
		}
	}
	for _, d := range l.Dirs {
		if filepath.Dir(d) != dir {
			continue
		}
		if _, e := os.Stat(d); e == nil {
			did = append(did, "removed "+d)
			err = errors.Join(err, os.RemoveAll(d))
		}
	}
	return did, err
}

// isGroupAlive reports whether any process of a node's process group is running. If a script starts
// the node, the script dies with the harness, but its children keep running. They are recognized by
// the environment variable that the harness gave them, because the ID of a dead group may have been
// reused by an unrelated group.
func (l *cleanupManifest) isGroupAlive(leader processID) bool {
	return leader.isAlive() || leader.PID > 1 && groupHasEnviron(leader.PID, l.Harness.environEntry())
}

func (l *cleanupManifest) awaitExit(leader processID) {
	for end := time.Now().Add(exitTimeout); l.isGroupAlive(leader) && time.Now().Before(end); {
		time.Sleep(exitPollInterval)
	}
}
