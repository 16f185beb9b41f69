package progress

// Work is what the user has done in an exercise. The zero value is nothing.
type Work struct {
	Tried  bool // the user has made a call or applied a program
	Hints  int  // shown
	Shown  bool // the solution was shown
	Solved bool // by the user's own calls or program
}

// Counts reports whether the exercise counts as solved, which it does not if its solution was shown first.
func (w Work) Counts() bool { return w.Solved && !w.Shown }

// Outcome returns the id of the message that describes the work.
func (w Work) Outcome() string {
	switch {
	case w.Solved && w.Shown:
		return "result.repeated"
	case w.Solved && w.Hints > 0:
		return "result.hinted"
	case w.Solved:
		return "result.solved"
	case w.Shown:
		return "result.shown"
	case w != Work{}:
		return "result.tried"
	}
	return "result.untried"
}

// Practise adds to the work on an exercise. Once the exercise is solved, later help does not change its outcome.
func (r *Record) Practise(id string, more Work) {
	if !r.Exercises[id].Solved {
		r.addWork(id, more)
	}
}

func (r *Record) addWork(id string, more Work) {
	w := r.Exercises[id]
	w.Hints = max(w.Hints, more.Hints)
	w.Shown = w.Shown || more.Shown
	w.Solved = w.Solved || more.Solved
	w.Tried = (w.Tried || more.Tried) && !w.Solved // which implies it
	if w != (Work{}) {
		r.Exercises[id] = w
	}
}

// ExerciseKey names the user's draft for an exercise in the browser's storage.
func ExerciseKey(id string) string { return "informerscope.exercise." + id }

// OwnWorkSuffix follows an [ExerciseKey] in the name of the hashes by which the app knows the user's own links.
const OwnWorkSuffix = ".own"
