package live

import (
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram/scene"
	"github.com/informerscope/informerscope/internal/ui/dom"
)

// Programs can call these methods through player.Player.LiveScreen, so their signatures stay as released.

func (l *Live) Actions(hasList bool) *dom.Node         { return l.actionsWith(hasList) }
func (l *Live) ScrubKey() ScrubKey                     { return l.ScrubKeyFor(scene.All) }
func (l *Live) Scrubber(width, h float64) []draw.Shape { return l.ScrubberFor(scene.All, width, h) }
func (l *Live) Transport() Transport                   { return l.TransportFor(scene.All) }
