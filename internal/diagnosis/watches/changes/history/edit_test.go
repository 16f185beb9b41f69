package history

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"sigs.k8s.io/structured-merge-diff/v6/fieldpath"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

func TestDiffNamesFields(t *testing.T) {
	for _, c := range []struct{ before, after, want string }{
		{`{"spec":{"a":1,"b":2}}`, `{"spec":{"b":2,"a":1}}`, ``},
		{`{"spec":{"a":"<"}}`, `{"spec":{"a":"\u003c","b":null}}`, ``},
		{`{"metadata":{"generation":1}}`, `{"metadata":{"generation":2,"labels":{"a.io/b":"c"}}}`, `metadata.labels[a.io/b]`},
		{`{"c":[{"type":"A","s":1},{"type":"B","s":1}]}`, `{"c":[{"type":"B","s":2},{"type":"C"}]}`, `c[type=B].s c[type=C] c[type=A]`},
		{`{"c":[{"x":1},{"x":2}]}`, `{"c":[{"x":1},{"x":3}]}`, `c[1].x`},
		{`{"c":["a"],"d":{}}`, `{"c":["a","b"]}`, `c d`},
	} {
		var got []string
		for _, e := range diff([]byte(c.before), []byte(c.after)) {
			got = append(got, e.name())
		}
		if strings.Join(got, " ") != c.want {
			t.Errorf("%s to %s: got %q, want %q", c.before, c.after, got, c.want)
		}
	}
}

func TestOwnershipAgreesWithStructuredMergeDiff(t *testing.T) {
	const seed = 7
	random := rand.New(rand.NewPCG(seed, 0))
	pick := func() (fieldpath.Path, []segment) {
		field, name, leaf := []string{"ports", "a.b/c", `q"<`}[random.IntN(3)], []string{"web", `x"y`, "<é>"}[random.IntN(3)], fmt.Sprint("f", random.IntN(3))
		port := random.IntN(2)
		element, _ := json.Marshal(map[string]any{"name": name, "port": port, "other": true})
		return fieldpath.MakePathOrDie("spec", field, fieldpath.KeyByFields("name", name, "port", port), leaf),
			[]segment{{name: "spec"}, {name: field}, {name: "name=" + name, element: element}, {name: leaf}}
	}
	for range 200 {
		set := fieldpath.NewSet()
		for range 12 {
			path, _ := pick()
			set.Insert(path)
		}
		encoded, _ := set.ToJSON()
		path, segments := pick()
		if got := (entry{fields: encoded}).owns(segments) > 0; got != set.Has(path) {
			t.Fatalf("seed %d: owns(%s) = %v in %s", seed, path, got, encoded)
		}
	}
}

func TestAKeyThatOnlyChangesOwnersIsNoEdit(t *testing.T) {
	owner := func(manager string) entry { return entry{manager: manager, fields: []byte(`{"f:data":{"f:key":{}}}`)} }
	one, both := []entry{owner("a")}, []entry{owner("b"), owner("a")}
	for name, c := range map[string][2][]entry{"shared": {one, both}, "given up": {both, one}, "cleared": {one, nil}, "started": {nil, one}} {
		if edits := secretEdits(c[0], c[1]); len(edits) > 0 {
			t.Errorf("%s: got %+v", name, edits)
		}
	}
}

func FuzzShuffled(f *testing.F) {
	f.Add("--gates=a=1,b=2", "--gates=b=2,a=1")
	f.Add("a\n\u00e9<", "<\u00e9\na")
	f.Fuzz(func(t *testing.T, a, b string) {
		before, _ := json.Marshal(a)
		after, _ := json.Marshal(b)
		if isShuffled(before, after) && len(rawjson.Text(before)) != len(rawjson.Text(after)) {
			t.Errorf("%q is no new order of %q", b, a)
		}
	})
}

func TestShuffledAndRandomText(t *testing.T) {
	for pair, want := range map[[2]string]Pattern{
		{`"-Xa -Db"`, `"-Db -Xa"`}: Order, {`"{a:1,b:2}"`, `"{b:2,a:1}"`}: Order, {`"a: 1\nb: 2"`, `"a: 2\nb: 1"`}: Progress,
		{`"# 10:00:00\na\nb"`, `"# 10:00:07\nb\na"`}: Order, {`"# 10:00:00\na\nb"`, `"# 10:00:07\nb\nc"`}: Progress,
		{`["-v","--gates=a=1,b=2","-x"]`, `["-v","--gates=b=2,a=1","-x"]`}: Order, {`"--gates=a=1,b=2"`, `"--gates=a=2,b=1"`}: Progress,
		{`"hosts: a,b,c\nd"`, `"hosts: b,a,c\nd"`}: Order, {`[{"a":1,"b":2}]`, `[{"a":2,"b":1}]`}: Progress, {`"\u0041b"`, `"b\u0041"`}: Progress,
		{`"a1b2c3d4e5 at 10:00:00"`, `"f6a7b8c9d0 at 10:00:07"`}: Hash,
		{`"x a b\nc"`, `"x b a\nc"`}:                             Progress, {`"k=a,b x"`, `"k=b,a x"`}: Order, {`"a1b2c3d4e5 at 10:00:00"`, `"a1b2c3d4e5 at 11:00:00"`}: Timestamp,
		{`"a1b2c3d4e5 at 2020-01-01T10:00:00Z, 1500000000"`, `"a1b2c3d4e5 at 2020-01-01T10:00:00Z, 1500000001"`}: Progress,
		{`"12"`, `"21"`}: Progress, {`"pw: a1b2c3d4e5"`, `"pw: qwertzuiop"`}: Hash, {`"pw: a1b2c3d4e5"`, `"id: qwertzuiop"`}: Progress,
	} {
		if got := classify(edit{path: []segment{{name: "x"}}, before: []byte(pair[0]), after: []byte(pair[1])}, nil, Sample{}); got != want {
			t.Errorf("%s is %s, want %s", pair, got, want)
		}
	}
}

