package scenarios

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/text/charset"
	"github.com/informerscope/informerscope/internal/text/quantity"
	"github.com/informerscope/informerscope/internal/text/suggest"
	"github.com/informerscope/informerscope/scenarios/coursefile"
)

// Rule is a kind of line that an .iq file can have.
type Rule struct {
	ID       string // of its translation
	Form     string // how it is written: [what may be missing], {what may repeat}, this | or that
	Help     string
	Examples string // lines; those of all rules, in this order, are a file
}

// The grammar of an .iq file. First comes an optional header, then a blank line, then the rest in any order.
// Commands are those of sim.Verbs; the keys of a header stand in header.go, values of expectations are
// the notation of core/state.
var grammar = []Rule{
	{"header", "key: value", "a header line, which describes or configures the scenario; a blank line ends the header", "id: my-lesson\ntitle: Which worker gets the key?\nengines: ordered atomic\nworkers: W1\n"},
	{"comment", "# text", "a comment; it can also follow a header value, with a space on each side of #", "# Comments are not shown in the lesson."},
	{"chapter", "== id text", "starts a chapter", "== first The first reconcile"},
	{"step", "[+time] command", "a step: advances the clock by the given time, then runs the command", "Add a"},
	{"beat", "@id[!] text", "a caption for the step above, with a unique id; ! pauses playback, and **bold** marks the main point", "@queued! **`a` is in the queue.** No worker is processing it yet."},
	{"said", "@id/engine{,engine} text", "a caption that replaces the one above on the given engines or queues", "@queued/atomic **`a` is in the queue,** and the FIFO is empty."},
	{"subject", "@@[!] part {, part}", "what the diagram emphasises in the step above: key NAME, metric NAME, server, fifo, store or heap [key], index [[name=]value], handler or worker [name], reflector, queue, dirty, processing, adds, read, failures, bucket, synced, channel, loop, factory [Type] or error; in a control loop, object Kind [name], watch Kind, cache Kind, handler Kind, channel, queue, worker, write or manager; ! marks a fault", "@@ key a"},
	{"view", "@@view view", "the view that draws the step above; overrides the view header", "@@view tree"},
	{"func", "@@func function {function}", "the client-go or controller-runtime function to list for the step above; overrides the func header", "@@func Typed.Add"},
	{"note", "@@note function:line text", "plain text beside a line of that function, in the step above; above the first step, it applies to every step. Its id in a translation is function:line, and function:line:2 for the next note on that line", "@@note Typed.Add:249 The key joins the queue here."},
	{"expect", "---- {newline [engine{,engine}: ] field=value {field=value}}", "assertions about the state after the step above, optionally for some engines or queues only; a blank line ends them. field~=value ignores order, * matches any value, 1s..2s is a range and ... matches any items. Three assertions take no value: synced, full (all unlisted fields are empty) and nothing (no handler or API calls)", "----\nq=[a]  d={a}  p={}\natomic: F=[]\n"},
	{"gate", "? id question => right | wrong {| wrong}", "a question asked before the next step; write the correct answer first (answers are shuffled when shown)", "? who Which worker gets `a`? => W1 | none"},
	{"why", "?! why {| why}", "an explanation for each answer, in the same order", "?! W1 calls Get first. | W1 is idle."},
	{"result", "[+time] command => result", "asserts the command's result: a key, a version or blocked", "+2s W1 Get => a"},
	{"body", "| text", "a line of YAML: the object's fields after create, or a merge patch after update", "create p1 n1\n| spec:\n|   nodeName: n1"},
	{"group", "step label { {newline step} newline }", "several commands that are shown as one step", "step start and list {\n  start\n  run until list\n}"},
	{"within", "run until condition within time..time", "asserts how much simulated time the run takes", "run until synced within 0s..1s"},
	{"spread", "command k{1..3}", "repeats a workqueue command or a direct call for k1, k2 and k3", "Add k{1..3}"},
	{"promise", "! invariant off | on", "disables or enables an invariant check", "! queued-once off"},
}

