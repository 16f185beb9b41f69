package player

import (
	"cmp"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"reflect"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/scrubber"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/speaker"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/testing/golden"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/scenarios"
)

// messages are the words by which scripts give messages.
var messages = map[string]func(args string) Msg{
	"open":       func(a string) Msg { return Opened{Hash: a} },
	"next":       func(string) Msg { return Next{} },
	"step":       func(string) Msg { return stage.Next{} },
	"back":       func(string) Msg { return Back{} },
	"resume":     func(string) Msg { return backToLive },
	"toggle":     func(string) Msg { return Toggle{} },
	"arrived":    func(string) Msg { return Arrived{} },
	"rang":       func(a string) Msg { return Rang{Name: a} },
	"seek":       func(a string) Msg { return Seek{N: number(a)} },
	"scrub":      func(a string) Msg { return ScrubHit{ID: a, X: 300, Width: 600} },
	"marker":     func(a string) Msg { return Marker{Dir: number(a)} },
	"end":        func(a string) Msg { return End{Last: a == "last"} },
	"speed":      func(a string) Msg { v, _ := strconv.ParseFloat(a, 64); return Speed{V: v} },
	"faster":     func(string) Msg { return Faster{Up: true} },
	"slower":     func(string) Msg { return Faster{Up: false} },
	"part":       func(string) Msg { return OnPart{} },
	"unpart":     func(string) Msg { return BackPart{} },
	"answer":     func(a string) Msg { return Answer{Option: number(a)} },
	"whatif":     func(string) Msg { return WhatIf{} },
	"do":         func(a string) Msg { c, err := sim.ParseCommand(a); return Do{Command: must(c, err)} },
	"typed":      func(a string) Msg { return typed(a) },
	"cursor":     func(a string) Msg { return Cursor{Line: number(a)} },
	"fill-in":    func(string) Msg { return Fill{} },
	"run-all":    func(string) Msg { return RunAll{} },
	"stop":       func(string) Msg { return StopEdit{} },
	"translate":  func(string) Msg { return Translate{} },
	"prosed":     func(a string) Msg { return Prosed{Text: strings.ReplaceAll(a, `\n`, "\n")} },
	"to-line":    func(a string) Msg { return ToLine{N: number(a)} },
	"start-here": func(a string) Msg { return StartAction{Action: a} },
	"loop": func(a string) Msg {
		action, value, _ := strings.Cut(a, " ")
		return LoopAction{Action: loopplay.Action(action), Value: value}
	},
	"packed": func(a string) Msg {
		n, text, _ := strings.Cut(a, " ")
		text, prose, _ := strings.Cut(text, " ")
		return Packed{N: number(n), Text: text, Prose: prose}
	},
	"translation": func(a string) Msg {
		from, text, _ := strings.Cut(a, " ")
		return Translation{From: from, Name: "mine.zh.md", Text: strings.ReplaceAll(text, `\n`, "\n")}
	},
	"agree":   func(string) Msg { return Agree{} },
	"brought": func(a string) Msg { n, name, _ := strings.Cut(a, " "); return readAs(number(n), name) },
	"host": func(a string) Msg {
		return HostSays{Text: strings.Replace(a, "{", `{"protocol":"informerscope/1",`, 1)}
	},
	"other-tab":    func(string) Msg { return screen.StorageChanged{} },
	"not-stored":   func(a string) Msg { return screen.NotStored{Name: a} },
	"hint":         func(string) Msg { return Hint{} },
	"play-tour":    func(a string) Msg { return tour.Play{On: a == "on"} },
	"step-tour":    func(string) Msg { return tour.Step{} },
	"flip":         func(string) Msg { return tour.Flip{} },
	"explain-part": func(a string) Msg { return home.Explain{Part: a} },
	"play-load":    func(a string) Msg { return underload.Play{On: a == "on"} },
	"check":        func(a string) Msg { return ToggleCheck{Line: number(a)} },
	"retry":        func(string) Msg { return Retry{} },
	"onward":       func(string) Msg { return QuizNext{} },
	"requiz":       func(string) Msg { return QuizAgain{} },
	"anewquiz":     func(string) Msg { return QuizAnew{} },
	"notes":        func(string) Msg { return LoadNotes{} },
	"print":        func(string) Msg { return Print{} },
	"unprinted":    func(string) Msg { return PrintIgnored{} },
	"find-open":    func(string) Msg { return FindOpen{} },
	"save":         func(string) Msg { return SaveResult{} },
	"solve":        func(string) Msg { return Solve{} },
	"anew":         func(string) Msg { return Anew{} },
	"undo":         func(string) Msg { return Undo{} },
	"redo":         func(string) Msg { return Redo{} },
	"branch":       func(a string) Msg { return Branch{I: number(a)} },
	"drop":         func(string) Msg { return Drop{} },
	"plan":         func(a string) Msg { return Plan{Of: a} },
	"swap":         func(string) Msg { return stage.NextSwap{} },
	"tree":         func(string) Msg { return Tree{} },
	"side":         func(a string) Msg { return ShowSide{Tab: a} },
	"act":          func(a string) Msg { return TakeTurn{ID: a} },
	"fold":         func(a string) Msg { return Fold{What: a} },
	"tab":          func(a string) Msg { return ChooseCode{Tab: a} },
	"engine":       func(a string) Msg { return Engine{Name: a} },
	"queue":        func(a string) Msg { return Queue{Name: a} },
	"lang":         func(a string) Msg { return Language{To: a} },
	"theme":        func(string) Msg { return NextTheme{} },
	"present":      func(string) Msg { return TogglePresent{} },
	"escape":       func(string) Msg { return Escape{} },
	"hover":        func(a string) Msg { return Hover{ID: a} },
	"click":        func(a string) Msg { return Click{Hit: a} },
	"title":        func(a string) Msg { return Click{Title: a} },
	"pick":         func(a string) Msg { return Pick{Name: a} },
	"hold":         func(a string) Msg { return Held{ID: a} },
	"explain":      func(a string) Msg { return Explain{Zone: a} },
	"machine":      func(a string) Msg { return Machine{Func: a} },
	"share":        func(string) Msg { return OpenShare{} },
	"take":         func(a string) Msg { return Take{What: a} },
	"search":       func(a string) Msg { return Search{Text: a} },
	"forget":       func(string) Msg { return ForgetAll{} },
	"lab-done":     func(string) Msg { return ToggleLabDone{} },
	"undo-reset":   func(string) Msg { return UndoReset{} },
	"lookup":       func(a string) Msg { return ShowLookup{Panel: a} },
	"query":        func(a string) Msg { return SetQuery{Text: a} },
	"unsettle":     func(string) Msg { return Unsettle{} },
	"started":      func(string) Msg { return Started{} },
	"left":         func(string) Msg { return LeftFullscreen{} },
	"more":         func(string) Msg { return stage.ShowMenu{Open: true} },
	"blank":        func(string) Msg { return Blank{} },
	"spot":         func(string) Msg { return Spotlight{} },
	"help":         func(string) Msg { return Help{} },
	"term":         func(a string) Msg { return Term{ID: a} },
	"turn":         func(a string) Msg { return Turn{Zone: a} },
	"token":        func(a string) Msg { return PickToken{ID: a} },
	"choose-key":   func(a string) Msg { return Choose{What: "key", Value: a} },
	"choose-pod":   func(a string) Msg { return Choose{What: "pod", Value: a} },
	"orders":       func(string) Msg { return OpenOrders{} },
	"unorder":      func(string) Msg { return CloseOrders{} },
	"unordered":    func(string) Msg { return OrdersClosed{} },
	"pick-state":   func(a string) Msg { return PickState{N: number(a)} },
	"take-step":    func(a string) Msg { return TakeStep{N: number(a)} },
	"untake":       func(string) Msg { return UntakeStep{} },
	"pick-fault":   func(a string) Msg { return PickFault{I: number(a)} },
	"own-way":      func(string) Msg { return OwnWay{} },
	"play-way":     func(string) Msg { return PlayWay{} },
	"unsay":        func(string) Msg { return CloseNotice{} },
	"unshare":      func(string) Msg { return CloseShare{} },
	"unshared":     func(string) Msg { return ShareClosed{} },
	"size":         func(a string) Msg { return ShareSize{I: number(a)} },
	"way":          func(a string) Msg { return ShareWay{I: number(a)} },
	"film-from":    func(a string) Msg { return FilmFrom{N: number(a)} },
	"film-to":      func(a string) Msg { return FilmTo{N: number(a)} },
	"film":         func(a string) Msg { return MakeFilm{Kind: a} },
	"film-stop":    func(string) Msg { return StopFilm{} },
	"film-at": func(a string) Msg {
		n, done, _ := strings.Cut(a, " ")
		return FilmAt{N: number(n), Done: number(cmp.Or(done, "1"))}
	},
	"film-made":    func(a string) Msg { n, why, _ := strings.Cut(a, " "); return FilmMade{N: number(n), Why: why} },
	"copy":         func(a string) Msg { return CopyField{ID: a} },
	"copied-block": func(a string) Msg { return editor.BlockCopied{OK: a == "well"} },
	"copied":       func(a string) Msg { return Copied{OK: a == "well"} },
	"painted":      func(a string) Msg { return Painted{OK: a == "well"} },
	"find":         func(a string) Msg { return LiveFind{Text: a} },
	"index":        func(a string) Msg { return LiveIndex{Indexes: a} },
	"selector":     func(a string) Msg { return LiveSelect{Selector: a} },
	"backlog":      func(string) Msg { return LiveSkip{} },
	"form":         func(a string) Msg { return OpenForm{Verb: a} },
	"header":       func(a string) Msg { return OpenHeader{Key: a} },
	"fill":         func(a string) Msg { f, v, _ := strings.Cut(a, " "); return FillIn{Field: f, Value: v} },
	"write":        func(a string) Msg { return Write{Text: a} },
	"give":         func(string) Msg { return Give{} },
	"set":          func(string) Msg { return SetHeader{} },
	"without":      func(a string) Msg { key, word, _ := strings.Cut(a, " "); return LeaveOut{Key: key, Word: word} },
	"find-verb":    func(a string) Msg { return FindVerb{Text: a} },
	"scrolled":     func(a string) Msg { return Scrolled{Y: float64(number(a))} },
	"key": func(a string) Msg {
		if d, k, ok := strings.Cut(a, " over "); ok {
			return Key{Name: d, Dialog: k}
		}
		if k, role, ok := strings.Cut(a, " on "); ok {
			return Key{Name: k, On: Target{Tag: "button", Role: role}}
		}
		if k, ok := strings.CutPrefix(a, "alt "); ok {
			return Key{Name: k, Alt: true}
		}
		if k, ok := strings.CutPrefix(a, "ctrl "); ok {
			return Key{Name: k, Ctrl: true}
		}
		if a == "space" {
			a = " "
		}
		return Key{Name: a}
	},
	"reduced": func(a string) Msg { return Preferred{Prefs: Prefs{Lang: "en"}, Reduced: a == "on"} },
	"resize": func(a string) Msg {
		w, h, _ := strings.Cut(a, "x")
		return Resized{W: float64(number(w)), H: float64(number(h)), BoxW: float64(number(w)) - 380, BoxH: float64(number(h)) - 220}
	},
	"settle": func(a string) Msg {
		engine, set, _ := strings.Cut(a, " ")
		s, _ := ParseSettings(set)
		return Settle{Engine: engine, Settings: s}
	},
	"hidden": func(a string) Msg { return Hidden{On: a == "on"} },
	"choose": func(a string) Msg { r, ns, _ := strings.Cut(a, " "); return LiveChoose{Resource: r, Namespace: ns} },
	"knob": func(a string) Msg {
		n, v, _ := strings.Cut(a, " ")
		f, _ := strconv.ParseFloat(v, 64)
		return LiveKnob{Name: n, V: f}
	},
	"opened":   func(a string) Msg { run, gen, _ := ofWatch(a); return WatchOpened{Run: run, Gen: gen} },
	"frame":    func(a string) Msg { run, gen, f := ofWatch(a); return WatchFrame{Run: run, Gen: gen, Frame: []byte(f)} },
	"closed":   func(a string) Msg { run, gen, why := ofWatch(a); return WatchClosed{Run: run, Gen: gen, Reason: why} },
	"attended": func(a string) Msg { return ClassOpened{Run: number(a)} },
	"told": func(a string) Msg {
		run, f, _ := strings.Cut(a, " ")
		return ClassFrame{Run: number(run), Frame: []byte(f)}
	},
	"heard": func(a string) Msg { return speaker.Heard{Text: a} },
	"hung-up": func(a string) Msg {
		run, why, _ := strings.Cut(a, " ")
		return ClassClosed{Run: number(run), Reason: why}
	},
	"around":        func(string) Msg { return Around{} },
	"return":        func(string) Msg { return Return{} },
	"lost":          func(string) Msg { return Lost{} },
	"reveal":        func(string) Msg { return Reveal{} },
	"code-large":    func(string) Msg { return ClassCode{} },
	"state-changed": func(string) Msg { return class.StateChanged{} },
	"code-closed":   func(string) Msg { return CodeClosed{} },
	"rejoin":        func(string) Msg { return Rejoin{} },
	"leave-class":   func(string) Msg { return LeaveClass{} },
	"got": func(a string) Msg {
		what, a, _ := strings.Cut(a, " ")
		run, gen, a := ofWatch(a)
		code, body, _ := strings.Cut(a, " ")
		return Got{Run: run, What: what, Gen: gen, Code: number(code), Body: []byte(body)}
	},
}

