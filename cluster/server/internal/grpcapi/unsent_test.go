package grpcapi

import (
	"bufio"
	"bytes"
	"context"
	"io"
	"net"
	"testing"

	"github.com/stretchr/testify/require"
	"golang.org/x/net/http2"
)

// gRPC loses the buffer of an answer that meets the reset of its stream. The connection was then cut, as if its client did not read.
func TestAResetReleasesTheAnswersOfItsStream(t *testing.T) {
	var wire bytes.Buffer
	conn, client := net.Pipe()
	defer conn.Close()
	go io.Copy(io.Discard, client)
	f := &frames{Conn: conn, in: bufio.NewReader(&wire), opened: 3}
	var released []uint32
	answer := func(stream uint32) (sent func()) {
		return untilSent(&incoming{Context: context.Background(), frames: f, stream: stream}, func() { released = append(released, stream) })
	}
	first, other := answer(1), answer(3)
	require.NoError(t, http2.NewFramer(&wire, nil).WriteRSTStream(1, http2.ErrCodeCancel))
	_, err := io.ReadFull(f, make([]byte, frameHeaderBytes))
	require.NoError(t, err)
	require.Empty(t, released, "gRPC keeps the answer until the frame is complete")
	_, err = io.ReadAll(f)
	require.NoError(t, err)
	require.Equal(t, []uint32{1}, released)
	answer(1)
	require.Equal(t, []uint32{1, 1}, released, "also one that comes before gRPC has handled the reset")
	require.NoError(t, http2.NewFramer(f, nil).WriteRSTStream(3, http2.ErrCodeCancel))
	require.Equal(t, []uint32{1, 1, 3}, released, "the server resets a stream at its deadline")
	first()
	other()
	require.Equal(t, []uint32{1, 1, 3}, released, "each once")
	require.Empty(t, f.unsent.byStream)
}