// Grammar lists the kinds of lines, as they are told in a language.
func Grammar(lang string) []Rule {
	rules := slices.Clone(grammar)
	for i, r := range rules {
		rules[i].Help = explained(lang, r.ID+" line", r.Help)
	}
	return rules
}

type parser struct {
	file    string
	l       *Lesson
	line    int // of the current line, from 1
	text    string
	chapter string
	gate    *Gate
	group   bool // inside step … {
	expect  bool // after ----
	ids     map[string]int
	header  map[string]int // key → line
	edits   int            // objects that kubectl commands have named
	calls   int            // commands so far, each as often as it repeats
	wait    time.Duration  // that passes before steps so far
	x       *Exercise      // that the file is; nil in a lesson

	valueWords  map[string]bool // the words of the objects' YAML that are not ASCII
	readsFields bool            // an index, the transform or a lookup needs the objects' YAML

	noteCounts map[string]int // by function and line
	goLines    goRewriter

	factoryMethods map[int]string // Start or WaitForCacheSync, by line

	nameChars map[rune]bool // characters used in non-Latin names, which are not converted to ASCII
}

func (p *parser) fail(format string, args ...any) error {
	return failure(p.file, p.line, "", fmt.Errorf(format, args...))
}

// Parse reads the text of a lesson; name is the file's, for messages such as
//
//	scenarios/x.iq:12: unknown verb "updat" (did you mean "update"?)
func Parse(name, text string) (*Lesson, error) { return parse(name, text, nil) }

// parse reads a lesson, or the exercise x.
func parse(name, text string, x *Exercise) (*Lesson, error) {
	text = unixLines(text)
	if err := refuseGoProgram(name, text); err != nil {
		return nil, err
	}
	if err := sized(name, text); err != nil {
		return nil, err
	}
	p := &parser{file: name, x: x, ids: map[string]int{}, header: map[string]int{}, noteCounts: map[string]int{}}
	p.l = &Lesson{File: name, Track: "workqueue", Level: 1, Engines: []string{"workqueue"}, Queues: []string{sim.ClientGoQueue}, View: "workqueue",
		texts: map[string]map[string]string{"en": {}}, gates: map[string]map[string][]string{"en": {}}, whys: map[string]map[string][]string{"en": {}},
		stands: map[string]map[string]standing{"en": {}}}
	p.l.config.Workers = []string{}
	p.l.Items = []Item{{}}
	typed := strings.Split(text, "\n")
	lines, sectionLines := cutCourseSection(unwrapped(typed))
	removeYAMLComments(lines) // a run shows its objects' YAML to readers
	p.l.lines, p.l.sectionLines = slices.Clip(typed[:len(lines)]), typed[len(lines):]
	section, err := readCourseSection(name, len(lines), sectionLines)
	if err != nil {
		return nil, err
	}
	p.l.sections = map[string]coursefile.Section{"en": section}
	p.l.labels = map[string][]labelTranslation{}
	p.l.asserted, p.nameChars = map[int]string{}, map[rune]bool{}
	p.l.yamlLines = map[int][]int{}
	if slices.ContainsFunc(lines, startsDeclaration) {
		dropNamespace(lines)
	}
	declared := declarations(lines)
	if declared != nil {
		if err := p.declare(declared); err != nil {
			return nil, err
		}
	}
	p.l.config.Structure = impliedStructure(lines)
	p.factoryMethods = rewriteFactoryMethods(lines)
	if err := p.rewriteGo(lines, declared); err != nil {
		return nil, err
	}
	header := true
	for i, line := range lines {
		p.line, p.text = i+1, strings.TrimRight(charset.TrimMark(line), " \t\r")
		err := p.readable()
		p.text = trimSpace(p.text)
		switch {
		case err != nil:
		case declared != nil && declared[i] != "":
			header, p.expect = header && len(p.header) == 0, false
		case header && !p.endsHeader(lines[i+1:]):
			p.text = normalizeHeader(p.text)
			header, err = p.headerLine()
		default:
			header = false
			p.text = p.normalizeBody(p.text)
			err = p.bodyLine()
		}
		if err != nil {
			return nil, err
		}
	}
	p.l.headers = p.header
	if p.goLines.hasDefaultLimiter && p.header["limiter"] == 0 {
		if err := p.set("limiter", "client-go"); err != nil {
			return nil, err
		}
	}
	p.inferIndexes()
	if err := p.checkFields(); err != nil {
		return nil, err
	}
	return p.l, p.finish()
}

