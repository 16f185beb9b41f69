// Package reportflags defines the flags of every command that prints a report.
package reportflags

import (
	"io"
	"path/filepath"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/terminal"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// The values of --format.
const (
	Text     = "text"
	JSON     = "json"
	Markdown = "markdown"
	GitHub   = "github"
)

// Flags says how to print a report.
type Flags struct {
	Format string // includes --json after Check
	Lang   string
	All    bool

	asJSON, noColor bool
	formats         []string
}

// Register adds the flags to cmd. As in kubectl, -o and --output also select the format, unless cmd already
// uses them for a file.
func (f *Flags) Register(cmd *cobra.Command, formats ...string) {
	f.formats = formats
	set, shorthand := cmd.Flags(), ""
	if set.Lookup("output") == nil {
		shorthand = "o"
		set.SetNormalizeFunc(outputIsFormat)
	}
	set.StringVarP(&f.Format, "format", shorthand, Text, "output `format`: "+strings.Join(formats, ", "))
	set.BoolVar(&f.asJSON, "json", false, "print one JSON object")
	set.BoolVar(&f.All, "all", false, "do not shorten lists and notes")
	set.StringVar(&f.Lang, "lang", "en", "`language`: "+strings.Join(text.Langs(), ", "))
	set.BoolVar(&f.noColor, "no-color", false, "disable colours (same as setting NO_COLOR)")
	_ = cmd.RegisterFlagCompletionFunc("format", cobra.FixedCompletions(formats, cobra.ShellCompDirectiveNoFileComp)) // the flag exists
	cli.CompleteFlags(cmd)
}

func outputIsFormat(_ *pflag.FlagSet, name string) pflag.NormalizedName {
	if name == "output" {
		return "format"
	}
	return pflag.NormalizedName(name)
}

// Check returns a usage error if the flags are invalid.
func (f *Flags) Check(cmd *cobra.Command) error {
	switch {
	case !slices.Contains(f.formats, f.Format):
		hint := suggest.Near(f.Format, f.formats)
		if filepath.Ext(f.Format) != "" && !IsKubectlFormat(f.Format) {
			hint = "; to save the report, redirect it with >"
		}
		return cli.Usagef("--format %q: expected %s%s", f.Format, strings.Join(f.formats, ", "), hint)
	case f.asJSON && cmd.Flags().Changed("format") && f.Format != JSON:
		return cli.Usagef("--json and --format %s ask for different output", f.Format)
	case f.asJSON:
		f.Format = JSON
	}
	_, err := cli.Lang(f.Lang)
	return err
}

// ForOthers reports whether the format is for an issue or a pull request.
func (f *Flags) ForOthers() bool { return f.Format == Markdown || f.Format == GitHub }

// Terminal returns the writer for a text report; see terminal.Report.
func (f *Flags) Terminal(w io.Writer) io.Writer { return terminal.Report(w, f.Lang, f.noColor) }

// Anonymise adds --anonymise to cmd, in both spellings.
func Anonymise(cmd *cobra.Command, value *bool) {
	cmd.Flags().BoolVar(value, "anonymise", false, "replace names and strings with consistent pseudonyms")
	cmd.Flags().BoolVar(value, "anonymize", false, "same as --anonymise")
	cmd.Flags().Lookup("anonymize").Hidden = true
}

// KeepCredentials adds the flag with which a command writes raw values.
func KeepCredentials(cmd *cobra.Command, value *bool) {
	cmd.Flags().BoolVar(value, "keep-credentials", false, "write the passwords and tokens in objects to the file, instead of masking them")
}
