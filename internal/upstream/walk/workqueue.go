package walk

import "github.com/informerscope/informerscope/core/trace"

// workqueue adds the workqueue's calls that start with the next event, if there are any.
func (w *walker) workqueue(e trace.Event) {
	if w.s.Priorities() {
		return
	}
	switch e.Op {
	case trace.QueueAdd:
		w.queueAdd(e)
	case trace.QueueGet:
		w.enter("Typed.Get", e.Key)
		w.run("266 267 268- 271- 276> 278 280!* 281 283", "worker", w.s.Recorder().ActorName(e.Actor))
		w.leave()
	case trace.QueueDone:
		w.queueDone(e)
	}
}

func (w *walker) queueAdd(e trace.Event) {
	w.enter("Typed.Add", e.Key)
	defer w.leave()
	key, _ := w.s.Key(e.Key)
	w.run("228 229 230-", "worker", w.s.Recorder().ActorName(key.Actor))
	switch e.Before &^ trace.Queued {
	case trace.Dirty | trace.Processing:
		w.run("233+* 236- 239!")
	case trace.Dirty:
		w.run("233+* 236+ 237 239!")
	case trace.Processing:
		w.run("233- 242 244! 245+* 246")
	default:
		w.run("233- 242 244> 245- 249!* 250")
	}
}

func (w *walker) queueDone(e trace.Event) {
	w.enter("Typed.Done", e.Key)
	defer w.leave()
	if e.Before&trace.Dirty != 0 {
		w.run("290 291 293 295> 296+ 297!* 298")
		return
	}
	w.run("290 291 293 295! 296-*")
	if w.test("299", len(w.s.Totals().Processing) == 0) {
		w.run("300")
	}
}
