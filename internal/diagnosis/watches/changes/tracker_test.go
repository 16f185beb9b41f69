package changes

import (
	"bytes"
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"runtime"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

func TestWriterIsNeverWrong(t *testing.T) {
	const seed = 11
	random, w := rand.New(rand.NewPCG(seed, 0)), newWorld(t)
	o := w.create("user", "Widget.example.com", "a", nil)
	for i := range 400 {
		manager, path, value := fmt.Sprint("m", random.IntN(3)), fmt.Sprint("spec.group", random.IntN(2), ".f", random.IntN(3)), any(i)
		if random.IntN(4) == 0 {
			value = nil
		}
		w.wait(time.Duration(random.IntN(1500)) * ms)
		o.set(manager, path, value)
		all := w.History(1).Changes
		if c := all[len(all)-1]; len(c.Fields) > 0 && c.Fields[0].Path != history.ManagedPath && c.Writer != manager && (value != nil || c.Writer != "") {
			t.Fatalf("seed %d: %s set %s to %v, but the writer is %q", seed, manager, path, value, c.Writer)
		}
	}
}

func TestMalformedManagedFieldsGiveAnUnknownWriter(t *testing.T) {
	for _, managed := range []string{`null`, `7`, `"x"`, `[1,null,[]]`, `[{"manager":5,"fieldsV1":{"f:spec":{}}}]`, `[{"manager":"m","fieldsV1":[]}]`,
		`[{"manager":"m","fieldsV1":{"f:spec":{"f:l":{"k:{\"name":{},"k:":{},"k:[1]":{}}}}}]`} {
		tracker := New()
		for i := range 2 {
			raw := fmt.Sprintf(`{"metadata":{"name":"a","resourceVersion":"%d","managedFields":%s},"spec":{"l":[{"name":"x","v":%d}]}}`, i, managed, i)
			tracker.Add(Event{Object: parse(t, raw)})
		}
		if c := tracker.History(1).Changes[0]; c.Writer != "" || c.Fields[0].Path != "spec.l[name=x].v" {
			t.Errorf("%s: got %+v", managed, c)
		}
	}
}

func TestPrivatePartsAreDropped(t *testing.T) {
	for _, raw := range []string{
		`{"apiVersion":"v1","kind":"Secret","metadata":{"name":"a","annotations":{"x":"PRIVATE"}},"data":{"k":"PRIVATE"},"stringData":{"k":"PRIVATE"}}`,
		`{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a","annotations":{"` + lastApplied + `":"PRIVATE"}},"data":{"k":"v"}}`,
	} {
		if got := parse(t, raw).JSON(); bytes.Contains(got, []byte("PRIVATE")) || !json.Valid(got) || !bytes.Contains(got, []byte(`"name":"a"`)) {
			t.Errorf("got %s", got)
		}
	}
}

func TestRowsGroupByOwnerAndStayTheSameWhileQuiet(t *testing.T) {
	w := newWorld(t)
	web := newWorld(t).create("user", "Deployment.apps", "web", nil)
	set := w.create("kcm", "ReplicaSet.apps", "web-1", web)
	w.every(ms, 500, func(i int) { w.create("kcm", "Pod", fmt.Sprint("web-1-", i), set) })
	w.every(ms, 500, func(i int) { w.create("user", "ConfigMap", fmt.Sprint("c", i), nil) })
	s := w.Summary(0)
	var got []string
	for _, r := range s.Rows[:2] {
		got = append(got, fmt.Sprint(r.Depth, r.Object.Kind, r.Group, r.Changes))
	}
	if want := "[0Deployment0 0 1ReplicaSet501 501]"; fmt.Sprint(got) != want || len(s.Rows) != maxRows {
		t.Errorf("got %d rows that start with %s, want %s", len(s.Rows), got, want)
	}
	w.Advance(w.now.Add(time.Minute))
	if !reflect.DeepEqual(s, w.Summary(0)) {
		t.Error("the summary changed without an event")
	}
}

func TestOwnersThatOwnEachOther(t *testing.T) {
	w := newWorld(t)
	b := w.create("user", "Widget.example.com", "b", newWorld(t).create("user", "Widget.example.com", "a", nil))
	w.create("user", "Widget.example.com", "a", b)
	if rows := w.Summary(0).Rows; len(rows) != 2 {
		t.Errorf("got %+v", rows)
	}
}

func TestAFindingEndsAndExpires(t *testing.T) {
	w := newWorld(t)
	o := w.create("user", "Widget.example.com", "a", nil)
	w.every(100*ms, 200, func(int) { o.set("op/status", "status.at", w.now) })
	if f := w.Findings()[0]; f.Ended || f.Count != 199 { // the first write added the field
		t.Errorf("got %+v", f)
	}
	w.Advance(w.now.Add(time.Minute))
	if !w.Findings()[0].Ended {
		t.Error("the loop has not ended after a quiet minute")
	}
	w.Expire(w.now.Add(second))
	if s := w.Summary(0); len(s.Findings)+len(s.Rows) > 0 {
		t.Errorf("after Expire: %+v", s)
	}
}

func TestMemoryIsBoundedUnderChurn(t *testing.T) {
	if testing.Short() {
		t.Skip("takes seconds; make unit-slow runs it")
	}
	heap := func() int {
		var m runtime.MemStats
		runtime.GC()
		runtime.ReadMemStats(&m)
		return int(m.HeapAlloc)
	}
	before, tracker, padding := heap(), New(), strings.Repeat("x", 1000)
	for i := range 48_000 {
		raw := fmt.Sprintf(`{"metadata":{"name":"o%d","resourceVersion":"%d"},"spec":{"n":%d,"padding":%q}}`, i/6, i, i, padding)
		tracker.Add(Event{Type: TypeModified, At: time.Unix(int64(i), 0), Object: parse(t, raw)})
	}
	if used := heap() - before; used > history.MaxBytes*3/2 || tracker.Summary(0).Forgotten == 0 {
		t.Errorf("the tracker uses %d MB and forgot %d objects", used>>20, tracker.Forgotten)
	}
}

func TestNoticesKeepEverySubjectAndTheStateOfTheConnection(t *testing.T) {
	tracker := New()
	for i := range 600 {
		tracker.Notify(Notice{Reason: NoticeForbidden, Subject: fmt.Sprintf("r%d.example.com", i%300)})
	}
	tracker.Notify(Notice{Reason: NoticeFailed, Subject: "pods", Detail: "timeout"})
	if tracker.Notify(Notice{Reason: NoticeRecovered, Subject: "pods"}); tracker.notices[1].Reason != NoticeRecovered {
		t.Errorf("the failure outlived the recovery: %+v", tracker.notices[1:])
	}
	for _, reason := range []string{NoticeUnreachable, NoticeResumed, NoticeUnreachable} {
		tracker.Notify(Notice{Reason: reason})
	}
	all := tracker.Summary(0).Notices
	if len(all) != 3 || len(all[0].Subjects()) != 300 || all[2].Reason != NoticeUnreachable {
		t.Fatalf("got %+v", all)
	}
	if line := (Words{Lang: "en"}).Notice(all[0]); !strings.Contains(line, "r102.example.com and 294 more.") {
		t.Errorf("got %q", line)
	}
}

func TestAListIsASnapshotUntilSomethingChanges(t *testing.T) {
	tracker := New()
	add := func(name string, version, second int) {
		const object = `{"metadata":{"name":%q,"resourceVersion":"%d","managedFields":[{"manager":"m%[3]d","time":"2026-01-01T00:00:%02[3]dZ","fieldsV1":{}}]},"spec":%[2]d}`
		tracker.Add(Event{Object: parse(t, fmt.Sprintf(object, name, version, second))})
	}
	for i := range 30 {
		add(fmt.Sprint("o", i), 1, i*7%30)
	}
	s := tracker.Summary(0).Snapshot
	if s.Objects != 30 || len(s.Latest) != 10 || s.Latest[0].Writer != "m29" || s.Latest[9].Writer != "m20" {
		t.Errorf("got %+v", s)
	}
	if add("o1", 2, 31); tracker.Summary(0).Snapshot != nil {
		t.Error("a file with a change is no snapshot")
	}
}

func TestAnAllClearSaysWhatItLeavesOpen(t *testing.T) {
	words := Words{Lang: "en"}
	for reason, partial := range map[string]bool{NoticeResumed: false, NoticeAppeared: false, NoticeForbidden: true, NoticeGap: true, NoticeUnreachable: true} {
		tracker := New()
		tracker.Unlisted()
		tracker.Notify(Notice{Reason: reason, Subject: "pods"})
		s := tracker.Summary(0)
		for _, line := range []string{words.NoFindings(s), words.NoChanges(s)} {
			if strings.Contains(line, "not everything could be watched") != partial {
				t.Errorf("%s: got %q", reason, line)
			}
		}
		if line := words.NoFindings(s); !strings.HasSuffix(line, "Objects that did not change may have a stuck deletion.") {
			t.Errorf("%s: got %q", reason, line)
		}
	}
}
