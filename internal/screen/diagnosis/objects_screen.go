package diagnosis

import (
	"strconv"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

const (
	maxMatches = 30
	maxLines   = 5000
)

// objectScreen shows what "informerscope why" prints for a list or a dump of API objects.
// The URL names the selected object.
type objectScreen struct {
	objects  *blocking.Snapshot
	overview *blocking.Overview
	contents *blocking.Overview // of the selected Namespace, or nil
	names    []string           // as blocking.Qualified gives them

	selected, query string
	all             bool
}

// newObjectScreen judges the objects. It often calls turn, and stops early if that returns false.
func newObjectScreen(objects *blocking.Snapshot, turn func() bool) *objectScreen {
	m := &objectScreen{objects: objects, overview: objects.Overview("", func(_, _ int) bool { return turn() })}
	for o := range objects.All() {
		if !turn() {
			break
		}
		if o.Kind != "Event" {
			m.names = append(m.names, blocking.Qualified(o.Ref))
		}
	}
	return m
}

// Select shows the object with a name, or the overview for "".
func (m *objectScreen) Select(name string) {
	m.selected, m.query, m.all = name, "", false
	m.contents = nil
	if namespace := m.objects.ContentsNamed(name); namespace != "" {
		m.contents = m.objects.Overview(namespace, func(_, _ int) bool { return true })
	}
}

// Update handles a control, and reports whether it belongs to the screen.
func (m *objectScreen) Update(action, value string) bool {
	switch action {
	case "search":
		m.query = value
	case "all":
		m.all = !m.all
	default:
		return false
	}
	return true
}

// objectEnv is what the screen needs from its host.
type objectEnv struct {
	Lang   string
	Href   func(name string) string // the link that selects a name
	Others []*dom.Node              // links to other views of the file
}

func (e objectEnv) say(key string, args ...string) string {
	return text.In(e.Lang, "state.view."+key, args...)
}

// View returns the screen.
func (m *objectScreen) View(env objectEnv) *dom.Node {
	root := dom.New("div.v-root o-root")
	bar := root.Add("div.v-bar v-search", "")
	bar.Add("input.v-grow", "").Set("type", "search").Set("data-input", "search").Set("data-shows", m.query).
		Set("placeholder", env.say("search")).Set("aria-label", env.say("search")).Flag("spellcheck", false)
	bar.Add("button.v-button", env.say("all")).Set("data-act", "all").Flag("aria-pressed", m.all)
	if m.selected != "" {
		bar.Add("a", env.say("overview")).Set("href", env.Href(""))
	}
	bar.Append(env.Others...)
	m.showMatches(root.Add("ul.o-matches", ""), env)
	lines := m.lines(env)
	root.Add("h1", text.Visible(lines[0].Text))
	for _, l := range lines[1:min(len(lines), maxLines)] {
		showLine(root, l, env)
	}
	if len(lines) > maxLines {
		root.Add("p.v-notice", env.say("long"))
	}
	return root
}

func (m *objectScreen) lines(env objectEnv) []blocking.Line {
	if m.selected == "" && m.overview.Total() != 1 {
		return m.overview.Lines(env.Lang, m.all)
	}
	if m.contents != nil {
		return append([]blocking.Line{{Text: "Namespace " + m.objects.ContentsNamed(m.selected)}}, m.contents.Lines(env.Lang, m.all)...)
	}
	found := []changes.Ref{m.overview.First}
	if m.selected != "" {
		found = m.objects.Find(m.selected, "")
	}
	if len(found) == 1 {
		o, _ := m.objects.Object(found[0])
		return blocking.Follow(m.objects, o, m.all).Lines(env.Lang, time.Time{}, m.all)
	}
	lines := []blocking.Line{{Text: env.say("named", "name", m.selected, "count", strconv.Itoa(len(found)))}}
	for _, ref := range found {
		lines = append(lines, blocking.Line{Indent: 1, Text: ref.String(), Object: ref})
	}
	return lines
}

func (m *objectScreen) showMatches(list *dom.Node, env objectEnv) {
	query := strings.Join(strings.Fields(strings.ToLower(m.query)), "/") // kubectl also takes KIND NAME
	if query == "" {
		return
	}
	var matches []string
	exact := map[string]bool{}
	for _, ref := range m.objects.Find(query, "") {
		matches = append(matches, blocking.Qualified(ref))
		exact[blocking.Qualified(ref)] = true
	}
	for _, name := range m.names {
		if strings.Contains(name, query) && !exact[name] {
			matches = append(matches, name)
		}
	}
	for _, name := range matches[:min(len(matches), maxMatches)] {
		list.Add("li", "").Add("a", text.Visible(name)).Set("href", env.Href(name))
	}
	list.Add("li.v-small", env.say("matches", "count", strconv.Itoa(len(matches))))
}

// maxIndent is the deepest level that web/viewer/viewer.css styles.
const maxIndent = 7

func showLine(root *dom.Node, l blocking.Line, env objectEnv) {
	element := "p"
	if l.Indent == 0 && !l.Folded && !l.Note {
		element = "h2"
	} else if l.Cause {
		element = "p.o-cause"
	}
	line := root.Add(element, "").Set("data-indent", strconv.Itoa(min(l.Indent, maxIndent)))
	before, after, _ := strings.Cut(l.Text, l.Object.String())
	switch {
	case l.Folded:
		line.Add("button.v-link", l.Text).Set("data-act", "all")
	case l.Object.Name != "":
		line.Add("", text.Visible(before))
		line.Add("a", text.Visible(l.Object.String())).Set("href", env.Href(blocking.Qualified(l.Object)))
		line.Add("", text.Visible(after))
	default:
		line.Text(text.Visible(l.Text))
	}
}
