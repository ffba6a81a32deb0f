package main

import (
	"google.golang.org/grpc/experimental"
	"google.golang.org/grpc/mem"
)

// gRPC clears each pooled buffer as a whole before it reads into it. Between 32 KiB and 1 MiB its own pool has no size, so a
// message of 40 kB would cost the clearing of a mebibyte, and pipelined clients send such messages all the time.
func init() {
	pool, err := mem.NewBinaryTieredBufferPool(8, 10, 12, 13, 14, 15, 16, 17, 18, 19, 20)
	if err != nil {
		panic(err) // exponents that this machine can't address
	}
	experimental.SetDefaultBufferPool(pool)
}
