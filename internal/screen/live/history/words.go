package history

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// maxName is the number of characters of a name or a value in a sentence.
const maxName = 48

// Words describes changes to the objects of one resource.
type Words struct {
	tell.Teller
	Kind     string // such as "Pod"; empty if it is not known
	Resource string // such as "pods"
	// Selected is true if the watch has a label selector. An object that is added or deleted may then only
	// have had its labels changed.
	Selected bool

	of *Informer // see Of; a sentence that names an object needs it
}

// Code returns a name as a code span.
func Code(name string) string { return "`" + draw.Plain(tell.Middle(name, maxName)) + "`" }

// Singular returns the noun for one object.
func (w Words) Singular() string {
	if w.Kind == "" {
		return w.Say("live.news.object")
	}
	return draw.Plain(w.Kind)
}

// Plural returns the noun for several objects, such as "NetworkPolicies". Chinese has no plural.
func (w Words) Plural() string {
	if w.Kind == "" || w.Lang == "zh" {
		return w.Say("live.news.objects", "kind", w.Singular())
	}
	same := 0
	for same < min(len(w.Kind), len(w.Resource)) && strings.EqualFold(w.Kind[same:same+1], w.Resource[same:same+1]) {
		same++
	}
	return draw.Plain(w.Kind[:same] + w.Resource[same:])
}

// Count returns a number of objects, such as "3 Pods".
func (w Words) Count(n int) string {
	noun := w.Plural()
	if n == 1 {
		noun = w.Singular()
	}
	key := "live.news.count"
	if w.Selected {
		key += ".matching"
	}
	return w.Say(key, "number", draw.Number(n), "noun", noun)
}

// Type returns the type of a change as a word.
func (w Words) Type(c *Change) string { return w.Say("live.type." + trace.WatchNames[c.Type]) }

// Field returns a field in a few words, without markup.
func (w Words) Field(f Field) string {
	if f.Path == DeletingPath {
		return w.Say("live.deleting")
	}
	return f.Short()
}

// Fields returns the first fields as a list for a sentence, and counts the others.
func (w Words) Fields(fields []Field, most int) string {
	var shown []string
	for _, f := range fields[:min(len(fields), most)] {
		if f.Path == DeletingPath {
			shown = append(shown, w.Field(f))
		} else {
			shown = append(shown, Code(f.Short()))
		}
	}
	list := strings.Join(shown, w.Say("join.list"))
	if more := len(fields) - len(shown); more > 0 {
		return w.Say("live.news.fields", "list", list, "n", strconv.Itoa(more))
	}
	return list
}

// News says what a burst did to the cluster.
func (w Words) News(b Burst) string {
	if b.Story.Plot != NoPlot {
		return w.Tell(b.Story)
	}
	const mostClauses = 2
	w = w.Of(b.Of)
	var clauses []string
	others := len(b.Modified) // objects that no clause mentions
	for i, owner := range b.Owners {
		if len(clauses) == mostClauses {
			others += owner.total()
			continue
		}
		repeatsKind := i > 0 && owner.Kind == b.Owners[i-1].Kind
		clauses = append(clauses, w.owner(owner, repeatsKind))
	}
	for _, unowned := range []struct {
		key, object string
		n           int
	}{{"live.news.added", b.Unowned.AddedKey, b.Unowned.Added}, {w.deletedKey(), b.Unowned.DeletedKey, b.Unowned.Deleted}} {
		if len(clauses) == mostClauses {
			others += unowned.n
		} else if unowned.n > 0 {
			clauses = append(clauses, w.Say(unowned.key, "n", strconv.Itoa(unowned.n), "what", w.objects(unowned.n, unowned.object)))
		}
	}
	unmentioned, deleting := b.Modified, b.Deleting
	if len(clauses) < mostClauses && deleting > 1 {
		clauses = append(clauses, w.Say("live.news.deleting.many", "what", w.Count(deleting)))
		deleting = 0
	} else if len(clauses) < mostClauses && len(b.Modified) > 0 {
		clauses = append(clauses, w.modified(b.Modified[0]))
		unmentioned = b.Modified[1:]
		deleting -= countDeleting(b.Modified[:1])
		others--
	}
	sentence := clauses[0]
	if len(clauses) > 1 {
		sentence = w.Say("live.news.and", "a", clauses[0], "b", clauses[1])
	}
	if rest, found := strings.CutPrefix(sentence, "object "); found { // the kind is not known
		sentence = "Object " + rest
	}
	news := w.Say("live.news.sentence", "news", sentence)
	if deleting > 0 {
		news += w.Say("play.between") + w.Say("live.news.ending", "n", strconv.Itoa(deleting), "what", w.Count(deleting))
	}
	if others -= countDeleting(unmentioned); others > 0 {
		news += w.Say("play.between") + w.Say("live.news.others", "n", draw.Number(others))
	}
	return news
}

func countDeleting(changes []*Change) (n int) {
	for _, c := range changes {
		if c.beginsDeletion() {
			n++
		}
	}
	return n
}

func (w Words) deletedKey() string {
	if w.Selected {
		return "live.news.unselected"
	}
	return "live.news.deleted"
}

// Name returns the label of an object as a code span. Call it on the result of Of.
func (w Words) Name(key string) string { return labelCode(w.of.Label(key)) }

// Object returns the kind and the name of an object. Call it on the result of Of.
func (w Words) Object(key string) string { return w.Singular() + " " + w.Name(key) }

// objects names one object, and counts several.
func (w Words) objects(n int, key string) string {
	if n == 1 {
		return w.Object(key)
	}
	return w.Count(n)
}

func (w Words) owner(t Tally, repeatsKind bool) string {
	name := labelCode(w.of.ownerLabel(t.Kind, t.namespace, t.Name))
	if !repeatsKind && t.Kind != "" { // the replay of an older trace has no kinds
		name = draw.Plain(t.Kind) + " " + name
	}
	switch {
	case t.Deleted == 0:
		return w.Say("live.news.gained", "owner", name, "what", w.Count(t.Added))
	case t.Added == 0:
		return w.Say("live.news.lost", "owner", name, "what", w.Count(t.Deleted))
	}
	return w.Say("live.news.both", "owner", name, "what", w.Count(t.Added), "lost", draw.Number(t.Deleted))
}

func (w Words) modified(c *Change) string {
	what, fields := w.Object(c.Key), c.Fields()
	switch {
	case len(fields) == 0:
		return w.Say("live.news.modified", "what", what)
	case fields[0].Path == DeletingPath:
		return w.Say("live.news.deleting", "what", what)
	}
	return w.Say("live.news.changed", "what", what, "field", Code(fields[0].Short()))
}
