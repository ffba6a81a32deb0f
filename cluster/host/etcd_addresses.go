package host

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"maps"
	"path"
	"slices"
	"time"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// This file keeps the other members' addresses for etcd's clients across restarts, so that the
// member list has them also for a member that is down. Their file is only a cache of the
// handshakes: a node runs without it, and earlier releases ignore it.

const (
	etcdAddressesName = "ETCD-ADDRESSES"
	// etcdAddressesBytesMax bounds what is read of the file. It is above peerEntriesMax lines.
	etcdAddressesBytesMax = 1 << 20
	// etcdAddressesRetry is the delay after a failed write of the file.
	etcdAddressesRetry = time.Second
	etcdAddressLine    = "member %d %q\n"
)

func encodeEtcdAddresses(addresses map[uint64]string) (text []byte) {
	for _, node := range slices.Sorted(maps.Keys(addresses)) {
		text = fmt.Appendf(text, etcdAddressLine, node, addresses[node])
	}
	return fmt.Appendf(text, "crc32c %08x\n", crc32.Checksum(text, crc32.MakeTable(crc32.Castagnoli)))
}

// decodeEtcdAddresses accepts only a text that encodeEtcdAddresses returns.
func decodeEtcdAddresses(text []byte) (map[uint64]string, error) {
	addresses := map[uint64]string{}
	for line := range bytes.Lines(text) {
		var node uint64
		var address string
		if _, err := fmt.Sscanf(string(line), etcdAddressLine, &node, &address); err == nil {
			addresses[node] = address
		}
	}
	if !bytes.Equal(text, encodeEtcdAddresses(addresses)) {
		return nil, errors.New("it is damaged")
	}
	return addresses, nil
}

func readEtcdAddresses(fsys vfs.FS, name string) (map[uint64]string, error) {
	f, err := fsys.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()
	text, err := io.ReadAll(io.NewSectionReader(f, 0, etcdAddressesBytesMax))
	if err != nil {
		return nil, err
	}
	return decodeEtcdAddresses(text)
}

// writeEtcdAddresses replaces the file atomically.
func writeEtcdAddresses(fsys vfs.FS, name string, addresses map[uint64]string) error {
	temp := name + ".tmp"
	_ = fsys.Remove(temp) // a crash may have left it; Create fails if it is still there
	f, err := fsys.Create(temp)
	if err != nil {
		return err
	}
	_, err = f.WriteAt(encodeEtcdAddresses(addresses), 0)
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return err
	}
	if err := fsys.Rename(temp, name); err != nil {
		return err
	}
	return fsys.SyncDir(path.Dir(name))
}

// startEtcdAddresses loads the file into the peer directory, and starts the goroutine that writes
// it after each change. It must be called before the first handshake.
func (h *Host) startEtcdAddresses() {
	name := path.Join(h.config.DataDir, etcdAddressesName)
	saved, err := readEtcdAddresses(h.fs, name)
	if err != nil && !errors.Is(err, fs.ErrNotExist) {
		h.log.Warn("saved etcd addresses can't be used: the members report them again when they connect",
			"file", name, "error", err.Error())
	}
	h.peerDirectory.restore(saved)
	h.goroutines.Go(func() { h.saveEtcdAddresses(h.ctx, name, saved) })
}

// saveEtcdAddresses writes the file whenever the peer directory differs from saved, until ctx ends.
// It has its own goroutine, so that no handshake waits for the disk.
func (h *Host) saveEtcdAddresses(ctx context.Context, name string, saved map[uint64]string) {
	var retry <-chan time.Time // not nil after a failure
	for {
		select {
		case <-ctx.Done():
			return
		case <-h.peerDirectory.changed:
		case <-retry:
		}
		now := h.peerDirectory.etcdAddresses()
		if retry == nil && maps.Equal(now, saved) {
			continue
		}
		err := writeEtcdAddresses(h.fs, name, now)
		if err == nil {
			saved, retry = now, nil
			continue
		}
		if retry == nil {
			h.log.Warn("etcd addresses of the members can't be saved: the node keeps trying",
				"file", name, "error", err.Error())
		}
		retry = time.After(etcdAddressesRetry)
	}
}
