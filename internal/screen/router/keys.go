package router

import (
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/lesson"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/search"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/stage/sourcepanel"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/keyboard"
)

// Shortcut is a row of the keyboard map. The help dialog lists the same rows, so it covers every key.
type Shortcut struct {
	Group string   // message "keys.<group>"
	Name  string   // message "keys.<group>.<name>"
	Keys  []string // KeyboardEvent.key, with letters in lower case and "Shift+" before a non-printing key
	when  func(*Router) bool
	does  screen.Msg // nil if the browser or another part of the app handles the key
}

// Keyboard is the keyboard map.
var Keyboard = []Shortcut{
	{"time", "play", []string{" ", "k"}, hasStory, stage.Toggle{}},
	{"time", "step", []string{"ArrowRight"}, hasStory, stage.Next{}},
	{"time", "back", []string{"ArrowLeft"}, hasStory, stage.Back{}},
	{"time", "part", []string{"Alt+ArrowRight"}, hasParts, stage.OnPart{}},
	{"time", "unpart", []string{"Alt+ArrowLeft"}, hasParts, stage.BackPart{}},
	{"time", "line", []string{"n"}, offersSource, sourcepanel.Move{By: 1}},
	{"time", "unline", []string{"Shift+N"}, offersSource, sourcepanel.Move{By: -1}},
	{"time", "swap", []string{"w"}, offersSwaps, stage.NextSwap{}},
	{"time", "next", []string{"Shift+ArrowRight"}, hasStory, stage.Marker{Dir: +1}},
	{"time", "last", []string{"Shift+ArrowLeft"}, hasStory, stage.Marker{Dir: -1}},
	{"time", "home", []string{"Home"}, hasStory, stage.End{}},
	{"time", "end", []string{"End"}, hasStory, stage.End{Last: true}},
	{"time", "slower", []string{"["}, hasStory, stage.Faster{}},
	{"time", "faster", []string{"]"}, hasStory, stage.Faster{Up: true}},
	{"time", "answer", []string{"1…4"}, nil, nil},
	{"time", "skip", []string{lesson.SkipKey}, nil, nil},
	{"time", "whatif", []string{"f"}, hasStory, stage.WhatIf{}},
	{"time", "undo", []string{"Ctrl+Z", "Ctrl+Y"}, nil, nil},

	{"picture", "tab", []string{"Tab", "Shift+Tab"}, nil, nil},
	{"picture", "inspect", []string{"Enter"}, nil, nil},
	{"picture", "zone", []string{"1…6"}, nil, nil},
	{"picture", "sequence", []string{"g"}, hasSequence, stage.ToggleSequence{}},
	{"picture", "heap", []string{"h"}, hasHeap, stage.Tree{}},

	{"page", "theme", []string{"t"}, nil, NextTheme{}},
	{"page", "search", []string{"/"}, hasHeader, search.ShowLookup{Panel: search.SearchPanel}},
	{"page", "help", []string{"?"}, nil, Help{}},
	{"page", "present", []string{"p"}, canPresent, TogglePresent{}},
	{"page", "leave", []string{"Escape"}, nil, Escape{}},

	{"class", "return", []string{"r"}, hasWandered, class.Return{}},
	{"class", "lost", []string{"l"}, isAttendee, class.Lost{}},
	{"class", "code", []string{"c"}, inClass, class.ToggleCode{}},
	{"class", "reveal", []string{"v"}, canReveal, class.Reveal{}},

	{"remote", "step", []string{"PageDown"}, hasStory, stage.Next{}},
	{"remote", "back", []string{"PageUp"}, hasStory, stage.Back{}},
	{"remote", "blank", []string{"b", "."}, isPresenting, Blank{}},
	{"remote", "spot", []string{"s"}, isPresenting, Spotlight{}},
}

func hasStory(r *Router) bool     { return r.Playing() }
func hasParts(r *Router) bool     { return r.Detailed() }
func offersSource(r *Router) bool { return r.Source.OffersSource() }
func offersSwaps(r *Router) bool  { return r.Transport.OffersSwaps() }
func hasSequence(r *Router) bool  { return r.OffersSequence() }
func hasHeap(r *Router) bool      { return r.Inspector.HasHeap() }
func canPresent(r *Router) bool   { return r.Hash.Presentable() }
func hasWandered(r *Router) bool  { return r.Class.HasWandered() }
func isAttendee(r *Router) bool   { return r.Class.IsAttendee() }
func inClass(r *Router) bool      { return r.Class.IsActive() && !r.Class.Model.Speaks }
func canReveal(r *Router) bool    { return r.Class.Revealable() }
func hasHeader(r *Router) bool    { return r.Layout() != "embed" }
func isPresenting(r *Router) bool { return r.Hash.Present }

