package vfs

import (
	"fmt"
	"io"
	"io/fs"
	"path"
	"sort"
	"sync"
	"syscall"
)

// Mem is an in-memory file system for tests. It tracks which contents and names are synced, injects
// errors (SetHook), and simulates power loss (Crash), which also releases all locks. It starts with
// the directories "." and "/".
type Mem struct {
	mu         sync.Mutex
	dirs       map[string]*memDir
	locks      map[string]bool
	hook       func(Op) error
	calls      int
	capacity   int64 // in bytes; 0: no limit
	fate       Fate
	lastLookup pathLookup
}

// pathLookup caches the directory and base name of a path. Removing a directory clears it.
type pathLookup struct {
	name, leaf string
	dir        *memDir
}

// memDir is a directory. names is what a running process sees, durable is what certainly survives a
// crash, and pending lists the changes from durable to names.
type memDir struct {
	names   map[string]*inode
	durable map[string]*inode
	pending []dirChange
}

// dirChange is an unsynced change to a directory. A crash keeps all of its entries or none.
type dirChange struct {
	entries []dirEntry
	move    *move // set in both halves of a rename between directories
}

// move is a rename between two directories. A crash keeps both halves or neither, and both once
// either directory has been synced.
type move struct{ synced bool }

// dirEntry binds a name to an inode. A nil inode removes the name.
type dirEntry struct {
	name string
	node *inode
}

// OpKind is the kind of a file system operation.
type OpKind string

// The kinds of operations that a hook sees. OpRead is the only kind that changes nothing.
const (
	OpCreate      OpKind = "create"
	OpRename      OpKind = "rename"
	OpRemove      OpKind = "remove"
	OpSyncDir     OpKind = "syncdir"
	OpWrite       OpKind = "write"
	OpSync        OpKind = "sync"
	OpTruncate    OpKind = "truncate"
	OpPreallocate OpKind = "preallocate"
	OpRead        OpKind = "read"
)

// Op describes a file system operation. The hook (see SetHook) gets it before the operation takes
// effect.
type Op struct {
	N    int // numbers the modifying calls, from 1; 0 for OpRead
	Kind OpKind
	Name string
	Off  int64 // offset of a write or read; new size for a truncation or preallocation
	Len  int
	Data []byte // the bytes of a write; valid during the call only
}

// NewMem returns an empty file system.
func NewMem() *Mem {
	m := &Mem{dirs: map[string]*memDir{}, locks: map[string]bool{}}
	m.dirs["."], m.dirs["/"] = newMemDir(), newMemDir()
	return m
}

// Discard empties all files and recycles their memory for other file systems. m must not be used
// afterwards.
func (m *Mem) Discard() {
	m.mu.Lock()
	defer m.mu.Unlock()
	for _, d := range m.dirs {
		for _, node := range d.names {
			node.durable = contents{}
			node.content.recycle()
		}
	}
}

func newMemDir() *memDir {
	return &memDir{names: map[string]*inode{}, durable: map[string]*inode{}}
}

// ShortWriteError is returned by a hook to make only the first Bytes bytes of a write take effect.
type ShortWriteError struct {
	Bytes int
	Err   error
}

func (e *ShortWriteError) Error() string { return fmt.Sprintf("%d bytes written: %v", e.Bytes, e.Err) }

func (e *ShortWriteError) Unwrap() error { return e.Err }

// SetHook installs a hook that runs before each call takes effect. If the hook returns an error,
// the call fails with it and has no effect, except as a *ShortWriteError specifies. The hook runs
// with the file system locked and must not call it.
//
// A sync that fails with syscall.EIO behaves as in real kernels: the unsynced data stays readable
// but is marked clean, so a crash loses it despite later successful syncs, unless it is written
// again.
func (m *Mem) SetHook(hook func(Op) error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.hook = hook
}

// SetCapacity bounds the total size of all files; 0 removes the bound. Writes beyond it fail with
// syscall.ENOSPC.
func (m *Mem) SetCapacity(bytes int64) {
	m.mu.Lock()
	defer m.mu.Unlock()
	m.capacity = bytes
}

// Calls returns the number of modifying calls so far, including failed ones.
func (m *Mem) Calls() int {
	m.mu.Lock()
	defer m.mu.Unlock()
	return m.calls
}

