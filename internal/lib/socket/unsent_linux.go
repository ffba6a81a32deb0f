package socket

import (
	"time"

	"golang.org/x/sys/unix"
)

func limitUnsent(fd, bytes int) {
	_ = unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, bytes) // it works without
}

func draining(fd int) (ago time.Duration, ok bool) {
	info, err := unix.GetsockoptTCPInfo(fd, unix.IPPROTO_TCP, unix.TCP_INFO)
	if err != nil || info.Notsent_bytes == 0 {
		return 0, false
	}
	// A full receiver acknowledges but takes no data; a lost one gets data again and is silent.
	return time.Duration(max(info.Last_data_sent, info.Last_ack_recv)) * time.Millisecond, true
}
