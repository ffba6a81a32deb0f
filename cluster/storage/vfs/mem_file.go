package vfs

import (
	"errors"
	"io"
	"io/fs"
	"slices"
	"syscall"
)

// inode holds a file's data. content is what a running process sees, durable is what certainly
// survives a crash, and pending lists the changes from durable to content in order.
//
// Most files are only appended to. As long as that holds, the three share memory: durable refers to
// a prefix of content's bytes, and pending to the rest. The first overwrite or truncation calls
// unshare.
type inode struct {
	content     contents
	durable     contents
	unshared    bool // content and durable have separate memory
	pending     []fileChange
	pendingData []byte // holds the data of pending once the inode is unshared
	openCount   int    // the number of open handles
}

// fileChange writes data at off, or sets the file's size if data is nil.
type fileChange struct {
	data []byte
	off  int64
	size int64
}

// memFile is an open file. It stays readable after its name is removed.
type memFile struct {
	fs       *Mem
	node     *inode
	name     string
	writable bool
	closed   bool
}

// newInode returns a file whose durable contents are c. It takes ownership of c.
func newInode(c contents) *inode { return &inode{content: c, durable: c} }

func (n *inode) apply(c fileChange) {
	if !n.unshared && !n.content.onlyAppends(&c) {
		n.unshare()
	}
	if c.data != nil && n.unshared {
		at := len(n.pendingData)
		n.pendingData = append(n.pendingData, c.data...)
		c.data = n.pendingData[at:len(n.pendingData):len(n.pendingData)]
	}
	n.content.apply(c)
	if c.data != nil && !n.unshared {
		c.data = n.content.bytes[c.off:len(n.content.bytes):len(n.content.bytes)]
	}
	n.pending = append(n.pending, c)
}

// unshare gives n.content its own copy of the file's bytes, which it has shared with n.durable and
// n.pending. The pending changes still refer to the old memory, so the capacity of n.durable is
// clipped to keep it from growing into them.
func (n *inode) unshare() {
	if !n.unshared {
		n.content, n.durable.bytes, n.unshared = n.content.clone(), slices.Clip(n.durable.bytes), true
	}
}

// makeDurable makes the pending changes durable.
func (n *inode) makeDurable() {
	if !n.unshared {
		n.durable = n.content
	} else {
		for _, c := range n.pending {
			n.durable.apply(c)
		}
	}
	n.dropPending()
}

// dropPending forgets the pending changes.
func (n *inode) dropPending() { n.pending, n.pendingData = n.pending[:0], n.pendingData[:0] }

func (f *memFile) ReadAt(p []byte, off int64) (int, error) {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	if err := f.checkAccess("read", false); err != nil {
		return 0, err
	}
	if err := f.fs.runHook(Op{Kind: OpRead, Name: f.name, Off: off, Len: len(p)}); err != nil {
		return 0, err
	}
	if off >= f.node.content.size {
		return 0, io.EOF
	}
	n := f.node.content.readAt(p, off)
	if n < len(p) {
		return n, io.EOF
	}
	return n, nil
}

// checkAccess returns an error if the file is closed, or if write is set and the file is read-only.
// op names the operation in the error. The caller holds f.fs.mu.
func (f *memFile) checkAccess(op string, write bool) error {
	if f.closed {
		return &fs.PathError{Op: op, Path: f.name, Err: fs.ErrClosed}
	}
	if write && !f.writable {
		return &fs.PathError{Op: op, Path: f.name, Err: syscall.EBADF}
	}
	return nil
}

func (f *memFile) WriteAt(p []byte, off int64) (int, error) {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	if len(p) == 0 {
		return 0, nil
	}
	c := fileChange{data: p, off: off}
	err := f.applyChange(Op{Kind: OpWrite, Off: off, Len: len(p), Data: p}, c, off+int64(len(p)))
	if short := (*ShortWriteError)(nil); errors.As(err, &short) && short.Bytes > 0 && short.Bytes < len(p) {
		c.data = c.data[:short.Bytes]
		f.node.apply(c)
		return short.Bytes, err
	}
	if err != nil {
		return 0, err
	}
	return len(p), nil
}

// applyChange applies c to the file, unless the hook (see SetHook) fails op or the file system's
// capacity would be exceeded. size is the length that the file has at least after c. The caller
// holds f.fs.mu.
func (f *memFile) applyChange(op Op, c fileChange, size int64) error {
	op.Name = f.name
	err := errors.Join(f.checkAccess(string(op.Kind), true), f.fs.runHook(op))
	if err != nil {
		return err
	}
	grow := size - f.node.content.size
	if grow > 0 && f.fs.capacity > 0 && f.fs.used()+grow > f.fs.capacity {
		return &fs.PathError{Op: string(op.Kind), Path: f.name, Err: syscall.ENOSPC}
	}
	f.node.apply(c)
	return nil
}

func (f *memFile) SyncData() error { return f.Sync() }

func (f *memFile) Sync() error {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	if err := f.checkAccess("sync", false); err != nil {
		return err
	}
	err := f.fs.runHook(Op{Kind: OpSync, Name: f.name})
	if errors.Is(err, syscall.EIO) {
		f.node.unshare()
		f.node.dropPending()
	}
	if err != nil {
		return err
	}
	f.node.makeDurable()
	return nil
}

func (f *memFile) Size() (int64, error) {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	return f.node.content.size, f.checkAccess("size", false)
}

func (f *memFile) Truncate(size int64) error {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	return f.applyChange(Op{Kind: OpTruncate, Off: size}, fileChange{size: size}, size)
}

func (f *memFile) Preallocate(size int64) error {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	if size <= f.node.content.size {
		return f.checkAccess(string(OpPreallocate), true)
	}
	return f.applyChange(Op{Kind: OpPreallocate, Off: size}, fileChange{size: size}, size)
}

func (f *memFile) Close() error {
	f.fs.mu.Lock()
	defer f.fs.mu.Unlock()
	if f.closed {
		return &fs.PathError{Op: "close", Path: f.name, Err: fs.ErrClosed}
	}
	f.closed = true
	f.node.openCount--
	return nil
}