func (p *parser) last() *Item { return &p.l.Items[len(p.l.Items)-1] }

func (p *parser) bodyLine() error {
	text := p.text
	switch {
	case text == "":
		p.expect = false
		return nil
	case text == "#":
		return nil
	case p.expect:
		return p.expectation()
	case p.x != nil && p.ofExercise():
		return p.exercise()
	case text == "----":
		if p.group {
			return p.fail("---- is inside the group %q: put assertions after the closing }", p.last().Label)
		}
		p.expect = true
		return nil
	case strings.HasPrefix(text, "== "):
		return p.named(text[3:], "a chapter", func(id, rest string) error {
			p.chapter = id
			if len(p.l.Items) == 1 && p.l.Items[0].Chapter == "" {
				p.l.Items[0].Chapter = id
			}
			return p.say(id, rest)
		})
	case strings.HasPrefix(text, "@@"):
		return p.annotation(text)
	case strings.HasPrefix(text, "@"):
		if id, _, _ := strings.Cut(text, " "); strings.Contains(id, "/") {
			return p.beatOf(text[1:])
		}
		return p.named(text[1:], "a caption", p.beat)
	case strings.HasPrefix(text, "?! "):
		return p.why(text[3:])
	case text == sealedLine && p.gate != nil:
		p.gate.Sealed = true
		return nil
	case text == hiddenLine && !p.group:
		p.begin("…")
		return nil
	case strings.HasPrefix(text, "? "):
		return p.named(text[2:], "a question", p.question)
	case strings.HasPrefix(text, "| ") || text == "|":
		if p.l.program != nil {
			return p.fail("a scenario with controllers takes no YAML: set fields in the command, as in labels.tier=web")
		}
		calls := p.last().Calls
		if len(calls) == 0 {
			return p.fail("%q: put an object's YAML below the command that writes it, such as create p1", text)
		}
		p.checkBody(text)
		call := &calls[len(calls)-1]
		p.l.yamlLines[call.Line] = append(p.l.yamlLines[call.Line], p.line)
		call.Command.Body += strings.TrimPrefix(strings.TrimPrefix(text, "|"), " ") + "\n"
		return nil
	case strings.HasPrefix(text, "! "):
		return p.toggle(strings.Fields(text[2:]))
	case text == "}":
		if !p.group {
			return p.fail("unmatched }: expected step LABEL { above it")
		}
		p.group = false
		if len(p.last().Calls) == 0 {
			return p.fail("the group %q is empty: add steps between { and }", p.last().Label)
		}
		return p.checkSharedCommand()
	case strings.HasPrefix(text, "step ") && strings.HasSuffix(text, "{"):
		if p.group {
			return p.fail("groups cannot be nested: close the group %q with } first", p.last().Label)
		}
		label := strings.TrimSpace(strings.TrimSuffix(strings.TrimPrefix(text, "step "), "{"))
		if label == "" {
			return p.fail("the group has no label: add one, as in step LIST {")
		}
		if err := p.fits("a label", label, MaxText); err != nil {
			return err
		}
		p.begin(label)
		p.group = true
		return nil
	}
	err := p.queueStep(strings.TrimSpace(text))
	quoted := strings.ContainsAny(p.l.lines[p.line-1], `"'`) // a semicolon may be part of a value
	first, _, joined := strings.Cut(text, ";")
	mayBeJoined := err != nil && joined && !quoted
	if mayBeJoined && (isStep(first) || isCall(p.structure(), first)) {
		return p.fail("%q: write one command per line, without semicolons", text)
	}
	return err
}

