package portmux

import (
	"bufio"
	"bytes"
	"encoding/binary"
	"io"
	"slices"
	"strings"

	"golang.org/x/net/http2"
	"golang.org/x/net/http2/hpack"
)

const (
	// peekBytesMax bounds what is read, and decoded, to find the headers of the first request.
	peekBytesMax = 64 << 10
	// These are the initial values of RFC 9113.
	frameBytesMax    = 16 << 10
	headerTableBytes = 4 << 10
	frameHeaderBytes = 9
)

// identifyByFirstRequest reads an HTTP/2 connection up to the headers of its first request, which
// the chosen server then reads again. A client that sends none in time loses its connection:
// both kinds may connect before they have a request, and the wrong server would refuse all of them.
func (m *Mux) identifyByFirstRequest(c *Conn) (*Listener, error) {
	var seen bytes.Buffer
	c.in = io.MultiReader(&seen, c.Conn)
	peek := io.TeeReader(io.LimitReader(c.Conn, peekBytesMax), &seen)
	framer := http2.NewFramer(c.Conn, peek)
	framer.SetMaxReadFrameSize(frameBytesMax)
	framer.ReadMetaHeaders, framer.MaxHeaderListSize = hpack.NewDecoder(headerTableBytes, nil), peekBytesMax
	// gRPC's clients send no request before they have the server's SETTINGS, and take those as the
	// sign that it is ready.
	isServed := m.GRPC.isServed.Load()
	if isServed {
		// net/http sends this setting later, and curl closes a connection on which it changes.
		noPriorities := http2.Setting{ID: http2.SettingNoRFC7540Priorities, Val: 1}
		if err := framer.WriteSettings(noPriorities); err != nil {
			return nil, err
		}
		c.in = &settingsAckFilter{in: bufio.NewReaderSize(c.in, frameHeaderBytes), unread: len(http2.ClientPreface)}
	}
	_, err := io.CopyN(io.Discard, peek, int64(len(http2.ClientPreface)))
	for err == nil {
		var frame http2.Frame
		frame, err = framer.ReadFrame()
		if request, ok := frame.(*http2.MetaHeadersFrame); ok && err == nil {
			if slices.ContainsFunc(request.Fields, isGRPCContentType) {
				return m.GRPC, nil
			}
			return m.HTTP, nil
		}
	}
	if isServed { // a request that is on its way is then sent again
		framer.WriteGoAway(0, http2.ErrCodeNo, nil)
	}
	return nil, err
}

func isGRPCContentType(f hpack.HeaderField) bool {
	return f.Name == "content-type" && strings.HasPrefix(f.Value, "application/grpc")
}

// settingsAckFilter drops the client's acknowledgement of the SETTINGS that the Mux sent. For the
// server, which sends its own, a second one would be a protocol error.
type settingsAckFilter struct {
	in      *bufio.Reader
	unread  int // bytes before the next frame
	dropped bool
}

func (f *settingsAckFilter) Read(p []byte) (int, error) {
	if !f.dropped && f.unread == 0 {
		header, err := f.in.Peek(frameHeaderBytes)
		if err != nil {
			return 0, err
		}
		f.unread = frameHeaderBytes + int(binary.BigEndian.Uint32(header)>>8)
		if http2.FrameType(header[3]) == http2.FrameSettings && http2.Flags(header[4]).Has(http2.FlagSettingsAck) {
			f.dropped = true
			f.in.Discard(frameHeaderBytes)
		}
	}
	if f.dropped {
		return f.in.Read(p)
	}
	n, err := f.in.Read(p[:min(len(p), f.unread)])
	f.unread -= n
	return n, err
}
