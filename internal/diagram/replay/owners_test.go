package replay

import (
	"bytes"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/anonymise"
)

func TestOwnersSurviveAFile(t *testing.T) {
	const key = "shop/web-5f7d8-x2x9z"
	for name, c := range map[string]struct {
		owner       trace.Owner
		body, entry string
		want        string
	}{
		"recorded":    {owner: trace.Owner{Kind: "ReplicaSet", Name: "web"}, entry: "byOwner=other", want: "web"},
		"in the JSON": {body: `{"metadata": {"ownerReferences": [{"name": "web"}]}}`, want: "web"},
		"indexed":     {entry: "byOwner=web", want: "web"},
		"broken JSON": {body: `{"metadata":{"ownerReferences":[{"na`, entry: "byNode=n1", want: "web-5f7d8-*"},
	} {
		rec := trace.New(0)
		store := rec.AddPart("store", "store")
		object := rec.AddObject(trace.Object{Key: key, Body: c.body})
		rec.SetOwner(object, c.owner)
		store.Emit(trace.StorePut, rec.Intern(key)).Val = object
		store.Note(trace.IndexAdd, rec.Intern(key), c.entry, 0, 0)
		read, _ := throughFormat1(t, rec)
		if got := Owners(read)(key); got != c.want {
			t.Errorf("%s: the owner is %q, want %q", name, got, c.want)
		}
		names := anonymise.New()
		renamed := New(sourceOf(read), 0).Renamed(names.Copy(&trace.File{Recorder: read}).Recorder, names.Text)
		prefix := strings.TrimSuffix(c.want, "*")
		if got, want := renamed.Source().Owner(names.Text("key", key)), names.Text("owner", prefix)+c.want[len(prefix):]; got != want {
			t.Errorf("%s: the owner in an anonymised clip is %q, want %q", name, got, want)
		}
		if c.owner.Name == "" {
			continue
		}
		masked, file := throughFormat1(t, names.Copy(&trace.File{Recorder: read}).Recorder)
		if got := Owners(masked)(names.Text("key", key)); got != names.Text("owner", "web") || strings.Contains(file, "web") {
			t.Errorf("the anonymised owner is %q in\n%s", got, file)
		}
	}
}

func throughFormat1(t *testing.T, rec *trace.Recorder) (read *trace.Recorder, file string) {
	t.Helper()
	var b bytes.Buffer
	if err := rec.WriteJSON(&b); err != nil || rec.FormatVersion() != 1 {
		t.Fatalf("format %d, %v", rec.FormatVersion(), err)
	}
	file = b.String()
	read, err := trace.ReadJSON(&b)
	if err != nil {
		t.Fatal(err)
	}
	return read, file
}