// begin opens a new step with what was said before it.
func (p *parser) begin(label string) {
	p.l.Items = append(p.l.Items, Item{Line: p.line, Label: label, Chapter: p.chapter, Gate: p.gate})
	p.gate = nil
}

func (p *parser) step(text string) (err error) {
	c := Call{Line: p.line, goGet: p.goLines.keys.byLine[p.line]}
	command := text
	if left, right, ok := strings.Cut(text, " within "); ok {
		if !strings.Contains(left, "run ") {
			return p.fail("within %q: use within only after run, as in run until idle within 0.8s..1.6s", right)
		}
		low, high, _ := strings.Cut(right, "..")
		c.Within[0], err = quantity.Duration(low)
		if err == nil {
			c.Within[1], err = quantity.Duration(high)
		}
		if err != nil {
			return p.failValue(err, "within %q: expected a range such as 0.8s..1.6s", right)
		}
		command = left
	}
	if left, right, ok := strings.Cut(command, " => "); ok {
		command, c.Result = left, strings.TrimSpace(right)
		if err := p.fits("a result", c.Result, MaxName); err != nil {
			return err
		}
	}
	line, err := sim.ParseLineFor(p.structure(), p.withWorker(command))
	if p.l.program != nil {
		if err := p.checkLoopCommand(command, line.Command); err != nil {
			return err
		}
	} else if err == nil && !isVerb(line.Verb) && p.structure() == "" {
		return p.fail("%s needs a controller: add a block that starts with controller NAME {", line.Verb)
	}
	if err != nil {
		if hint := p.meant(text); hint != "" {
			return p.fail("%q is not a step: %s", text, hint)
		}
		return p.fail("%w%s", sim.Plain(err), strayCharacter(command))
	}
	if p.wait += line.Wait; int64(p.wait) > sim.MaxTime {
		return p.fail("simulated time exceeds the limit of 100 years: use shorter waits")
	}
	if err := p.useCommand(&line.Command); err != nil {
		return p.fail("%w", err)
	}
	p.checkNode(command, line.Node)
	c.Wait, c.Command = line.Wait, line.Command
	if !p.group {
		p.begin(p.label(c))
	}
	keys, err := objectfields.Spread(c.Command.Key)
	if err != nil {
		return p.fail("%w", err)
	}
	if err := p.bounded(c.Command, len(keys)); err != nil {
		return err
	}
	for _, key := range keys {
		c.Command.Key = key
		p.last().Calls = append(p.last().Calls, c)
		c.Wait = 0
	}
	return nil
}

// label names a step of one command. A wait on its own is named by its length.
func (p *parser) label(c Call) string {
	if p.factoryMethods[c.Line] == waitForCacheSync {
		return waitForCacheSync + "()"
	}
	if c.Wait > 0 && c.Command.Verb == "run" && !strings.Contains(ascii(p.goLines.lines[c.Line-1], nil), "run") {
		c.Command.Text = "for " + c.Wait.String()
	}
	return c.Command.Called(c.Result)
}

// idLines are examples of the lines that begin with an id.
var idLines = map[string]string{"a chapter": "== first The first reconcile", "a caption": "@intro What happens next?", "a question": "? next What is next? => right | wrong"}

// named splits "id text" and sees that the id is good and new.
func (p *parser) named(text, what string, do func(id, rest string) error) error {
	id, rest, _ := strings.Cut(text, " ")
	rest = strings.TrimSpace(rest)
	bare := strings.TrimSuffix(id, "!")
	if !goodID(bare) || rest == "" {
		return p.fail("%q: expected %s id (a-z, 0-9, -) followed by text, as in %s%s", text, what, idLines[what], strayCharacter(id))
	}
	if at, taken := p.ids[bare]; taken {
		return p.fail("id %q is already used on line %d: choose another id", bare, at)
	}
	p.ids[bare] = p.line
	return do(id, rest)
}