// ofWatch reads "2.1", which is as effects print it: the run and its watch; then comes the rest.
func ofWatch(a string) (run int, gen uint32, rest string) {
	of, rest, _ := strings.Cut(a, " ")
	r, g, _ := strings.Cut(of, ".")
	return number(r), uint32(number(g)), rest
}

func number(a string) int { return must(strconv.Atoi(a)) }

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// catalogs are the page's messages.
var catalogs = map[string]*text.Catalog{"en": text.For("en"), "zh": text.For("zh")}

func words(lang, key string, args ...string) string { return catalogs[lang].Text(key, args...) }

// newPlayer is a player in a wide window whose painter has started.
func newPlayer() *Player { return playerIn(nil) }

// playerIn is one in a browser that keeps something.
func playerIn(kept func(name string) string) *Player {
	p := New(Env{Text: words, Base: "https://example.org/", Kept: kept})
	for _, m := range []Msg{Preferred{Prefs: Prefs{Lang: "en"}}, Resized{W: 1280, H: 800, BoxW: 900, BoxH: 500}, Started{}} {
		for _, e := range p.Update(start, m) {
			if _, ok := e.(Save); ok {
				panic("an address that was not read yet is overwritten: " + e.String())
			}
		}
	}
	return p
}

var start = time.Date(2026, 11, 28, 12, 0, 0, 0, time.UTC)

