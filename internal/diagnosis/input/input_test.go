package input

import (
	"bytes"
	"compress/gzip"
	"errors"
	"fmt"
	"strings"
	"testing"

	"golang.org/x/text/encoding/unicode"
	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/core/trace"
)

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

func pod(name string, rv int) string {
	return fmt.Sprintf(`{"apiVersion":"v1","kind":"Pod","metadata":{"name":%q,"namespace":"shop","resourceVersion":"%d"}}`, name, rv)
}

func event(kind, object string) string { return `{"type":"` + kind + `","object":` + object + "}" }

func list(items ...string) string {
	return `{"apiVersion":"v1","items":[` + strings.Join(items, ",") + `],"kind":"List"}`
}

func zipped(text string) string {
	var b bytes.Buffer
	w := gzip.NewWriter(&b)
	must(w.Write([]byte(text)))
	must(0, w.Close())
	return b.String()
}

func encodings(text string) map[string]string {
	windows := must(unicode.UTF16(unicode.LittleEndian, unicode.UseBOM).NewEncoder().String(text))
	return map[string]string{"plain": text, "BOM": "\ufeff" + text, "gzip": zipped(text), "UTF-16LE": windows, "gzip UTF-16": zipped(windows),
		"UTF-16BE": must(unicode.UTF16(unicode.BigEndian, unicode.UseBOM).NewEncoder().String(text))}
}

func TestAWideEncodingWithoutItsMarkIsRefused(t *testing.T) {
	for _, text := range []string{"A\x00d\x00d\x00", "\x00{\x00}", "\xff\xfe\x00\x00{\x00\x00\x00}\x00\x00\x00", "\x00\x00\xfe\xff\x00\x00\x00{"} {
		if _, err := load(text); err == nil || !strings.Contains(err.Error(), "save it as UTF-8") {
			t.Errorf("%q: got %v", text, err)
		}
	}
}

func load(text string) (*Trace, error) {
	f, err := Open(strings.NewReader(text), 8<<20)
	if err != nil {
		return nil, err
	}
	return f.Trace()
}

// summary lists the changes to the store, any invariant violations, and the notices.
func summary(t *Trace) string {
	var words []string
	for _, e := range t.Recorder.Since(1) {
		switch key := strings.TrimPrefix(t.Recorder.Text(e.Key), "shop/"); e.Op {
		case trace.StorePut:
			words = append(words, fmt.Sprint(key, "@", e.RV()))
		case trace.StoreDel:
			words = append(words, "-"+key)
		case trace.Broken:
			words = append(words, t.Recorder.Text(e.Val))
		}
	}
	for _, m := range t.Notices {
		if m.Key != "input.imported" {
			words = append(words, m.Key)
		}
	}
	return strings.Join(words, " ")
}

func TestKubectlOutput(t *testing.T) {
	a, b := pod("a", 7), pod("b", 5)
	for name, c := range map[string]struct {
		docs []string
		want string
	}{
		"one object":    {[]string{a}, "a@7"},
		"list":          {[]string{list(a, b)}, "a@7 b@5"},
		"array":         {[]string{"[" + a + "," + b + "]"}, "a@7 b@5"},
		"raw list":      {[]string{`{"kind":"PodList","apiVersion":"v1","items":[{"metadata":{"name":"a","resourceVersion":"7"}}]}`}, "a@7"},
		"watch":         {[]string{a, b, b, pod("a", 9)}, "a@7 b@5 a@9 input.deletions"},
		"watch events":  {[]string{event("ADDED", a), event("BOOKMARK", "{}"), event("MODIFIED", pod("a", 8)), event("DELETED", pod("a", 8)), event("ADDED", pod("a", 20))}, "a@7 a@8 -a a@20"},
		"watch only":    {[]string{event("DELETED", a), event("MODIFIED", pod("b", 12))}, "a@7 -a b@12"},
		"watch error":   {[]string{event("ADDED", a), event("ERROR", `{"kind":"Status","message":"too old"}`)}, "a@7 input.status"},
		"several kinds": {[]string{list(a, strings.Replace(b, "Pod", "Service", 1))}, "a@7 input.kinds"},
		"manifest":      {[]string{`{"apiVersion":"v1","data":{"level":"x","format":"informerscope-trace"},"kind":"ConfigMap","metadata":{"name":"a"}}`}, "a@1"},
	} {
		var documents []string
		for _, doc := range c.docs {
			documents = append(documents, string(must(yaml.JSONToYAML([]byte(doc)))))
		}
		for _, text := range []string{strings.Join(c.docs, "\r\n"), strings.Join(documents, "---\n"), "```yaml\n---\n" + strings.Join(documents, "---\n") + "```"} {
			for encoding, data := range encodings(text) {
				if got, err := load(data); err != nil {
					t.Errorf("%s, %s: %v", name, encoding, err)
				} else if summary(got) != c.want {
					t.Errorf("%s, %s: got %q, want %q", name, encoding, summary(got), c.want)
				}
			}
		}
	}
}

