package bugs

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
)

// Build builds a lockstep binary with one bug and returns its path. dir must be an empty directory,
// which receives the binary and the go command's inputs. If the build fails, the error holds the
// compiler's output.
func Build(ctx context.Context, b Bug, dir string) (binary string, err error) {
	root, err := Root(ctx)
	if err != nil {
		return "", err
	}
	if dir, err = filepath.Abs(dir); err != nil {
		return "", err
	}
	binary = filepath.Join(dir, binaryName)
	args := []string{"build", "-buildvcs=false", "-o", binary}
	if len(b.Edits) > 0 {
		texts, err := b.editedFiles(root)
		if err != nil {
			return "", fmt.Errorf("%s: %w", b.Name, err)
		}
		overlay, err := writeOverlay(texts, root, dir)
		if err != nil {
			return "", err
		}
		args = append(args, "-overlay", overlay)
	}
	if len(b.Raft) > 0 {
		raft, err := raftDir(ctx, root)
		if err != nil {
			return "", err
		}
		texts, err := b.editedRaftFiles(raft)
		if err != nil {
			return "", fmt.Errorf("%s: %w", b.Name, err)
		}
		modfile, err := writeModfile(ctx, texts, root, raft, dir)
		if err != nil {
			return "", err
		}
		args = append(args, "-modfile", modfile)
	}
	if _, err := runGo(ctx, root, append(args, "./cmd/lockstep")...); err != nil {
		return "", fmt.Errorf("%s: %w", b.Name, err)
	}
	return binary, nil
}

const binaryName = "lockstep"

// Root returns the root directory of this module. Planting bugs requires the sources.
func Root(ctx context.Context) (string, error) {
	name, err := runGo(ctx, "", "env", "GOMOD")
	if err != nil {
		return "", err
	}
	if name == "" || name == os.DevNull {
		return "", fmt.Errorf("this is outside of the module's sources")
	}
	return filepath.Dir(name), nil
}

// runGo runs the go command and returns its trimmed output.
func runGo(ctx context.Context, dir string, args ...string) (string, error) {
	c := exec.CommandContext(ctx, "go", args...)
	c.Dir = dir
	var errs strings.Builder
	c.Stderr = &errs
	out, err := c.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w\n%s", args[0], err, errs.String())
	}
	return strings.TrimSpace(string(out)), nil
}

// editedFiles returns the edited text of each project file that the bug changes, by file name.
func (b *Bug) editedFiles(root string) (map[string]string, error) {
	texts := map[string]string{}
	for i := range b.Edits {
		e := &b.Edits[i]
		text, known := texts[e.File]
		if !known {
			source, err := os.ReadFile(filepath.Join(root, filepath.FromSlash(e.File)))
			if err != nil {
				return nil, err
			}
			text = string(source)
		}
		text, err := e.apply(text)
		if err != nil {
			return nil, err
		}
		texts[e.File] = text
	}
	return texts, nil
}

// writeOverlay writes the edited files to dir, and returns the -overlay file that substitutes them
// for the originals. texts holds their contents, by path relative to root.
func writeOverlay(texts map[string]string, root, dir string) (string, error) {
	replace := map[string]string{}
	for file, text := range texts {
		aside := filepath.Join(dir, strings.ReplaceAll(file, "/", "_"))
		if err := os.WriteFile(aside, []byte(text), 0o644); err != nil {
			return "", err
		}
		replace[filepath.Join(root, filepath.FromSlash(file))] = aside
	}
	return writeJSON(filepath.Join(dir, "overlay.json"), map[string]any{"Replace": replace})
}

func writeJSON(name string, v any) (string, error) {
	text, err := json.MarshalIndent(v, "", "  ")
	if err != nil {
		return "", err
	}
	return name, os.WriteFile(name, append(text, '\n'), 0o644)
}

// raftDir returns the directory of the raft module in the module cache.
func raftDir(ctx context.Context, root string) (string, error) {
	return runGo(ctx, root, "list", "-m", "-f", "{{.Dir}}", raftModule)
}

// writeModfile copies the raft module into dir, with edited files. The parameter from is the
// module's directory, and texts holds the edited contents by file name. It returns a file for go's
// -modfile flag, based on the go.mod in root, that selects this copy.
func writeModfile(ctx context.Context, texts map[string]string, root, from, dir string) (string, error) {
	raft, name := filepath.Join(dir, "raft"), filepath.Join(dir, "go.mod")
	if err := copyRaft(from, raft); err != nil {
		return "", err
	}
	for file, text := range texts {
		if err := os.WriteFile(filepath.Join(raft, filepath.FromSlash(file)), []byte(text), 0o644); err != nil {
			return "", err
		}
	}
	for _, file := range []string{"go.mod", "go.sum"} {
		text, err := os.ReadFile(filepath.Join(root, file))
		if err != nil {
			return "", err
		}
		if err := os.WriteFile(filepath.Join(dir, file), text, 0o644); err != nil {
			return "", err
		}
	}
	_, err := runGo(ctx, root, "mod", "edit", "-replace", raftModule+"="+raft, name)
	return name, err
}
