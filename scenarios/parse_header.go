package scenarios

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/text/quantity"
	"github.com/informerscope/informerscope/internal/text/suggest"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

func (p *parser) headerLine() (more bool, err error) {
	text := p.text
	if strings.HasPrefix(text, "# ") {
		return true, nil
	}
	if text == "" {
		return len(p.header) == 0, nil
	}
	text, _, _ = strings.Cut(text, " # ")
	key, value, ok := strings.Cut(text, ":")
	value = strings.TrimSpace(value)
	if ok = ok && !strings.ContainsAny(key, " \t"); !ok || !slices.Contains(p.headerKeys(), key) {
		return true, p.noHeader(text, key, ok)
	}
	if at, twice := p.header[key]; twice {
		return true, p.fail("%s is already set on line %d: merge the two lines", key, at)
	}
	p.header[key] = p.line
	if p.l.program != nil {
		if err := p.loopHeader(key, value); err != nil {
			return true, err
		}
	}
	return true, p.set(key, value)
}

// noHeader says what a line of the header lacks.
func (p *parser) noHeader(text, key string, pair bool) error {
	switch {
	case len(p.header) > 0 && (isStep(text) || isCall(p.structure(), text)):
		return p.fail("the step %q is in the header: add a blank line above it", text)
	case len(p.header) == 0 && suggest.Near(key, headerKeys) == "":
		return p.fail("a scenario cannot start with %q: %s", text, begin)
	case pair:
		return p.fail("unknown header key %q%s", key, suggest.Instead(key, p.headerKeys()))
	}
	return p.fail("%q: expected a header line (key: value), or a blank line to end the header", text)
}

// queueLabels turns the names that the app shows into those of the header.
var queueLabels = strings.NewReplacer("priority queue", sim.PriorityQueue, "priorityqueue", sim.PriorityQueue, "priority-queue", sim.PriorityQueue,
	"优先级队列", sim.PriorityQueue, "优先队列", sim.PriorityQueue, "client-go workqueue", sim.ClientGoQueue, "client-go queue", sim.ClientGoQueue)

var engines = append([]string{"workqueue"}, sim.Engines()...)

func (p *parser) set(key, value string) (err error) {
	l, words := p.l, strings.Fields(value)
	oneOf := func(list ...string) error {
		if !slices.Contains(list, value) {
			return p.fail("%s: unknown %q%s", key, value, suggest.Instead(value, list))
		}
		return nil
	}
	switch key {
	case "id":
		l.ID = value
		if !goodID(value) {
			return p.fail("id %q: expected a-z, 0-9 and -, as in my-lesson", value)
		}
	case "number":
		l.Number = value
	case "title", "question", "goal", "explanation":
		return p.say(key, value)
	case "allow":
		p.x.Allow = words
		return p.allows(words)
	case "track":
		l.Track, err = value, oneOf(tracks...)
	case "level":
		if l.Level = slices.Index(levels, value) + 1; l.Level == 0 {
			return p.fail("level %q: expected 1 (core), 2 (practice) or 3 (pitfall)", value)
		}
	case "tags":
		l.Tags = words
	case "engines":
		l.Engines, l.impliesEngine = words, false
		return p.listed(key, words, engines, "workqueue, or any of "+strings.Join(sim.Engines(), ", "))
	case "queue":
		words = strings.Fields(queueLabels.Replace(strings.ToLower(value)))
		l.Queues = queueAliases(words)
		return p.listed(key, words, sim.Queues(), strings.Join(sim.Queues(), ", ")+" or both")
	case "view":
		l.View, err = value, oneOf(viewname.All...)
	case "show":
		l.Show = strings.Fields(strings.ReplaceAll(value, ",", " "))
	case "func":
		return p.selectFuncs(value)
	case "side":
		l.Side, err = value, oneOf(lessonSides...)
	case "details":
		return p.details(words)
	case "workers":
		l.Workers = words
		l.config.Workers = append([]string{}, words...)
		return p.names(key, words, sim.MaxWorkers, nil)
	case "handlers":
		if value, err = quantity.Respell(value, beforeHandlerTime); err != nil {
			return p.fail("%w", err)
		}
		l.config.Handlers = strings.Fields(value)
		return p.names(key, l.config.Handlers, MaxActs, sim.CheckHandler)
	case "indexes":
		for i := range words {
			words[i] = objectfields.ExpandIndex(words[i])
		}
		l.config.Indexes = words
		return p.names(key, words, MaxActs, p.useIndex)
	case "transform":
		if l.config.Transform, err = value, p.useTransform(value); err != nil {
			return p.fail("%w", sim.Plain(err))
		}
	case "kind":
		l.config.Kind = value
		return p.checkKind(value)
	case "sources":
		l.Sources = words
	case "after":
		l.After = words
	case "orders":
		return p.orders(value)
	case "unverified":
		l.Unverified = value
	case "start":
		l.config.Start, err = value, oneOf("list", "stream")
	case "seed":
		if l.config.Seed, err = readSeed(value); err != nil {
			return p.failValue(err, "seed %q: expected a whole number such as 42", value)
		}
	case "resync":
		return p.resync(value)
	case "pages":
		if l.config.Pages, err = quantity.Count(value); err != nil || l.config.Pages < 1 {
			return p.failValue(err, "pages %q: expected the number of objects per page, such as 2", value)
		}
	case "detector":
		l.config.Detector, err = value == "on", oneOf("on", "off")
	case "structure":
		l.config.Structure = structureNamed(value)
		if l.config.Structure == "" {
			return oneOf(sim.Structures()...)
		}
	case "known":
		return p.known(words)
	case "emit-replaced":
		l.config.LegacySync = value == "off" || value == "false"
		if value != "true" && value != "false" {
			return oneOf("on", "off")
		}
	case "channels":
		l.config.Channels, err = value == "on", oneOf("on", "off")
	case "limiter":
		return p.limiter(splitSettings(value))
	case "invariants":
		for _, w := range words {
			promise, ok := promises[w]
			if !ok {
				return p.fail("unknown invariant %q%s", w, suggest.Instead(w, promiseNames()))
			}
			l.Promises = append(l.Promises, string(promise))
		}
	case "server":
		return p.server(words)
	}
	return err
}

