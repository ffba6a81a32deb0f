package proxy

import (
	"encoding/binary"
	"net/netip"

	"golang.org/x/sys/unix"
)

// diagRequest queries one socket. It is a netlink header and struct inet_diag_req_v2 of
// sock_diag(7). Ports and addresses are big-endian.
type diagRequest struct {
	Header                      unix.NlMsghdr
	Family, Protocol, _, _      uint8
	States                      uint32
	SourcePort, DestinationPort [2]byte
	Source, Destination         [16]byte
	Interface                   uint32
	Cookie                      uint64
}

// diagResponse is a netlink header and struct inet_diag_msg.
type diagResponse struct {
	Header unix.NlMsghdr
	_      [68]byte
	Inode  uint32
}

// diagInode returns the socket inode of the IPv4 TCP connection with the given addresses. It
// returns 0 if there is none, or if the kernel lacks sock_diag.
func diagInode(local, remote netip.AddrPort) uint32 {
	// A value with all bits set matches any state and any cookie.
	q := diagRequest{Family: unix.AF_INET, Protocol: unix.IPPROTO_TCP, States: ^uint32(0), Cookie: ^uint64(0)}
	q.Header = unix.NlMsghdr{Len: uint32(binary.Size(q)), Type: unix.SOCK_DIAG_BY_FAMILY, Flags: unix.NLM_F_REQUEST}
	binary.BigEndian.PutUint16(q.SourcePort[:], local.Port())
	binary.BigEndian.PutUint16(q.DestinationPort[:], remote.Port())
	copy(q.Source[:], local.Addr().Unmap().AsSlice())
	copy(q.Destination[:], remote.Addr().Unmap().AsSlice())
	request, _ := binary.Append(nil, binary.NativeEndian, q) // cannot fail for a fixed-size struct

	fd, err := unix.Socket(unix.AF_NETLINK, unix.SOCK_DGRAM|unix.SOCK_CLOEXEC|unix.SOCK_NONBLOCK,
		unix.NETLINK_SOCK_DIAG)
	if err != nil {
		return 0
	}
	defer unix.Close(fd)
	if _, err := unix.Write(fd, request); err != nil {
		return 0
	}
	var r diagResponse
	response := make([]byte, binary.Size(r))
	// The non-blocking read finds the response, because the kernel queues it during the write.
	if n, _ := unix.Read(fd, response); n != len(response) {
		return 0
	}
	if _, err := binary.Decode(response, binary.NativeEndian, &r); err != nil ||
		r.Header.Type != unix.SOCK_DIAG_BY_FAMILY {
		return 0
	}
	return r.Inode
}
