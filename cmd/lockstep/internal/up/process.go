package up

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/lockstepdb/lockstep/internal/lib/process"
)

// nodeLogBytesMax is the size above which a node's log file is rotated when the node starts. One
// old file is kept.
const nodeLogBytesMax = 64 << 20

// logName returns the path of the file that receives a node's stdout and stderr.
func logName(dir string) string { return filepath.Join(dir, "node.log") }

// logLinkName returns the path of a hard link to a node's log, outside of the node's directory. It
// keeps the log, which the node has open, if that directory is deleted.
func logLinkName(dir string) string {
	return filepath.Join(filepath.Dir(dir), "."+filepath.Base(dir)+".log")
}

// restoreLog gives a node's log its name again if that was deleted. Without hard links, the log
// begins again at the node's next start.
func restoreLog(dir string) { _ = os.Link(logLinkName(dir), logName(dir)) }

// startNodeProcess starts a node as a child process that exits when this process does.
func startNodeProcess(binary string, args, environ []string, dir string) (*process.Process, error) {
	log, err := openLog(dir)
	if err != nil {
		return nil, err
	}
	c := exec.Command(binary, append(args, "--exit-with-parent-fd", strconv.Itoa(process.ParentFD))...)
	c.Env, c.Stdout, c.Stderr = environ, log.File, log.File
	return process.Start(c, log, process.OnThread)
}

func openLog(dir string) (*process.Log, error) {
	if err := os.MkdirAll(dir, dirMode); err != nil {
		return nil, err
	}
	name := logName(dir)
	if s, err := os.Stat(name); err == nil && s.Size() > nodeLogBytesMax {
		if err := os.Rename(name, name+".1"); err != nil {
			return nil, err
		}
	}
	log, err := process.OpenLog(name, fileMode)
	if err == nil {
		_ = os.Remove(logLinkName(dir))
		_ = os.Link(name, logLinkName(dir)) // see restoreLog
	}
	return log, err
}

// isPermanentFailure reports whether a node's exit code means that a restart would fail in the same
// way.
func isPermanentFailure(e process.ExitStatus) bool {
	return e.Code == int(exit.Usage) || e.Code == int(exit.BadData)
}

// describeExit describes how a node's process has exited.
func describeExit(e process.ExitStatus) string {
	switch {
	case e.Err != nil:
		return e.Err.Error()
	case e.Signal != 0:
		return fmt.Sprintf("killed by signal %d (%s)", int(e.Signal), e.Signal)
	case e.Code != 0 && e.LastLine != "":
		return fmt.Sprintf("exited with code %d: %s", e.Code, strings.TrimPrefix(e.LastLine, "lockstep: "))
	}
	return fmt.Sprintf("exited with code %d", e.Code)
}
