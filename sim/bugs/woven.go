package bugs

import (
	"context"
	"fmt"
	"os"
	"path"
	"path/filepath"
	"strconv"
	"strings"
)

// Woven is a binary of lockstep that holds many bugs, each asleep until the environment names it. Building it takes about as long as building one
// of them alone.
type Woven struct {
	dir     string
	numbers map[string]int
	apart   map[string]error // bugs that need a binary of their own, with the reasons
}

// Victim is a binary that has one bug, if it runs in that environment.
type Victim struct {
	Binary string
	Env    []string
}

// Healthy has none.
func (w *Woven) Healthy() Victim { return w.victim(0) }

func (w *Woven) victim(number int) Victim {
	return Victim{filepath.Join(w.dir, binaryName), []string{plantedVariable + "=" + strconv.Itoa(number)}}
}

// Wake returns the binary with a bug of the bank.
func (w *Woven) Wake(ctx context.Context, b *Bug) (Victim, error) {
	if number, ok := w.numbers[b.Name]; ok {
		return w.victim(number), nil
	}
	dir, err := os.MkdirTemp(w.dir, b.Name)
	if err != nil {
		return Victim{}, err
	}
	binary, err := Build(ctx, *b, dir)
	return Victim{Binary: binary}, err
}

func newWoven(dir string) *Woven {
	return &Woven{dir: dir, numbers: map[string]int{}, apart: map[string]error{}}
}

// BuildMutants makes one binary of many bugs. dir is an empty folder for it and for what the go command needs.
func BuildMutants(ctx context.Context, bank []Bug, dir string) (*Woven, error) {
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
	w := newWoven(dir)
	own, engine, err := w.weave(bank, root, raft)
	if err != nil {
		return nil, err
	}
	overlay, err := overlay(own, root, dir)
	if err != nil {
		return nil, err
	}
	modfile, err := modfile(ctx, engine, root, raft, dir)
	if err != nil {
		return nil, err
	}
	_, err = run(ctx, root, "build", "-buildvcs=false", "-o", w.Healthy().Binary, "-overlay", overlay, "-modfile", modfile, "./cmd/lockstep")
	return w, err
}

// weave returns the woven files of the project and of raft, by name. It begins again without a bug that can't be woven in.
func (w *Woven) weave(bank []Bug, root, raft string) (own, engine map[string]string, err error) {
again:
	for {
		files := map[string]*weaver{} // raft's begin with raftModule
		for i := range bank {
			b := &bank[i]
			if w.apart[b.Name] != nil {
				continue
			}
			versions, err := b.versions(root, raft)
			if err != nil {
				return nil, nil, fmt.Errorf("%s: %w", b.Name, err)
			}
			for file, v := range versions {
				if files[file] == nil {
					if files[file], err = newWeaver(v.before); err != nil {
						return nil, nil, err
					}
				}
				if err := files[file].add(i+1, v.after); err != nil {
					w.apart[b.Name] = fmt.Errorf("%s: %w", file, err)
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
			texts[path.Join(path.Dir(file), "planted.go")] = planted(f.whole.file.Name.Name)
		}
		return own, engine, nil
	}
}

type version struct{ before, after string }

// versions are the files that a bug edits, of the project and of raft.
func (b *Bug) versions(root, raft string) (map[string]version, error) {
	all := map[string]version{}
	for _, from := range []struct {
		dir, prefix string
		edited      func(string) (map[string]string, error)
	}{{root, "", b.edited}, {raft, raftModule + "/", b.raftEdited}} {
		texts, err := from.edited(from.dir)
		if err != nil {
			return nil, err
		}
		for file, text := range texts {
			before, err := os.ReadFile(filepath.Join(from.dir, filepath.FromSlash(file)))
			if err != nil {
				return nil, err
			}
			all[from.prefix+file] = version{string(before), text}
		}
	}
	return all, nil
}
