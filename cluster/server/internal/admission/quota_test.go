package admission

import (
	"net"
	"net/netip"
	"testing"

	"github.com/lockstepdb/lockstep/cluster/server/access"
	"github.com/stretchr/testify/require"
)

const quotaBytes, stepBytes = 100 << 20, 1 << 10

// fill grows a hold until it is refused, and returns what it has got.
func fill(h *Hold) (bytes int64) {
	for h.Grow(stepBytes) {
		bytes += stepBytes
	}
	return bytes
}

func TestTheReserveIsForConnectionsThatHoldLittle(t *testing.T) {
	t.Parallel()
	full := 0
	q := &Quota{Limit: quotaBytes, OnFull: func() { full++ }}
	leak := &Hold{Quota: q, Connection: new(Connection)}
	require.EqualValues(t, quotaBytes, fill(leak))
	require.Equal(t, 1, full, "only the refusal is reported")
	require.Zero(t, fill(&Hold{Quota: q, Connection: leak.Connection}))
	require.Zero(t, fill(&Hold{Quota: q}))
	require.False(t, (&Hold{Quota: q, Connection: new(Connection)}).Grow(quotaBytes/100+1))

	holds := []*Hold{leak}
	for range 10 {
		h := &Hold{Quota: q, Connection: new(Connection)}
		require.EqualValues(t, quotaBytes/100, fill(h))
		holds = append(holds, h)
	}
	late := &Hold{Quota: q, Connection: new(Connection)}
	require.Zero(t, fill(late), "the reserve is a tenth")
	holds[1].Add(-stepBytes)
	require.EqualValues(t, stepBytes, fill(late))
	require.Zero(t, fill(leak), "what others free of the reserve is not for the leak")

	for _, h := range append(holds, late) {
		h.Close()
		require.Zero(t, q.HeldBy(h.Connection))
	}
	require.Zero(t, q.Usage().Bytes)
	require.Zero(t, q.borrowed.Load())
}

func TestTheReserveLeavesWritesAndKeepAlivesTheirRoom(t *testing.T) {
	t.Parallel()
	q, busy := &Quota{Limit: quotaBytes}, new(Connection)
	require.EqualValues(t, quotaBytes/8*7, fill(&Hold{Quota: q, Connection: busy, ReadOnly: true}))
	for fill(&Hold{Quota: q, Connection: new(Connection), ReadOnly: true}) > 0 {
	}
	require.EqualValues(t, quotaBytes/8, fill(&Hold{Quota: q, Connection: busy}))
	require.EqualValues(t, quotaBytes/4, fill(&Hold{Quota: q, Connection: busy, Urgent: true}))
}

// Pipelines and streams of keep-alives are urgent, and can be leaked too.
func TestUrgentHoldsLeaveTheReserve(t *testing.T) {
	t.Parallel()
	q := &Quota{Limit: quotaBytes}
	fill(&Hold{Quota: q, Connection: new(Connection), Urgent: true})
	require.True(t, (&Hold{Quota: q, Connection: new(Connection), ReadOnly: true}).Grow(stepBytes))
}

type connFrom struct {
	net.Conn
	address netip.AddrPort
}

func (c connFrom) RemoteAddr() net.Addr { return net.TCPAddrFromAddrPort(c.address) }

func TestLargestHolder(t *testing.T) {
	t.Parallel()
	q, ports := &Quota{}, []*Listener{{}, {}}
	connect := func(port int, from string, bytes int64, callers ...string) {
		address := netip.MustParseAddrPort(from)
		c := &Connection{Conn: connFrom{address: address}, client: ClientOf(nil, address.Addr())}
		c.SetCaller(nil)
		for _, name := range callers {
			c.SetCaller(&access.Grant{Name: name})
		}
		(&Hold{Quota: q, Connection: c}).Add(bytes)
		ports[port].connections.Store(c, nil)
	}
	connect(0, "192.0.2.1:1", 0)
	require.Empty(t, LargestHolder(ports, q.HeldBy))
	connect(0, "192.0.2.2:1", 40)
	connect(0, "192.0.2.1:2", 25)
	connect(1, "192.0.2.1:3", 35)
	require.Equal(t, "192.0.2.1:3, with 60% on 2 connections", LargestHolder(ports, q.HeldBy))
	connect(0, "192.0.2.1:4", 100, "a\nb", "a\nb")
	require.Equal(t, `"a\nb" at 192.0.2.1:4, with 50% on 1 connection`, LargestHolder(ports, q.HeldBy))
	connect(0, "192.0.2.3:1", 200, "alice", "bob", "alice")
	require.Equal(t, "192.0.2.3:1, with 50% on 1 connection", LargestHolder(ports, q.HeldBy), "a proxy has no name")
}