// What a message does: the effects in their order, and where the playhead stands then. A line of
// testdata that begins at the margin is a message, "wait" and how long, or "keeps" and what the browser does; the lines below it are
// what came of it.
func TestEachMessageHasItsEffects(t *testing.T) {
	files, _ := filepath.Glob("testdata/*.txt")
	if len(files) == 0 {
		t.Fatal("no scripts in testdata")
	}
	for _, file := range files {
		t.Run(strings.TrimSuffix(filepath.Base(file), ".txt"), func(t *testing.T) {
			golden.Holds(t, file, play1(t, string(must(os.ReadFile(file)))))
		})
	}
}

// unscripted are messages that no line of a script can give: of files, of views, and those of keys, which are
// given as "key".
var unscripted = []string{
	"files.FileChosen", "files.FileLost", "files.FileReading", "screen.Forward", "screen.Nothing",
	// The router and the screens send these to each other.
	"screen.Stay", "screen.Leave", "screen.Open", "screen.Changed", "files.Close", "stage.OpenDetour", "stage.Rerun", "lesson.Answered", "replayer.Saved",
	"files.PlanChosen", "class.Pressed", "class.Cued",
	// Only views send these.
	"editor.Save", "calls.Call", "calls.Undo", "calls.Leave", "calls.Toggle", "codefigure.Place", "replayer.ToggleClip", "votes.Reopen",
	"drafts.Chosen", "drafts.Delete",
}

