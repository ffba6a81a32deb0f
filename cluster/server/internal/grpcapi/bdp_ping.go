package grpcapi

import (
	"bytes"
	"time"
)

// A client of grpc-go with default options, such as etcd's, estimates the bandwidth-delay product
// (BDP) to size its flow-control windows. It sends a ping whenever it receives data and its last
// ping is acknowledged. On a fast link that is a ping for nearly each response, which doubles the
// system calls and wake-ups of a call on both sides. So frameConn delays the acknowledgements of
// these pings while it sends too little for a window to matter. Other pings are not delayed.
const (
	// bdpAckInterval is the shortest time between two acknowledgements, and so the longest delay.
	bdpAckInterval = 20 * time.Millisecond
	// bdpAckBytes of output end the delay. A client enlarges its windows only after it has received
	// at least two thirds of 64 KiB during one ping.
	bdpAckBytes = 16 << 10
)

// bdpAck is the PING frame that acknowledges grpc-go's BDP ping.
var bdpAck = []byte{0, 0, 8, 6, 1, 0, 0, 0, 0, 2, 4, 16, 16, 9, 14, 7, 7}

// bdpAcks is a connection's state for delaying acknowledgements. frameConn.writeMu guards it.
type bdpAcks struct {
	sentAt  time.Time   // of the last acknowledgement
	written int         // bytes since then
	delayed *time.Timer // sends the one delayed acknowledgement; nil if there is none
}

// delaysAck reports whether frames begins with a bdpAck that Write must leave out, because it will
// be sent later.
func (f *frameConn) delaysAck(frames []byte) bool {
	a := &f.acks
	if a.delayed != nil || !bytes.HasPrefix(frames, bdpAck) {
		return false
	}
	delay := bdpAckInterval - time.Since(a.sentAt)
	if delay <= 0 || a.written >= bdpAckBytes {
		*a = bdpAcks{sentAt: time.Now()}
		return false
	}
	a.delayed = time.AfterFunc(delay, func() {
		f.writeMu.Lock()
		defer f.writeMu.Unlock()
		f.queueDelayedAck()
		f.flushQueued() // gRPC notices a broken connection itself
	})
	return true
}

// queueDelayedAck ends the delay of an acknowledgement, if there is one.
func (f *frameConn) queueDelayedAck() {
	if f.acks.delayed != nil {
		f.acks.delayed.Stop()
		f.acks, f.queued = bdpAcks{sentAt: time.Now()}, append(f.queued, bdpAck...)
	}
}
