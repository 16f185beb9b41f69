package site

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"github.com/informerscope/informerscope/internal/site/flaghelp"
)

// maxExamples limits the examples of a command in the manual. --help prints them all.
const maxExamples = 2

// FlagGroup is a set of flags that several commands share. The manual lists it once.
type FlagGroup struct {
	ID    string
	Names []string
}

// takenBy reports whether cmd has every flag of the group.
func (g FlagGroup) takenBy(cmd *cobra.Command) bool {
	return !slices.ContainsFunc(g.Names, func(name string) bool { return cmd.Flags().Lookup(name) == nil })
}

// commandSection is the manual's section about one command.
type commandSection struct {
	Name, Short string
	Note        string // what the summary and the flags do not say, in Markdown
	Usage       string // the usage line and the examples
	Flags       flagList
	Groups      string // links to the command's flag groups, in Markdown
}

// flagList describes flags. English has Text, as --help prints it. Other languages have Rows.
type flagList struct {
	Text string
	Rows []row
}

// commands returns the commands that the manual describes.
func (r reference) commands() (all []*cobra.Command) {
	if r.site.Options.Commands == nil {
		return nil
	}
	for _, cmd := range r.site.Options.Commands.Commands() {
		if cmd.IsAvailableCommand() && cmd.Name() != "help" && cmd.Name() != "completion" {
			all = append(all, cmd)
		}
	}
	return all
}

// Commands returns one section per command.
func (r reference) Commands() (all []commandSection, err error) {
	translations, err := r.helpTranslations()
	if err != nil {
		return nil, err
	}
	for _, cmd := range r.commands() {
		var shared, links []string
		for _, g := range r.site.FlagGroups {
			if g.takenBy(cmd) {
				shared = append(shared, g.Names...)
				links = append(links, r.T("docs.flags."+g.ID))
			}
		}
		section := commandSection{
			Name:   cmd.Name(),
			Short:  cmp.Or(translations[cmd.Short], cmd.Short+"."),
			Usage:  cmd.UseLine(),
			Flags:  r.describeFlags(cmd, translations, func(name string) bool { return !slices.Contains(shared, name) }),
			Groups: strings.Join(links, r.T("docs.comma")),
		}
		if cmd.Example != "" {
			examples := strings.Split(strings.TrimSpace(cmd.Example), "\n  ")
			section.Usage += "\n\n" + strings.Join(examples[:min(len(examples), maxExamples)], "\n")
		}
		if key := "docs.command." + cmd.Name(); words[r.Lang].Has(key) {
			section.Note = r.T(key)
		}
		all = append(all, section)
	}
	return all, nil
}

// SharedFlags describes the flag group with this id. The list is empty if no command takes the group.
func (r reference) SharedFlags(id string) (flagList, error) {
	if r.site.Options.Commands == nil {
		return flagList{}, nil
	}
	i := slices.IndexFunc(r.site.FlagGroups, func(g FlagGroup) bool { return g.ID == id })
	if i < 0 {
		return flagList{}, fmt.Errorf("there is no flag group %q", id)
	}
	translations, err := r.helpTranslations()
	if err != nil {
		return flagList{}, err
	}
	group := r.site.FlagGroups[i]
	for _, cmd := range r.commands() {
		if group.takenBy(cmd) {
			return r.describeFlags(cmd, translations, func(name string) bool { return slices.Contains(group.Names, name) }), nil
		}
	}
	return flagList{}, nil
}

// describeFlags describes the visible flags of cmd whose names pass keep.
func (r reference) describeFlags(cmd *cobra.Command, translations map[string]string, keep func(name string) bool) (list flagList) {
	kept := pflag.NewFlagSet(cmd.Name(), pflag.ContinueOnError)
	kept.SortFlags = false
	cmd.LocalFlags().VisitAll(func(f *pflag.Flag) {
		if !f.Hidden && f.Name != "help" && keep(f.Name) {
			kept.AddFlag(f)
		}
	})
	if r.Lang == "en" {
		return flagList{Text: flaghelp.Usages(kept)}
	}
	kept.VisitAll(func(f *pflag.Flag) {
		value, usage := pflag.UnquoteUsage(f)
		form := strings.TrimSpace("--" + f.Name + " " + value)
		if f.Shorthand != "" {
			form = "-" + f.Shorthand + ", " + form
		}
		means := cmp.Or(translations[usage], usage)
		if !strings.Contains(" 0 0s false [] ", " "+cmp.Or(f.DefValue, "0")+" ") {
			means += r.T("docs.default", "value", f.DefValue)
		}
		list.Rows = append(list.Rows, row{Form: form, Means: means})
	})
	return list
}

// helpTranslations reads templates/commands.LANG.txt, and returns nil for English. Each line of that file holds
// an English text and its translation, separated by a tab. A text without a translation stays in English.
func (r reference) helpTranslations() (map[string]string, error) {
	if r.Lang == "en" {
		return nil, nil
	}
	data, err := files.ReadFile("templates/commands." + r.Lang + ".txt")
	if err != nil {
		return nil, err
	}
	translations := map[string]string{}
	for line := range strings.Lines(string(data)) {
		english, translation, _ := strings.Cut(strings.TrimSpace(line), "\t")
		translations[english] = translation
	}
	return translations, nil
}
