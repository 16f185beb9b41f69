package requests

import (
	"reflect"
	"testing"
	"testing/synctest"
	"time"

	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/live"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// wire is a server that answers when a test wants it to.
type wire struct {
	got       func(int, []byte, string)
	opened    func()
	closed    func(string)
	cancelled int
	streams   int
}

func (w *wire) Get(_ string, done func(int, []byte, string)) func() {
	w.got = done
	return func() { w.cancelled++ }
}

func (w *wire) Watch(_ string, opened func(), _ func([]byte), closed func(string)) func() {
	w.opened, w.closed = opened, closed
	return func() { w.cancelled++ }
}

func (w *wire) Talk(path string, opened func(), event func([]byte), closed func(string)) (func(string), func()) {
	return func(string) {}, w.Watch(path, opened, event, closed)
}

func (w *wire) Stream(path string, opened func(), event func([]byte), closed func(string)) func() {
	w.streams++
	return w.Watch(path, opened, event, closed)
}

// A watch goes by the way that gets through.
func TestAWatchGoesByItsWay(t *testing.T) {
	var c Set
	w := &wire{}
	for gen, chunked := range []bool{false, true} {
		c.Carry(effect.Watch{Run: 1, Gen: uint32(gen) + 1, Chunked: chunked}, w, func(screen.Msg) {})
		if want := gen; w.streams != want {
			t.Errorf("chunked %v: %d streams were opened, want %d", chunked, w.streams, want)
		}
	}
}

// A list or a watch that has ended leaves nothing behind, however it ended.
func TestWhatHasEndedIsNotUnderWay(t *testing.T) {
	var c Set
	w := &wire{}
	said := 0
	carry := func(e effect.Shell) { c.Carry(e, w, func(screen.Msg) { said++ }) }
	for gen := range uint32(100) {
		carry(effect.Get{Run: 1, Gen: gen + 1, What: "list"})
		w.got(200, nil, "")
		carry(effect.Watch{Run: 1, Gen: gen + 1})
		w.closed("closed")
	}
	if len(c.open) != 0 || said != 200 || w.cancelled != 0 {
		t.Errorf("after 100 lists and 100 watches that ended: %d under way, %d answers, %d cancelled; want 0, 200, 0", len(c.open), said, w.cancelled)
	}
	carry(effect.Watch{Run: 1, Gen: 7})
	carry(effect.Watch{Run: 1, Gen: 8})
	carry(effect.Watch{Run: 2, Gen: 7})
	if carry(effect.Cancel{Run: 1, Gen: 7}); len(c.open) != 2 || w.cancelled != 1 {
		t.Errorf("one of three watches taken back: %d under way, %d cancelled; want 2, 1", len(c.open), w.cancelled)
	}
	if carry(effect.Cancel{Run: 1}); len(c.open) != 1 || w.cancelled != 2 {
		t.Errorf("those of a run taken back: %d under way, %d cancelled; want 1, 2", len(c.open), w.cancelled)
	}
}

func TestAHiddenPageEndsItsWatchAndSaysSoWhenItIsShown(t *testing.T) {
	for _, c := range []struct {
		name               string
		chunked, hiddenAt0 bool
		hiddenFor          time.Duration
		ended              bool
	}{
		{name: "a short absence", hiddenFor: socketGrace - time.Second},
		{name: "a long absence", hiddenFor: socketGrace, ended: true},
		{name: "a chunked watch", chunked: true, ended: true},
		{name: "a tab that opened in the background", hiddenAt0: true, hiddenFor: socketGrace, ended: true},
	} {
		synctest.Test(t, func(t *testing.T) {
			var s Set
			var said []screen.Msg
			w := &wire{}
			s.SetHidden(c.hiddenAt0)
			s.Carry(effect.Watch{Run: 1, Gen: 2, Chunked: c.chunked}, w, func(m screen.Msg) { said = append(said, m) })
			w.opened()
			s.SetHidden(true)
			time.Sleep(c.hiddenFor)
			synctest.Wait()
			if len(said) != 1 {
				t.Errorf("%s: the hidden player was told %v, and would open another watch", c.name, said)
			}
			s.SetHidden(false)
			time.Sleep(time.Hour)
			want := []screen.Msg{live.WatchOpened{Run: 1, Gen: 2}}
			if c.ended {
				want = append(want, live.WatchClosed{Run: 1, Gen: 2, Reason: "closed"})
			}
			if (w.cancelled == 1) != c.ended || !reflect.DeepEqual(said, want) {
				t.Errorf("%s: %d watches ended, and the player was told %v, want %v", c.name, w.cancelled, said, want)
			}
		})
	}
}
