package programfigure

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/text"
)

// maxLineLength limits a line of the listing, in characters.
const maxLineLength = 200

// Listing implements codefigure.Program. Its Func is nil if the recording has no source.
func (f *Figure) Listing(n int, lang string) listing.Listing { return f.inImage[n].listing(lang) }

func (shown excerpt) listing(lang string) (l listing.Listing) {
	if shown.file == nil {
		return l
	}
	l.Func = &upstream.Func{Name: text.Visible(shown.file.name)}
	for _, number := range shown.rows {
		if number == gap {
			l.Rows = append(l.Rows, listing.Row{State: listing.Fold})
			continue
		}
		row := rowOf(shown.file.lines[number-1])
		row.Number = number
		if latest, hasRun := shown.results[number]; hasRun {
			row.State, row.Note = listing.Ran, resultText(latest.message, latest.worker, lang)
		}
		if slices.Contains(shown.current, number) {
			row.State = listing.Current
		}
		l.Rows = append(l.Rows, row)
	}
	for i := len(l.Rows) - 2; i >= 0; i-- {
		if l.Rows[i].State == listing.Fold {
			l.Rows[i].Indent = l.Rows[i+1].Indent
		}
	}
	return l
}

// rowOf counts four spaces as a tab, for code that was copied from a post.
func rowOf(line string) listing.Row {
	const tab = "    "
	code := strings.TrimLeft(line, " \t")
	margin := strings.ReplaceAll(line[:len(line)-len(code)], "\t", tab)
	characters := []rune(text.Visible(strings.ReplaceAll(code, "\t", " ")))
	if len(characters) > maxLineLength {
		characters = append(characters[:maxLineLength], '…')
	}
	return listing.Row{Indent: (len(margin) + len(tab) - 1) / len(tab), Text: string(characters)}
}
