package hub

import (
	"bytes"
	"encoding/json"
	"fmt"
	"reflect"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

func TestChangedPaths(t *testing.T) {
	parse := func(rv int, spec string) *Object {
		o, err := ParseObject(fmt.Appendf(nil, `{"metadata":{"name":"a","resourceVersion":"%d"},"spec":%s}`, rv, spec))
		if err != nil {
			t.Fatal(err)
		}
		return o
	}
	deep := func(v string) string { return strings.Repeat("[", 100) + v + strings.Repeat("]", 100) }
	for _, row := range [][3]string{
		{`{"a":1,"b":2}`, `{"b":2, "a":1}`, ""},
		{`{"a":1,"b":2}`, `{"b":3,"c":{"d":4}}`, "spec.a spec.b spec.c"},
		{`[{"x":1},{"x":1,"y":"]"}]`, `[{"x":2},{"x":2,"y":"]"}]`, "spec[].x"},
		{`[1]`, `[0,1]`, "spec"},
		{`{"a\"b":[]}`, `{"a\"b":{}}`, `spec.a"b`},
		{deep("1"), deep("2"), "spec" + strings.Repeat("[]", maxChangedDepth-1)},
	} {
		if got := strings.Join(compare(parse(1, row[0]), parse(2, row[1])).paths(), " "); got != row[2] {
			t.Errorf("%s to %s: got %q, want %q", row[0], row[1], got, row[2])
		}
	}
	many := map[int]int{}
	for i := range 100 {
		many[i] = i
	}
	if n := len(compare(parse(1, `{}`), parse(2, string(encode(many)))).paths()); n != maxChangedPaths {
		t.Errorf("got %d paths, want %d", n, maxChangedPaths)
	}
}

func TestASummarySaysWhatAHeadlineNeeds(t *testing.T) {
	parse := func(meta, rest string) *Object {
		o, err := ParseObject([]byte(`{"metadata":{"name":"a","resourceVersion":"1"` + meta + `}` + rest + `}`))
		if err != nil {
			t.Fatal(err)
		}
		return o
	}
	const owned = `,"ownerReferences":[{"kind":"ReplicaSet","name":"web-1"},{"kind":"Other","name":"x"}]`
	before := parse(owned, `,"data":{"password":"old"},"spec":{"replicas":1,"containers":[{"image":"a:1","env":[{"value":"old"}]}],"ports":[1,2]},`+
		`"status":{"phase":"Pending","conditions":[{"type":"Ready","status":"False"}]}`)
	after := parse(owned+`,"deletionTimestamp":"2026-01-01T00:00:00Z"`,
		`,"data":{"password":"new"},"spec":{"replicas":5,"nodeName":"n1","containers":[{"image":"a:2","env":[{"value":"new"}]}],"ports":[3,4]},`+
			`"status":{"phase":"Running","conditions":[{"type":"PodScheduled","status":"True"},{"type":"Ready","status":"False"}]}`)
	var got struct {
		Object struct {
			Owner, Phase string
			Deleting     bool
		}
		Values map[string]string
	}
	if err := json.Unmarshal(summaryLine(modified, after, before, nil), &got); err != nil {
		t.Fatal(err)
	}
	if o := got.Object; o.Owner != "ReplicaSet/web-1" || o.Phase != "Running" || !o.Deleting {
		t.Errorf("the summary has %+v", o)
	}
	want := map[string]string{"spec.replicas": "5", "spec.nodeName": "n1", "spec.containers[].image": "a:2", "status.phase": "Running", "status.conditions[PodScheduled]": "True"}
	if !reflect.DeepEqual(got.Values, want) {
		t.Errorf("the values are %v, want %v", got.Values, want)
	}
}

// FuzzScanner checks that slicing JSON gives the same values as encoding/json.
func FuzzScanner(f *testing.F) {
	for _, seed := range []string{`{}`, `[[],{},1]`, `{"b":"\\","":null,"\u0061":[true,"\"}],:"]}`, `{"a":1,"a":2}`,
		`{"metadata":{"name":"a","uid":7,"resourceVersion":"1","annotations":null},"spec":{"nodeName":["x"]}}`} {
		f.Add(seed)
	}
	var decode func(b []byte) any
	decode = func(b []byte) (v any) {
		switch b[0] {
		case '{':
			object := map[string]any{}
			for m := range rawjson.Members(rawjson.Rewrite(b, nil)) {
				object[string(m.Name())] = decode(m.Value)
			}
			return object
		case '[':
			array := []any{}
			for _, e := range rawjson.Elements(b) {
				array = append(array, decode(e))
			}
			return array
		}
		_ = json.Unmarshal(b, &v) // a failure shows as a difference
		return v
	}
	f.Fuzz(func(t *testing.T, text string) {
		if o, err := ParseObject([]byte(text)); err == nil && (!json.Valid(o.body) || !json.Valid(o.summary)) {
			t.Errorf("invalid JSON: %s, %s", o.body, o.summary)
		}
		var b bytes.Buffer
		var want any
		if json.Compact(&b, []byte(strings.ToValidUTF8(text, "?"))) != nil || json.Unmarshal(b.Bytes(), &want) != nil {
			return
		}
		if got := decode(b.Bytes()); !reflect.DeepEqual(got, want) {
			t.Errorf("got %v, want %v", got, want)
		}
	})
}

func TestRelistReusesUnchangedObjects(t *testing.T) {
	f, cached := newFeed(&Hub{}, Collection{}, ""), made("a", 1, "")
	if err := f.Replace([]any{cached}, "1"); err != nil {
		t.Fatal(err)
	}
	from, changed := ListFrom{cache: f}, made("a", 1, `,"labels":{"x":"y"}`)
	if from.Reuse(made("a", 1, "")) != cached || from.Reuse(changed) != changed {
		t.Error("Reuse must return the cached object if and only if it is identical")
	}
}

// BenchmarkEvent measures caching and summarizing one update. The cost should hardly depend on
// the number of cached objects.
func BenchmarkEvent(b *testing.B) {
	padding := `,"annotations":{"a":"` + strings.Repeat("x", 8000) + `"}`
	for _, n := range []int{2000, 50_000} {
		b.Run(fmt.Sprint("objects=", n), func(b *testing.B) {
			f, list := newFeed(nil, Collection{}, ""), make([]any, n)
			for i := range list {
				list[i] = made(fmt.Sprint(i), 1, "")
			}
			_ = f.Replace(list, "1")
			for rv := 2; b.Loop(); rv++ {
				_ = f.Update(made(fmt.Sprint(rv%100*(n/100)), uint64(rv), padding))
				summaryLine(modified, f.last.now, f.last.was, nil)
			}
		})
	}
}
