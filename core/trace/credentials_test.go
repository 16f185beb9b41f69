package trace

import (
	"strings"
	"testing"
)

func reread(t *testing.T, r *Recorder, source Source) *Recorder {
	t.Helper()
	var file strings.Builder
	w := NewWriter(&file, r, source)
	w.KeepCredentials() // as older releases did
	if err := w.Flush(); err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(file.String(), "madeup") {
		t.Fatal("the file has no credential to hide")
	}
	read, err := ReadFile(strings.NewReader(file.String()))
	if err != nil {
		t.Fatal(err)
	}
	return read.Recorder
}

func TestStoredCredentialsAreHiddenOnWritingAndOnReading(t *testing.T) {
	r := New(0)
	r.AddComponent(Component{Kind: ControllerComponent, Name: "web"})
	message := r.Intern("dial postgres://app:madeup@db: refused")
	for _, op := range []Op{ReconcileEnd, ReadDone, RequestWarning, TestDetail, ReflError} {
		r.Append(Event{Op: op, Val: message})
	}
	r.Append(Event{Op: WriteDone, B: int64(message)})
	r.Append(Event{Op: ObjectDiff, A: r.AddDiff(Diff{Changes: []Change{
		{Path: []string{"env", "[name=DB_PASSWORD]", "value"}, Old: "madeup1", New: "madeup2"},
		{Path: []string{"data", "token"}, Old: "madeup2", New: "madeup1"},
	}})})
	var masked strings.Builder
	if err := r.WriteJSON(&masked); err != nil || strings.Contains(masked.String(), "madeup") {
		t.Fatalf("wrote %s with the error %v", &masked, err)
	}
	fromMasked, err := ReadJSON(strings.NewReader(masked.String()))
	if err != nil {
		t.Fatal(err)
	}
	for _, read := range []*Recorder{reread(t, r, Source{}), fromMasked} {
		if text := read.WriteText(); strings.Count(text, "app:***@db") != 6 {
			t.Error(text)
		}
		changes := read.Diff(read.Event(read.Len()).A).Changes
		first, second := changes[0], changes[1]
		if first.Old != "***" || second.New != "***" || first.OldHash == first.NewHash || first.OldHash != second.NewHash {
			t.Errorf("%#v", changes)
		}
	}
}

func TestStoredAnnotationsOfSecretsAreRemovedOnReading(t *testing.T) {
	const body = `{"metadata":{"annotations":{"copy":"madeup"},"name":"a"}}`
	r := New(0)
	r.Append(Event{Op: StorePut, Val: r.AddObject(Object{Key: "a", Body: body})})
	for kind, want := range map[string]string{"Secret": `{"metadata":{"name":"a"}}`, "ConfigMap": body} {
		read := reread(t, r, Source{Version: "v1", Kind: kind})
		if got := read.Object(read.Event(1).Val).Body; got != want {
			t.Errorf("%s: got %s, want %s", kind, got, want)
		}
	}
}
