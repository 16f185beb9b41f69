package router_test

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
	"github.com/informerscope/informerscope/internal/screen/course"
	"github.com/informerscope/informerscope/internal/screen/editor"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/home"
	"github.com/informerscope/informerscope/internal/screen/hostpage"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/plan"
	"github.com/informerscope/informerscope/internal/screen/playground"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/screen/quiz"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/router"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/speaker"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	starthere "github.com/informerscope/informerscope/internal/screen/start"
	"github.com/informerscope/informerscope/internal/screen/tour"
	"github.com/informerscope/informerscope/internal/screen/underload"
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/testing/golden"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
	"github.com/informerscope/informerscope/scenarios"
)

// messages are the words by which scripts give messages.
var messages = map[string]func(args string) screen.Msg{
	"open":    func(a string) screen.Msg { return screen.Opened{Hash: a} },
	"next":    func(string) screen.Msg { return stage.Proceed{} },
	"step":    func(string) screen.Msg { return stage.Next{} },
	"back":    func(string) screen.Msg { return stage.Back{} },
	"resume":  func(string) screen.Msg { return backToLive },
	"toggle":  func(string) screen.Msg { return stage.Toggle{} },
	"arrived": func(string) screen.Msg { return stage.Arrived{} },
	"rang":    func(a string) screen.Msg { return effect.Rang{Name: a} },
	"seek":    func(a string) screen.Msg { return stage.Seek{N: number(a)} },
	"scrub":   func(a string) screen.Msg { return stage.ScrubHit{ID: a, X: 300, Width: 600} },
	"marker":  func(a string) screen.Msg { return stage.Marker{Dir: number(a)} },
	"end":     func(a string) screen.Msg { return stage.End{Last: a == "last"} },
	"speed":   func(a string) screen.Msg { v, _ := strconv.ParseFloat(a, 64); return stage.Speed{V: v} },
	"faster":  func(string) screen.Msg { return stage.Faster{Up: true} },
	"slower":  func(string) screen.Msg { return stage.Faster{Up: false} },
	"part":    func(string) screen.Msg { return stage.OnPart{} },
	"unpart":  func(string) screen.Msg { return stage.BackPart{} },
	"answer":  func(a string) screen.Msg { return quiz.Answer{Option: number(a)} },
	"whatif":  func(string) screen.Msg { return stage.WhatIf{} },
	"do": func(a string) screen.Msg {
		c, err := sim.ParseCommand(a)
		return playground.RunCommand{Command: must(c, err)}
	},
	"typed":      func(a string) screen.Msg { return typed(a) },
	"cursor":     func(a string) screen.Msg { return editor.Cursor{Line: number(a)} },
	"fill-in":    func(string) screen.Msg { return editor.Fill{} },
	"run-all":    func(string) screen.Msg { return editor.RunAll{} },
	"stop":       func(string) screen.Msg { return editor.Stop{} },
	"translate":  func(string) screen.Msg { return editor.Translate{} },
	"prosed":     func(a string) screen.Msg { return editor.TypedTranslation{Text: strings.ReplaceAll(a, `\n`, "\n")} },
	"to-line":    func(a string) screen.Msg { return editor.ToLine{N: number(a)} },
	"start-here": func(a string) screen.Msg { return starthere.StartAction{Action: a} },
	"loop": func(a string) screen.Msg {
		action, value, _ := strings.Cut(a, " ")
		return stage.LoopAction{Action: loopplay.Action(action), Value: value}
	},
	"packed": func(a string) screen.Msg {
		n, text, _ := strings.Cut(a, " ")
		text, prose, _ := strings.Cut(text, " ")
		return editor.Compressed{N: number(n), Text: text, Prose: prose}
	},
	"translation": func(a string) screen.Msg {
		from, text, _ := strings.Cut(a, " ")
		return files.Translation{From: from, Name: "mine.zh.md", Text: strings.ReplaceAll(text, `\n`, "\n")}
	},
	"agree":   func(string) screen.Msg { return files.Agree{} },
	"brought": func(a string) screen.Msg { n, name, _ := strings.Cut(a, " "); return readAs(number(n), name) },
	"host": func(a string) screen.Msg {
		return hostpage.HostSays{Text: strings.Replace(a, "{", `{"protocol":"informerscope/1",`, 1)}
	},
	"other-tab":    func(string) screen.Msg { return screen.StorageChanged{} },
	"not-stored":   func(a string) screen.Msg { return screen.NotStored{Name: a} },
	"hint":         func(string) screen.Msg { return playground.Hint{} },
	"play-tour":    func(a string) screen.Msg { return tour.Play{On: a == "on"} },
	"step-tour":    func(string) screen.Msg { return tour.Step{} },
	"flip":         func(string) screen.Msg { return tour.Flip{} },
	"explain-part": func(a string) screen.Msg { return home.Explain{Part: a} },
	"play-load":    func(a string) screen.Msg { return underload.Play{On: a == "on"} },
	"check":        func(a string) screen.Msg { return stage.ToggleCheck{Line: number(a)} },
	"retry":        func(string) screen.Msg { return lesson.Retry{} },
	"onward":       func(string) screen.Msg { return quiz.Next{} },
	"requiz":       func(string) screen.Msg { return quiz.Retry{} },
	"anewquiz":     func(string) screen.Msg { return quiz.Restart{} },
	"notes":        func(string) screen.Msg { return course.LoadNotes{} },
	"print":        func(string) screen.Msg { return quiz.Print{} },
	"unprinted":    func(string) screen.Msg { return router.PrintIgnored{} },
	"find-open":    func(string) screen.Msg { return search.FindOpen{} },
	"save":         func(string) screen.Msg { return course.SaveResult{} },
	"solve":        func(string) screen.Msg { return playground.Solve{} },
	"anew":         func(string) screen.Msg { return playground.Anew{} },
	"undo":         func(string) screen.Msg { return playground.Undo{} },
	"redo":         func(string) screen.Msg { return playground.Redo{} },
	"branch":       func(a string) screen.Msg { return playground.Branch{I: number(a)} },
	"drop":         func(string) screen.Msg { return playground.Drop{} },
	"plan":         func(a string) screen.Msg { return stage.Plan{Of: a} },
	"swap":         func(string) screen.Msg { return stage.NextSwap{} },
	"tree":         func(string) screen.Msg { return stage.Tree{} },
	"sequence":     func(string) screen.Msg { return stage.ToggleSequence{} },
	"side":         func(a string) screen.Msg { return stage.ShowSide{Tab: a} },
	"act":          func(a string) screen.Msg { return lesson.TakeTurn{ID: a} },
	"fold":         func(a string) screen.Msg { return screen.Fold{What: a} },
	"tab":          func(a string) screen.Msg { return stage.ChooseCode{Tab: a} },
	"engine":       func(a string) screen.Msg { return stage.Engine{Name: a} },
	"queue":        func(a string) screen.Msg { return stage.Queue{Name: a} },
	"lang":         func(a string) screen.Msg { return router.Language{To: a} },
	"theme":        func(string) screen.Msg { return router.NextTheme{} },
	"present":      func(string) screen.Msg { return router.TogglePresent{} },
	"escape":       func(string) screen.Msg { return router.Escape{} },
	"hover":        func(a string) screen.Msg { return stage.Hover{ID: a} },
	"click":        func(a string) screen.Msg { return stage.Click{Hit: a} },
	"title":        func(a string) screen.Msg { return stage.Click{Title: a} },
	"pick":         func(a string) screen.Msg { return stage.Pick{Name: a} },
	"hold":         func(a string) screen.Msg { return stage.Held{ID: a} },
	"explain":      func(a string) screen.Msg { return stage.Explain{Zone: a} },
	"machine":      func(a string) screen.Msg { return stage.Machine{Func: a} },
	"share":        func(string) screen.Msg { return screen.OpenShare{} },
	"take":         func(a string) screen.Msg { return screen.Take{What: a} },
	"search":       func(a string) screen.Msg { return search.Search{Text: a} },
	"forget":       func(string) screen.Msg { return course.ForgetAll{} },
	"lab-done":     func(string) screen.Msg { return course.ToggleLabDone{} },
	"undo-reset":   func(string) screen.Msg { return course.UndoReset{} },
	"lookup":       func(a string) screen.Msg { return search.ShowLookup{Panel: a} },
	"query":        func(a string) screen.Msg { return search.SetQuery{Text: a} },
	"unsettle":     func(string) screen.Msg { return playground.Unsettle{} },
	"started":      func(string) screen.Msg { return router.Started{} },
	"left":         func(string) screen.Msg { return router.LeftFullscreen{} },
	"more":         func(string) screen.Msg { return stage.ShowMenu{Open: true} },
	"blank":        func(string) screen.Msg { return router.Blank{} },
	"spot":         func(string) screen.Msg { return router.Spotlight{} },
	"help":         func(string) screen.Msg { return router.Help{} },
	"term":         func(a string) screen.Msg { return stage.Term{ID: a} },
	"turn":         func(a string) screen.Msg { return stage.Turn{Zone: a} },
	"token":        func(a string) screen.Msg { return stage.PickToken{ID: a} },
	"choose-key":   func(a string) screen.Msg { return playground.Choose{What: "key", Value: a} },
	"choose-pod":   func(a string) screen.Msg { return playground.Choose{What: "pod", Value: a} },
	"orders":       func(string) screen.Msg { return interleavings.Open{} },
	"unorder":      func(string) screen.Msg { return interleavings.Close{} },
	"unordered":    func(string) screen.Msg { return interleavings.Closed{} },
	"pick-state":   func(a string) screen.Msg { return interleavings.PickState{N: number(a)} },
	"take-step":    func(a string) screen.Msg { return interleavings.TakeStep{N: number(a)} },
	"untake":       func(string) screen.Msg { return interleavings.UntakeStep{} },
	"pick-fault":   func(a string) screen.Msg { return interleavings.PickFault{I: number(a)} },
	"own-way":      func(string) screen.Msg { return interleavings.PickOriginal{} },
	"play-way":     func(string) screen.Msg { return interleavings.Play{} },
	"unsay":        func(string) screen.Msg { return router.CloseNotice{} },
	"unshare":      func(string) screen.Msg { return share.CloseShare{} },
	"unshared":     func(string) screen.Msg { return share.ShareClosed{} },
	"size":         func(a string) screen.Msg { return share.ShareSize{I: number(a)} },
	"way":          func(a string) screen.Msg { return share.ShareWay{I: number(a)} },
	"film-from":    func(a string) screen.Msg { return share.FilmFrom{N: number(a)} },
	"film-to":      func(a string) screen.Msg { return share.FilmTo{N: number(a)} },
	"film":         func(a string) screen.Msg { return share.MakeFilm{Kind: a} },
	"film-stop":    func(string) screen.Msg { return share.StopFilm{} },
	"film-at": func(a string) screen.Msg {
		n, done, _ := strings.Cut(a, " ")
		return share.FilmAt{N: number(n), Done: number(cmp.Or(done, "1"))}
	},
	"film-made": func(a string) screen.Msg {
		n, why, _ := strings.Cut(a, " ")
		return share.FilmMade{N: number(n), Why: why}
	},
	"copy":         func(a string) screen.Msg { return screen.CopyField{ID: a} },
	"copied-block": func(a string) screen.Msg { return editor.BlockCopied{OK: a == "well"} },
	"copied":       func(a string) screen.Msg { return share.Copied{OK: a == "well"} },
	"painted":      func(a string) screen.Msg { return share.Painted{OK: a == "well"} },
	"find":         func(a string) screen.Msg { return live.Find{Text: a} },
	"index":        func(a string) screen.Msg { return live.SetIndexes{Indexes: a} },
	"selector":     func(a string) screen.Msg { return live.Select{Selector: a} },
	"backlog":      func(string) screen.Msg { return live.Skip{} },
	"form":         func(a string) screen.Msg { return playground.OpenForm{Verb: a} },
	"header":       func(a string) screen.Msg { return playground.OpenHeader{Key: a} },
	"fill": func(a string) screen.Msg {
		f, v, _ := strings.Cut(a, " ")
		return playground.FillIn{Field: f, Value: v}
	},
	"write": func(a string) screen.Msg { return playground.Write{Text: a} },
	"give":  func(string) screen.Msg { return playground.Give{} },
	"set":   func(string) screen.Msg { return playground.SetHeader{} },
	"without": func(a string) screen.Msg {
		key, word, _ := strings.Cut(a, " ")
		return playground.LeaveOut{Key: key, Word: word}
	},
	"find-verb": func(a string) screen.Msg { return playground.FindVerb{Text: a} },
	"scrolled":  func(a string) screen.Msg { return stage.Scrolled{Y: float64(number(a))} },
	"key": func(a string) screen.Msg {
		if d, k, ok := strings.Cut(a, " over "); ok {
			return screen.Key{Name: d, Dialog: k}
		}
		if k, role, ok := strings.Cut(a, " on "); ok {
			return screen.Key{Name: k, On: keyboard.Target{Tag: "button", Role: role}}
		}
		if k, ok := strings.CutPrefix(a, "alt "); ok {
			return screen.Key{Name: k, Alt: true}
		}
		if k, ok := strings.CutPrefix(a, "ctrl "); ok {
			return screen.Key{Name: k, Ctrl: true}
		}
		if a == "space" {
			a = " "
		}
		return screen.Key{Name: a}
	},
	"reduced": func(a string) screen.Msg {
		return router.Preferred{Prefs: screen.Prefs{Lang: "en"}, Reduced: a == "on"}
	},
	"resize": func(a string) screen.Msg {
		w, h, _ := strings.Cut(a, "x")
		return router.Resized{W: float64(number(w)), H: float64(number(h)), BoxW: float64(number(w)) - 380, BoxH: float64(number(h)) - 220}
	},
	"settle": func(a string) screen.Msg {
		engine, set, _ := strings.Cut(a, " ")
		s, _ := settings.Parse(set)
		return playground.Settle{Engine: engine, Settings: s}
	},
	"hidden": func(a string) screen.Msg { return effect.Hidden{On: a == "on"} },
	"choose": func(a string) screen.Msg {
		r, ns, _ := strings.Cut(a, " ")
		return live.Choose{Resource: r, Namespace: ns}
	},
	"knob": func(a string) screen.Msg {
		n, v, _ := strings.Cut(a, " ")
		f, _ := strconv.ParseFloat(v, 64)
		return live.Knob{Name: n, V: f}
	},
	"opened": func(a string) screen.Msg { run, gen, _ := ofWatch(a); return live.WatchOpened{Run: run, Gen: gen} },
	"frame": func(a string) screen.Msg {
		run, gen, f := ofWatch(a)
		return live.WatchFrame{Run: run, Gen: gen, Frame: []byte(f)}
	},
	"closed": func(a string) screen.Msg {
		run, gen, why := ofWatch(a)
		return live.WatchClosed{Run: run, Gen: gen, Reason: why}
	},
	"attended": func(a string) screen.Msg { return class.Connected{Run: number(a)} },
	"told": func(a string) screen.Msg {
		run, f, _ := strings.Cut(a, " ")
		return class.Frame{Run: number(run), Frame: []byte(f)}
	},
	"heard": func(a string) screen.Msg { return speaker.Heard{Text: a} },
	"hung-up": func(a string) screen.Msg {
		run, why, _ := strings.Cut(a, " ")
		return class.Disconnected{Run: number(run), Reason: why}
	},
	"around":        func(string) screen.Msg { return class.Around{} },
	"return":        func(string) screen.Msg { return class.Return{} },
	"lost":          func(string) screen.Msg { return class.Lost{} },
	"reveal":        func(string) screen.Msg { return class.Reveal{} },
	"code-large":    func(string) screen.Msg { return class.ToggleCode{} },
	"state-changed": func(string) screen.Msg { return class.StateChanged{} },
	"code-closed":   func(string) screen.Msg { return class.CodeClosed{} },
	"rejoin":        func(string) screen.Msg { return class.Rejoin{} },
	"leave-class":   func(string) screen.Msg { return class.Leave{} },
	"got": func(a string) screen.Msg {
		what, a, _ := strings.Cut(a, " ")
		run, gen, a := ofWatch(a)
		code, body, _ := strings.Cut(a, " ")
		return effect.Got{Run: run, What: what, Gen: gen, Code: number(code), Body: []byte(body)}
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
func newPlayer() *router.Router { return playerIn(nil) }

// playerIn is one in a browser that keeps something.
func playerIn(kept func(name string) string) *router.Router {
	p := router.New(screen.Env{Text: words, Base: "https://example.org/", Kept: kept})
	for _, m := range []screen.Msg{router.Preferred{Prefs: screen.Prefs{Lang: "en"}}, router.Resized{W: 1280, H: 800, BoxW: 900, BoxH: 500}, router.Started{}} {
		for _, e := range p.Update(start, m) {
			if _, ok := e.(effect.Save); ok {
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
	"files.FileChosen", "files.FileLost", "files.FileReading", "screen.Nothing",
	// The router and the screens send these to each other.
	"screen.Stay", "screen.Leave", "screen.Open", "screen.Changed", "files.Close", "stage.OpenDetour", "stage.Rerun", "lesson.Answered", "replayer.Saved",
	"files.PlanChosen", "class.Pressed", "class.Cued",
	// Only views send these.
	"editor.Save", "calls.Call", "calls.Undo", "calls.Leave", "calls.Toggle", "codefigure.Place", "replayer.ToggleClip", "votes.Reopen",
	"drafts.Chosen", "drafts.Delete",
	// It has a whole drawing. The editor's own tests answer with one.
	"editor.Drawn",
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
	sources := must(filepath.Glob("../*/*.go"))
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
			if keep, ok := e.(effect.Keep); ok {
				kept[keep.Name] = keep.Text
			}
			if _, ok := e.(effect.Scrub); ok {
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
func carried(e effect.Shell) string {
	m, ok := e.(effect.Move)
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
func scrubbed(p *router.Router) string {
	p.Scrubber.Draw(600) // as the shell does
	if p.Head() == nil || p.Live.Model != nil {
		return ""
	}
	b := p.Scrubber.Biography(600)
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
func standing(p *router.Router) string {
	parts := []string{p.Hash.Page}
	if h := p.Head(); h != nil {
		_, last, at := p.Mode().Span()
		parts = append(parts, fmt.Sprintf("step %d of %d", at, last))
		if h.Part > 0 {
			parts = append(parts, fmt.Sprintf("part %d of %d", h.Part, p.Transport.Parts()))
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
	if e := &p.Editor.Model; p.Hash.Page == "edit" {
		for _, r := range e.Ran {
			parts = append(parts, fmt.Sprintf("%s wrong %d", r.On, r.Wrong))
		}
		if said := p.Tell(e.Said); said != "" {
			parts = append(parts, strconv.Quote(said))
		}
		if steps, ok := p.Editor.EditorScreen().Running(); ok {
			parts = append(parts, fmt.Sprintf("plays, %d steps so far", steps))
		}
		if e.Long {
			parts = append(parts, "too long for a link")
		}
	}
	if reflect.ValueOf(p).Elem().FieldByName("isFullscreen").Bool() {
		parts = append(parts, "full screen")
	}
	if p.Inspector.Card != "" {
		parts = append(parts, "card "+strconv.Quote(p.Inspector.Card))
	}
	if p.Head() != nil && p.Head().Exercise != nil {
		parts = append(parts, fmt.Sprintf("%d calls, %d hints", p.Playground.Exercise.Used(), p.Playground.Practice.Hints))
		if p.Playground.Practice.Reached {
			parts = append(parts, "reached")
		}
	}
	if p.Ask.Open {
		parts = append(parts, "asks")
	}
	if c := p.Class.Model; c != nil {
		class := "class: " + p.Class.ClassScreen().Line()
		if votes, of := p.Class.Model.Votes(p.Class.ClassEnv()); votes != nil {
			class += fmt.Sprintf(" votes %v of %d", votes, of)
		}
		if c.Vote >= 0 {
			class += fmt.Sprintf(" voted %d", c.Vote)
		}
		if p.Class.Model.IsLost() {
			class += " is lost"
		}
		parts = append(parts, class)
	}
	if wrong := p.Lesson.Wrong(); len(wrong) > 0 {
		parts = append(parts, fmt.Sprintf("wrong at %v", wrong))
	}
	if p.Hash.Page == "quiz" {
		q, _ := p.Quiz.Model.Current()
		parts = append(parts, fmt.Sprintf("quiz of %s, %d of %d right, question %d", p.Quiz.Model.Of, p.Quiz.Model.Right(), len(p.Quiz.Model.Questions), p.Quiz.Model.At+1))
		if q.Lesson != nil {
			parts = append(parts, fmt.Sprintf("%s/%s in the order %v", q.Lesson.ID, q.Gate.ID, p.Quiz.Model.Order(q)))
		}
		if picked, ok := p.Quiz.Model.Answered(); ok {
			parts = append(parts, fmt.Sprintf("picked %d", picked))
		}
	}
	if link, title := p.Course.Onward(); p.Hash.Of != "" && p.Hash.Stage() && link != "" {
		parts = append(parts, "then "+link+" "+title)
	}
	if taught := p.Course.NamedPlan(); p.Hash.Page == "teach" && taught != nil {
		stops := slices.DeleteFunc(slices.Clone(taught.Stops), func(s *plan.Stop) bool {
			return s.Hash().Lesson == "" && s.Hash().Exercise == ""
		})
		n, here, lost := p.Course.Note(stops[0].Hash().Lesson)
		parts = append(parts, fmt.Sprintf("%d stops, %d to ask, notes here %v, lost %v", len(stops), len(n.Ask), here, lost))
	}
	if n := len(p.Ask.Answered); n > 0 {
		parts = append(parts, fmt.Sprintf("%d of %d answers right", p.Ask.Right, n))
		if g, picked := p.Lesson.Verdict(); g != nil {
			parts = append(parts, fmt.Sprintf("here %d", picked+1))
		}
	}
	for _, r := range p.Comparison.Rivals() {
		parts = append(parts, fmt.Sprintf("%s at %d.%d", p.Comparison.Column(r), r.Step, r.Part))
	}
	if p.Present.Blank || p.Present.Spot || p.Present.Key != "" {
		parts = append(parts, fmt.Sprintf("blank %v, spot %v, pressed %q", p.Present.Blank, p.Present.Spot, p.KeyLabel(p.Present.Key)))
	}
	if p.Hash.Code == "1" && p.Code.HasCode() {
		code, _ := p.Code.Function()
		parts = append(parts, fmt.Sprintf("code %s, %d lines lit", code.Func.Name, code.Count))
	}
	if p.Hash.Code == route.OwnCode && p.Code.HasCode() {
		own, _ := p.Code.Own()
		parts = append(parts, fmt.Sprintf("code %s, %d lines lit", own.Func.Name, len(own.Ran)))
	}
	if p.Inspector.Term != "" {
		parts = append(parts, "explains "+p.Inspector.Term)
	}
	if p.Share.State.Open {
		parts = append(parts, fmt.Sprintf("shares, %s, frame %d %q%s", p.Share.Way().Name, p.Share.State.Size, p.Tell(p.Share.State.Said), p.Tell(p.Share.State.File)))
		if _, last, _, fits, ok := p.Share.Films(); ok {
			f := p.Share.State.Film
			parts = append(parts, fmt.Sprintf("film %d to %d of %d, fits %v, %d drawn", f.From, f.To, last, fits, f.Done))
		}
	}
	if o := p.Explorer.Orders; o.Open && o.X != nil {
		var way []string
		for _, n := range o.Way {
			way = append(way, o.X.Steps()[n].Name)
		}
		parts = append(parts, fmt.Sprintf("orders %d/%d, %q, %d wrong, way %s, %q", len(o.X.States()), len(o.X.Steps()), p.Explorer.OrdersScreen().Summary(), len(o.X.Faults()), strings.Join(way, " > "), p.Explorer.OrdersScreen().DescribeWay()))
	}
	if p.Hash.Page == "play" && p.Head() != nil && (p.Playground.Tools.Key != "a" || !strings.HasSuffix(p.Playground.Tools.Pod, "p1")) {
		parts = append(parts, "at hand "+p.Playground.Tools.Key+" and "+p.Playground.Tools.Pod)
	}
	if f := p.Playground.Tools.Form; f.Shown || f.Verb != "" || f.Header != "" || f.Find != "" {
		parts = append(parts, fmt.Sprintf("form %q %s", p.Playground.Forms.FormLine(), f.Find), p.Playground.Forms.Misread())
	}
	if p.Panels.Scroll != 0 {
		parts = append(parts, fmt.Sprintf("scrolled %.0f px", p.Panels.Scroll))
	}
	if l := p.Live.Model; l != nil && (l.Workers != 2 || l.Seconds != 0.5 || l.Failing != 0) {
		parts = append(parts, fmt.Sprintf("%d workers, %v s a pass, %v fail", l.Workers, l.Seconds, l.Failing))
	}
	if p.Live.Model != nil && p.Live.Model.Find != "" {
		parts = append(parts, fmt.Sprintf("finds %q: %d", p.Live.Model.Find, len(p.Live.Model.Filter(p.Shown(), p.Listed.List(p.Shown())))))
	}
	if p.Live.Model != nil && p.Live.Model.Frozen() {
		parts = append(parts, "frozen")
	}
	if s := p.Shown(); s != nil && p.Live.Model != nil {
		if of := p.Canvas.Scene(s).Detail; of.Adds+of.Gets != 0 {
			parts = append(parts, fmt.Sprintf("%.1f adds and %.1f gets a second", of.Adds, of.Gets))
		}
	}
	_, _, line := p.Mode().Headline()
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
func pageOf(h route.Hash, head *stage.Playhead) *router.Router {
	p := router.New(screen.Env{Text: words})
	p.Hash = h
	p.SetHead(head)
	p.Window = screen.Window{W: 1280, H: 800}
	return p
}

// readAs is the reading n of a file: a lesson of the course under another name, or nonsense.
// typed is a text in one line, with \n between its own, behind the line of the cursor.
func typed(a string) screen.Msg {
	line, text, _ := strings.Cut(a, " ")
	return editor.Typed{Text: strings.ReplaceAll(text, `\n`, "\n"), Line: number(line)}
}

func readAs(n int, name string) screen.Msg {
	text, err := scenarios.Files("first-light.iq")
	if name == "bad.iq" {
		text = "nonsense"
	}
	f, bad := files.ReadFile(name, strings.Replace(must(text, err), "id: first-light", "id: mine", 1), nil)
	if bad == nil {
		zh, err := scenarios.Files("first-light.zh.md")
		bad = f.Lesson.Translate("first-light.zh.md", "zh", must(zh, err))
	}
	return files.FileRead{N: n, Name: name, File: f, Err: bad}
}