// Each message of the screens has a word, so that a script can give it.
func TestEachMessageHasAWord(t *testing.T) {
	known := slices.Clone(unscripted)
	args := map[string]string{"do": "Add a", "opened": "1.1", "frame": "1.1", "brought": "1 x.iq", "packed": "1 x", "typed": "1 x", "closed": "1.1", "got": "info 1.0 200", "resize": "1x1"}
	for word, says := range messages {
		arg, ok := args[word]
		if !ok {
			arg = "1"
		}
		known = append(known, fmt.Sprintf("%T", says(arg)))
	}
	sources := must(filepath.Glob("../../internal/screen/*/*.go"))
	if len(sources) == 0 {
		t.Fatal("the source of the screens is missing")
	}
	for _, file := range sources {
		for _, name := range messagesIn(file) {
			_, typeName, _ := strings.Cut(name, ".")
			isPrivate := typeName[:1] == strings.ToLower(typeName[:1]) // only its own package can send it
			if !isPrivate && !slices.Contains(known, name) {
				t.Errorf("%s: no script can say %s: give it a word in messages, and a line in testdata", file, name)
			}
		}
	}
}

var (
	doMethod = regexp.MustCompile(`(?m)^func \((?:\w+ )?(\w+)\) do\(`)
	handler  = regexp.MustCompile(`(?ms)^func [^\n]*\(msg screen\.Msg\)[^\n]*\{$.*?^\}`)
	typeCase = regexp.MustCompile(`(?m)^\tcase ([\w., ]+):`)
)

