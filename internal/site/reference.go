package site

import (
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/objectpath"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/live/feed"
	"github.com/informerscope/informerscope/internal/screen/live/liveindex"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
	"github.com/informerscope/informerscope/server/gate"
)

// reference supplies the data for templates/reference.tmpl. Its Root is the relative path from a
// page's Markdown file to the root of the repository.
type reference struct{ page }

// scenarioFile returns a link to the source of a lesson.
func (r reference) scenarioFile(id string) string { return r.Root + "scenarios/lessons/" + id + ".iq" }

// row is a form, what it means, and an example.
type row struct{ Form, Means, Example string }

// section is rows under a title.
type section struct {
	ID, Title string
	Rows      []row
}

// Lines are the kinds of lines of a scenario.
func (r reference) Lines() (rows []row) {
	for _, g := range scenarios.Grammar(r.Lang) {
		rows = append(rows, row{g.Form, g.Help, strings.Trim(g.Examples, "\n")})
	}
	return rows
}

// Header returns the keys of a scenario's header, each with an example value.
func (r reference) Header() (rows []row) {
	for _, h := range scenarios.Headers() {
		rows = append(rows, row{Form: h.Key + ": " + h.Example, Means: scenarios.HeaderHelp(r.Lang, h)})
	}
	return rows
}

// Verbs are the commands of a scenario, by who acts or is acted upon.
func (r reference) Verbs() (groups []section) {
	for _, v := range sim.InGroups() {
		if name := v.At.Name(); len(groups) == 0 || groups[len(groups)-1].ID != name {
			groups = append(groups, section{ID: name, Title: r.T("group." + name)})
		}
		last := &groups[len(groups)-1]
		last.Rows = append(last.Rows, row{Form: v.Form(), Means: scenarios.VerbHelp(r.Lang, v)})
	}
	for _, structure := range sim.Structures() {
		group := section{ID: strings.ToLower(structure), Title: "structure: " + structure}
		for _, v := range sim.Methods(structure) {
			group.Rows = append(group.Rows, row{Form: v.Form(), Means: scenarios.VerbHelp(r.Lang, v)})
		}
		groups = append(groups, group)
	}
	return groups
}

// Held returns the fields of an assertion, each with an example value.
func (r reference) Held() (rows []row) {
	for _, v := range scenarios.Held(r.Lang) {
		rows = append(rows, row{Form: strings.TrimSuffix(v.Name+"="+v.Example, "="), Means: v.Help})
	}
	return rows
}

// Bounds are those of a scenario's file.
func (r reference) Bounds() []row {
	limit := func(name string, n int) row { return row{Form: r.T("docs.max." + name), Means: strconv.Itoa(n)} }
	return []row{
		limit("bytes", scenarios.MaxBytes),
		limit("lines", scenarios.MaxLines),
		limit("line", scenarios.MaxLine),
		limit("text", scenarios.MaxText),
		limit("name", scenarios.MaxName),
		limit("calls", scenarios.MaxCalls),
		limit("times", sim.MaxTimes),
		limit("range", objectfields.MaxSpread),
		limit("handlers", scenarios.MaxActs),
		limit("workers", sim.MaxWorkers),
		limit("events", scenarios.MaxEvents),
	}
}

// Types are the numbers of a type: of deltas, and of watch events.
func (reference) Types() [2][]string { return [2][]string{trace.DeltaNames[1:], trace.WatchNames[1:]} }

// After is the number after n: templates count from 0, people and events from 1.
func (reference) After(n int) int { return n + 1 }

// op is what happened, as a trace has it.
type op struct {
	Number     int
	Name, Says string
	Fields     []field
}

// field is a field of an event that has a name of its own.
type field struct{ Name, Of string }

// durations are the numbers that are nanoseconds.
var durations = map[string]bool{"due": true, "wait": true, "for": true, "asked": true, "period": true, "token": true, "every": true}

// ops are those of one machine.
type ops struct {
	Name string
	Ops  []op
}

