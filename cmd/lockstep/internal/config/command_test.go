package config

import (
	"fmt"
	"io"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

// With the same three files etcd would refuse clients without a certificate.
func TestPrintWarnsThatTLSAloneAdmitsEveryClient(t *testing.T) {
	for certificates, warns := range map[string]bool{"optional": true, "required": false} {
		var out, errs strings.Builder
		c := newPrintCommand()
		c.SetOut(&out)
		c.SetErr(&errs)
		c.SetArgs([]string{"--node=1", "--data-dir=d", "--etcd-address=127.0.0.1:2379", "--tls-certificate=c",
			"--tls-key=k", "--tls-ca=a", "--tls-client-certificates=" + certificates})
		require.NoError(t, c.Execute())
		require.Equal(t, warns, strings.Contains(errs.String(), "warning: TLS is on, but"), errs.String())
		require.NotContains(t, out.String(), "TLS is on")
	}
}

// An operator who moves from etcd must find a wrong path before etcd is stopped.
func TestPrintOpensFilesOnRequest(t *testing.T) {
	for _, open := range []bool{false, true} {
		c := newPrintCommand()
		c.SetOut(io.Discard)
		c.SetErr(io.Discard)
		c.SetArgs([]string{"--node=1", "--data-dir=d", "--server-access-file=absent", fmt.Sprint("--open-files=", open)})
		if open {
			require.ErrorContains(t, c.Execute(), "server.access-file")
		} else {
			require.NoError(t, c.Execute())
		}
	}
}