func TestScenariosAndTracesInEveryEncoding(t *testing.T) {
	const scenario = "id: x\ntitle: 队列 🙂\n\ncreate p1\n| kind: Pod\n"
	for name, data := range encodings(scenario) {
		if got, err := must(Open(strings.NewReader(data), 1000)).Text(1000); got != scenario || err != nil {
			t.Errorf("%s: %q, %v", name, got, err)
		}
	}
	var file strings.Builder
	must(0, must(load(pod("a", 7))).Recorder.WriteJSON(&file))
	for name, data := range encodings("\n" + strings.ReplaceAll(file.String(), "\n", "\r\n \r\n")) {
		if got := summary(must(load(data))); got != "a@7" {
			t.Errorf("%s: %q", name, got)
		}
	}
	for _, whole := range []string{file.String(), zipped(file.String())} {
		if got := summary(must(load(whole[:len(whole)-12]))); got != "a@7 input.truncated" {
			t.Errorf("truncated trace: %q", got)
		}
	}
}

func TestTruncatedListKeepsItsCompleteItems(t *testing.T) {
	text := list(pod("a", 1), pod("b", 2))
	for end := strings.Index(text, "}}") + 2; end < strings.Index(text, "]"); end++ {
		if got, err := load(text[:end]); err != nil || summary(got) != "a@1 input.cut" {
			t.Fatalf("%s: %v, %v", text[:end], got, err)
		}
	}
}

func TestSecretDataIsDropped(t *testing.T) {
	var file strings.Builder
	got := must(load(`{"apiVersion":"v1","items":[{"data":{"a":"hunter2"},"metadata":{"name":"s","annotations":{"a":"hunter2"}}}],"kind":"SecretList"}`))
	must(0, got.Recorder.WriteJSON(&file))
	if strings.Contains(file.String(), "hunter2") || summary(got) != "s@1 input.secrets" {
		t.Error(file.String())
	}
}

var unsupported = map[string]string{
	`{"kind":"Event","apiVersion":"audit.k8s.io/v1","level":"Metadata"}`: "audit",
	`{"reconciles": 3, "unexplained": 0, "events": 9}`:                   "report",
	`{"level":"error","msg":"Reconciler error"}`:                         "log",
	"2026-01-01T10:00:00Z\tERROR\tReconciler error":                      "log",
	"I0101 10:00:00.000000 1 main.go:1] started":                         "log",
	"# HELP workqueue_depth depth\n":                                     "metrics",
	`workqueue_depth{name="pod"} 42`:                                     "metrics",
	`{"displayTimeUnit":"ms","traceEvents":[]}`:                          "perfetto",
	"NAME   READY   STATUS\n":                                            "table",
	"<!DOCTYPE html>":                                                    "html",
	"PK\x03\x04":                                                         "archive",
	"\x1f\x8b\x08":                                                       "gzip",
	"$ cat trace.jsonl\n" + `{"format":"informerscope-trace"}`:           "preamble",
	"{\n \"format\": \"informerscope-trace\"\n}":                         "reformatted",
	"apiVersion: v1\nkind: Config\n":                                     "unknown",
	"kind: \xd2\xbb\xb8\xf6\n":                                           "encoding",
	`{"kind":"Status","message":"forbidden"}`:                            "status",
	"id: x\n\nAdd a\n":                                                   "notTrace",
	list():                                                               "empty",
}

func TestUnsupportedFilesAreIdentified(t *testing.T) {
	check := func(text, key string) {
		var m *Message
		if _, err := load(text); !errors.As(err, &m) || m.Key != "input."+key || m.In("en") == m.In("zh") {
			t.Errorf("%.60q: %v, want the translated message %s", text, err, key)
		}
	}
	for text, key := range unsupported {
		check(text, key)
	}
	check(zipped(`{"kind":"`+strings.Repeat("x", 9<<20)), "large")
	untyped := `{"metadata":{},"spec":"` + strings.Repeat("x", maxHeld/maxImported) + `"},`
	check(list(strings.Repeat(untyped, maxImported+1)+"{}"), "many")
}

func FuzzImport(f *testing.F) {
	for text := range unsupported {
		f.Add(text)
	}
	f.Add(list(pod("a", 1)) + event("DELETED", pod("a", 2)))
	f.Add(event("ADDED", page("x", untypedPod("a", 1))))
	f.Add(toYAML(event("ADDED", page("", pod("a", 1)))))
	f.Add("apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n---\n")
	f.Fuzz(func(t *testing.T, text string) {
		got, err := load(text)
		if err != nil {
			return
		}
		var file strings.Builder
		must(0, got.Recorder.WriteJSON(&file))
		if _, err := load(file.String()); err != nil {
			t.Errorf("the imported trace cannot be read back: %v", err)
		}
	})
}
