package main

import (
	"errors"
	"fmt"
	"regexp"
	"strings"
	"text/tabwriter"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/exit"
	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/typed"
	"github.com/spf13/cobra"
)

const (
	groupRun     = "run"
	groupKeys    = "keys"
	groupCluster = "cluster"
	groupStudy   = "study"
	groupAbout   = "about"
)

func newRoot() *cobra.Command {
	root := &cobra.Command{
		Use:   "lockstep",
		Short: "A linearizable key-value store replicated by Raft",
		Long: `Lockstep is a linearizable, in-memory key-value store replicated by Raft.

Start three nodes on this machine with ` + "`lockstep up`" + ` and follow the examples that it prints.

An empty argument or flag is refused, unless it has a meaning: docs/cli.md lists those. Write --
before arguments that begin with a dash, and --flag=false to switch a flag off.`,
		SilenceUsage:  true,
		SilenceErrors: true,
		Args:          group,
		RunE:          showHelp,
		PersistentPreRunE: func(c *cobra.Command, _ []string) error {
			return usage(c, typed.Finish(c.Flags(), c.ErrOrStderr()))
		},
	}
	root.CompletionOptions.HiddenDefaultCmd = false
	root.PersistentFlags().Bool("json", false, "print JSON")
	root.SetFlagErrorFunc(func(c *cobra.Command, err error) error { return usage(c, plainError(err)) })
	root.AddGroup(
		&cobra.Group{ID: groupRun, Title: "Run:"},
		&cobra.Group{ID: groupKeys, Title: "Read and write:"},
		&cobra.Group{ID: groupCluster, Title: "Look at a cluster and change it:"},
		&cobra.Group{ID: groupStudy, Title: "Test and study:"},
		&cobra.Group{ID: groupAbout, Title: "About:"},
	)
	root.AddCommand(newUp(), newDown(), newServe(), newHealthcheck(), newCerts(), newToken(), newConfig(), newKV(), newLease(), newLock(), newStatus(), newMember(), newTransferLeader(), newBackup(), newRestore(), newWAL(), newCheck(), newSim(), newChaos(), newBench(), newVersion(), newExitCodes())
	root.SetHelpCommandGroupID(groupAbout)
	root.SetCompletionCommandGroupID(groupAbout)
	strict(root)
	applyFlagRules(root)
	return root
}

// applyFlagRules makes the flags of all commands follow the rules of package typed.
func applyFlagRules(c *cobra.Command) {
	typed.Apply(c.PersistentFlags())
	typed.Apply(c.Flags())
	for _, sub := range c.Commands() {
		applyFlagRules(sub)
	}
}

// strict makes cobra's own commands end with a usage error, as ours do, when they are asked for something unknown.
func strict(root *cobra.Command) {
	root.InitDefaultHelpCmd()
	root.InitDefaultCompletionCmd()
	for _, c := range root.Commands() {
		switch c.Name() {
		case "help":
			c.Run, c.RunE = nil, helpFor
		case "completion":
			c.Args, c.Run, c.RunE = group, nil, showHelp
			for _, shell := range c.Commands() {
				shell.Args = args(0, 0)
			}
		}
	}
}

// helpFor shows the help of the command that the words name.
func helpFor(help *cobra.Command, words []string) error {
	c, rest, err := help.Root().Find(words)
	if c == nil {
		return usage(help, err)
	}
	if len(rest) > 0 {
		return group(c, rest)
	}
	c.InitDefaultHelpFlag() // so that it is listed
	return c.Help()
}

// internals are the parts of a flag's error that only tell how it was parsed.
var internals = regexp.MustCompile(`strconv\.\w+: parsing "[^"]*": |time: `)

func plainError(err error) error {
	text := internals.ReplaceAllString(err.Error(), "")
	if strings.HasPrefix(text, "unknown shorthand flag") { // such as the value -1
		text += ": write -- before arguments that begin with a dash"
	}
	return errors.New(text)
}

// usage marks an error of the command line itself.
func usage(c *cobra.Command, err error) error {
	return exit.Wrap(exit.Usage, fmt.Sprintf("see `%s --help`", c.CommandPath()), err)
}

// group is for commands that only hold others.
func group(c *cobra.Command, given []string) error {
	if len(given) == 0 {
		return nil
	}
	c.SuggestionsMinimumDistance = 2 // edits; 0 would suggest only prefixes
	err := fmt.Errorf("unknown command %q", given[0])
	if near := c.SuggestionsFor(given[0]); len(near) > 0 {
		err = fmt.Errorf("%w, did you mean %s?", err, strings.Join(near, " or "))
	}
	return usage(c, err)
}

func showHelp(c *cobra.Command, _ []string) error { return c.Help() }

func wantsJSON(c *cobra.Command) bool {
	on, err := c.Flags().GetBool("json")
	return err == nil && on
}

func newExitCodes() *cobra.Command {
	var b strings.Builder
	t := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	for _, row := range exit.Table() {
		fmt.Fprintf(t, "  %d\t%s\t%s\n", row.Code, row.Name, row.Meaning)
	}
	t.Flush()
	return &cobra.Command{
		Use:   "exit-codes",
		Short: "How commands end",
		Long:  "Every command ends with one of these codes. An error is one line on stderr that says what to do next.\n\n" + b.String(),
	}
}