// messagesIn returns the types that have a do method in a file, or a case in one of its handlers.
func messagesIn(file string) (names []string) {
	source := string(must(os.ReadFile(file)))
	for _, m := range doMethod.FindAllStringSubmatch(source, -1) {
		names = append(names, m[1])
	}
	for _, body := range handler.FindAllString(source, -1) {
		for _, m := range typeCase.FindAllStringSubmatch(body, -1) {
			names = append(names, strings.Split(m[1], ", ")...)
		}
	}
	for i, name := range names {
		if !strings.Contains(name, ".") {
			names[i] = filepath.Base(filepath.Dir(file)) + "." + name
		}
	}
	return names
}

func play1(t *testing.T, script string) string {
	kept := map[string]string{}
	p, now, told := playerIn(func(name string) string { return kept[name] }), start, "" // told is what the scrubber told last
	var out strings.Builder
	for line := range strings.Lines(script) {
		line = strings.TrimRight(line, "\n")
		if strings.HasPrefix(line, "  ") {
			continue
		}
		fmt.Fprintln(&out, line)
		word, args, _ := strings.Cut(line, " ")
		if word == "" || strings.HasPrefix(word, "#") {
			continue
		}
		if word == "keeps" { // the browser does
			name, text, _ := strings.Cut(args, " ")
			kept[name] = text
			continue
		}
		if word == "wait" {
			now = now.Add(must(time.ParseDuration(args)))
			continue
		}
		m := messages[word]
		if m == nil {
			t.Fatalf("unknown message %q", line)
		}
		for _, e := range p.Update(now, m(args)) {
			line := "  " + e.String() + carried(e)
			if keep, ok := e.(Keep); ok {
				kept[keep.Name] = keep.Text
			}
			if _, ok := e.(Scrub); ok {
				if is := scrubbed(p); is != told {
					told = is
					line += ": " + told
				}
			}
			fmt.Fprintln(&out, line)
		}
		fmt.Fprintln(&out, "  = "+standing(p))
	}
	return out.String()
}

