package command

import (
	"slices"
	"strings"

	"github.com/spf13/cobra"
)

// groups are the sections of the help, one for each use of Informerscope.
var groups = []struct{ title, commands string }{
	{"Learn and teach:", "serve play render check explore site"},
	{"Look at a cluster:", "watch why record"},
	{"Debug a controller:", "run build analyze open export"},
}

func addGroups(root *cobra.Command) {
	for _, group := range groups {
		root.AddGroup(&cobra.Group{ID: group.title, Title: group.title})
		for _, cmd := range root.Commands() {
			if slices.Contains(strings.Fields(group.commands), cmd.Name()) {
				cmd.GroupID = group.title
			}
		}
	}
}
