package check

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"strings"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/linearizability/report"
)

// output is the files that are written: one page for one history, or a folder with a page each and an index; and JUnit.
type output struct {
	file      string // one page
	dir       string // or a folder
	junitFile string
	taken     map[string]bool
	standard  io.Writer // of a report whose file is "-"
}

// Standard stands for standard input or output where a file is named.
const Standard = "-"

// newOutput prepares the places, so that a long check does not end with a report that can't be written. A folder of pages is meant when there
// are several histories, or the path is one or ends like one.
func newOutput(s *Settings) (*output, error) {
	out := &output{junitFile: s.JUnit, taken: map[string]bool{"index.html": true}, standard: s.Reports}
	if s.HTML == Standard {
		out.file = Standard
	} else if s.HTML != "" {
		at, err := os.Stat(s.HTML)
		folder := err == nil && at.IsDir() || strings.HasSuffix(s.HTML, "/")
		switch {
		case len(s.Files) > 1 && !folder && (err == nil || strings.HasSuffix(s.HTML, ".html")):
			return nil, exit.New(exit.Usage, "name a directory for their reports", "--html %s is a file, and there are %d histories", s.HTML, len(s.Files))
		case len(s.Files) > 1 || folder:
			out.dir = s.HTML
		default:
			out.file = s.HTML
		}
	}
	return out, out.prepare()
}

// prepare makes the folders and tries the files.
func (o *output) prepare() error {
	if o.dir != "" {
		if err := os.MkdirAll(o.dir, 0o755); err != nil {
			return unwritable(err)
		}
	}
	for _, file := range []string{o.file, o.junitFile} {
		if file == "" || file == Standard {
			continue
		}
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			return unwritable(err)
		}
		if found, err := os.Stat(file); err == nil && !found.IsDir() && !found.Mode().IsRegular() {
			continue // who reads a pipe would take this for the end of the report
		}
		f, err := os.OpenFile(file, os.O_WRONLY|os.O_CREATE, 0o644)
		if err != nil {
			return unwritable(err)
		}
		f.Close()
	}
	return nil
}

func unwritable(err error) error {
	return exit.Wrap(exit.Usage, "name another place for the report", err)
}

// page writes the page of one history.
func (o *output) page(c *checked) error {
	path := o.file
	if o.dir != "" {
		c.page = o.name(c.name)
		path = filepath.Join(o.dir, c.page)
	}
	if c.err != nil {
		c.page = ""
		return nil
	}
	if path == "" {
		return nil
	}
	var b bytes.Buffer
	if err := report.HTML(&b, c.Checked); err != nil {
		return err
	}
	return o.write(path, b.Bytes())
}

func (o *output) write(path string, b []byte) error {
	var err error
	if path == Standard {
		_, err = o.standard.Write(b)
	} else {
		err = os.WriteFile(path, b, 0o644)
	}
	return exit.Wrap(exit.BadData, "the report is incomplete", err)
}

// name returns a page's file name, which no other page has.
func (o *output) name(file string) string {
	clean := strings.Trim(strings.Map(func(r rune) rune {
		if r == '/' || r == '\\' || r == ':' || r == ' ' {
			return '-'
		}
		return r
	}, filepath.ToSlash(file)), "-.")
	name := clean + ".html"
	for i := 2; o.taken[name]; i++ {
		name = fmt.Sprintf("%s-%d.html", clean, i)
	}
	o.taken[name] = true
	return name
}

// junit writes the file for build servers.
func (o *output) junit(all []report.Checked) error {
	if o.junitFile == "" {
		return nil
	}
	var b bytes.Buffer
	if err := report.JUnit(&b, all); err != nil {
		return err
	}
	return o.write(o.junitFile, b.Bytes())
}