// runHook counts a call and passes it to the hook. The caller holds m.mu.
func (m *Mem) runHook(op Op) error {
	if op.Kind != OpRead {
		m.calls++
		op.N = m.calls
	}
	if m.hook == nil {
		return nil
	}
	if err := m.hook(op); err != nil {
		return &fs.PathError{Op: string(op.Kind), Path: op.Name, Err: err}
	}
	return nil
}

// MkdirAll implements FS. The new directories are durable immediately.
func (m *Mem) MkdirAll(dir string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	for d := path.Clean(dir); m.dirs[d] == nil; d = path.Dir(d) {
		m.dirs[d] = newMemDir()
	}
	return nil
}

// lookupDir returns the directory and the base name of a path. op names the operation in the error
// for a missing directory. The caller holds m.mu.
func (m *Mem) lookupDir(op, name string) (*memDir, string, error) {
	if name == m.lastLookup.name && m.lastLookup.dir != nil {
		return m.lastLookup.dir, m.lastLookup.leaf, nil
	}
	clean := path.Clean(name)
	d := m.dirs[path.Dir(clean)]
	if d == nil {
		return nil, "", &fs.PathError{Op: op, Path: clean, Err: fs.ErrNotExist}
	}
	m.lastLookup = pathLookup{name, path.Base(clean), d}
	return d, m.lastLookup.leaf, nil
}

// Create implements FS.
func (m *Mem) Create(name string) (File, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	d, leaf, err := m.lookupDir("create", name)
	if err != nil {
		return nil, err
	}
	if d.names[leaf] != nil {
		return nil, &fs.PathError{Op: "create", Path: name, Err: fs.ErrExist}
	}
	if err := m.runHook(Op{Kind: OpCreate, Name: name}); err != nil {
		return nil, err
	}
	node := &inode{openCount: 1}
	d.change(dirEntry{leaf, node})
	return &memFile{fs: m, node: node, name: name, writable: true}, nil
}

// change adds, replaces or removes the given names in the directory, as one unsynced change that a
// crash keeps or loses as a unit.
func (d *memDir) change(sets ...dirEntry) {
	for _, s := range sets {
		d.set(d.names, s)
	}
	d.pending = append(d.pending, dirChange{entries: sets})
}

func (*memDir) set(names map[string]*inode, s dirEntry) {
	if s.node == nil {
		delete(names, s.name)
		return
	}
	names[s.name] = s.node
}

// Open implements FS.
func (m *Mem) Open(name string) (File, error) { return m.open(name, false) }

// OpenReadWrite implements FS.
func (m *Mem) OpenReadWrite(name string) (File, error) { return m.open(name, true) }

func (m *Mem) open(name string, writable bool) (File, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	node, err := m.find("open", name)
	if err != nil {
		return nil, err
	}
	node.openCount++
	return &memFile{fs: m, node: node, name: name, writable: writable}, nil
}

func (m *Mem) find(op, name string) (*inode, error) {
	d, leaf, err := m.lookupDir(op, name)
	if err != nil {
		return nil, err
	}
	node := d.names[leaf]
	if node == nil {
		return nil, &fs.PathError{Op: op, Path: name, Err: fs.ErrNotExist}
	}
	return node, nil
}

// Rename implements FS, for files.
func (m *Mem) Rename(from, to string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	target, targetLeaf, err := m.lookupDir("rename", to)
	if err != nil {
		return err
	}
	node, err := m.find("rename", from)
	if err != nil {
		return err
	}
	if err := m.runHook(Op{Kind: OpRename, Name: to}); err != nil {
		return err
	}
	d, leaf, _ := m.lookupDir("rename", from)
	if d == target {
		d.change(dirEntry{leaf, nil}, dirEntry{targetLeaf, node})
		return nil
	}
	node.unshare() // so that makeDurable, which sees one directory, does not recycle its memory
	d.change(dirEntry{leaf, nil})
	target.change(dirEntry{targetLeaf, node})
	both := new(move)
	d.pending[len(d.pending)-1].move, target.pending[len(target.pending)-1].move = both, both
	return nil
}

