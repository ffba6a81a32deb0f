package bugs

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// Mutants is a lockstep binary that contains many bugs, each inactive until an environment variable
// selects it. Building it takes about as long as building a single bug.
type Mutants struct {
	dir         string
	numbers     map[string]int
	unmergeable map[string]error // the bugs that need their own binary, with the reasons
}

// Mutant is a binary together with the environment that activates one bug in it.
type Mutant struct {
	Binary string
	Env    []string
}

// Healthy returns the binary with no bug active.
func (w *Mutants) Healthy() Mutant { return w.mutant(0) }

func (w *Mutants) mutant(number int) Mutant {
	return Mutant{filepath.Join(w.dir, binaryName), []string{plantedVariable + "=" + strconv.Itoa(number)}}
}

// Activate returns a binary with bug b active. If b could not be merged, it builds a new binary.
func (w *Mutants) Activate(ctx context.Context, b *Bug) (Mutant, error) {
	if number, ok := w.numbers[b.Name]; ok {
		return w.mutant(number), nil
	}
	dir, err := os.MkdirTemp(w.dir, b.Name)
	if err != nil {
		return Mutant{}, err
	}
	binary, err := Build(ctx, *b, dir)
	return Mutant{Binary: binary}, err
}

// NewMutants returns Mutants without a shared binary, so Activate builds one for each bug in dir.
// Such a binary needs no environment variable.
func NewMutants(dir string) *Mutants {
	return &Mutants{dir: dir, numbers: map[string]int{}, unmergeable: map[string]error{}}
}

// BuildBank is BuildMutants for Bank and HostBugs. Use it even for a single one of these bugs:
// all its callers compile the same sources, so Go's build cache serves all except the first.
func BuildBank(ctx context.Context, dir string) (*Mutants, error) {
	return BuildMutants(ctx, slices.Concat(Bank(), HostBugs()), dir)
}

// BuildMutants builds one binary that contains many bugs. dir must be an empty directory, which
// receives the binary and the go command's inputs.
func BuildMutants(ctx context.Context, bugs []Bug, dir string) (*Mutants, error) {
	root, err := Root(ctx)
	if err != nil {
		return nil, err
	}
	if dir, err = filepath.Abs(dir); err != nil {
		return nil, err
	}
	raft, err := raftDir(ctx, root)
	if err != nil {
		return nil, err
	}
	w := NewMutants(dir)
	own, engine, err := w.merge(bugs, root, raft)
	if err != nil {
		return nil, err
	}
	overlay, err := writeOverlay(own, root, dir)
	if err != nil {
		return nil, err
	}
	modfile, err := writeModfile(ctx, engine, root, raft, dir)
	if err != nil {
		return nil, err
	}
	_, err = runGo(ctx, root, "build", "-buildvcs=false", "-o", w.Healthy().Binary, "-overlay", overlay,
		"-modfile", modfile, "./cmd/lockstep")
	return w, err
}

// BuildTests is BuildMutants for the test binary of the package in the directory pkg. The bugs must
// be mergeable, and edit only files below root, the directory of this project.
func BuildTests(ctx context.Context, bugs []Bug, root, pkg, dir string) (*Mutants, error) {
	w := NewMutants(dir)
	own, _, err := w.merge(bugs, root, "")
	if err := cmp.Or(err, errors.Join(slices.Collect(maps.Values(w.unmergeable))...)); err != nil {
		return nil, err
	}
	overlay, err := writeOverlay(own, root, dir)
	if err == nil {
		_, err = runGo(ctx, pkg, "test", "-c", "-vet=off", "-o", w.Healthy().Binary, "-overlay", overlay)
	}
	return w, err
}

// merge returns the source files with all bugs merged in, by file name. The result named own holds
// the project's files, and engine those of the raft library. root and raft are the directories of
// the two modules. If a bug cannot be merged, merge starts again without that bug.
func (w *Mutants) merge(bugs []Bug, root, raft string) (own, engine map[string]string, err error) {
again:
	for {
		files := map[string]*mutantMerger{} // the names of raft's files start with raftModule
		for i := range bugs {
			b := &bugs[i]
			if w.unmergeable[b.Name] != nil {
				continue
			}
			versions, err := b.fileEdits(root, raft)
			if err != nil {
				return nil, nil, fmt.Errorf("%s: %w", b.Name, err)
			}
			for file, v := range versions {
				if files[file] == nil {
					if files[file], err = newMutantMerger(v.before); err != nil {
						return nil, nil, err
					}
				}
				if err := files[file].add(i+1, v.after); err != nil {
					w.unmergeable[b.Name] = fmt.Errorf("%s: %w", file, err)
					continue again
				}
			}
			w.numbers[b.Name] = i + 1
		}
		own, engine = map[string]string{}, map[string]string{}
		for file, f := range files {
			texts := own
			if inside, ok := strings.CutPrefix(file, raftModule+"/"); ok {
				texts, file = engine, inside
			}
			texts[file] = f.text()
			texts[path.Join(path.Dir(file), "planted.go")] = selectorFile(f.original.file.Name.Name)
		}
		return own, engine, nil
	}
}

// fileEdit is a file's text without and with a bug.
type fileEdit struct{ before, after string }

// fileEdits returns the files of the project and of raft that a bug changes. root and raft are the
// directories of the two modules.
func (b *Bug) fileEdits(root, raft string) (map[string]fileEdit, error) {
	all := map[string]fileEdit{}
	for _, from := range []struct {
		dir, prefix string
		edited      func(string) (map[string]string, error)
	}{{root, "", b.editedFiles}, {raft, raftModule + "/", b.editedRaftFiles}} {
		texts, err := from.edited(from.dir)
		if err != nil {
			return nil, err
		}
		for file, text := range texts {
			before, err := os.ReadFile(filepath.Join(from.dir, filepath.FromSlash(file)))
			if err != nil {
				return nil, err
			}
			all[from.prefix+file] = fileEdit{string(before), text}
		}
	}
	return all, nil
}
