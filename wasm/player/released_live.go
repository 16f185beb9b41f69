package player

import (
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/playground/settings"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// LiveTick is the name of the timer that shows what has happened in the Live view.
const LiveTick = live.TickTimer

// The messages of the shell.
type (
	Got    = effect.Got
	Rang   = effect.Rang
	Hidden = effect.Hidden
)

// The Live view and its messages.
type (
	Live        = live.Live
	Info        = live.Info
	Feed        = live.Feed
	Resource    = live.Resource
	WatchOpened = live.WatchOpened
	WatchFrame  = live.WatchFrame
	WatchClosed = live.WatchClosed
	LiveChoose  = live.Choose
	LiveKnob    = live.Knob
	LiveFind    = live.Find
	LiveSelect  = live.Select
	LiveSkip    = live.Skip
	LiveIndex   = live.SetIndexes
)

// The settings of the playground.
type (
	Settings = settings.Settings
	Limiter  = settings.Limiter
	Knobs    = settings.Knobs
)

// LimiterNames returns the names of the rate limiters that the settings offer.
func LimiterNames() []string { return settings.LimiterNames() }

// ParseSettings reads what Settings.String prints.
func ParseSettings(text string) (s Settings, ok bool) { return settings.Parse(text) }
