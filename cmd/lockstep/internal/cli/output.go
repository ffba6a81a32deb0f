package cli

import (
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/signal"
	"syscall"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/linequeue"
	"github.com/lockstepdb/lockstep/internal/lib/quote"
	"github.com/lockstepdb/lockstep/internal/lib/terminal"
	"github.com/spf13/cobra"
)

// WantsJSON reports whether the boolean flag --json is set.
func WantsJSON(c *cobra.Command) bool {
	on, err := c.Flags().GetBool("json")
	return err == nil && on
}

// PrintJSON prints v to the command's stdout as one line of JSON.
func PrintJSON(c *cobra.Command, v any) error { return json.NewEncoder(c.OutOrStdout()).Encode(v) }

// IsTerminal reports whether stream is a file that is connected to a terminal.
func IsTerminal(stream any) bool { return terminal.Is(stream) }

// ProgramName returns the name by which the user invoked this program, quoted for a shell. Printed
// command lines begin with it, since the program may not be on the PATH.
func ProgramName() string { return quote.Word(os.Args[0]) }

// QueueOutput replaces stdout and stderr with non-blocking queues. It is for commands that run as
// long as a cluster does. Afterwards no output, not even the final error, waits for a stalled
// reader, and a reader that exits does not kill the process with SIGPIPE.
func QueueOutput(c *cobra.Command) (out, errs *linequeue.Queue) {
	signal.Ignore(syscall.SIGPIPE)
	out, errs = linequeue.New(c.OutOrStdout()), linequeue.New(c.ErrOrStderr())
	c.Root().SetOut(out)
	c.Root().SetErr(errs)
	return out, errs
}

// FlushOutput flushes those streams that are queues, such as the queues of QueueOutput.
func FlushOutput(streams ...io.Writer) {
	for _, s := range streams {
		if q, ok := s.(*linequeue.Queue); ok {
			q.Flush()
		}
	}
}

// PrintResult prints a command's result. With --json it prints the value asJSON as one line of
// JSON, and otherwise the text that format and args produce.
func PrintResult(c *cobra.Command, asJSON any, format string, args ...any) error {
	if WantsJSON(c) {
		return PrintJSON(c, asJSON)
	}
	_, err := fmt.Fprintf(c.OutOrStdout(), format, args...)
	return err
}
