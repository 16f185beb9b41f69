package input

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// entries returns the names of the objects in a watch, the notices in it, and the reader's notices.
func entries(text string) string {
	f, err := Open(strings.NewReader(text), MaxCLI)
	if err != nil || !f.IsWatch() {
		return fmt.Sprint("not a watch: ", err)
	}
	var words, notices []string
	err = f.Watch(func(e watchfile.Entry) {
		if e.Mark == nil {
			words = append(words, e.Object.Ref.Name)
		} else if e.Mark.Notice != nil {
			notices = append(notices, e.Mark.Notice.Reason)
		}
	})
	if err != nil {
		return err.Error()
	}
	for _, m := range f.Notices {
		notices = append(append(notices, m.Key), m.Args...)
	}
	return strings.Join(append(words, notices...), " ")
}

func indented(text string) string {
	var b bytes.Buffer
	must(0, json.Indent(&b, []byte(text), "", "    "))
	return b.String() + "\n"
}

// layouts returns the objects a, b and c in each way that kubectl prints them.
func layouts() map[string]string {
	all := map[string]string{}
	var items []string
	for i, name := range []string{"a", "b", "c"} {
		object := strings.Replace(pod(name, i+1), "}}", `},"spec":{"note":"队列 🙂"}}`, 1)
		items = append(items, object)
		all["event lines"] += event("MODIFIED", object) + "\n"
		all["indented objects"] += indented(object)
		all["YAML events"] += "---\n" + string(must(yaml.JSONToYAML([]byte(event("MODIFIED", object)))))
	}
	all["indented list"] = indented(list(items...))
	all["array"] = "[\n" + strings.Join(items, ",\n") + "\n]\n"
	all["YAML list"] = string(must(yaml.JSONToYAML([]byte(list(items...)))))
	all["indented page"] = indented(event("ADDED", page("", items...)))
	all["YAML page"] = toYAML(event("ADDED", page("", items...)))
	return all
}

func TestAStrayLineLosesNothingWhereverItIs(t *testing.T) {
	for layout, text := range layouts() {
		lines := strings.SplitAfter(text, "\n")
		for stray, notices := range map[string]string{
			"error: unexpected EOF":               " damaged input.failure line N why error: unexpected EOF",
			"2026-01-02T03:04:05Z\tINFO\tstarted": " damaged input.damaged n 1 line N",

			"Warning: v1 Endpoints is deprecated in v1.33+: use EndpointSlice":  "",
			`W0102 03:04:05.000000   1 reflector.go:1] "watch ended" err="EOF"`: "",
		} {
			for at := range lines {
				damaged := strings.Join(lines[:at], "") + stray + "\n" + strings.Join(lines[at:], "")
				if got, want := entries(damaged), "a b c"+strings.Replace(notices, "N", fmt.Sprint(at+1), 1); got != want {
					t.Fatalf("%s: got %q, want %q:\n%s", layout, got, want, damaged)
				}
			}
		}
	}
}

func TestAStrayLineInATraceLosesNothing(t *testing.T) {
	var file strings.Builder
	must(0, must(load(pod("a", 7))).Recorder.WriteJSON(&file))
	lines := strings.SplitAfter(file.String(), "\n")
	for at := 1; at < len(lines); at++ {
		got, err := load(strings.Join(lines[:at], "") + "error: unexpected EOF\n" + strings.Join(lines[at:], ""))
		if err != nil || summary(got) != "a@7 input.damaged" {
			t.Fatalf("after line %d: %v, %v", at, got, err)
		}
	}
}

func TestADamagedEventLosesOnlyItself(t *testing.T) {
	a, b, c := event("MODIFIED", pod("a", 1)), event("MODIFIED", pod("b", 2)), event("MODIFIED", pod("c", 3))
	others := []string{`{"level":"info","msg":"started"}`, "[INFO] started", `"text"`, "42", "[1]", "\x00\x00\x00", event("CHANGED", pod("b", 2)),
		strings.Repeat("x", 3*sniffBytes), b[:40] + "error: unexpected EOF"}
	for end := 1; end < len(b); end++ {
		others = append(others, b[:end])
	}
	for _, other := range others {
		for encoding, data := range map[string]string{"plain": a + "\n" + other + "\n" + c + "\n", "gzip": zipped(a + "\r\n" + other + "\r\n" + c)} {
			if got, want := entries(data), "a c damaged input.damaged n 1 line 2"; got != want {
				t.Fatalf("%s, %.80q: got %q, want %q", encoding, other, got, want)
			}
		}
	}
	for text, want := range map[string]string{
		others[0] + "\n" + a:                    "a damaged input.damaged n 1 line 1",
		a + "\n" + "\ufeff" + c:                 "a c",
		"# my watch\n```json\n" + a + "\n```\n": "a",
		`{"type":"BOOKMARK","informerscope":{"watch":"1"},"object":{}}` + "\n" + a: "a damaged input.damaged n 1 line 1",
		zipped(zipped(a)):                                        "a",
		zipped(a) + "garbage after the end":                      "a damaged input.cut",
		a + "\n" + strings.Replace(b, "shop", "\xd2\xbb\xb8", 1): "a damaged input.encoding input.damaged n 1 line 2",
	} {
		if got := entries(text); got != want {
			t.Errorf("%q: got %q, want %q", text, got, want)
		}
	}
}

func TestAFileThatIsCutAnywhereKeepsItsCompleteObjects(t *testing.T) {
	for layout, text := range layouts() {
		if strings.HasPrefix(layout, "YAML") {
			continue // most cuts leave valid YAML
		}
		start, end := strings.LastIndex(text, `"c"`), strings.LastIndex(text, "🙂")+len("🙂")
		for name, whole := range encodings(text) {
			from, to := len(encodings(text[:start])[name]), len(encodings(text[:end])[name])
			for cut := from; cut < to && !strings.HasPrefix(name, "gzip"); cut++ {
				if got, want := entries(whole[:cut]), "a b damaged input."; !strings.HasPrefix(got, want) {
					t.Fatalf("%s, %s, at byte %d: got %q, want %q", layout, name, cut, got, want)
				}
			}
		}
	}
	yamlList := layouts()["YAML list"]
	if got := entries(yamlList[:strings.LastIndex(yamlList, `"3`)+2]); got != "a b damaged input.cut" {
		t.Errorf("YAML list: got %q", got)
	}
}

func TestEndlessDamageIsRefused(t *testing.T) {
	text := event("MODIFIED", pod("a", 1)) + "\n" + strings.Repeat(`{"a":[`+"\n", 2000) + strings.Repeat(`{"b":"`+strings.Repeat("x", 1000)+`"},`, 1000) + "!"
	if got := entries(text); !strings.HasPrefix(got, "invalid JSON") {
		t.Errorf("got %.200q", got)
	}
}

func TestTheSizeIsCheckedBeforeTheContent(t *testing.T) {
	const limit = 1 << 20
	large := zipped(event("MODIFIED", pod("a", 1)) + strings.Repeat(" ", limit))
	for name, err := range map[string]error{
		"plain": CheckSize(io.MultiReader(), limit+1, limit),
		"gzip":  CheckSize(strings.NewReader(large), int64(len(large)), limit),
	} {
		if m, ok := errors.AsType[*Message](err); !ok || m.Key != "input.large" {
			t.Errorf("%s: got %v", name, err)
		}
	}
	if err := CheckSize(strings.NewReader(large[:len(large)/2]), 100, limit); err != nil {
		t.Errorf("a file that is cut off is refused: %v", err)
	}
}