// Ops are all that can happen, by the machine that says so.
func (r reference) Ops() (groups []ops) {
	for _, o := range trace.Ops() {
		info := o.Info()
		group, _, ofMachine := strings.Cut(info.Name, ".")
		if !ofMachine {
			group = "story"
		}
		i := slices.IndexFunc(groups, func(g ops) bool { return g.Name == group })
		if i < 0 {
			i, groups = len(groups), append(groups, ops{Name: group})
		}
		row := op{Number: int(o), Name: info.Name, Says: headline(r.T("op." + info.Name))}
		for _, f := range []field{{"a", info.A}, {"b", info.B}, {"val", info.Val}, {"before", info.Before}, {"after", info.After}} {
			if durations[f.Of] && f.Name != "val" {
				f.Of += ", ns"
			}
			if f.Of != "" {
				row.Fields = append(row.Fields, f)
			}
		}
		if info.Bits {
			row.Fields = append(row.Fields, field{"before, after", "membership"})
		}
		groups[i].Ops = append(groups[i].Ops, row)
	}
	return groups
}

// headline returns the bold first sentence of a caption, or all of a caption that has none.
func headline(caption string) string {
	for _, end := range []string{".**", "。**"} {
		if first, _, ok := strings.Cut(caption, end); ok {
			return first + end
		}
	}
	return caption
}

// Params are the keys of a link; what they mean stands in the words of a language, or is said in English.
func (r reference) Params() []route.Param {
	all := route.Params()
	for i, p := range all {
		if key := "param." + p.Name; words[r.Lang].Has(key) {
			all[i].Means = r.T(key)
		}
	}
	return all
}

// keys is a part of the keyboard map.
type keys struct {
	ID, Title string
	Rows      []struct {
		Keys []string
		Does string
	}
}

// Keys is the keyboard map, by group.
func (r reference) Keys() (groups []keys) {
	p := router.New(screen.Env{Text: text.In})
	p.Hash.Lang = r.Lang
	for _, s := range router.Keyboard {
		if len(groups) == 0 || groups[len(groups)-1].ID != s.Group {
			groups = append(groups, keys{ID: s.Group, Title: r.T("keys." + s.Group)})
		}
		at := &groups[len(groups)-1]
		row := struct {
			Keys []string
			Does string
		}{Does: r.T("keys." + s.Group + "." + s.Name)}
		for _, k := range s.Keys {
			row.Keys = append(row.Keys, p.KeyLabel(k))
		}
		at.Rows = append(at.Rows, row)
	}
	return groups
}

// Engines are what client-go has had inside its informers.
func (r reference) Engines() (rows []row) {
	for _, e := range sim.Engines() {
		rows = append(rows, row{e, strings.TrimLeft(strings.TrimPrefix(r.T("engine."+e), e), ":： "), ""})
	}
	return rows
}

// class is a class to be taught.
type class struct {
	ID, Title, About string
	Minutes          int
}

// Classes are those that the course can be taught in, with their minutes.
func (r reference) Classes() (all []class) {
	for _, p := range scenarios.Paths() {
		all = append(all, class{ID: p.ID, Title: r.T("path." + p.ID), About: r.T("path." + p.ID + ".about"), Minutes: p.Minutes})
	}
	return all
}

// Exercises returns the number of exercises.
func (reference) Exercises() int { return len(scenarios.Exercises()) }

// term is a word of the glossary.
type term struct {
	ID, Name, Also, Means string
	Beside                bool  // the lessons show what client-go has in its place
	Lesson                *link // the main lesson, if there is one
}

// Glossary is all of it.
func (r reference) Glossary() (all []term) {
	for _, t := range scenarios.Glossary() {
		names := t.Names(r.Lang)
		of := term{ID: t.ID, Name: names[0], Means: t.Text(r.Lang), Beside: t.Beside}
		// The entry omits the other names that its text already has.
		also := slices.DeleteFunc(slices.Clone(names[1:]), func(name string) bool { return hasWord(of.Name+" "+of.Means, name) })
		of.Also = strings.Join(also, r.T("docs.comma"))
		if len(t.Lessons) > 0 {
			id := t.Lessons[0]
			of.Lesson = &link{id, r.scenarioFile(id)}
		}
		all = append(all, of)
	}
	return all
}

