package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/signal"
	"path/filepath"
	"strings"
	"syscall"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/linequeue"
	"github.com/spf13/cobra"
	"golang.org/x/term"
)

func WantsJSON(c *cobra.Command) bool {
	on, err := c.Flags().GetBool("json")
	return err == nil && on
}

func PrintJSON(c *cobra.Command, v any) error { return json.NewEncoder(c.OutOrStdout()).Encode(v) }

// IsTerminal says whether a person is at the other end.
func IsTerminal(stream any) bool {
	f, ok := stream.(*os.File)
	return ok && term.IsTerminal(int(f.Fd()))
}

// ProgramName is how this program was called, so that a command which is printed can be copied.
func ProgramName() string {
	if strings.ContainsRune(os.Args[0], filepath.Separator) {
		return os.Args[0]
	}
	return "lockstep"
}

// QueueOutput is for commands that run as long as a cluster does: from now on nothing that they print, their last error included, waits for a
// reader that hangs, and one that has exited doesn't end them by SIGPIPE.
func QueueOutput(c *cobra.Command) (out, errs *linequeue.Queue) {
	signal.Ignore(syscall.SIGPIPE)
	out, errs = linequeue.New(c.OutOrStdout()), linequeue.New(c.ErrOrStderr())
	c.Root().SetOut(out)
	c.Root().SetErr(errs)
	return out, errs
}

// FlushOutput writes what the queues hold that `serve` and `up` put before stdout and stderr, see queueOutput.
func FlushOutput(streams ...io.Writer) {
	for _, s := range streams {
		if q, ok := s.(*linequeue.Queue); ok {
			q.Flush()
		}
	}
}

// PrintResult prints a command's result: asJSON with --json, and otherwise the formatted text.
func PrintResult(c *cobra.Command, asJSON any, format string, args ...any) error {
	if WantsJSON(c) {
		return PrintJSON(c, asJSON)
	}
	_, err := fmt.Fprintf(c.OutOrStdout(), format, args...)
	return err
}
