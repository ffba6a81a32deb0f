package commands

import (
	"slices"
	"strings"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/config"
	"github.com/lockstepdb/lockstep/internal/lib/exit"
	"github.com/spf13/cobra"
)

// translateKVStoreLine turns kv-store's command line, -cfg_path FILE, into serve --cfg_path FILE.
// It refuses the other flags that pflag would read as -c with a value if they have only one dash.
func translateKVStoreLine(root *cobra.Command, line []string) ([]string, error) {
	c, _, _ := root.Find(line)
	if c != root && c.Flags().Lookup(config.KVStoreFlag) == nil {
		return line, nil
	}
	line, found := slices.Clone(line), false
	for i := 0; i < len(line) && line[i] != "--"; i++ {
		switch name, _, _ := strings.Cut(line[i], "="); name {
		case "-" + config.KVStoreFlag, "--" + config.KVStoreFlag:
			line[i], found = "--"+strings.TrimLeft(line[i], "-"), true
		case "-config":
			return line, exit.New(exit.Usage, "for a file of kv-store, write -cfg_path FILE",
				"-config needs two dashes, as in `lockstep serve --config FILE`")
		case "-cluster":
			return line, exit.New(exit.Usage, "write --cluster", "-cluster needs two dashes")
		}
	}
	c, _, _ = root.Find(line)
	if found && c == root && strings.HasPrefix(line[0], "-") {
		line = slices.Insert(line, 0, "serve")
	}
	return line, nil
}
