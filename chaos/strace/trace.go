package strace

import (
	"bufio"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
)

// lineBytesMax bounds a line of a trace; strace cuts strings at 4,096 bytes, each of them written with up to 4.
const lineBytesMax = 1 << 20

// call is one system call. Times are microseconds since the epoch.
type call struct {
	name       string
	fd         int
	begin, end int64
	result     string
	keys       []string // the traced keys in its data: a node that is behind writes several entries at once
	answer     bool     // it sends the HTTP answer 201
}

// trace is what counts of a node's calls.
type trace struct {
	writes  map[string][]call // pwrite64 and the like, by the key in their data
	syncs   []call
	answers []call
}

var (
	lineForm = regexp.MustCompile(`^(\d+)\.(\d{6}) (\w+)\((\d+)[,)](.*)$`)
	tailForm = regexp.MustCompile(` = (-?\w+).*<(\d+)\.(\d{6})>$`)
	keyForm  = regexp.MustCompile(`traced-key-\d{4}`)
)

// readTrace reads all files whose names begin with a prefix.
func readTrace(prefix string) (trace, error) {
	t := trace{writes: map[string][]call{}}
	names, err := filepath.Glob(prefix + ".*")
	if err == nil && len(names) == 0 {
		err = fmt.Errorf("strace has left no %s.*", prefix)
	}
	for _, name := range names {
		if err := t.read(name); err != nil {
			return t, err
		}
	}
	return t, err
}

func (t *trace) read(name string) error {
	f, err := os.Open(name)
	if err != nil {
		return err
	}
	defer f.Close()
	lines := bufio.NewScanner(f)
	lines.Buffer(nil, lineBytesMax)
	for lines.Scan() {
		if c, ok := parseCall(lines.Text()); ok {
			t.add(c)
		}
	}
	return lines.Err()
}

func (t *trace) add(c call) {
	switch {
	case c.name == "fdatasync" || c.name == "fsync":
		t.syncs = append(t.syncs, c)
	case c.answer:
		t.answers = append(t.answers, c)
	case strings.HasPrefix(c.name, "pwrite"):
		for _, key := range c.keys {
			t.writes[key] = append(t.writes[key], c)
		}
	}
}

// parseCall reads a line like: 1700000000.123456 fdatasync(9) = 0 <0.000321>
func parseCall(line string) (call, bool) {
	head := lineForm.FindStringSubmatch(line)
	tail := tailForm.FindStringSubmatch(line)
	if head == nil || tail == nil {
		return call{}, false
	}
	fd, err := strconv.Atoi(head[4])
	if err != nil {
		return call{}, false
	}
	begin := micros(head[1], head[2])
	return call{
		name: head[3], fd: fd, begin: begin, end: begin + micros(tail[2], tail[3]), result: tail[1],
		keys: keyForm.FindAllString(head[5], -1), answer: strings.Contains(head[5], `"HTTP/1.1 201 `),
	}, true
}

func micros(seconds, fraction string) int64 {
	s, _ := strconv.ParseInt(seconds, 10, 64) // digits, by the expression
	f, _ := strconv.ParseInt(fraction, 10, 64)
	return s*1_000_000 + f
}

// synced is when the key's entry was durable on the node: the end of the first good sync of the file that began after the
// write had ended. 0: never.
func (t *trace) synced(key string) int64 {
	best := int64(0)
	for _, w := range t.writes[key] {
		for _, s := range t.syncs {
			if s.fd == w.fd && s.begin >= w.end && s.result == "0" && (best == 0 || s.end < best) {
				best = s.end
			}
		}
	}
	return best
}
