//go:build !unix

package socket

// Only package net can use a socket here, so Wrap changes nothing. Programs on Windows import this package through the client.
var read, write func(fd int, b []byte) (int, error)

const hasSystemCalls = false
