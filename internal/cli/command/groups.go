package command

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// groups are the sections of the help, one for each use of Informerscope. The help lists the
// commands in this order.
var groups = []struct{ title, commands string }{
	{"Learn and teach:", "serve play render check explore site"},
	{"Look at a cluster:", "watch why record"},
	{"Debug a controller:", "run build analyze open export"},
}

func init() { cobra.AddTemplateFunc("inGroupOrder", inGroupOrder) }

// inGroupOrder sorts commands for the help. Completion and error messages keep cobra's alphabetical order.
func inGroupOrder(commands []*cobra.Command) []*cobra.Command {
	var names []string
	for _, group := range groups {
		names = append(names, strings.Fields(group.commands)...)
	}
	return slices.SortedStableFunc(slices.Values(commands), func(a, b *cobra.Command) int {
		return slices.Index(names, a.Name()) - slices.Index(names, b.Name())
	})
}

func addGroups(root *cobra.Command) {
	root.SetUsageTemplate(strings.Replace(root.UsageTemplate(), "$cmds := .Commands", "$cmds := inGroupOrder .Commands", 1))
	for _, group := range groups {
		root.AddGroup(&cobra.Group{ID: group.title, Title: group.title})
		for _, cmd := range root.Commands() {
			if slices.Contains(strings.Fields(group.commands), cmd.Name()) {
				cmd.GroupID = group.title
			}
		}
	}
}