// carried is what a Move carries along or changes: what stands elsewhere in its middle than at its
// beginning or its end.
func carried(e Effect) string {
	m, ok := e.(Move)
	if !ok || m.Ms == 0 {
		return ""
	}
	begin, middle, end := places(m.Frame(0)), places(m.Frame(m.Ms/2)), places(m.Frame(m.Ms))
	moved := map[string]bool{}
	for _, at := range []map[string]string{begin, middle, end} {
		for id := range at {
			if begin[id] != middle[id] || middle[id] != end[id] {
				moved[id] = true
			}
		}
	}
	if len(moved) == 0 {
		return ""
	}
	return ": " + strings.Join(slices.Sorted(maps.Keys(moved)), ", ")
}

// scrubbed is what the scrubber tells beside its steps: its rows, where it asks, and where other futures part.
func scrubbed(p *Player) string {
	p.Scrubber(600) // as the shell does
	if p.Head == nil || p.Live != nil {
		return ""
	}
	b := p.app().Scrubber.Biography(600)
	said := cmp.Or(b.Rows, scrubber.RowsKeys)
	for i, asks := range b.Gates {
		if asks {
			said += fmt.Sprintf(" ?%d", i+1)
		}
	}
	for _, f := range b.Partings {
		said += fmt.Sprintf(" %s %q %d–%d", f.ID, f.Name, f.Step, f.Steps) + map[bool]string{true: " at length"}[f.Long]
	}
	return said
}

// places are where things stand, by their names, and how much of them is seen.
func places(shapes []draw.Shape) map[string]string {
	at := map[string]string{}
	for _, s := range shapes {
		if s.ID != "" {
			x0, y0, x1, y1 := s.Bounds()
			at[s.ID] += fmt.Sprintf("%.1f %.1f %.1f %.1f %.2f;", x0, y0, x1, y1, s.Alpha)
		}
	}
	return at
}