// Remove implements FS. The removal of an empty directory is durable immediately.
func (m *Mem) Remove(name string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if _, err := m.find("remove", name); err != nil {
		if dir := path.Clean(name); m.dirs[dir] != nil {
			return m.removeDir(dir)
		}
		return err
	}
	if err := m.runHook(Op{Kind: OpRemove, Name: name}); err != nil {
		return err
	}
	d, leaf, _ := m.lookupDir("remove", name)
	d.change(dirEntry{leaf, nil})
	return nil
}

func (m *Mem) removeDir(dir string) error {
	empty := len(m.dirs[dir].names) == 0
	for other := range m.dirs {
		empty = empty && path.Dir(other) != dir
	}
	if !empty {
		return &fs.PathError{Op: "remove", Path: dir, Err: syscall.ENOTEMPTY}
	}
	if err := m.runHook(Op{Kind: OpRemove, Name: dir}); err != nil {
		return err
	}
	delete(m.dirs, dir)
	m.lastLookup = pathLookup{}
	return nil
}

// List implements FS.
func (m *Mem) List(dir string) ([]string, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	dir = path.Clean(dir)
	d := m.dirs[dir]
	if d == nil {
		return nil, &fs.PathError{Op: "list", Path: dir, Err: fs.ErrNotExist}
	}
	names := sortedNames(d.names)
	for other := range m.dirs {
		if other != dir && path.Dir(other) == dir {
			names = append(names, path.Base(other))
		}
	}
	sort.Strings(names)
	return names, nil
}

func sortedNames(m map[string]*inode) []string {
	names := make([]string, 0, len(m))
	for name := range m {
		names = append(names, name)
	}
	sort.Strings(names)
	return names
}

// SyncDir implements FS.
func (m *Mem) SyncDir(dir string) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	d := m.dirs[path.Clean(dir)]
	if d == nil {
		return &fs.PathError{Op: "syncdir", Path: dir, Err: fs.ErrNotExist}
	}
	if err := m.runHook(Op{Kind: OpSyncDir, Name: dir}); err != nil {
		return err
	}
	d.makeDurable()
	return nil
}

// makeDurable syncs the directory, and recycles the memory of files that nothing refers to any
// more.
func (d *memDir) makeDurable() {
	var touched []*inode
	for _, c := range d.pending {
		if c.move != nil {
			c.move.synced = true
		}
		for _, s := range c.entries {
			touched = append(touched, d.durable[s.name], s.node)
			d.set(d.durable, s)
		}
	}
	d.pending = nil
	for _, node := range touched {
		if node != nil && node.openCount == 0 && !node.unshared && !d.references(node) {
			node.durable = contents{}
			node.content.recycle()
		}
	}
}

// references reports whether the directory has a current or durable name for node. It ignores
// pending changes, so the caller must have applied them.
func (d *memDir) references(node *inode) bool {
	for _, names := range [...]map[string]*inode{d.names, d.durable} {
		for _, other := range names {
			if other == node {
				return true
			}
		}
	}
	return false
}

// Lock implements FS.
func (m *Mem) Lock(name string) (io.Closer, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	name = path.Clean(name)
	if m.locks[name] {
		return nil, &LockedError{Name: name}
	}
	d, leaf, err := m.lookupDir("lock", name)
	if err != nil {
		return nil, err
	}
	if d.names[leaf] == nil {
		d.change(dirEntry{leaf, &inode{}})
	}
	m.locks[name] = true
	return &memLock{m, name}, nil
}

type memLock struct {
	fs   *Mem
	name string
}

func (l *memLock) Close() error {
	l.fs.mu.Lock()
	defer l.fs.mu.Unlock()
	delete(l.fs.locks, l.name)
	return nil
}

// FreeBytes implements FS. Without a capacity it reports 1 PiB.
func (m *Mem) FreeBytes(string) (int64, error) {
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.capacity == 0 {
		return 1 << 50, nil
	}
	return max(0, m.capacity-m.used()), nil
}

// used returns the total size of all files. The caller holds m.mu.
func (m *Mem) used() int64 {
	var sum int64
	for _, d := range m.dirs {
		for _, node := range d.names {
			sum += node.content.size
		}
	}
	return sum
}