func (p *parser) say(id, text string) error {
	if err := p.fits(id, text, MaxText); err != nil {
		return err
	}
	p.l.texts["en"][id] = text
	p.l.stands["en"][id] = standing{p.file, p.line}
	p.l.order = append(p.l.order, id)
	switch id {
	case "title":
		p.l.Title = text
	case "question":
		p.l.Question = text
	}
	return nil
}

// tells sees that the lesson has an engine or a queue of that name.
func (p *parser) tells(name, where string) error {
	p.nameEngine(name)
	if slices.Contains(p.l.names(), name) {
		return nil
	}
	if len(p.l.Queues) < 2 {
		return p.fail("%s%q is not an engine of this lesson%s", where, name, suggest.Instead(name, p.l.Engines))
	}
	return p.fail("%s%q is neither an engine nor a queue of this lesson%s", where, name, suggest.Instead(name, p.l.names()))
}

// beatOf reads "beat/engine,engine text": what is said instead where one of them is shown alone. Queues
// can stand among them.
func (p *parser) beatOf(line string) error {
	id, text, _ := strings.Cut(line, " ")
	beat, names, _ := strings.Cut(id, "/")
	if beat == "" || beat != p.last().Beat {
		return p.fail("@%s: put it below the caption that it replaces, as in @intro followed by @intro/%s", id, p.l.Engines[0])
	}
	variants := queueAliases(strings.Split(names, ","))
	id = beat + "/" + strings.Join(variants, ",")
	for _, name := range variants {
		if err := p.tells(name, "@"+id+": "); err != nil {
			return err
		}
		said := beat + "/" + name
		if len(p.l.Queues) > 1 { // one may be named with several of the others
			said = id
		}
		if at, taken := p.ids[said]; taken && at != p.line {
			return p.fail("@%s: the caption for %s is already defined on line %d: merge the two", id, name, at)
		}
		p.ids[said] = p.line
	}
	if text = strings.TrimSpace(text); text == "" {
		return p.fail("@%s: expected caption text after the id", id)
	}
	return p.say(id, text)
}

func (p *parser) beat(id, text string) error {
	it := p.last()
	if it.Beat != "" {
		return p.fail("the step already has the caption %s: merge the captions, or add a step between them", it.Beat)
	}
	it.Beat, it.Marker = strings.TrimSuffix(id, "!"), strings.HasSuffix(id, "!")
	return p.say(it.Beat, text)
}

// isStep reports whether a line reads as a step, also with its result.
func isStep(text string) bool {
	text, _, _ = strings.Cut(text, " within ")
	text, _, _ = strings.Cut(text, " => ")
	_, err := sim.ParseLineFor("", text)
	return err == nil
}

func (p *parser) expectation() error {
	text := p.text
	if isStep(text) || isCall(p.structure(), text) {
		return p.fail("the step %q is inside an assertion block: add a blank line above it", text)
	}
	text, err := respellTimes(text)
	if err != nil {
		return p.fail("%w", err)
	}
	p.l.asserted[p.line] = text
	var only []string
	if head, rest, ok := strings.Cut(text, ": "); ok && !strings.Contains(head, "=") {
		only = queueAliases(strings.Split(head, ","))
		for _, name := range only {
			if err := p.tells(name, ""); err != nil {
				return err
			}
		}
		text = rest
	}
	x := Expect{Line: p.line, Names: only}
	for _, word := range splitItems(text) {
		view, value, ok := strings.Cut(word, "=")
		it := Want{View: strings.TrimSuffix(view, "~"), Value: value, AnyOrder: strings.HasSuffix(view, "~")}
		if !ok && p.l.program != nil && word != "synced" {
			return p.fail("%q: expected an assertion such as reconciles=1 or q=[web]%s", word, strayCharacter(word))
		}
		if !ok {
			if !slices.Contains([]string{"synced", "full", "nothing"}, word) {
				return p.fail("%q: expected an assertion such as q=[a b], synced, full or nothing%s", word, strayCharacter(word))
			}
			it = Want{View: word}
		} else if err := p.check(it); err != nil {
			return p.fail("%v%s", err, strayCharacter(word))
		}
		x.Wants = append(x.Wants, it)
	}
	if p.x != nil && p.l.program == nil {
		p.x.Goal = append(p.x.Goal, x)
		return nil
	}
	p.last().Expect = append(p.last().Expect, x)
	return nil
}

