package socket

import (
	"time"

	"golang.org/x/sys/unix"
)

func limitUnsent(fd, bytes int) {
	// An error is ignored, because the limit only reduces latency.
	_ = unix.SetsockoptInt(fd, unix.IPPROTO_TCP, unix.TCP_NOTSENT_LOWAT, bytes)
}

func draining(fd int) (ago time.Duration, ok bool) {
	info, err := unix.GetsockoptTCPInfo(fd, unix.IPPROTO_TCP, unix.TCP_INFO)
	if err != nil || info.Notsent_bytes == 0 {
		return 0, false
	}
	// Progress needs both recently sent data and a recent acknowledgement. A receiver with a full
	// buffer acknowledges but takes no data, and a dead receiver gets retransmissions but does not
	// acknowledge.
	return time.Duration(max(info.Last_data_sent, info.Last_ack_recv)) * time.Millisecond, true
}
