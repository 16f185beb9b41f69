package state_test

import (
	"bytes"
	"flag"
	"fmt"
	"math/rand/v2"
	"os"
	"strconv"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/core/trace"
)

var (
	recordingEvents = flag.Uint64("recording.events", 1e6, "events in the recording of BenchmarkRecording")
	recordingFile   = flag.String("recording.save", "", "also save that recording to this file")
)

// syntheticRecording returns a file in which one informer of 2,000 objects feeds 30 controllers.
func syntheticRecording(b *testing.B) []byte {
	rec, random := trace.New(64), rand.New(rand.NewPCG(1, 1))
	informer := rec.AddComponent(trace.Component{Kind: trace.InformerComponent, Name: "pods"})
	fifo, store := rec.AddPartTo(informer, "fifo", "fifo atomic").Part(), rec.AddPartTo(informer, "store", "store").Part()
	var queues, listeners [30]uint16
	for i := range queues {
		name := "c" + strconv.Itoa(i)
		queues[i] = rec.AddPartTo(rec.AddComponent(trace.Component{Kind: trace.ControllerComponent, Name: name}), name, "queue").Part()
		listeners[i] = rec.AddPartTo(informer, name, "listener").Part()
	}
	var file bytes.Buffer
	w, worker := trace.NewWriter(&file, rec, trace.Source{}), rec.ActorID("W1")
	for rv := int64(1); rec.Len() < *recordingEvents; rv++ {
		n, c := random.IntN(2000), random.IntN(len(queues))
		name := "shop/web-" + strconv.Itoa(n)
		key, object := rec.Intern(name), rec.AddObject(trace.Object{Key: name, UID: fmt.Sprintf("%036d", n), RV: strconv.FormatInt(rv, 10)})
		emit := func(cause uint64, part uint16, e trace.Event) uint64 {
			rec.At, rec.Cause = rec.At+random.Int64N(1e5), cause
			e.At, e.Part, e.Key, e.Flag = rec.At, part, key, trace.First
			return rec.Append(e)
		}
		emit(0, fifo, trace.Event{Op: trace.FIFOPush, Val: object, A: rv, B: trace.DeltaUpdated})
		emit(0, fifo, trace.Event{Op: trace.FIFOBegin, A: 1})
		put := emit(0, store, trace.Event{Op: trace.StorePut, Val: object, A: rv})
		push := emit(put, listeners[c], trace.Event{Op: trace.NotePush, Val: object, A: rv, Before: trace.NoteUpdate})
		emit(0, fifo, trace.Event{Op: trace.FIFOEnd})
		handler := emit(push, listeners[c], trace.Event{Op: trace.NoteTake})
		call := emit(handler, queues[c], trace.Event{Op: trace.Enqueue})
		emit(call, queues[c], trace.Event{Op: trace.QueueAdd, After: trace.Queued | trace.Dirty})
		emit(handler, listeners[c], trace.Event{Op: trace.NoteDone})
		get := emit(0, queues[c], trace.Event{Op: trace.QueueGet, Actor: worker, Before: trace.Queued | trace.Dirty, After: trace.Processing})
		emit(get, queues[c], trace.Event{Op: trace.ReconcileBegin, Actor: worker, Val: rec.Intern(fmt.Sprintf("r%035d", rv))})
		emit(get, store, trace.Event{Op: trace.CacheGet, Actor: worker, A: rv, B: rv})
		emit(get, queues[c], trace.Event{Op: trace.ReconcileEnd, Actor: worker})
		emit(get, queues[c], trace.Event{Op: trace.QueueDone, Actor: worker, Before: trace.Processing})
		if err := w.Flush(); err != nil {
			b.Fatal(err)
		}
	}
	return file.Bytes()
}

func BenchmarkRecording(b *testing.B) {
	file := syntheticRecording(b)
	if *recordingFile != "" {
		if err := os.WriteFile(*recordingFile, file, 0o600); err != nil {
			b.Fatal(err)
		}
	}
	read := func(b *testing.B) *trace.Recorder {
		rec, err := trace.ReadJSON(bytes.NewReader(file))
		if err != nil {
			b.Fatal(err)
		}
		return rec
	}
	b.Run("Read", func(b *testing.B) {
		b.SetBytes(int64(len(file)))
		for b.Loop() {
			read(b)
		}
	})
	rec, random := read(b), rand.New(rand.NewPCG(1, 1))
	system := state.NewSystem(rec)
	b.Run("FirstSeek", func(b *testing.B) {
		for b.Loop() {
			system = state.NewSystem(rec)
			system.Project(1, 2, rec.Len(), 500)
		}
	})
	b.Run("Seek", func(b *testing.B) {
		for b.Loop() {
			seq := random.Uint64N(rec.Len())
			system.At(1, seq)
			system.At(2, seq)
		}
	})
	b.Run("ProjectAndReplay", func(b *testing.B) {
		for b.Loop() {
			p := system.Project(1, 2, random.Uint64N(rec.Len()), 500)
			replayTo(p.Recorder, p.Recorder.Len())
		}
	})
}