// Took reports whether the app handles a key. The browser handles all others.
func (r *Router) Took(k screen.Key) bool { return r.meaning(k) != nil }

// meaning returns the message for a key, or nil. It ignores typing in a field, the browser's own shortcuts, and a key
// that presses the focused button.
func (r *Router) meaning(k screen.Key) screen.Msg {
	if k.Dialog == share.ShareID || k.Dialog == interleavings.DialogID || r.Search.Lookup.Panel != "" {
		return nil
	}
	if m := r.Playground.UndoKey(k); m != nil {
		return m
	}
	name := k.Name
	alt := k.Alt
	if alt && (name == "ArrowRight" || name == "ArrowLeft") {
		name = "Alt+" + name
		alt = false
	}
	followsFunctionMenu := k.On.Tag == "select" && strings.EqualFold(name, "n") && r.Source.ShowsSource()
	isRemote := strings.HasPrefix(name, "Page") && r.Course.Teaching() && k.On.Tag != "textarea" // a slider can have the focus
	isTyped := k.Composing || r.isTaken(k.On, name) && !followsFunctionMenu && !isRemote
	isCombination := k.Ctrl || alt || k.Meta
	isForHelp := k.Dialog == HelpID && name != "?"
	if k.Dialog == class.CodeID && name == "PageDown" {
		return class.ToggleCode{}
	}
	isForClassCode := k.Dialog == class.CodeID && name != "c"
	isForDialog := isForHelp || isForClassCode
	if isCombination || isTyped || isForDialog {
		return nil
	}
	if r.Present.Blank { // any key brings the picture back
		return Blank{}
	}
	if m := r.Code.TabKey(k); m != nil {
		return m
	}
	if m := r.planKey(k, name); m != nil {
		return m
	}
	if m := r.screenKey(name); m != nil {
		if _, isAsked := r.Quiz.OpenQuestion(); isAsked && k.Repeat { // a key that is held down would close the vote
			return screen.Nothing{}
		}
		return m
	}
	if m := r.Inspector.ZoneKey(name); m != nil {
		return m
	}
	fullName := keyboard.Name(name, k.Shift)
	for _, s := range Keyboard {
		matches := s.does != nil && slices.Contains(s.Keys, fullName)
		if !matches || s.when != nil && !s.when(r) {
			continue
		}
		if k.Repeat && s.does == (stage.Next{}) && r.QuestionOpen() { // even a presenter must press again
			return screen.Nothing{}
		}
		return pressed{name, s}
	}
	return nil
}

// pressed is a shortcut that the user pressed. Presentation mode shows its key.
type pressed struct {
	key string
	Shortcut
}

func (m pressed) do(r *Router) {
	r.hud(m.key, m.Shortcut)
	r.Send(m.does)
}

// KeyLabel returns the name of a key for display.
func (r *Router) KeyLabel(k string) string {
	if k == " " {
		return r.T("keys.space")
	}
	return keyboard.Label(k)
}

// Escape closes the innermost open panel or mode.
type Escape struct{}

func (Escape) do(r *Router) {
	keepsKey := r.IsQuiet() && r.ShowsSequence() // it is the author's choice of rows, and opens no panel
	switch {
	case r.Playground.Buttons.CloseMenu():
	case r.Figure.MenuOpen:
		r.Send(stage.ShowMenu{Refocus: true})
	case r.Inspector.Term != "":
		r.Send(stage.Term{})
	case r.Hash.Zone != "":
		r.Inspector.Explain("")
	case r.Present.Spot:
		Spotlight{}.do(r)
	case r.Inspector.Card != "" || r.Hash.Token != "" && !keepsKey:
		r.Inspector.NoCard()
		r.Hash.Token = ""
	case r.HasLoop() && r.Loop.WhyOpen:
		r.Loop.WhyOpen = false
	case r.HasLoop() && !r.ShowsLoop():
		r.Send(stage.LoopAction{Action: loopplay.Close})
	case r.Live.Model != nil && r.Live.Model.Following():
		r.Live.Apply(live.Resume{})
	case r.IsStreaming() && r.Hash.Workload != "":
		r.Stream.SelectRow("")
	case r.Home.Model != nil && r.Home.Model.Dismiss():
	case r.Tour.Dismiss():
	case r.Hash.Present:
		TogglePresent{}.do(r)
	default:
		r.Emit(effect.Blur{}) // returns the keyboard to the host page
	}
}

func (r *Router) press(k screen.Key) {
	m := r.meaning(k)
	if m == nil {
		r.Quiet = true
		return
	}
	r.Send(m)
}
