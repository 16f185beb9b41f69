package scenarios

import (
	"maps"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// Bug is a line of a controller that a lesson marks as faulty.
type Bug struct {
	Variant string
	Line    int    // in the scenario
	ID      string // of the sentence that explains it, for Lesson.Text
}

// BugAt returns the line that is marked at step n, or nil. A mark lasts until the next one, or until
// another variant is deployed.
func (l *Lesson) BugAt(n int) *Bug {
	n = min(n, len(l.Items)-1)
	for i := n; i >= 0; i-- {
		if bug := l.Items[i].Bug; bug != nil && bug.Variant == l.variantAt(n) {
			return bug
		}
	}
	return nil
}

// variantAt returns the name of the variant that runs after step n.
func (l *Lesson) variantAt(n int) string {
	name := l.program.Variant(l.config.Variant).Name
	for _, it := range l.Items[:n+1] {
		for _, c := range it.Calls {
			if c.Command.Verb == "deploy" {
				name = c.Command.Text
			}
		}
	}
	return name
}

// subjectPart says how many words follow the name of a part of the diagram.
type subjectPart struct {
	least, most int
	example     string
}

var (
	pipelineParts = map[string]subjectPart{
		"server": {0, 1, "server p1"}, "reflector": {0, 0, "reflector"}, "fifo": {0, 1, "fifo p1"}, "store": {0, 1, "store p1"},
		"index": {0, 1, "index n1"}, "handler": {0, 1, "handler h1"}, "key": {1, 1, "key a"}, "queue": {0, 0, "queue"},
		"dirty": {0, 0, "dirty"}, "processing": {0, 0, "processing"}, "worker": {0, 1, "worker W1"}, "read": {0, 0, "read"},
		"heap": {0, 1, "heap a"}, "failures": {0, 0, "failures"}, "bucket": {0, 0, "bucket"}, "error": {0, 0, "error"},
		"adds": {0, 0, "adds"}, "metric": {1, 1, "metric workqueue_depth"},
		"channel": {0, 0, "channel"}, "loop": {0, 0, "loop"}, "factory": {0, 1, "factory Pod"}, "synced": {0, 0, "synced"},
	}
	loopParts = map[string]subjectPart{
		"object": {1, 2, "object Pod web-1"}, "watch": {1, 1, "watch Pod"}, "cache": {1, 1, "cache Pod"}, "handler": {1, 1, "handler Pod"},
		"queue": {0, 0, "queue"}, "worker": {0, 0, "worker"}, "write": {0, 0, "write"}, "manager": {0, 0, "manager"},
		"channel": {0, 0, "channel"},
	}
)

// annotation reads a line that starts with @@.
func (p *parser) annotation(line string) error {
	word, rest := firstWord(line)
	switch {
	case p.group:
		return p.fail("%s is inside the group %q: put it below the step's caption", word, p.last().Label)
	case word == "@@bug":
		return p.bug(rest)
	case word == "@@func":
		return p.selectFuncs(rest)
	case word == "@@view":
		return p.stepView(rest)
	case word == "@@note":
		return p.note(rest)
	case word != "@@" && word != "@@!":
		return p.fail("unknown line %q: expected @@, @@!, @@func, @@note, @@view or @@bug, followed by a space", word)
	case p.last().Subject != "":
		return p.fail("the step already has a subject: list its parts on one line, separated by commas")
	}
	var parts []string
	for part := range strings.SplitSeq(ascii(rest, p.nameChars), ",") {
		words := strings.Fields(part)
		if err := p.checkSubject(words); err != nil {
			return err
		}
		parts = append(parts, strings.Join(words, " "))
	}
	p.last().Subject = strings.TrimPrefix(word, "@@") + strings.Join(parts, ",")
	p.last().subjectLine = p.line
	return p.fits("a subject", p.last().Subject, MaxText)
}

func (p *parser) checkSubject(words []string) error {
	known := loopParts
	if p.l.program == nil {
		known = pipelineParts
	}
	names := func() []string { return slices.Sorted(maps.Keys(known)) }
	if len(words) == 0 {
		return p.fail("the subject is missing: expected %s", strings.Join(names(), ", "))
	}
	part, ok := known[words[0]]
	if !ok {
		return p.fail("unknown subject %q%s", words[0], suggest.Instead(words[0], names()))
	}
	if n := len(words) - 1; n < part.least || n > part.most {
		return p.fail("%q: expected a subject such as %s", strings.Join(words, " "), part.example)
	}
	if p.l.program != nil && len(words) > 1 {
		if _, err := p.l.program.FindKind(words[1]); err != nil {
			return p.fail("%w", err)
		}
	}
	return nil
}

// bug reads "code => sentence", where code is part of one line of the variant that is deployed.
func (p *parser) bug(text string) error {
	code, sentence, ok := cutBug(text)
	step := p.last()
	switch {
	case p.l.program == nil:
		return p.fail("@@bug needs a controller: add a block that starts with controller NAME {")
	case !ok || code == "" || trimSpace(sentence) == "":
		return p.fail("expected part of a controller's line and a sentence, as in @@bug List Pod => The cache can be stale.")
	case step.Beat == "":
		return p.fail("@@bug needs a caption: put it below a line such as @id text")
	}
	variant := p.l.program.Variant(p.l.variantAt(len(p.l.Items) - 1))
	lines := p.linesWith(variant, code)
	if len(lines) != 1 {
		return p.fail("%q matches %d statements and watches of the variant %s: quote part of exactly one", code, len(lines), variant.Name)
	}
	return p.named(step.Beat+"-bug "+sentence, "a caption", func(id, sentence string) error {
		step.Bug = &Bug{variant.Name, lines[0], id}
		return p.say(id, sentence)
	})
}

func cutBug(text string) (code, sentence string, ok bool) {
	code, sentence, ok = strings.Cut(normalizeQuestion(text), " => ")
	return strings.TrimSpace(ascii(code, nil)), sentence, ok
}

// linesWith returns the lines of a variant's statements and watches that contain code.
func (p *parser) linesWith(v *script.Variant, code string) (lines []int) {
	source := strings.Split(p.l.program.Source, "\n")
	add := func(line int) {
		if strings.Contains(source[line-1], code) && !slices.Contains(lines, line) {
			lines = append(lines, line)
		}
	}
	for _, c := range v.Controllers {
		for _, w := range c.Watches {
			add(w.Line)
		}
		if c.Setup != nil {
			add(c.Setup.Line)
		}
		script.Walk(c.Body, func(s *script.Stmt) { add(s.Line) })
	}
	return lines
}

// SubjectWarnings returns a warning for each @@ line that names something that the scenario never has, or an index
// value that exists neither before nor after its step. Unlike Warnings, it may run the scenario.
func (l *Lesson) SubjectWarnings(lang string) []*Error {
	if l.program != nil {
		return nil
	}
	var unseen []warning
	for _, item := range l.Items {
		for subject := range strings.SplitSeq(strings.TrimPrefix(item.Subject, "!"), ",") {
			part, _, isNamed := strings.Cut(subject, " ")
			if isNamed && part == "index" {
				unseen = append(unseen, warning{item.subjectLine, "entry", subject})
			} else if isNamed && part != "metric" {
				unseen = append(unseen, warning{item.subjectLine, "subject", subject})
			}
		}
	}
	for _, side := range l.Sides() {
		if len(unseen) == 0 {
			return nil
		}
		_, err := l.On(side.Queue).Play(side.Engine, func(n int, s *state.State, _, _ int, _ *Run) {
			unseen = slices.DeleteFunc(unseen, func(w warning) bool {
				isNear := w.line == l.Items[n].subjectLine || w.line == l.Items[min(n+1, len(l.Items)-1)].subjectLine
				return (isNear || w.kind != "entry") && hasSubject(s, w.word)
			})
		})
		if err != nil {
			return nil // the later steps are unknown
		}
	}
	return l.describeWarnings(unseen, lang)
}

func hasSubject(s *state.State, subject string) bool {
	if subject == "fifo list" { // a whole list in the FIFO has no key
		return true
	}
	part, name, _ := strings.Cut(subject, " ")
	switch part {
	case "index":
		_, found := s.FindEntry(name)
		return found || slices.ContainsFunc(s.Indexers, func(x state.Indexer) bool { return x.Name == name })
	case "handler":
		return slices.ContainsFunc(s.Listeners, func(l state.Listener) bool { return l.Name == name })
	case "factory":
		return name == s.Kind() || slices.ContainsFunc(s.Factory, func(e state.FactoryEntry) bool { return e.Type == name })
	case "worker":
		return slices.ContainsFunc(s.Workers, func(w state.Worker) bool { return w.Name == name })
	}
	_, found := s.Find(name)
	return found
}
