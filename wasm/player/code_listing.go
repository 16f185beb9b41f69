package player

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/internal/controlloop/gocode"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/stage/samplecode"
	"github.com/informerscope/informerscope/wasm/draw"
	"github.com/informerscope/informerscope/wasm/model"
)

// listing is the state of a pipeline's code pane.
type listing struct {
	unfolded bool
	flipped  *core.Func     // the controller whose diff the user toggled
	opened   loopplay.Folds // also of a control loop
	openedIn string         // the lesson or exercise that opened belongs to
	key      listingKey
	code     loopplay.Code
}

// listingKey is what a listing depends on.
type listingKey struct {
	line              *model.Timeline
	function          *core.Func
	columns           int
	unfolded, flipped bool
	opened            loopplay.Folds
	running           gocode.Range
}

// Listing returns the lines that a pipeline's code pane shows in the selected tab. It has no lines
// while the simulator's source is loading.
func (p *Player) Listing() loopplay.Code {
	if !p.OwnCode() {
		return p.sourceListing()
	}
	own, _ := p.Own()
	l := &p.listing
	running := gocode.Range{First: own.Line + 1, Last: own.Line + own.Count}
	key := listingKey{p.Head.Line, own.Func, p.codeColumns(), l.unfolded, l.flipped == own.Func, p.openedChecks(), running}
	if key != l.key {
		l.key = key
		l.code = samplecode.Listing(samplecode.Options{
			Versions: p.versionsAt(p.own.key.step), Original: p.versionsAt(0), Informer: p.Head.World.Cluster() != nil,
			Columns: key.columns, Unfolded: key.unfolded, Flipped: key.flipped, Config: p.Head.World.Config(),
			Opened: key.opened, Running: running,
		})
	}
	if bug := p.bugAt(p.own.key.step); bug != nil {
		l.code.BugText = p.T("code.bug." + bug.Version)
	}
	return l.code
}

// sourceListing returns the simulator's function, numbered as in its file.
func (p *Player) sourceListing() loopplay.Code {
	c, rows := p.Code()
	code := loopplay.Code{Line: -1, Bug: -1, Rows: rows}
	if c.Func != nil {
		for _, number := range c.Func.Numbers {
			code.Lines = append(code.Lines, gocode.ShownLine{Number: number, OldNumber: number})
		}
	}
	return code
}

// versionsAt returns the versions of the sample controller's functions that run at a step.
func (p *Player) versionsAt(step int) []string {
	return p.Head.Line.Slips(step, p.Head.World.Config().Handlers)
}

func (p *Player) bugAt(step int) *samplecode.Bug {
	return samplecode.BugIn(p.versionsAt(step), p.Head.World.Cluster() != nil)
}

// AboutBug reports whether the code pane should show the bug or its fix rather than the running
// line: at the start and the end of a lesson, when the code changes, when something goes wrong, and in a diff.
func (p *Player) AboutBug() bool {
	step := p.own.key.step
	changed := step <= 1 || strings.Join(p.versionsAt(step-1), " ") != p.own.key.slips
	concludes := p.Hash.Page == "lesson" && p.Head.Last()
	return changed || concludes || p.listing.code.Diff || p.Tone() == draw.Err
}

// flipDiff shows or hides the diff of the controller that runs now.
func (p *Player) flipDiff() {
	if function := p.listing.key.function; p.listing.flipped != function {
		p.listing.flipped = function
	} else {
		p.listing.flipped = nil
	}
}

// ToggleCheck opens or closes one error check in the code pane. Line is an index in the lines that the pane shows.
type ToggleCheck struct{ Line int }

func (m ToggleCheck) do(p *Player) {
	var lines []gocode.ShownLine
	if p.hasLoop() {
		lines = p.Loop().Code.Lines
	} else if p.HasCode() {
		lines = p.Listing().Lines
	}
	if m.Line < 0 || m.Line >= len(lines) {
		return
	}
	p.listing.opened = p.openedChecks().Toggle(lines[m.Line])
	p.listing.openedIn = p.Hash.Lesson + p.Hash.Exercise
	p.emit(Focus{ID: loopplay.CheckID + strconv.Itoa(m.Line), Stay: true}) // the button can move to another row
}

// openedChecks returns the error checks that the user has opened in this lesson or exercise.
func (p *Player) openedChecks() loopplay.Folds {
	if p.listing.openedIn != p.Hash.Lesson+p.Hash.Exercise {
		return ""
	}
	return p.listing.opened
}
