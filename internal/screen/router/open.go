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
	"github.com/informerscope/informerscope/internal/story/tell"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/internal/ui/link"
)

// closeDialogs closes the dialogs that remember steps of the run behind them.
func (r *Router) closeDialogs() {
	if r.Share.State.Open {
		r.Send(share.ShareClosed{})
		r.Send(share.CloseShare{})
	}
	if r.Explorer.Orders.Open {
		r.Explorer.UpdateOrders(interleavings.Close{})
		r.Explorer.UpdateOrders(interleavings.Closed{})
	}
}

// leave stops everything that the previous page started.
func (r *Router) leave(previous screen.Screen) {
	r.Stop()
	r.closeDialogs()
	previous.Update(screen.Leave{})
	if r.Head() != nil {
		r.Head().Playing = false
	}
}

// open shows the page that a link names.
func (r *Router) open(m screen.Opened) {
	if r.IsOpen && m.Hash == r.URL {
		r.Quiet = true
		return // the shell reports the first link twice
	}
	first := !r.IsOpen
	r.IsFirstPage = first
	r.IsOpen = true
	r.Opening = true
	r.hasSaidNotStored = false
	r.URL = m.Hash
	r.Source.Panel.IsLinked = true
	hash, problems := route.Resolve(m.Hash)
	linkedStop := hash.Stop
	r.Course.KeepPlace(&hash)
	wasPresenting := r.Hash.Present || r.Present.Room
	keepsRoom := (hash.Of != "" || hash.Stop > 0) && wasPresenting
	isOwnStop := hash.File && hash.Stop > 0
	isOwnExercise := isOwnStop && hash.Page == "play" && hash.If == ""
	isExercise := hash.Exercise != "" || isOwnExercise
	room := isExercise && (hash.Present || keepsRoom)
	hash.Present = hash.Present && !room
	turn := r.Hash.Turn
	r.EndTurn()
	r.Playground.Park()
	was := r.Hash
	previous := r.Current()
	r.Hash = hash
	r.Hash.Turn = "" // until the lesson is open
	if !hash.Present {
		r.Present = screen.Present{}
	}
	r.Present.Room = room
	if hash.Present && link.IsDiagnosis(was.Page) && !hash.Embed { // the diagnosis program can have asked for it
		r.isFullscreen = true
	}
	r.Say(func(t tell.Teller) string { return t.Problems(problems) }, true)
	if f := r.Course.StopFile(); f != nil {
		r.Files.Hold(*f)
		r.URL = m.Hash
	}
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
	if hash.Turn != turn { // the screen can stay, but its run is another
		r.closeDialogs()
	}
	r.Comparison.OnlyItsQueue()
	r.Comparison.OnlyBeside()
	r.Search.LinkOpened()
	r.Transport.TakeSpeed()
	if hash.Turn != "" && r.Head() != nil {
		r.send(stage.OpenDetour{Turn: hash.Turn})
	} else if r.Files.Missing() {
		r.Hash.Turn = hash.Turn // applied when the file arrives
	}
	r.Transport.TakePart(hash.Part)
	r.Transport.StandAt()
	if r.Hash.Frame != was.Frame && r.Head() != nil {
		r.Head().Playing = false // the range of steps may have changed
	}
	r.Transport.Autoplay()
	if hash.Stop != linkedStop {
		r.Opening = false // so that the address bar has the place in the plan
	}
	if first {
		r.Class.EnterClass()
	}
}

// byItself reports whether a message arrives without a user's action.
func byItself(m screen.Msg) bool {
	switch m.(type) {
	case class.Connected, class.Frame, class.Disconnected,
		live.WatchOpened, live.WatchFrame, live.WatchClosed,
		effect.Got, stage.Arrived, Resized, Preferred, Started, files.FileRead, effect.Hidden,
		screen.StorageChanged, screen.NotStored:
		return true
	}
	return false
}
