package pipeline

import (
	"cmp"
	"slices"
	"sort"
	"strings"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/diagram/flow"
	"github.com/informerscope/informerscope/internal/diagram/layout"
	"github.com/informerscope/informerscope/internal/text"
)

// indexes describes every index with its values and their keys.
func (d informerParts) indexes() {
	p := d.part(IndexPart)
	all := collectIndexes(d.s, d.lookup.Entry(), d.pinned)
	if len(all) == 0 {
		d.unused[IndexPart] = true
		p.Add(d.title(IndexPart, "zone.index.none"))
		return
	}
	var blocks []flow.Block
	for _, in := range all {
		blocks = append(blocks, flow.Func(separate), d.indexTitle(in), d.indexValues(in))
	}
	whole := flow.Sequence(blocks[1:]...)
	count := &flow.Text{Runs: flow.Rich(d.style.Count("diagram.indexes", len(all))), ID: flow.MorePrefix + IndexPart}
	p.Add(flow.Func(func(f *flow.Flow) {
		if f.Level == layout.Count && len(all) > 2 && d.lookup.Entry() == "" {
			count.Set(f)
			f.Hidden += 2 * len(all)
			return
		}
		if f.Level < layout.Compact && len(all) > 2 { // the lowest level is taken, so each of the others shows less
			f.Level = max(layout.Count, f.Level-1)
		}
		f.Ask(90, 130, 0) // a value beside its count
		whole.Set(f)
	}))
	if d.lookup.Shown && !d.lookup.NoIndex {
		p.Add(d.lookupLine())
	}
}

// separate starts a new line, after some space if the part has room.
func separate(f *flow.Flow) {
	if f.Level >= layout.Names {
		f.Space(8)
	}
	f.Break()
}

// indexTitle returns the name of an index and its path. Only the Indexer's own diagram, and an empty index, give
// the path more room than the title's line.
func (d informerParts) indexTitle(in shownIndex) flow.Block {
	title := d.title(IndexPart, "diagram.index", "name", d.label(d.renamer().index(in.Name)))
	if in.Path == "" || d.renamer() != nil {
		return title
	}
	path := draw.Inked(text.Visible(in.Path), draw.Text2)
	if d.v.Plan != Store && !d.matchesNothing(in) {
		title.Gloss = []draw.Run{draw.Regular("  "), path}
		return title
	}
	title.Gloss = nil
	return flow.Sequence(title, flow.Essential(&flow.Text{Runs: []draw.Run{path}, Inline: true}))
}

func (d informerParts) matchesNothing(in shownIndex) bool {
	isCurrent := !d.ended() && !d.s.Walked(trace.StoreTouch) // a panic or a mutation bypasses the index
	return in.Total == 0 && len(d.s.Store.Items) > 0 && isCurrent
}

// lookupLine returns the step's lookup with its outcome.
func (d informerParts) lookupLine() flow.Block {
	call := &flow.Text{Runs: flow.Rich("`" + d.lookup.Call(d.label) + "`")}
	outcome := &flow.Text{Runs: flow.Rich(d.lookup.Outcome(d.say)), Inline: true}
	line := flow.Named("lookup", flow.Func(separate), call, outcome)
	if d.lookup.Called {
		return line
	}
	return flow.From(layout.OneLine, line)
}

func (d informerParts) indexValues(in shownIndex) flow.Block {
	deleted, lastKey := deletedEntry(d.s, d.events, in.Name)
	if in.Total == 0 && deleted == "" {
		if d.matchesNothing(in) {
			return d.text("diagram.index.unmatched")
		}
		return d.text("stage.index.empty")
	}
	group := &flow.Group{Total: in.Total, Unit: "diagram.values", OneOfMany: true}
	largest := 1
	for _, p := range in.Entries {
		largest = max(largest, len(p.Keys))
	}
	isAboutOneObject := d.subjects[StorePart] && !d.names(StorePart) && !d.lookup.Called
	showsMoves := d.v.Plan == Store && d.Subject == "" && !d.lookup.Shown
	var labels []*flow.Text
	for _, p := range in.Entries {
		_, value, _ := strings.Cut(p.Name, "=")
		label := &flow.Text{Runs: []draw.Run{draw.Bold(cmp.Or(d.label(d.renamer().value(in.Name, value)), `""`))}}
		label.Lit = p.Name == d.lookup.Entry() || in.Name == d.lookup.Index && slices.Contains(d.lookup.Values, value)
		if largest > longQueue {
			label.Runs = append(label.Runs, draw.Inked("  "+draw.Number(len(p.Keys)), draw.Text2))
		}
		keys := &flow.List{Place: IndexPart + " " + p.Name, Total: len(p.Keys), Title: label, Largest: largest}
		keys.Dot = func(i int) diagram.Token { return d.dot(p.Keys[i], true) }
		tagged := MaxNamed
		if len(d.s.Store.Items) > MaxNamed {
			tagged = 0
		}
		for _, i := range d.firstAndPinned(tagged, len(p.Keys), func(key trace.ID) int { return slices.Index(p.Keys, key) }) {
			c := d.bareKey("tag:"+p.Name+":"+d.s.Text(p.Keys[i]), p.Keys[i])
			c.Index = i
			isNews := showsMoves && movedToEntry(d.Prev, d.events, p.Name, p.Keys[i])
			isSubject := c.Pinned && isAboutOneObject
			if p.Name == d.lookup.Entry() || isSubject || isNews {
				c.Fill = draw.Lit
			}
			keys.Cards = append(keys.Cards, c)
		}
		labels = append(labels, label)
		pinned := slices.ContainsFunc(in.Pinned, func(other state.Posting) bool { return other.Name == p.Name })
		group.Rows = append(group.Rows, flow.Row{Block: flow.Named("index "+p.Name, flow.Grid{List: keys, Banded: true}), Pinned: pinned})
	}
	if _, value, ok := strings.Cut(deleted, "="); ok { // it keeps its row, so that its key is seen to leave
		label := &flow.Text{Runs: []draw.Run{draw.Inked(cmp.Or(d.label(d.renamer().value(in.Name, value)), `""`), draw.Text3)}}
		ghost := d.bareKey("", lastKey)
		ghost.Status = d.say("diagram.index.deleted")
		ghost.Ghost = true
		keys := &flow.List{Place: IndexPart + " " + deleted, Cards: []flow.Card{ghost}, Title: label}
		row := flow.Named("index "+deleted, flow.Grid{List: keys, Banded: true})
		at := sort.Search(len(in.Entries), func(i int) bool { return in.Entries[i].Name > deleted })
		group.Rows = slices.Insert(group.Rows, at, flow.Row{Block: row, Ghost: true, Pinned: ghost.Pinned})
		labels = append(labels, label)
	}
	d.align(labels)
	return flow.Sequence(group, flow.Func(flow.Scale))
}