// standing is where the player is, in a line.
func standing(p *Player) string {
	parts := []string{p.Hash.Page}
	if h := p.Head; h != nil {
		_, last, at := p.Span()
		parts = append(parts, fmt.Sprintf("step %d of %d", at, last))
		if h.Part > 0 {
			parts = append(parts, fmt.Sprintf("part %d of %d", h.Part, p.Parts()))
		}
		if h.Playing {
			parts = append(parts, "playing")
		}
		if h.Speed != 1 {
			parts = append(parts, screen.Decimal(h.Speed)+"×")
		}
		if h.Session != nil && len(h.Session.Branches()) > 1 {
			parts = append(parts, fmt.Sprintf("future %d of %d", h.Session.Shown(), len(h.Session.Branches())-1))
		}
	}
	if layout := p.Layout(); layout != "wide" || p.Stacked() {
		parts = append(parts, layout+map[bool]string{true: ", stacked"}[p.Stacked()])
	}
	if e := &p.Edit; p.Hash.Page == "edit" {
		for _, r := range e.Ran {
			parts = append(parts, fmt.Sprintf("%s wrong %d", r.On, r.Wrong))
		}
		if said := p.Tell(e.Said); said != "" {
			parts = append(parts, strconv.Quote(said))
		}
		if steps, ok := p.EditorScreen().Running(); ok {
			parts = append(parts, fmt.Sprintf("plays, %d steps so far", steps))
		}
		if e.Long {
			parts = append(parts, "too long for a link")
		}
	}
	if reflect.ValueOf(p.app()).Elem().FieldByName("isFullscreen").Bool() {
		parts = append(parts, "full screen")
	}
	if p.Card != "" {
		parts = append(parts, "card "+strconv.Quote(p.Card))
	}
	if p.Head != nil && p.Head.Exercise != nil {
		parts = append(parts, fmt.Sprintf("%d calls, %d hints", p.Used(), p.Practice.Hints))
		if p.Practice.Reached {
			parts = append(parts, "reached")
		}
	}
	if p.Ask.Open {
		parts = append(parts, "asks")
	}
	if c := p.Class; c != nil {
		class := "class: " + p.ClassLine()
		if votes, of := p.Votes(); votes != nil {
			class += fmt.Sprintf(" votes %v of %d", votes, of)
		}
		if c.Vote >= 0 {
			class += fmt.Sprintf(" voted %d", c.Vote)
		}
		if p.IsLost() {
			class += " is lost"
		}
		parts = append(parts, class)
	}
	if wrong := p.Wrong(); len(wrong) > 0 {
		parts = append(parts, fmt.Sprintf("wrong at %v", wrong))
	}
	if p.Hash.Page == "quiz" {
		q, _ := p.Asked()
		parts = append(parts, fmt.Sprintf("quiz of %s, %d of %d right, question %d", p.Quiz.Of, p.Quiz.Right(), len(p.Quiz.Questions), p.Quiz.At+1))
		if q.Lesson != nil {
			parts = append(parts, fmt.Sprintf("%s/%s in the order %v", q.Lesson.ID, q.Gate.ID, p.Quiz.Order(q)))
		}
		if picked, ok := p.Answered(); ok {
			parts = append(parts, fmt.Sprintf("picked %d", picked))
		}
	}
	if link, title := p.Onward(); p.Hash.Of != "" && p.Hash.Stage() && link != "" {
		parts = append(parts, "then "+link+" "+title)
	}
	if stops := p.Taught(); len(stops) > 0 {
		n, here, lost := p.Note(stops[0].Lesson.ID)
		parts = append(parts, fmt.Sprintf("%d stops, %d to ask, notes here %v, lost %v", len(stops), len(n.Ask), here, lost))
	}
	if n := len(p.Ask.Answered); n > 0 {
		parts = append(parts, fmt.Sprintf("%d of %d answers right", p.Ask.Right, n))
		if g, picked := p.Verdict(); g != nil {
			parts = append(parts, fmt.Sprintf("here %d", picked+1))
		}
	}
	for _, r := range p.Rivals() {
		parts = append(parts, fmt.Sprintf("%s at %d.%d", p.Column(r), r.Step, r.Part))
	}
	if p.Present.Blank || p.Present.Spot || p.Present.Key != "" {
		parts = append(parts, fmt.Sprintf("blank %v, spot %v, pressed %q", p.Present.Blank, p.Present.Spot, p.KeyLabel(p.Present.Key)))
	}
	if p.Hash.Code == "1" && p.HasCode() {
		code, _ := p.Code()
		parts = append(parts, fmt.Sprintf("code %s, %d lines lit", code.Func.Name, code.Count))
	}
	if p.Hash.Code == OwnCode && p.HasCode() {
		own, _ := p.Own()
		parts = append(parts, fmt.Sprintf("code %s, %d lines lit", own.Func.Name, len(own.Ran)))
	}
	if p.Term != "" {
		parts = append(parts, "explains "+p.Term)
	}
	if p.Share.Open {
		parts = append(parts, fmt.Sprintf("shares, %s, frame %d %q%s", p.Way().Name, p.Share.Size, p.Tell(p.Share.Said), p.Tell(p.Share.File)))
		if _, last, _, fits, ok := p.Films(); ok {
			f := p.Share.Film
			parts = append(parts, fmt.Sprintf("film %d to %d of %d, fits %v, %d drawn", f.From, f.To, last, fits, f.Done))
		}
	}
	if o := p.Orders; o.Open && o.X != nil {
		var way []string
		for _, n := range o.Way {
			way = append(way, o.X.Steps()[n].Name)
		}
		parts = append(parts, fmt.Sprintf("orders %d/%d, %q, %d wrong, way %s, %q", len(o.X.States()), len(o.X.Steps()), p.OrdersKnown(), len(o.X.Faults()), strings.Join(way, " > "), p.OrdersWay()))
	}
	if p.Hash.Page == "play" && p.Head != nil && (p.Tools.Key != "a" || !strings.HasSuffix(p.Tools.Pod, "p1")) {
		parts = append(parts, "at hand "+p.Tools.Key+" and "+p.Tools.Pod)
	}
	if f := p.Tools.Form; f.Shown || f.Verb != "" || f.Header != "" || f.Find != "" {
		parts = append(parts, fmt.Sprintf("form %q %s", p.FormLine(), f.Find), p.Misread())
	}
	if p.Scroll != 0 {
		parts = append(parts, fmt.Sprintf("scrolled %.0f px", p.Scroll))
	}
	if l := p.Live; l != nil && (l.Workers != 2 || l.Seconds != 0.5 || l.Failing != 0) {
		parts = append(parts, fmt.Sprintf("%d workers, %v s a pass, %v fail", l.Workers, l.Seconds, l.Failing))
	}
	if p.Live != nil && p.Live.Find != "" {
		parts = append(parts, fmt.Sprintf("finds %q: %d", p.Live.Find, len(p.Live.Filter(p.Shown(), p.Listed.List(p.Shown())))))
	}
	if p.Live != nil && p.Live.Frozen() {
		parts = append(parts, "frozen")
	}
	if s := p.Shown(); s != nil && p.Live != nil {
		if of := p.app().Canvas.Scene(s).Detail; of.Adds+of.Gets != 0 {
			parts = append(parts, fmt.Sprintf("%.1f adds and %.1f gets a second", of.Adds, of.Gets))
		}
	}
	_, _, line := p.Headline()
	if line != "" {
		parts = append(parts, strconv.Quote(tell.Middle(line, 70)))
	}
	if p.Notice() != "" {
		parts = append(parts, "says "+strconv.Quote(tell.Middle(p.Notice(), 90)))
	}
	return strings.Join(parts, ", ")
}

