package route

import (
	"net/url"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/figure/catalog"
	"github.com/informerscope/informerscope/internal/listing/upstream"
	"github.com/informerscope/informerscope/internal/screen/home/demo"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/text/quantity"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios/viewname"
)

var (
	views    = slices.Concat([]string{""}, viewname.All, []string{viewname.Graph})
	engines  = append([]string{"", "workqueue"}, sim.Engines()...)
	queues   = append([]string{""}, sim.Queues()...)
	themes   = []string{"", "light", "dark", "hc"}
	codes    = []string{"", "0", "1", OwnCode, sourcepanel.Tab}
	sides    = []string{"", "metrics", "0"}
	predicts = []string{"", "0", "1"}
	speeds   = []string{"", "0.25", "0.5", "1", "2", "4", "8"}
	langs    = append([]string{""}, text.Langs()...)
)

// Parse reads a hash, with or without its #. Unknown keys are ignored; a known key with a
// value it cannot have keeps its default and is reported in problems.
func Parse(hash string) (h Hash, problems []tell.Problem) {
	h.Page = "home"
	values := map[string]string{}
	bad := func(key, name, value, want string) {
		problems = append(problems, tell.Problem{Key: key, Name: name, Value: Short(value), Want: want})
	}
	badValue := func(err error, key, name, value, want string) {
		if ambiguous := quantity.Ambiguous(err); ambiguous != nil {
			key, want = "link.ambiguous", strings.Join(ambiguous.Readings[:], " / ")
		}
		bad(key, name, value, want)
	}
	for part := range strings.SplitSeq(strings.TrimPrefix(hash, "#"), "&") {
		name, value, _ := strings.Cut(part, "=")
		text, err := url.QueryUnescape(value)
		switch {
		case len(value) > MaxValue:
			bad("link.long", Short(name), tell.Bytes(len(value)), tell.Bytes(MaxValue))
			continue
		case err != nil:
			bad("link.unreadable", Short(name), value, "")
			continue
		}
		if packed, isPacked := strings.CutPrefix(text, packedMark); isPacked && (name == "z" || name == "if") {
			var ok bool
			if text, ok = unpack(packed); !ok {
				bad("link.unreadable", name, value, "")
			}
		}
		values[name] = text
	}
	one := func(name string, of []string, into *string) {
		v, ok := values[name]
		switch {
		case !ok || v == "auto":
		case slices.Contains(of, v):
			*into = v
		default:
			bad("link.other", name, v, strings.Join(nonEmpty(of), ", "))
		}
	}
	number := func(name string, least int, example string, into *int) {
		v, ok := values[name]
		if n, err := quantity.Count(v); err == nil && n >= least {
			*into = n
		} else if ok {
			badValue(err, "link.number", name, v, example)
		}
	}
	h.Lesson = values["s"]
	h.Resource = values["res"]
	h.Namespace = values["ns"]
	h.Inline = values["z"]
	h.Token = values["key"]
	h.Lanes = values["lanes"]
	h.Informer = values["informer"]
	h.Controller = values["controller"]
	h.Program = values["program"]
	h.If = values["if"]
	h.Exercise = values["ex"]
	h.Selector = values["selector"]
	h.Index = values["index"]
	h.Workload = values["workload"]
	for line := range strings.SplitSeq(h.If, "\n") {
		if _, ok := ParseFuture(line); !ok {
			h.If = "" // later branches can depend on this one
			bad("link.future", "if", line, "5:W2 Get; Add b")
			break
		}
	}
	h.Src = values["src"]
	h.Packed = values["iq"]
	h.Prose = values["md"]
	h.File = h.Src != "" || h.Packed != ""
	if h.Src == "file" {
		h.Src = ""
	}
	switch hasScenario := h.Lesson != "" || h.FromLink(); {
	case values["rec"] != "":
		h.Page = "controller"
	case hasScenario && h.If == "":
		h.Page = "lesson"
	case hasScenario, h.Inline+h.Exercise+h.Program != "":
		h.Page = "play"
	}
	one("p", pageNames(), &h.Page)
	if h.Page == LoadPage && h.FromLink() {
		h.Page = "lesson" // it reads the file, and a load scenario then opens its own page
	}
	if h.isLesson() {
		h.Turn = values["turn"]
	}
	h.Viewer = parseViewerLink(h.Page, values)
	for _, name := range PageOf(h.Page).Params {
		SetOwn(&h, name, values[h.Page+"."+name])
	}
	if h.isHome() {
		h.Home = demo.ParseLink(values, bad)
	}
	if PageOf(h.Page).listsStops(values["of"]) {
		h.Of = values["of"]
	} else {
		one("of", PageOf(h.Page).choices(), &h.Of)
	}
	one("view", views, &h.View)
	one("engine", engines, &h.Engine)
	one("queue", queues, &h.Queue)
	if list, ok := parseCompare(values["compare"]); ok {
		h.Compare = list
	} else {
		bad("link.compare", "compare", values["compare"], strings.Join(slices.Concat(abreast...), ", "))
	}
	if set, ok := settings.Parse(values["set"]); ok {
		if h.IsSandbox() && h.Queue != "" { // it is one of the settings there
			set = set.With("queue", h.Queue)
			h.Queue = ""
		}
		h.Set = set.String()
	} else {
		bad("link.set", "set", values["set"], "workers:1 … workers:"+strconv.Itoa(settings.MaxWorkers)+", limiter:"+strings.Join(settings.LimiterNames(), ", limiter:")+", queue:"+sim.PriorityQueue+", index:off, resync:30s")
	}
	if zone, of, _ := strings.Cut(values["zone"], "|"); zone == "" || slices.Contains(scene.ZoneNames(), zone) && slices.Contains(slices.Concat(engines, queues), of) {
		h.Zone = values["zone"]
	} else {
		bad("link.other", "zone", values["zone"], strings.Join(scene.ZoneNames(), ", "))
	}
	one("theme", themes, &h.Theme)
	one("lang", langs, &h.Lang)
	one("code", codes, &h.Code)
	h.Line = values["line"]
	if name := values["func"]; name == "" || upstream.Find(name) != nil {
		h.Func = name
	} else {
		bad("link.func", "func", name, "")
	}
	one("side", sides, &h.Side)
	if speed, err := quantity.Decimal(strings.TrimRight(values["speed"], "x×")); err == nil {
		values["speed"] = strconv.FormatFloat(speed, 'g', -1, 64)
	}
	one("speed", speeds, &h.Speed)
	one("predict", predicts, &h.Predict)
	h.takeStepIDs(values)
	number("step", 0, "0", &h.Step)
	number("part", 0, "1", &h.Part)
	number("stop", 1, "1", &h.Stop)
	number("seed", 1, "1", &h.Seed)
	for _, k := range frameKeys {
		if v, ok := values[k.name]; ok {
			if want, err := k.take(&h.Frame, v); err != nil {
				badValue(err, "link.other", k.name, v, want)
			}
		}
	}
	switch _, hasStep := values["step"]; {
	case hasStep:
		h.Frame.At = "" // step overrides t
	case h.isLesson() && h.Frame.From > 0:
		h.Step = h.Frame.From
	case h.Replays():
		h.Step = Newest
	case h.IsFigure():
		h.Step = catalog.FirstStep
	}
	if v, ok := values["embed"]; ok && v != "0" && v != "false" {
		h.Embed = true
	}
	_, hasStep := values["step"]
	problems = append(problems, h.resolvePageStep(hasStep)...)
	if !h.File && h.StepID+h.FromID+h.ToID != "" {
		problems = append(problems, h.ResolveStepIDs(BuiltIn(h.Lesson))...)
	}
	h.Present = values["present"] == "1"
	return h, problems
}

// OwnCode is the value of the parameter code that shows the sample controller.
const OwnCode = "own"

// Newest is the step of a playground's link that names none.
const Newest = -1

// MaxValue bounds one value of a link, in bytes.
const MaxValue = 16 << 10

func Short(s string) string { return effect.Short(s) }

// abreast lists the groups whose members can be compared: the engines, and the queues.
var abreast = [][]string{sim.Engines(), sim.Queues()}

// parseCompare reads a list of engines or of queues: "all", or two or more of them by name.
func parseCompare(v string) (list string, ok bool) {
	if v == "" || v == "all" {
		return v, true
	}
	names := strings.Split(v, ",")
	for _, all := range abreast {
		if !slices.ContainsFunc(names, func(n string) bool { return !slices.Contains(all, n) }) {
			slices.Sort(names)
			return v, len(slices.Compact(names)) > 1
		}
	}
	return "", false
}
