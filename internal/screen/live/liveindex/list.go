// Package liveindex holds the indexes that a user adds in the Live view: their part of the link, what
// they find in the watched objects, and the panel that edits them.
package liveindex

import (
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/kube/objectpath"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
)

// Limits on a user's indexes.
const (
	MaxIndexes    = 4
	MaxNameLength = 40
	// MaxEntries limits the pairs of a value and a key, in all indexes together.
	MaxEntries = 150_000
)

// maxShown is the number of characters that the panel shows of a value or a key.
const maxShown = 200

var notInName = regexp.MustCompile(`[^\pL\pN._-]`)

// Index is an index function with its name.
type Index struct {
	Name string
	Path objectpath.Path
}

// String returns name=path.
func (x Index) String() string { return x.Name + "=" + x.Path.Indexed() }

// The names of the default indexes.
const (
	ByNamespace = "byNamespace"
	ByNode      = "byNode"
	ByOwner     = "byOwner"
)

// The default indexes. Every summary has the fields of the first two.
const (
	namespaceSpec = ByNamespace + "=.metadata.namespace"
	nodeSpec      = ByNode + "=.spec.nodeName"
	ownerSpec     = ByOwner + "=.metadata.ownerReferences[0].name"
)

func (x Index) isDefault() bool { return x.String() == namespaceSpec || x.String() == nodeSpec }

// List is a user's indexes. Its methods return copies.
type List []Index

// Parse reads the result of List.String. It skips invalid indexes, and explains the first of them.
func Parse(link string) (list List, problem tell.Saying) {
	for link != "" {
		first, rest, _ := objectpath.Cut(link, ',')
		name, path, isNamed := objectpath.Cut(first, '=')
		if !isNamed {
			name, path = "", first
		}
		longer, invalid := list.With(name, path)
		if invalid != nil && problem == nil {
			problem = tell.Message("live.index.badLink", "why", invalid)
		}
		list, link = longer, rest
	}
	return list, problem
}

// String returns the list as the value of a link's parameter "index".
func (l List) String() string { return strings.Join(l.each(Index.String), ",") }

// Fields returns the value of the server's query parameter "fields".
func (l List) Fields() string {
	l = slices.DeleteFunc(slices.Clone(l), Index.isDefault)
	return strings.Join(l.each(func(x Index) string { return x.Path.String() }), ",")
}

// Specs returns the indexes with which Live's informer starts. A user's indexes replace the default ones, which would
// take most of their room in the diagram. [Tracker.OwnerIndex] can add one more.
func (l List) Specs(r feed.Resource, namespaced, metadataOnly bool) (specs []string) {
	if len(l) > 0 {
		return l.each(Index.String)
	}
	hasNodes := r.Group == "" && r.Name == "pods" && !metadataOnly
	if hasNodes {
		specs = append(specs, nodeSpec)
	}
	// In one namespace, that index has one value. It is shown only if there is no better one.
	if namespaced && (r.Namespace == "" || !hasNodes) {
		specs = append(specs, namespaceSpec)
	}
	return specs
}

func (l List) each(format func(Index) string) (texts []string) {
	for _, x := range l {
		texts = append(texts, format(x))
	}
	return texts
}

func (l List) has(name string) bool {
	return slices.ContainsFunc(l, func(x Index) bool { return x.Name == name })
}

// With adds an index as a user typed it. If name is empty, the path's last field gives the name.
// If there is a problem, the list is unchanged.
func (l List) With(name, path string) (_ List, problem tell.Saying) {
	if strings.TrimSpace(path) == "" {
		return l, tell.Message("live.index.noPath")
	}
	parsed, err := objectpath.ParseIndexed(path)
	if err == nil {
		_, err = objectpath.Parse(parsed.String()) // the link's form can be longer than what was typed
	}
	if err != nil {
		return l, func(t tell.Teller) string { return t.Refusal(err) }
	}
	name = strings.TrimSpace(name)
	if name == "" {
		name = l.nameFor(parsed)
	}
	switch {
	case len(l) >= MaxIndexes:
		return l, tell.Message("live.index.tooMany", "max", strconv.Itoa(MaxIndexes))
	case notInName.MatchString(name), len([]rune(name)) > MaxNameLength:
		return l, tell.Message("live.index.badName", "name", shown(name), "max", strconv.Itoa(MaxNameLength))
	case l.has(name):
		return l, tell.Message("live.index.taken", "name", name)
	}
	return append(slices.Clip(l), Index{name, parsed}), nil
}

// Without removes an index.
func (l List) Without(name string) List {
	return slices.DeleteFunc(slices.Clone(l), func(x Index) bool { return x.Name == name })
}

// nameFor returns an unused name such as "byImage" or "byImage2".
func (l List) nameFor(path objectpath.Path) string {
	words := notInName.Split(path.Name(), -1)
	word := []rune(words[len(words)-1])
	base := "byField"
	if len(word) > 0 && len(word) <= MaxNameLength-len("by2") {
		base = "by" + strings.ToUpper(string(word[0])) + string(word[1:])
	}
	name := base
	for n := 2; l.has(name); n++ {
		name = base + strconv.Itoa(n)
	}
	return name
}

// shown prepares text from a user or a cluster for display.
func shown(s string) string { return text.Visible(tell.Middle(s, maxShown)) }