// splitItems splits a line of assertions at the spaces outside brackets.
func splitItems(text string) []string {
	var items []string
	depth, start := 0, 0
	add := func(end int) {
		if end > start {
			items = append(items, text[start:end])
		}
		start = end + 1
	}
	for i := range len(text) {
		switch text[i] {
		case '[', '{', '(':
			depth++
		case ']', '}', ')':
			depth--
		case ' ':
			if depth <= 0 {
				add(i)
			}
		}
	}
	add(len(text))
	return items
}

// queueAliases replaces controller-runtime, in place, with the name of that library's queue.
func queueAliases(names []string) []string {
	for i, name := range names {
		if name == "controller-runtime" {
			names[i] = sim.PriorityQueue
		}
	}
	return names
}

func (p *parser) toggle(words []string) error {
	if len(words) != 2 || words[1] != "on" && words[1] != "off" {
		return p.fail("%q: expected an invariant name followed by on or off, as in ! queued-once off", "! "+strings.Join(words, " "))
	}
	promise, ok := promises[words[0]]
	if !ok {
		return p.fail("unknown invariant %q%s", words[0], suggest.Instead(words[0], promiseNames()))
	}
	p.l.mayBreak = slices.DeleteFunc(p.l.mayBreak, func(s string) bool { return s == string(promise) })
	if words[1] == "off" {
		p.l.mayBreak = append(p.l.mayBreak, string(promise))
	}
	return nil
}

// finish sees that the lesson is whole.
func (p *parser) finish() error {
	l := p.l
	restoreSequence := p.hideSequence()
	if p.header["engines"] == 0 && l.program == nil && l.needsInformer() {
		p.implyEngine()
	}
	if p.header["view"] == 0 && l.Engines[0] != "workqueue" {
		l.View = "all"
	}
	if err := p.infer(); err != nil {
		return err
	}
	if p.isShort() {
		l.ID, l.titles = idOfFile(p.file), l.defaultTitles()
	}
	l.applyKind()
	l.showChannels()
	if err := p.finishStructure(); err != nil {
		return err
	}
	if err := p.checkShow(); err != nil {
		return err
	}
	restoreSequence()
	l.script = l.Items
	l.stand(l.Queues[0])
	p.line = len(l.lines)
	switch {
	case len(p.header) == 0 && len(l.Items) == 1 && len(l.order) == 0 && l.program == nil:
		p.line = 1
		return p.fail("the file is empty: %s", begin)
	case p.group:
		return p.fail("the group %q is not closed: add a line with }", p.last().Label)
	case p.x != nil && l.program != nil:
		return p.finishLoopExercise()
	case len(l.Items) == 1 && l.program != nil:
		return p.fail("there are no steps: add start and then run until idle below the declarations")
	case p.x != nil:
		return p.whole()
	case p.gate != nil:
		return p.fail("question %s is not followed by a step: add the step that answers it", p.gate.ID)
	case len(l.Items) == 1:
		return p.fail("there are no steps: add one after the blank line, such as Add a")
	case slices.Contains(l.Engines, "workqueue") && len(l.Engines) > 1:
		p.line = p.header["engines"]
		return p.fail("engines: workqueue has no informer and cannot be combined with other engines: use it alone, or use any of %s", strings.Join(sim.Engines(), ", "))
	}
	return nil
}

func goodID(id string) bool {
	for _, c := range id {
		if !(c >= 'a' && c <= 'z' || c >= '0' && c <= '9' || c == '-') {
			return false
		}
	}
	return id != ""
}
