// Command manpages writes a manual page for each command of lockstep into a directory. `make
// release` runs it, so that the pages say what --help says.
//
// It does not use cobra's generator, which reads a help text as Markdown and garbles its tables.
package main

import (
	"fmt"
	"log"
	"os"
	"path/filepath"
	"strings"

	"github.com/lockstepdb/lockstep/cmd/lockstep/internal/commands"
	"github.com/lockstepdb/lockstep/internal/lib/manual"
	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

func main() {
	log.SetFlags(0)
	if len(os.Args) != 4 {
		log.Fatal("usage: manpages DIRECTORY VERSION DATE")
	}
	if err := writePages(commands.NewRoot(), os.Args[1], os.Args[2], os.Args[3]); err != nil {
		log.Fatal(err)
	}
}

// writePages writes the page of c, and those of all commands below it.
func writePages(c *cobra.Command, dir, version, date string) error {
	var b strings.Builder
	fmt.Fprintf(&b, ".TH %q 1 %q %q \"Lockstep Manual\"\n", strings.ToUpper(pageName(c)), date, "lockstep "+version)
	b.WriteString(".nh\n.ad l\n") // hyphenation would break commands and URLs
	fmt.Fprintf(&b, ".SH NAME\n%s \\- %s\n", escape(pageName(c)), escape(c.Short))
	if c.Runnable() {
		fmt.Fprintf(&b, ".SH SYNOPSIS\n.B %s\n", escape(c.UseLine()))
	}
	if c.Long != "" {
		b.WriteString(".SH DESCRIPTION\n" + paragraphs(c.Long))
	}
	writeFlags(&b, "OPTIONS", c.LocalFlags())
	writeFlags(&b, "GLOBAL OPTIONS", c.InheritedFlags())
	if c.Example != "" {
		b.WriteString(".SH EXAMPLES\n" + paragraphs(c.Example))
	}
	if c.HasSubCommands() {
		b.WriteString(".SH COMMANDS\n")
	}
	for _, sub := range c.Commands() {
		if sub.Hidden || sub.Name() == "help" {
			continue
		}
		fmt.Fprintf(&b, ".TP\n.BR %s (1)\n%s\n", escape(pageName(sub)), escape(sub.Short))
		if err := writePages(sub, dir, version, date); err != nil {
			return err
		}
	}
	b.WriteString(".SH SEE ALSO\n")
	if c.HasParent() {
		fmt.Fprintf(&b, ".BR %s (1),\n", escape(pageName(c.Parent())))
	}
	b.WriteString(manual.Location + "\n")
	return os.WriteFile(filepath.Join(dir, pageName(c)+".1"), []byte(b.String()), 0o644)
}

func pageName(c *cobra.Command) string { return strings.ReplaceAll(c.CommandPath(), " ", "-") }

func writeFlags(b *strings.Builder, title string, flags *pflag.FlagSet) {
	if flags.HasAvailableFlags() {
		fmt.Fprintf(b, ".SH %s\n", title)
	}
	for _, f := range commands.DescribeFlags(flags) {
		fmt.Fprintf(b, ".TP\n.B %s\n%s\n", escape(f.Syntax), escape(f.Usage))
	}
}

// paragraphs converts a help text. A paragraph with an indented line is a table or an example, and
// keeps its lines. The others are filled to the width of the terminal.
func paragraphs(text string) string {
	var all []string
	for p := range strings.SplitSeq(strings.Trim(text, "\n"), "\n\n") {
		if p = escape(p); commands.IsPreformatted(p) {
			p = ".nf\n" + p + "\n.fi"
		}
		all = append(all, p+"\n")
	}
	return strings.Join(all, ".PP\n")
}

// escape keeps roff from reading text as a request, and from replacing the dashes and quotes of a
// command with typographic ones.
func escape(text string) string {
	replacer := strings.NewReplacer(`\`, `\e`, "-", `\-`, "'", `\(aq`, "`", `\(ga`, `"`, `\(dq`, "\n.", "\n\\&.")
	return replacer.Replace("\n" + text)[1:]
}