func TestPrefixes(t *testing.T) {
	const owned = `,"ownerReferences":[{"name":"db-1"}]`
	for meta, want := range map[string]string{
		`"web"`: "", `"web-frontend"`: "", `"web-bcdfg"`: "web-", `"web-12"`: "", `"web"` + owned: "", `"db-1-part-7"` + owned: "db-1-part-", `"web-12"` + owned: "web-", `"db-1-7"` + owned: "db-1-",
		`"run-0b7c2d1e-9f3a-4c5d-8e6f-1a2b3c4d5e6f"`: "run-", `"webabcde","generateName":"web"`: "web",
	} {
		if got := newLife(parse(t, `{"metadata":{"name":`+meta+`}}`)).Prefix; got != want {
			t.Errorf("%s has the prefix %q, want %q", meta, got, want)
		}
	}
}

func TestWhatARolloutChanges(t *testing.T) {
	type change struct {
		path, before, after string
		Pattern             Pattern
	}
	reordered, summed := change{"spec.args", "[1,2]", "[2,1]", Order}, change{"spec.sum", `"a"`, `"b"`, Hash}
	for i, c := range []struct {
		want    Pattern
		numbers bool
		changes []change
	}{
		{Progress, false, []change{{"spec.secretName", `"a1"`, `"a2"`, Hash}}},
		{Cycle, false, []change{{"spec.image", `"a1"`, `"a2"`, Cycle}}},
		{Progress, false, []change{{"spec.value", `"aB3dE"`, `"9kLm2"`, Progress}}},
		{Progress, false, []change{{"metadata.x", `"a B3d"`, `"9kLm2"`, Progress}}},
		{Progress, false, []change{{"metadata.x", `"9kLm2"`, `"a B3d"`, Progress}}},
		{Timestamp, false, []change{{"metadata.x", "1772366400", "1772366401", Timestamp}}},
		{Timestamp, false, []change{{"metadata.x", `"1772366400"`, `"1772366401"`, Timestamp}}},
		{Progress, true, []change{{"spec.n", "1", "2", Progress}, summed}},
		{Progress, false, []change{{"spec.n", "1", "2", Progress}, {"spec.m", "1", "2", Progress}}},
		{Progress, false, []change{{"spec.n", `"a1"`, `"b2"`, Progress}}},
		{Progress, true, []change{{"spec.n", "1", "2", Progress}, reordered}},
		{Progress, true, []change{reordered, {"spec.n", "1", "2", Progress}}},
		{Hash, false, []change{summed, {"spec.at", "1", "2", Timestamp}}},
		{Order, false, []change{summed, reordered}},
		{Order, false, []change{reordered, summed}},
	} {
		var r rollout
		for _, change := range c.changes {
			e := edit{before: []byte(change.before), after: []byte(change.after)}
			for name := range strings.SplitSeq("spec.template."+change.path, ".") {
				e.path = append(e.path, segment{name: name})
			}
			r.add(e, change.Pattern, nil, Sample{})
		}
		if r.Pattern != c.want || r.numbers != c.numbers {
			t.Errorf("case %d: got %s, numbers=%t", i, r.Pattern, r.numbers)
		}
	}
}

func TestReferencesOfAPodTemplate(t *testing.T) {
	var got []string
	for _, u := range usesOf(parse(t, `{"metadata":{"name":"w","namespace":"n"},"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"g"}],"serviceAccountName":"h","initContainers":[{"env":[{"valueFrom":{"secretKeyRef":{"name":"c"}}},{"valueFrom":{"fieldRef":{}}},{"value":"x"}]}],`+
		`"containers":[{"envFrom":[{"configMapRef":{"name":"a"}},{"secretRef":{"name":"a"}}],"env":[{"valueFrom":{"configMapKeyRef":{"name":"b"}}}]}],`+
		`"volumes":[{"name":"v","secret":{"secretName":"d"}},{"configMap":{"name":"a"}},{"projected":{"sources":[{"configMap":{"name":"e"}},{"secret":{"name":"f"}}]}}]}}}}`)) {
		got = append(got, u.Target.String())
	}
	want := []string{"Secret n/c", "ConfigMap n/a", "Secret n/a", "ConfigMap n/b", "Secret n/d", "ConfigMap n/e", "Secret n/f"}
	if !slices.Equal(got, want) {
		t.Errorf("got %q", got)
	}
}

func TestTheWritersOfChanges(t *testing.T) {
	for writers, want := range map[string]string{"a,,,,": "[a]", "a,a,a,b": "[a b]", "a,a,a,a,b": "[a]", ",": "[]"} {
		var r Run
		for writer := range strings.SplitSeq(writers, ",") {
			r = append(r, &Change{Writer: writer})
		}
		if got := fmt.Sprint(r.Writers()); got != want {
			t.Errorf("%s: got %s", writers, got)
		}
	}
}
