package stage

import (
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core"
	"github.com/informerscope/informerscope/core/controlloop/gocode"
	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/screen/stage/loopplay"
	"github.com/informerscope/informerscope/internal/screen/stage/samplecode"
	"github.com/informerscope/informerscope/internal/story/timeline"
	"github.com/informerscope/informerscope/internal/ui/effect"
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
	line              *timeline.Timeline
	function          *core.Func
	columns           int
	unfolded, flipped bool
	opened            loopplay.Folds
	running           gocode.Range
}

// Listing returns the lines that a pipeline's code pane shows in the selected tab. It has no lines
// while the simulator's source is loading.
func (cd *Code) Listing() loopplay.Code {
	if !cd.OwnCode() {
		return cd.sourceListing()
	}
	own, _ := cd.Own()
	l := &cd.listing
	running := gocode.Range{First: own.Line + 1, Last: own.Line + own.Count}
	key := listingKey{cd.Head().Line, own.Func, cd.codeColumns(), l.unfolded, l.flipped == own.Func, cd.openedChecks(), running}
	if key != l.key {
		l.key = key
		l.code = samplecode.Listing(samplecode.Options{
			Versions: cd.versionsAt(cd.own.key.step), Original: cd.versionsAt(0), Informer: cd.Head().World.Cluster() != nil,
			Columns: key.columns, Unfolded: key.unfolded, Flipped: key.flipped, Config: cd.Head().World.Config(),
			Opened: key.opened, Running: running,
		})
	}
	if bug := cd.bugAt(cd.own.key.step); bug != nil {
		l.code.BugText = cd.T("code.bug." + bug.Version)
	}
	return l.code
}

// sourceListing returns the simulator's function, numbered as in its file.
func (cd *Code) sourceListing() loopplay.Code {
	c, rows := cd.Function()
	code := loopplay.Code{Line: -1, Bug: -1, Rows: rows}
	if c.Func != nil {
		for _, number := range c.Func.Numbers {
			code.Lines = append(code.Lines, gocode.ShownLine{Number: number, OldNumber: number})
		}
	}
	return code
}

// versionsAt returns the versions of the sample controller's functions that run at a step.
func (cd *Code) versionsAt(step int) []string {
	return cd.Head().Line.Slips(step, cd.Head().World.Config().Handlers)
}

func (cd *Code) bugAt(step int) *samplecode.Bug {
	return samplecode.BugIn(cd.versionsAt(step), cd.Head().World.Cluster() != nil)
}

// AboutBug reports whether the code pane should show the bug or its fix rather than the running
// line: at the start and the end of a lesson, when the code changes, when something goes wrong, and in a diff.
func (cd *Code) AboutBug() bool {
	step := cd.own.key.step
	changed := step <= 1 || strings.Join(cd.versionsAt(step-1), " ") != cd.own.key.slips
	concludes := cd.Has().Guided && cd.Head().Last()
	showsChange := changed || cd.listing.code.Diff
	return showsChange || concludes || cd.Canvas.Tone() == draw.Err
}

// flipDiff shows or hides the diff of the controller that runs now.
func (cd *Code) flipDiff() {
	if function := cd.listing.key.function; cd.listing.flipped != function {
		cd.listing.flipped = function
	} else {
		cd.listing.flipped = nil
	}
}

// ToggleCheck opens or closes one error check in the code pane. Line is an index in the lines that the pane shows.
type ToggleCheck struct{ Line int }

func (m ToggleCheck) do(cd *Code) {
	var lines []gocode.ShownLine
	if cd.HasLoop() {
		lines = cd.Loop.Panel().Code.Lines
	} else if cd.HasCode() {
		lines = cd.Listing().Lines
	}
	if m.Line < 0 || m.Line >= len(lines) {
		return
	}
	cd.listing.opened = cd.openedChecks().Toggle(lines[m.Line])
	cd.listing.openedIn = cd.Hash.Lesson + cd.Hash.Exercise
	cd.Emit(effect.Focus{ID: loopplay.CheckID + strconv.Itoa(m.Line), Stay: true}) // the button can move to another row
}

// openedChecks returns the error checks that the user has opened in this lesson or exercise.
func (cd *Code) openedChecks() loopplay.Folds {
	if cd.listing.openedIn != cd.Hash.Lesson+cd.Hash.Exercise {
		return ""
	}
	return cd.listing.opened
}