// hasWord reports whether text contains word, other than as part of a longer English word.
func hasWord(text, word string) bool {
	return regexp.MustCompile(`(?:^|\W)` + regexp.QuoteMeta(word) + `(?:\W|$)`).MatchString(text)
}

// Served are the resources of a real cluster that are shown when none are named, by their API group.
func (reference) Served() (groups []section) {
	for _, of := range gate.Default() {
		if len(groups) == 0 || groups[len(groups)-1].ID != of.Group {
			groups = append(groups, section{ID: of.Group})
		}
		last := &groups[len(groups)-1]
		last.Rows = append(last.Rows, row{Form: of.Resource, Means: of.String()})
	}
	return groups
}

// Limits returns the limits of the server and the Live view. A translation's key holds the English label.
func (r reference) Limits() []gate.Limit {
	all := append(gate.Limits(),
		gate.Limit{Of: "objects in the Live view", Most: strconv.Itoa(feed.MaxSummaries)},
		gate.Limit{Of: "your indexes in the Live view", Most: strconv.Itoa(liveindex.MaxIndexes)},
		gate.Limit{Of: "entries (a value and a key) in all those indexes", Most: strconv.Itoa(liveindex.MaxEntries)},
		gate.Limit{Of: "characters in the name of such an index", Most: strconv.Itoa(liveindex.MaxNameLength)},
		gate.Limit{Of: "bytes in a path", Most: strconv.Itoa(objectpath.MaxLength)})
	for i, limit := range all {
		if key := "limit." + limit.Of; words[r.Lang].Has(key) {
			all[i].Of = r.T(key)
		}
	}
	return all
}

// snippet is a way to put a moment into another page, filled for one of them.
type snippet struct{ Name, Text string }

// Snippets are the ways that the dialog "Share" offers, for a step of a lesson at HOST.
func (r reference) Snippets() (all []snippet) {
	const page, hash = "https://HOST/v1/#", "s=dirty-and-processing&step=3"
	m := share.Excerpt{Link: page + hash, Frame: page + "embed&" + hash, Present: page + "embed&" + hash + "&present=1", Element: "https://HOST/v1/embed.js",
		Picture: "https://HOST/" + langFolder(r.Lang) + "s/dirty-and-processing/3.svg", Title: "client-go workqueue: dirty and processing", Alt: "a is dirty and processing",
		Parameters: [][2]string{{"scenario", "dirty-and-processing"}, {"step", "3"}}}
	m.PhonePicture = strings.TrimSuffix(m.Picture, ".svg") + "-phone.svg"
	for _, w := range share.Ways {
		if w.File != "" { // it also needs a file on the author's site, which only the dialog shows
			continue
		}
		next := snippet{r.T("share." + w.Name), m.Fill(w.Text)}
		if i := slices.IndexFunc(all, func(s snippet) bool { return s.Text == next.Text }); i >= 0 {
			all[i].Name += r.T("docs.comma") + next.Name
		} else {
			all = append(all, next)
		}
	}
	return all
}

// Example is the body of a function of developers_test.go, which is compiled and run by go test.
func (r reference) Example(name string) (string, error) {
	text, err := fs.ReadFile(r.site.Docs, "web/docs/developers_test.go")
	if err != nil {
		return "", err
	}
	_, body, found := strings.Cut(string(text), "\nfunc "+name+"() {\n")
	body, _, ended := strings.Cut(body, "\n}\n")
	if !found || !ended {
		return "", fmt.Errorf("developers_test.go has no func %s()", name)
	}
	lines := strings.Split(body, "\n")
	for i, line := range lines {
		lines[i] = strings.TrimPrefix(line, "\t")
	}
	return strings.Join(lines, "\n"), nil
}
