package figure

import (
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/gocode"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/text"
)

// ownListing returns the function of a scenario's controller that has a line, or else its Reconcile.
func ownListing(program *script.Program, at trace.Frame, lang string) (l listing.Listing, ok bool) {
	file := gocode.Find(program, at.File)
	if file == nil {
		return l, false
	}
	name, lines := "Reconcile", file.Reconcile
	if file.Setup.First <= at.Line && at.Line <= file.Setup.Last {
		name, lines = "SetupWithManager", file.Setup
	}
	l = listing.Listing{Func: &upstream.Func{Name: file.Type + "." + name}, Credit: file.Name}
	isFolded := false
	for _, line := range file.Show(true) {
		if line.Number < lines.First || line.Number > lines.Last {
			continue
		}
		shown := []gocode.ShownLine{line}
		if returnsError := line.Number < at.Line && at.Line < line.Number+len(line.Check); returnsError {
			shown = line.Unfold()
		}
		for _, line := range shown {
			code := strings.TrimLeft(line.Text, "\t")
			row := listing.Row{Number: line.Number, Indent: len(line.Text) - len(code), Text: text.Visible(code)}
			if line.Number == at.Line {
				row.State = listing.Current
			}
			l.Rows, isFolded = append(l.Rows, row), isFolded || line.Folded
		}
	}
	if isFolded {
		l.Credit += " · " + text.In(lang, "listing.unchecked")
	}
	return l, true
}