func (p *parser) details(words []string) error {
	if err := p.listed("details", words, lessonDetails, strings.Join(lessonDetails, ", ")); err != nil {
		return err
	}
	for _, alone := range []string{noDetails, allDetails} {
		if len(words) > 1 && slices.Contains(words, alone) {
			return p.fail("details: %s cannot be combined with other details: remove it", alone)
		}
	}
	if p.l.program == nil && words[0] != allDetails {
		return p.fail("details: %s applies only to a scenario with controllers: write details: all, or remove this line", words[0])
	}
	p.l.Details = words
	return nil
}

// listed sees that the words are some of a list, each once; where there are none, it says what is wanted.
func (p *parser) listed(key string, words, of []string, want string) error {
	for i, w := range words {
		if !slices.Contains(of, w) {
			return p.fail("%s: unknown %q%s", key, w, suggest.Instead(w, of))
		}
		if slices.Contains(words[:i], w) {
			return p.fail("%s: %s is listed twice: remove one", key, w)
		}
	}
	if len(words) == 0 {
		return p.fail("%s has no value: expected %s", key, want)
	}
	return nil
}

const fastSlowExample = "fast=1s slow=30s attempts=3"

var limiterPresets = []string{sim.ClientGoLimiter, sim.ControllerRuntimeLimiter}

// limiter reads an optional preset followed by overrides: "client-go base=5ms max=1000s qps=10 burst=100".
func (p *parser) limiter(words []string) (err error) {
	c := &p.l.config
	for i, w := range words {
		if preset, ok := c.WithLimiter(w); ok {
			if i > 0 {
				return p.fail("limiter: put the preset first and use only one, as in limiter: %s base=1s", w)
			}
			*c = preset
			continue
		}
		key, value, _ := strings.Cut(w, "=")
		good := false
		switch key {
		case "base":
			c.Base, err = quantity.Duration(value)
			good = c.Base > 0
		case "max":
			c.Max, err = quantity.Duration(value)
			good = c.Max > 0 && int64(c.Max) <= sim.MaxTime
		case "fast":
			c.FastSlow.Fast, err = quantity.Duration(value)
			good = c.FastSlow.Fast > 0
		case "slow":
			c.FastSlow.Slow, err = quantity.Duration(value)
			good = c.FastSlow.Slow > 0 && int64(c.FastSlow.Slow) <= sim.MaxTime
		case "attempts":
			c.FastSlow.Attempts, err = quantity.Count(value)
			good = c.FastSlow.Attempts > 0
		case "qps":
			c.QPS, err = p.readQPS(value)
			good = c.QPS > 0 && c.QPS <= maxQPS
		case "burst":
			c.Burst, err = quantity.Count(value)
			good = c.Burst > 0
		default:
			return p.fail("limiter: unknown key %q%s", key, suggest.Instead(key, append([]string{"base", "max", "qps", "burst", "fast", "slow", "attempts"}, limiterPresets...)))
		}
		if err != nil || !good {
			return p.failValue(err, "limiter: %q: expected positive values, as in base=5ms max=1000s qps=10 burst=100, or %s", w, fastSlowExample)
		}
	}
	switch {
	case c.FastSlow == state.FastSlow{}:
	case c.Base != 0 || c.Max != 0:
		return p.fail("limiter: fast, slow and attempts replace exponential backoff: remove base, max and any preset")
	case !c.FastSlow.Valid():
		return p.fail("limiter: expected fast, a longer slow, and attempts, as in %s", fastSlowExample)
	}
	return nil
}

// maxQPS bounds the limiter's bucket: a token a nanosecond.
const maxQPS = 1e9
