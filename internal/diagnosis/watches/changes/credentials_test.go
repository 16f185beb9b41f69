package changes

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"
)

func TestFindingsOnHiddenValues(t *testing.T) {
	for _, c := range []struct {
		name    string
		writers []string
		value   func(i int) string
	}{
		{"fight", []string{"a", "b"}, func(i int) string { return fmt.Sprint("madeup", i%2) }},
		{"cycle", []string{"a"}, func(i int) string { return fmt.Sprint("madeup", i%2) }},
		{"random values", []string{"a"}, func(i int) string { return "madeup" + checksum(i) }},
	} {
		t.Run(c.name, func(t *testing.T) {
			run := func(path string) *world {
				w := newWorld(t)
				o := w.create("creator", "ConfigMap", "c", nil)
				w.every(400*ms, 40, func(i int) { o.set(c.writers[i%len(c.writers)], path, c.value(i)) })
				return w
			}
			hidden, shown := run("data.password"), run("data.mode")
			if want := strings.ReplaceAll(shown.verdict(), "data.mode", "data.password"); hidden.verdict() != want || len(hidden.Findings()) == 0 {
				t.Fatalf("got %q, want %q", hidden.verdict(), want)
			}
			f := hidden.Findings()[0]
			encoded, _ := json.Marshal([]any{f, Words{Lang: "en"}.Explain(f, time.Time{})})
			if got := string(encoded); strings.Contains(got, "madeup") || !strings.Contains(got, "A hidden value changed.") {
				t.Error(got)
			}
		})
	}
}

func TestChangedValuesAreShownWithoutCredentials(t *testing.T) {
	long := strings.Repeat("x", 300)
	for _, c := range []struct {
		name  string
		specs []string
		want  string
	}{
		{"a value returns", []string{`{"token":"a"}`, `{"token":"b"}`, `{"token":"c"}`, `{"token":"a"}`},
			`"***" (A) > "***" (B); "***" (B) > "***" (C); "***" (C) > "***" (A)`},
		{"a container is added", []string{`{"containers":[]}`, `{"containers":[{"name":"a","args":["--token","a"],"env":[{"name":"PASSWORD","value":"b"}]}]}`},
			` > {"name":"a","args":["--token","***"],"env":[{"name":"PASSWORD","value":"***"}]}`},
		{"only the visible part changes", []string{`{"url":"db://u:a@one"}`, `{"url":"db://u:a@two"}`}, `"db://u:***@one" > "db://u:***@two"`},
		{"a name occurs twice", []string{`{"env":[{"name":"A","value":"1"},{"name":"A"},{"name":"TOKEN","value":"a"}]}`,
			`{"env":[{"name":"A","value":"2"},{"name":"A"},{"name":"B","value":"b"}]}`}, `"1" > "2"; "TOKEN" > "B"; "***" (A) > "***" (B)`},
		{"a long password", []string{`{"url":"db://u:` + long + `a@db"}`, `{"url":"db://u:` + long + `b@db"}`}, `"db://u:***@db" (A) > "db://u:***@db" (B)`},
		{"a late line of a file", []string{`{"file":"token: a\n` + long + `\npassword: b"}`, `{"file":"token: a\n` + long + `\npassword: c"}`},
			"…" + long[:28] + `\npassword: ***" (A) > …` + long[:28] + `\npassword: ***" (B)`},
		{"only one value looks random", []string{`{"salt":"a1b2c3d4"}`, `{"salt":"swordfish"}`}, `"***" (A) > "***" (B)`},
		{"a reference", []string{`{"secretName":"a1"}`, `{"secretName":"a2"}`}, `"a1" > "a2"`},
	} {
		tracker := New()
		var object Object
		for i, spec := range c.specs {
			object = parse(t, fmt.Sprintf(`{"apiVersion":"example.com/v1","kind":"Widget","metadata":{"name":"a","resourceVersion":"%d"},"spec":%s}`, i+1, spec))
			tracker.Add(Event{Type: TypeModified, Object: object})
		}
		var got []string
		for _, change := range tracker.store.Find(object.Ref).Changes {
			for _, f := range change.Fields {
				got = append(got, f.Old+" > "+f.New)
			}
		}
		if strings.Join(got, "; ") != c.want {
			t.Errorf("%s:\n got %s\nwant %s", c.name, strings.Join(got, "; "), c.want)
		}
	}
}
