package router

import (
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/class"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/screen/route"
	"github.com/informerscope/informerscope/internal/screen/share"
	"github.com/informerscope/informerscope/internal/screen/stage"
	"github.com/informerscope/informerscope/internal/screen/stage/interleavings"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/wasm/tell"
)

// leave ends what the last page kept running.
func (r *Router) leave(previous screen.Screen) {
	r.Stop()
	if r.Share.State.Open {
		r.Send(share.ShareClosed{})
		r.Send(share.CloseShare{})
	}
	if r.Explorer.Orders.Open {
		r.Explorer.UpdateOrders(interleavings.Close{})
		r.Explorer.UpdateOrders(interleavings.Closed{})
	}
	previous.Update(screen.Leave{})
	if r.Head() != nil {
		r.Head().Playing = false
	}
}

// open brings up what the hash names.
func (r *Router) open(m screen.Opened) {
	if r.IsOpen && m.Hash == r.URL {
		r.Quiet = true
		return // the first page is told of twice
	}
	first := !r.IsOpen
	r.IsOpen, r.Opening, r.URL = true, true, m.Hash
	r.Source.Panel.IsLinked = true
	hash, problems := route.Resolve(m.Hash)
	room := hash.Exercise != "" && (hash.Present || hash.Of != "" && (r.Hash.Present || r.Present.Room))
	hash.Present = hash.Present && !room
	r.EndTurn()
	r.Playground.Park()
	was := *r.Hash
	previous := r.Current()
	*r.Hash = hash
	r.Hash.Turn = "" // until the lesson is open
	if !hash.Present {
		*r.Present = screen.Present{}
	}
	r.Present.Room = room
	r.Say(func(t tell.Teller) string { return t.Problems(problems) }, true)
	if hash.File && !r.Has().Editor && !r.Files.Missing() {
		if f := r.Files.KeptFile(); f != nil {
			r.ResolveStepIDs(f.Lesson)
			if hash.Stage() && hash.Lesson == "" && f.Lesson != nil { // the link need not repeat the file's id
				r.Hash.Lesson = f.Lesson.ID
			}
		}
	}
	if !r.Current().Update(screen.Stay{Was: was}) {
		r.leave(previous)
		r.Reopen()
	}
	r.Comparison.OnlyItsQueue()
	r.Comparison.OnlyBeside()
	r.Search.LinkOpened()
	r.Transport.TakeSpeed()
	if hash.Turn != "" && r.Head() != nil {
		r.send(stage.OpenDetour{Turn: hash.Turn})
	} else if r.Files.Missing() {
		r.Hash.Turn = hash.Turn // for brought
	}
	r.Transport.TakePart(hash.Part)
	r.Transport.StandAt()
	if r.Hash.Frame != was.Frame && r.Head() != nil {
		r.Head().Playing = false // it is another stretch that plays
	}
	r.Transport.Autoplay()
	if first {
		r.Class.EnterClass()
	}
}

// byItself reports whether a message comes by itself, and not from the reader.
func byItself(m screen.Msg) bool {
	switch m.(type) {
	case class.Connected, class.Frame, class.Disconnected, effect.Got, live.WatchOpened, live.WatchFrame, live.WatchClosed, stage.Arrived, Resized, Preferred, Started, files.FileRead, effect.Hidden:
		return true
	}
	return false
}
