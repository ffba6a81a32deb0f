package host

import (
	"maps"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"syscall"
	"testing"

	"github.com/stretchr/testify/require"
	pb "go.etcd.io/etcd/api/v3/etcdserverpb"

	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// noRoomForAddressesFS refuses to create the file of etcd addresses while full is set.
type noRoomForAddressesFS struct {
	vfs.FS
	full *atomic.Bool
}

func (f noRoomForAddressesFS) Create(name string) (vfs.File, error) {
	if f.full.Load() && strings.Contains(name, etcdAddressesName) {
		return nil, syscall.ENOSPC
	}
	return f.FS.Create(name)
}

func TestMembersKeepTheirClientURLs(t *testing.T) {
	g := newGroup(t, 3, func(c *Config) { c.Raft.ElectionTicks = 20 })
	one, three, full := g.members[0], g.members[2], &atomic.Bool{}
	one.deps.FS = noRoomForAddressesFS{vfs.OS(), full}
	file := filepath.Join(one.dir, etcdAddressesName)
	startOne := func() {
		one.sockets.Etcd = bind(t)
		one.start()
	}
	startThree := func(advertised string) {
		three.config.Peers = append(three.config.Peers[:2:2], three.config.Peers[2]) // not shared
		three.config.Peers[2].Etcd = advertised
		three.start()
	}
	urlsOfThree := func() (urls []string) {
		c := one.etcd()
		eventually(t, "the members are listed", func() bool {
			list, err := c.MemberList(t.Context(), &pb.MemberListRequest{})
			if err == nil {
				urls = list.Members[2].ClientURLs
			}
			return err == nil
		})
		return urls
	}
	awaitSaved := func(want map[uint64]string) {
		eventually(t, "the file is written", func() bool {
			saved, err := readEtcdAddresses(vfs.OS(), file)
			return err == nil && maps.Equal(saved, want)
		})
	}
	startOne()
	g.members[1].start()
	startThree("localhost:2379")
	awaitSaved(map[uint64]string{3: "localhost:2379"})
	g.leader()
	three.kill()
	one.kill()
	startOne()
	require.Equal(t, []string{"http://localhost:2379"}, urlsOfThree(), "of a member that is down")

	one.kill()
	require.NoError(t, os.Truncate(file, 20))
	full.Store(true)
	startOne()
	require.Empty(t, urlsOfThree())
	require.Contains(t, one.logs.String(), "it is damaged")
	startThree("localhost:2380")
	eventually(t, "the disk is full", func() bool { return strings.Contains(one.logs.String(), "can't be saved") })
	require.Equal(t, []string{"http://localhost:2380"}, urlsOfThree())
	full.Store(false)
	awaitSaved(map[uint64]string{3: "localhost:2380"})

	three.kill()
	startThree("localhost:2381")
	awaitSaved(map[uint64]string{3: "localhost:2381"})

	three.kill()
	c := one.etcd()
	eventually(t, "it is removed", func() bool {
		_, _ = c.MemberRemove(t.Context(), &pb.MemberRemoveRequest{ID: 3})
		return len(one.host.Status().Membership.Removed) == 1
	})
	awaitSaved(nil)
}

func FuzzEtcdAddresses(f *testing.F) {
	f.Add("[::1]:2379", uint(9))
	f.Add("a \"b\"\n\xff", uint(0))
	f.Fuzz(func(t *testing.T, address string, at uint) {
		_, _ = decodeEtcdAddresses([]byte(address))
		want := map[uint64]string{1: address, 1 << 63: ":2379"}
		text := encodeEtcdAddresses(want)
		got, err := decodeEtcdAddresses(text)
		require.NoError(t, err)
		require.Equal(t, want, got)
		text[at%uint(len(text))] ^= 1
		_, err = decodeEtcdAddresses(text)
		require.Error(t, err)
	})
}
