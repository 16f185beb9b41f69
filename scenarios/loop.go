package scenarios

import (
	"errors"
	"fmt"
	"runtime"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/controlloop/engine"
	"github.com/informerscope/informerscope/core/controlloop/script"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text/pasted"
	"github.com/informerscope/informerscope/internal/text/quantity"
	"github.com/informerscope/informerscope/internal/text/suggest"
)

// Program returns the declarations of a control loop scenario, or nil for any other scenario. The type
// is internal to this module, and its API can change.
func (l *Lesson) Program() *script.Program { return l.program }

// These limits replace MaxEvents for a control loop.
const (
	maxLoopEvents        = 10_000_000
	maxBrowserLoopEvents = 1_500_000 // a run blocks the page
)

func (l *Lesson) eventLimit() uint64 {
	switch {
	case l.program == nil:
		return MaxEvents
	case runtime.GOARCH == "wasm":
		return maxBrowserLoopEvents
	}
	return maxLoopEvents
}

// WithVariant returns a copy of a control loop scenario that starts with the named variant deployed.
func (l *Lesson) WithVariant(name string) (*Lesson, error) {
	if l.program == nil {
		return nil, fmt.Errorf("%s declares no controllers, so it has no variants", l.ID)
	}
	if _, err := l.program.Command("deploy", name); err != nil {
		return nil, err
	}
	other := *l
	other.config.Variant, other.of = name, nil
	return &other, nil
}

// declarations returns the lines that belong to declarations, with every other line empty. It returns
// nil if there are none.
func declarations(lines []string) (kept []string) {
	depth := 0
	for i, line := range lines {
		if depth <= 0 && !startsDeclaration(line) && (kept == nil || !resemblesBlock(line)) {
			continue
		}
		if kept == nil {
			kept = make([]string, len(lines))
		}
		kept[i] = strings.TrimRight(ascii(line, nil), " \r")
		depth = max(depth, 0) + script.Nesting(kept[i])
	}
	return kept
}

func startsDeclaration(line string) bool {
	word, rest := firstWord(trimSpace(line))
	if !slices.Contains(script.Declarations, word) || rest == "" || strings.HasPrefix(rest, ":=") {
		return false
	}
	// These words can also name an actor, as in "controller pop".
	verb, _ := firstWord(strings.Replace(ascii(rest, nil), "(", " ", 1))
	return script.Nesting(ascii(rest, nil)) > 0 || word != "controller" && !isVerb(verb) && verb != "calls"
}

// resemblesBlock reports whether a line is probably a mistyped declaration, which script.Parse explains best.
func resemblesBlock(line string) bool {
	word, _ := firstWord(trimSpace(line))
	return word == "controller" || script.Nesting(line) > 0 && !strings.ContainsAny(word, "@:") && suggest.Near(word, script.Declarations) != ""
}

func scriptFailure(file string, err error) *Error {
	var at *script.Error
	if errors.As(err, &at) {
		return failure(file, at.Line, "", errors.New(at.Text))
	}
	return failure(file, 0, "", err)
}

// declare parses the declarations and sets the defaults of a control loop scenario.
func (p *parser) declare(lines []string) (err error) {
	l := p.l
	for i, line := range lines {
		if p.line, p.text = i+1, strings.TrimRight(pasted.Uncolour(l.lines[i]), "\r"); line != "" {
			if err := p.readable(); err != nil {
				return err
			}
		}
	}
	l.config.Program = strings.TrimRight(strings.Join(lines, "\n"), "\n")
	if l.program, err = script.Parse(l.config.Program); err != nil {
		return scriptFailure(p.file, err)
	}
	for _, line := range script.UncheckedWrites(l.config.Program) {
		l.warnings = append(l.warnings, warning{line: line, kind: "unchecked"})
	}
	l.Track, l.Queues = "informer", []string{sim.PriorityQueue}
	p.implyEngine()
	return nil
}

// loopHeader rejects a header line that does not apply to controllers.
func (p *parser) loopHeader(key, value string) error {
	advice := "remove the line"
	switch key {
	case "workers":
		advice = "set MaxConcurrentReconciles in the controller"
	case "handlers":
		advice = "use For, Owns or Watches in the controller"
	case "server":
		advice = "declare objects below the header, as in object Pod web"
	case "limiter":
		advice = "set RateLimiter in the controller"
	case "indexes", "transform", "start", "pages", "detector", "channels", "show", "kind", "allow":
	case "structure", "known", "emit-replaced":
	case "engines":
		if !strings.Contains(value, "workqueue") {
			return nil
		}
		key = "the workqueue engine"
	default:
		return nil
	}
	return p.fail("%s does not apply to a scenario with controllers: %s", key, advice)
}

