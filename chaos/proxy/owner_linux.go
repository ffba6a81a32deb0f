package proxy

import (
	"bufio"
	"encoding/hex"
	"fmt"
	"net"
	"net/netip"
	"os"
	"path/filepath"
	"strings"
	"sync/atomic"
	"time"
)

const (
	// Owner tries up to ownerAttemptsMax times. A socket appears in /proc immediately, but a read
	// of the kernel's socket table can miss it while the table is changing.
	ownerAttemptsMax = 5
	ownerPause       = 2 * time.Millisecond
)

// Owner returns which of pids holds the TCP connection with the given addresses, as the holder sees
// them. It returns 0 if none does.
func Owner(local, remote net.Addr, pids []int) int {
	for range ownerAttemptsMax {
		if inode, ok := inodeOf(local, remote); ok {
			for _, pid := range pids {
				if hasDescriptor(pid, "socket:["+inode+"]") {
					return pid
				}
			}
		}
		time.Sleep(ownerPause)
	}
	return 0
}

// diagWorks is set once diagInode has found a connection, which proves that the kernel supports
// socket lookups by netlink (sock_diag).
var diagWorks atomic.Bool

// inodeOf returns the socket inode of a connection. It reads /proc/net/tcp only if sock_diag is
// unavailable, because that read costs about 10 ms of CPU. At that cost, nodes on a busy machine
// time out and reconnect faster than the proxy identifies them, and never connect.
func inodeOf(local, remote net.Addr) (string, bool) {
	from, _ := netip.ParseAddrPort(local.String()) // an invalid address matches no socket
	to, _ := netip.ParseAddrPort(remote.String())
	if inode := diagInode(from, to); inode != 0 || diagWorks.Load() {
		diagWorks.Store(true)
		return fmt.Sprint(inode), inode != 0
	}
	return tableInode(local, remote)
}

// tableInode returns the socket inode of a connection from /proc/net/tcp.
func tableInode(local, remote net.Addr) (string, bool) {
	f, err := os.Open("/proc/net/tcp")
	if err != nil {
		return "", false
	}
	defer f.Close()
	want := tableAddress(local) + " " + tableAddress(remote) + " "
	lines := bufio.NewScanner(f)
	for lines.Scan() {
		// The columns are: sl: local remote state queues timer retransmits uid timeout inode
		_, rest, ok := strings.Cut(lines.Text(), ": ")
		if !ok || !strings.HasPrefix(rest, want) {
			continue
		}
		if fields := strings.Fields(rest); len(fields) > 8 && fields[8] != "0" {
			return fields[8], true
		}
	}
	return "", false
}

// tableAddress formats an address as /proc/net/tcp does: the IPv4 address in host byte order, and
// the port, both in hex. All supported platforms are little-endian.
func tableAddress(a net.Addr) string {
	p, err := netip.ParseAddrPort(a.String())
	if err != nil {
		return "?"
	}
	ip := p.Addr().Unmap().As4()
	ip[0], ip[1], ip[2], ip[3] = ip[3], ip[2], ip[1], ip[0]
	return fmt.Sprintf("%s:%04X", strings.ToUpper(hex.EncodeToString(ip[:])), p.Port())
}

// hasDescriptor reports whether a process has a file descriptor whose symbolic link in /proc/PID/fd
// has the target what, such as "socket:[123]".
func hasDescriptor(pid int, what string) bool {
	dir := fmt.Sprintf("/proc/%d/fd", pid)
	entries, err := os.ReadDir(dir)
	if err != nil {
		return false
	}
	for _, e := range entries {
		if link, err := os.Readlink(filepath.Join(dir, e.Name())); err == nil && link == what {
			return true
		}
	}
	return false
}
