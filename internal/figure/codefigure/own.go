package codefigure

import (
	"slices"

	"github.com/informerscope/informerscope/internal/listing"
	"github.com/informerscope/informerscope/internal/story/stepview"
)

// Own returns the user's own code at a step of a control loop or of a recorded program, with the step's main line
// highlighted. It returns false for any other diagram, and if the user or the author asks for a library's function.
func (o *Options) Own(step stepview.Step, lang string) (l listing.Listing, ok bool) {
	if o.Program != nil && o.Func == "" {
		l = o.Program.Listing(step.N, lang)
		return l, l.Func != nil
	}
	if o.Controller == nil || !step.Line.IsLoop() || o.Func != "" || o.Author(step.N, lang).Func != "" {
		return l, false
	}
	l, ok = o.Controller(step.BuildLoop().MainPosition(), lang)
	l.Rows = aroundCurrent(l.Rows, rowsBeside)
	return l, ok
}

// aroundCurrent returns at most limit rows, with a fold in place of those that are far from the highlighted row.
func aroundCurrent(rows []listing.Row, limit int) []listing.Row {
	if len(rows) <= limit {
		return rows
	}
	current := slices.IndexFunc(rows, func(r listing.Row) bool { return r.State == listing.Current })
	first := min(max(current-limit/2, 0), len(rows)-limit)
	if first > 0 {
		rows[first].State = listing.Fold
	}
	if first+limit < len(rows) {
		rows[first+limit-1].State = listing.Fold
	}
	return rows[first : first+limit]
}

// Fixed makes room for a listing that stays for a whole step.
func (a *Layout) Fixed(l listing.Listing) Tour {
	return Tour{Listings: []listing.Listing{l}, Heights: a.reserve(l)}
}

// FixedAll is Fixed for the listings of several steps of one program. No row moves when its note changes.
func (a *Layout) FixedAll(listings []listing.Listing) (tours []Tour) {
	heights := a.reserve(listings...)
	for _, l := range listings {
		tours = append(tours, Tour{Listings: []listing.Listing{l}, Heights: heights})
	}
	return tours
}

// Describe returns the addition to a picture's text alternative for a result of [Options.Own].
func Describe(l listing.Listing) string {
	for _, row := range l.Rows {
		if row.State == listing.Current {
			return " " + l.Func.Name + ": " + row.Text
		}
	}
	return " " + l.Func.Name
}