func firstDifference(want, got string) string {
	a, b := strings.Split(want, "\n"), strings.Split(got, "\n")
	for i := range b {
		if i >= len(a) || a[i] != b[i] {
			from := max(0, i-4)
			return "line " + strconv.Itoa(i+1) + "\nwant:\n" + strings.Join(a[from:min(len(a), i+3)], "\n") + "\ngot:\n" + strings.Join(b[from:min(len(b), i+3)], "\n")
		}
	}
	return "it is longer"
}

// pageOf is a player that shows something already.
func pageOf(h Hash, head *Playhead) *Player {
	p := New(Env{Text: words})
	p.Hash, p.Head = h, head
	p.Window = Window{W: 1280, H: 800}
	return p
}

// readAs is the reading n of a file: a lesson of the course under another name, or nonsense.
// typed is a text in one line, with \n between its own, behind the line of the cursor.
func typed(a string) Msg {
	line, text, _ := strings.Cut(a, " ")
	return Typed{Text: strings.ReplaceAll(text, `\n`, "\n"), Line: number(line)}
}

func readAs(n int, name string) Msg {
	text, err := scenarios.Files("first-light.iq")
	if name == "bad.iq" {
		text = "nonsense"
	}
	f, bad := ReadFile(name, strings.Replace(must(text, err), "id: first-light", "id: mine", 1), nil)
	if bad == nil {
		zh, err := scenarios.Files("first-light.zh.md")
		bad = f.Lesson.Translate("first-light.zh.md", "zh", must(zh, err))
	}
	return FileRead{N: n, Name: name, File: f, Err: bad}
}
