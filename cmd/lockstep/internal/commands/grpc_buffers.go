package commands

import (
	"google.golang.org/grpc/experimental"
	"google.golang.org/grpc/mem"
)

// init gives gRPC's buffer pool the size classes 256 B, 1 KiB, and every power of two from 4 KiB to
// 1 MiB. gRPC zeroes an entire pooled buffer before it reads into it, and its default pool has no
// size between 32 KiB and 1 MiB. A message of 40 kB would then cost zeroing 1 MiB, and pipelining
// clients send such messages all the time.
func init() {
	pool, err := mem.NewBinaryTieredBufferPool(8, 10, 12, 13, 14, 15, 16, 17, 18, 19, 20)
	if err != nil {
		panic(err) // only if a size exceeds this machine's address space
	}
	experimental.SetDefaultBufferPool(pool)
}
