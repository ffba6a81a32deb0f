package grpcapi

import (
	"testing"

	"github.com/stretchr/testify/require"
	"google.golang.org/genproto/googleapis/rpc/code"
	"google.golang.org/grpc/codes"
)

func TestWhichCodesAreErrorsOfTheServersSpan(t *testing.T) {
	var errors []string
	for c := codes.OK; c <= codes.Unauthenticated; c++ {
		if isServerFault(c) {
			errors = append(errors, code.Code(c).String())
		}
	}
	require.Equal(t, []string{"UNKNOWN", "DEADLINE_EXCEEDED", "UNIMPLEMENTED", "INTERNAL", "UNAVAILABLE", "DATA_LOSS"},
		errors)
}
