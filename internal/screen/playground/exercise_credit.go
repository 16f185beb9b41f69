package playground

import (
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/progress"
	"github.com/informerscope/informerscope/internal/ui/effect"
	"github.com/informerscope/informerscope/scenarios"
)

// An exercise counts as solved only by the user's own work. A reload, Back and a second tab open that work from a link,
// just as they open someone else's, so the browser stores a hash of each state that the user has made.

// maxOwnStates limits the stored hashes of one exercise. The oldest makes room.
const maxOwnStates = 256

func (a applied) hash() string {
	return strconv.FormatUint(uint64(scenarios.Lot(0, a.program+"\n"+a.commands+"\n"+a.branches)), 36)
}

func (ex *Exercise) work() applied { return linkedWork(ex.ShownHash(false), ex.Head().Exercise) }

// ownStates returns the stored hashes and their key, which is "" if the page stores no work.
func (ex *Exercise) ownStates() (key string, hashes []string) {
	if key = ex.draftKey(ex.Head().Exercise); key == "" {
		return "", nil
	}
	key += progress.OwnWorkSuffix
	return key, strings.Fields(ex.Kept(key))
}

// earns reports whether the open exercise is part of the user's progress.
func (ex *Exercise) earns() bool { return !ex.InRoom() && !ex.Hash.File }

// stored returns what the user's progress says about the open exercise.
func (ex *Exercise) stored() progress.Work {
	if !ex.earns() {
		return progress.Work{}
	}
	return ex.Course.Progress().Exercises[ex.Head().Exercise.ID]
}

// recall shows the hints that the user has seen, and decides whether the work that has just opened is theirs.
func (ex *Exercise) recall() {
	isEmpty := linkedWork(ex.Hash, ex.Head().Exercise) == applied{}
	work := ex.work()
	_, own := ex.ownStates()
	isOwnDraft := ex.draft != draft{} && !ex.draft.borrowed
	ex.Practice.Borrowed = !isEmpty && !isOwnDraft && !slices.Contains(own, work.hash())
	ex.Practice.Hints = ex.stored().Hints
	ex.Practice.recorded = work
}

// record adds the hints, the solution and a reached goal to the user's progress.
func (ex *Exercise) record() {
	is := ex.Practice
	ex.practise(progress.Work{Hints: is.Hints, Shown: is.Told, Solved: is.Reached && is.isOwn()})
}

func (ex *Exercise) practise(more progress.Work) {
	if ex.earns() {
		ex.Course.Earn(func(done *progress.Record) { done.Practise(ex.Head().Exercise.ID, more) })
	}
}

// recordWork notes a change to the calls or the program of an exercise.
func (ex *Exercise) recordWork() {
	if !ex.InExercise() {
		return
	}
	work := ex.work()
	if work == ex.Practice.recorded || work == (applied{}) {
		return
	}
	ex.Practice.recorded = work
	ex.practise(progress.Work{Tried: !ex.Practice.Told})
	key, own := ex.ownStates()
	if key != "" && ex.Practice.isOwn() && !slices.Contains(own, work.hash()) {
		own = append(own[max(len(own)+1-maxOwnStates, 0):], work.hash())
		ex.Emit(effect.Keep{Name: key, Text: strings.Join(own, " "), Tab: ex.Hash.File})
	}
}

// HasSolved reports whether the user's own work has reached the goal of the open exercise.
func (p *Page) HasSolved() bool {
	if !p.InExercise() || !p.Practice.Reached {
		return false
	}
	return p.Practice.isOwn() && !p.Exercise.stored().Shown
}
