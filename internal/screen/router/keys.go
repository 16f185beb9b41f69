package router

import (
	"strings"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/home"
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

// Shortcut is a row of the keyboard map. The help overlay prints the rows, so that a key
// which does something is also told of.
type Shortcut struct {
	Group string   // message "keys.<group>"
	Name  string   // message "keys.<group>.<name>"
	Keys  []string // as KeyboardEvent.key has them, letters small, "Shift+" before a key that prints nothing
	when  func(p *Router) bool
	does  screen.Msg // nil: the browser or another part of the page does it
}

// Keyboard is the keyboard map. Source: the design of the page, section 7.
var Keyboard = []Shortcut{
	{"time", "play", []string{" ", "k"}, func(r *Router) bool { return r.Playing() }, stage.Toggle{}},
	{"time", "step", []string{"ArrowRight"}, func(r *Router) bool { return r.Playing() }, stage.Next{}},
	{"time", "back", []string{"ArrowLeft"}, func(r *Router) bool { return r.Playing() }, stage.Back{}},
	{"time", "part", []string{"Alt+ArrowRight"}, func(r *Router) bool { return r.Detailed() }, stage.OnPart{}},
	{"time", "unpart", []string{"Alt+ArrowLeft"}, func(r *Router) bool { return r.Detailed() }, stage.BackPart{}},
	{"time", "line", []string{"n"}, func(r *Router) bool { return r.Source.OffersSource() }, screen.Forward{Msg: sourcepanel.Move{By: 1}}},
	{"time", "unline", []string{"Shift+N"}, func(r *Router) bool { return r.Source.OffersSource() }, screen.Forward{Msg: sourcepanel.Move{By: -1}}},
	{"time", "swap", []string{"w"}, func(r *Router) bool { return r.Transport.OffersSwaps() }, stage.NextSwap{}},
	{"time", "next", []string{"Shift+ArrowRight"}, func(r *Router) bool { return r.Playing() }, stage.Marker{Dir: +1}},
	{"time", "last", []string{"Shift+ArrowLeft"}, func(r *Router) bool { return r.Playing() }, stage.Marker{Dir: -1}},
	{"time", "home", []string{"Home"}, func(r *Router) bool { return r.Playing() }, stage.End{}},
	{"time", "end", []string{"End"}, func(r *Router) bool { return r.Playing() }, stage.End{Last: true}},
	{"time", "slower", []string{"["}, func(r *Router) bool { return r.Playing() }, stage.Faster{}},
	{"time", "faster", []string{"]"}, func(r *Router) bool { return r.Playing() }, stage.Faster{Up: true}},
	{"time", "answer", []string{"1…4"}, nil, nil},
	{"time", "whatif", []string{"f"}, func(r *Router) bool { return r.Playing() }, stage.WhatIf{}},
	{"time", "undo", []string{"Ctrl+Z", "Ctrl+Y"}, nil, nil},

	{"picture", "tab", []string{"Tab", "Shift+Tab"}, nil, nil},
	{"picture", "inspect", []string{"Enter"}, nil, nil},
	{"picture", "zone", []string{"1…6"}, nil, nil},
	{"picture", "heap", []string{"h"}, func(r *Router) bool { return r.Inspector.HasHeap() }, stage.Tree{}},

	{"page", "theme", []string{"t"}, nil, NextTheme{}},
	{"page", "search", []string{"/"}, func(p *Router) bool { return p.Layout() != "embed" }, search.ShowLookup{Panel: search.SearchPanel}},
	{"page", "help", []string{"?"}, nil, Help{}},
	{"page", "present", []string{"p"}, func(p *Router) bool { return p.Hash.Presentable() }, TogglePresent{}},
	{"page", "leave", []string{"Escape"}, nil, Escape{}},

	{"class", "return", []string{"r"}, func(r *Router) bool { return r.Class.HasWandered() }, class.Return{}},
	{"class", "lost", []string{"l"}, func(r *Router) bool { return r.Class.IsAttendee() }, class.Lost{}},
	{"class", "code", []string{"c"}, func(r *Router) bool { return r.Class.IsActive() }, class.ToggleCode{}},
	{"class", "reveal", []string{"v"}, func(r *Router) bool { return r.Class.Revealable() }, class.Reveal{}},

	{"remote", "step", []string{"PageDown"}, func(r *Router) bool { return r.Playing() }, stage.Next{}},
	{"remote", "back", []string{"PageUp"}, func(r *Router) bool { return r.Playing() }, stage.Back{}},
	{"remote", "blank", []string{"b", "."}, func(r *Router) bool { return r.presenting() }, Blank{}},
	{"remote", "spot", []string{"s"}, func(r *Router) bool { return r.presenting() }, Spotlight{}},
}

func (r *Router) presenting() bool { return r.Hash.Present }

// Took reports whether the page takes a key; the browser keeps those it does not.
func (r *Router) Took(k screen.Key) bool { return r.meaning(k) != nil }

// meaning is what a key says here and now; nil is nothing to us. Nothing is taken from a field,
// from a browser's own combination, or from a button that the key presses.
func (r *Router) meaning(k screen.Key) screen.Msg {
	if k.Dialog == share.ShareID || k.Dialog == interleavings.DialogID || r.Search.Lookup.Panel != "" {
		return nil
	}
	if m := r.Playground.UndoKey(k); m != nil {
		return m
	}
	name, alt := k.Name, k.Alt
	if alt && (name == "ArrowRight" || name == "ArrowLeft") {
		name, alt = "Alt+"+name, false
	}
	followsFunctionMenu := k.On.Tag == "select" && strings.EqualFold(name, "n") && r.Source.ShowsSource()
	isTyped := k.Composing || keyboard.Target(k.On).Wants(name) && !followsFunctionMenu
	if isCombination := k.Ctrl || alt || k.Meta; isCombination || isTyped {
		return nil
	}
	if k.Dialog == HelpID && name != "?" || k.Dialog == class.CodeID && name != "c" { // a dialog has its own keys
		return nil
	}
	if r.Present.Blank { // any key brings the picture back
		return Blank{}
	}
	if m := r.Code.TabKey(k); m != nil {
		return m
	}
	if keyed, ok := r.Current().(screen.Keyed); ok && keyed.Key(name) != nil {
		return keyed.Key(name)
	}
	if m := r.Inspector.ZoneKey(name); m != nil {
		return m
	}
	if s, ok := r.shortcut(name, k.Shift); ok {
		return pressed{name, s}
	}
	return nil
}

// pressed is a shortcut, told to the room.
type pressed struct {
	key string
	Shortcut
}

func (m pressed) do(r *Router) {
	r.hud(m.key, m.Shortcut)
	r.Send(m.does)
}

// shortcut finds the row of a key that does something here and now.
func (r *Router) shortcut(k string, shift bool) (Shortcut, bool) {
	k = keyboard.Name(k, shift)
	for _, s := range Keyboard {
		for _, name := range s.Keys {
			if name == k && s.does != nil && (s.when == nil || s.when(r)) {
				return s, true
			}
		}
	}
	return Shortcut{}, false
}

// KeyLabel is what is printed on a key.
func (r *Router) KeyLabel(k string) string {
	if k == " " {
		return r.T("keys.space")
	}
	return keyboard.Label(k)
}

// Help opens the keyboard map, or closes it.
type Help struct{}

// HelpID is the id of the dialog.
const HelpID = "help"

func (Help) do(r *Router) { r.Emit(effect.Dialog{ID: HelpID, Open: true}) }

// Escape closes what is open, the innermost first.
type Escape struct{}

func (Escape) do(r *Router) {
	switch {
	case r.Playground.Buttons.CloseMenu():
	case *r.Term != "":
		r.Send(stage.Term{})
	case r.Hash.Zone != "":
		r.Inspector.Explain("")
	case r.Present.Spot:
		Spotlight{}.do(r)
	case r.Inspector.Card != "" || r.Hash.Token != "":
		r.Inspector.NoCard()
		r.Hash.Token = ""
	case r.HasLoop() && r.Loop.WhyOpen:
		r.Loop.WhyOpen = false
	case r.HasLoop() && !r.ShowsLoop():
		r.Send(stage.LoopAction{Action: loopplay.Close})
	case r.Live.Model != nil && r.Live.Model.Following():
		r.Live.Apply(live.Resume{})
	case r.Home.Model != nil && r.Home.Model.Followed() != "":
		r.Home.Model.Update(home.Follow{})
	case r.Hash.Present:
		TogglePresent{}.do(r)
	default:
		r.Emit(effect.Blur{}) // the keys are the host page's again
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
