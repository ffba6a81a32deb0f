package grpcapi

import (
	"testing"

	"github.com/stretchr/testify/require"
	"google.golang.org/grpc/mem"
)

// The budgets count by the sizes of the buffers in gRPC's pool.
func TestSizesOfPooledBuffers(t *testing.T) {
	for _, size := range []int{1<<10 + 1, 4 << 10, 4<<10 + 1, frameBytesMax} {
		require.EqualValues(t, frameMemory(size)-frameRecordBytes, cap(*mem.DefaultBufferPool().Get(size)))
	}
	require.Equal(t, pooledBytesMax, cap(*mem.DefaultBufferPool().Get(pooledBytesMax)))
}