// checkLoopCommand checks a command, or explains a line that sim.ParseLine rejected.
func (p *parser) checkLoopCommand(text string, c sim.Command) error {
	word, rest := firstWord(text)
	if strings.HasPrefix(word, "+") && rest != "" && c.Verb != "" {
		word, rest = firstWord(rest)
	}
	field, _, assertion := strings.Cut(word, "=")
	switch {
	case slices.Contains(script.Verbs, c.Verb):
		parsed, err := p.l.program.Command(c.Verb, c.Text)
		if err != nil {
			return p.fail("%s: %w", c.Verb, err)
		}
		p.edits += len(parsed.Edit.Names)
		if p.edits > engine.MaxEdits {
			return p.fail("kubectl can make at most %d writes in a scenario", engine.MaxEdits)
		}
		return nil
	case c.Verb == "" || slices.Contains(engine.Verbs, c.Verb) || p.meant(text) != "":
		return nil
	case word == "update" || slices.Contains(script.EditVerbs, word):
		return p.fail("use kubectl to change objects, as in kubectl %s %s web", strings.Replace(word, "update", "patch", 1), p.l.program.Kinds[0].Name)
	case assertion:
		return p.fail("put the assertion on %s directly below a ---- line", field)
	case slices.Contains(script.Settings, word):
		return p.fail("%s belongs inside a controller block", word)
	case suggest.Near(word, engine.Verbs) != "":
	case c.Actor != "" || strings.Contains(word, ".") && rest != "":
		return p.fail("actors choose their own actions in a scenario with controllers: write %s step", word)
	}
	return p.fail("unknown command %q%s", word, suggest.Instead(word, slices.Concat(engine.Verbs, script.Declarations)))
}

// numberRange parses "3" or "1..3".
func numberRange(text string) (low, high int, err error) {
	if strings.Contains(text, "..") {
		return quantity.Range(text)
	}
	n, err := quantity.Count(text)
	return n, n, err
}

func (p *parser) checkLoopWant(w Want) error {
	v, err := engine.ParseView(p.l.program, w.View)
	if err != nil {
		return err
	}
	_, _, err = numberRange(w.Value)
	if v.Shape == engine.Number && err != nil && w.Value != "*" && w.Value != "NotFound" {
		return quantity.Explain(err, fmt.Errorf("%s: expected a number, or a range such as 1..3", w))
	}
	like := [...]string{engine.Word: "rv", engine.Number: "rv", engine.List: "q", engine.Set: "d"}[v.Shape]
	if err := state.Check(like, w.Value); err != nil {
		return errors.New(strings.ReplaceAll(err.Error(), like+"=", w.View+"="))
	}
	return nil
}

// loopValue prints a view after the latest step.
func (r *Run) loopValue(view string) (engine.View, string) {
	v, err := engine.ParseView(r.Lesson.program, view)
	if err != nil { // a learner has renamed the controller
		return v, "unknown"
	}
	return v, r.World.Loop().Value(v, r.stepStart)
}

func (r *Run) loopHolds(w Want) (got string, ok bool) {
	v, value := r.loopValue(w.View)
	got = w.View + "=" + value
	if low, high, err := numberRange(w.Value); err == nil && v.Shape == engine.Number {
		n, err := strconv.Atoi(value)
		return got, err == nil && low <= n && n <= high
	}
	w.View = v.Name
	return got, w.Value == value || w.Holds(value)
}

// reportLoop fails step n if a loop began in it and the step does not assert that.
func (r *Run) reportLoop(n int) {
	it, halts := &r.Lesson.Items[n], r.World.Loop().Halts()
	fresh := halts[r.halts:]
	r.halts = len(halts)
	for _, x := range it.Expect {
		for _, w := range x.Wants {
			if x.On(r.Engine, r.Lesson.Queue()) && w.View[strings.LastIndexByte(w.View, '.')+1:] == "loop" {
				return
			}
		}
	}
	if len(fresh) > 0 {
		r.fail(n, max(it.Line, 1), Failure{kind: failedLoop, Item: "loop={}", Got: "loop={" + fresh[0] + "}"})
	}
}

var loopViewsWritten = []string{"reconciles", "q", "p", "heap", "writes", "blocked", "loop"}

// loopStands returns the values that Filled writes: those that are neither empty nor very long.
func (r *Run) loopStands() map[string]string {
	all := map[string]string{}
	for _, view := range loopViewsWritten {
		if _, value := r.loopValue(view); value != "[]" && value != "{}" && shorten(value) == value {
			all[view] = value
		}
	}
	return all
}

// loopHead returns the rest of the header and the declarations of a saved session.
func loopHead(c sim.Config) string {
	text := "engines: " + c.Engine + "\nqueue: " + c.Queue + "\n"
	if c.Seed != 0 {
		text += "seed: " + strconv.FormatUint(c.Seed, 10) + "\n"
	}
	if c.Resync != 0 {
		text += "resync: " + c.Resync.String() + "\n"
	}
	text += "\n" + c.Program + "\n\n"
	if c.Variant != "" {
		text += "deploy " + c.Variant + "\nstop\n\n"
	}
	for strings.Contains(text, "\n\n\n") {
		text = strings.ReplaceAll(text, "\n\n\n", "\n\n")
	}
	return text
}
