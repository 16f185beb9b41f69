package input

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"sigs.k8s.io/yaml"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/watchfile"
)

// page returns a PodList with kubectl's order of fields. Next is the token of the following page.
func page(next string, items ...string) string {
	return `{"apiVersion":"v1","items":[` + strings.Join(items, ",") + `],"kind":"PodList","metadata":{"continue":"` + next + `"}}`
}

func untypedPod(name string, rv int) string {
	return strings.Replace(pod(name, rv), `"apiVersion":"v1","kind":"Pod",`, "", 1)
}

func toYAML(doc string) string { return string(must(yaml.JSONToYAML([]byte(doc)))) }

// formats returns a sequence of documents as kubectl, jq and yq print it.
func formats(docs ...string) map[string]string {
	all := map[string]string{"JSON array": indented("[" + strings.Join(docs, ",") + "]")}
	for _, doc := range docs {
		var decoded any
		must(0, json.Unmarshal([]byte(doc), &decoded))
		all["JSON lines"] += doc + "\n"
		all["sorted JSON"] += indented(string(must(json.Marshal(decoded))))
		all["YAML"] += "---\n" + toYAML(doc)
		all["YAML with CRLF"] += strings.ReplaceAll("---\n"+toYAML(doc), "\n", "\r\n")
	}
	return all
}

func TestAListLoadsWhereverItIs(t *testing.T) {
	a, b, update := pod("a", 5), pod("b", 7), event("MODIFIED", pod("a", 11))
	const null, omitted = `{"apiVersion":"v1","items":null,"kind":"NodeList","metadata":{}}`, `{"apiVersion":"v1","kind":"NodeList","metadata":{}}`
	for name, c := range map[string]struct {
		docs []string
		want string
	}{
		"pages in events":    {[]string{event("ADDED", page("x", a)), event("ADDED", page("", b)), update}, "a@5 b@7 a@11"},
		"untyped items":      {[]string{event("ADDED", page("", untypedPod("a", 5), untypedPod("b", 7))), update}, "a@5 b@7 a@11"},
		"pages":              {[]string{page("x", a), page("", b), pod("a", 11)}, "a@5 b@7 a@11 input.deletions"},
		"deleted list":       {[]string{list(a, b), event("DELETED", list(a, b))}, "a@5 b@7 -a -b"},
		"lists in a list":    {[]string{list(page("", untypedPod("a", 5)), null, list(b))}, "a@5 b@7"},
		"events in a list":   {[]string{list(event("ADDED", page("", a, b)), update)}, "a@5 b@7 a@11"},
		"List with a name":   {[]string{`{"apiVersion":"v1","items":[` + a + `],"kind":"List","metadata":{"name":"all"}}`}, "a@5"},
		"empty lists":        {[]string{null, omitted, page(""), list(a), null}, "a@5"},
		"empty pages":        {[]string{event("ADDED", null), event("ADDED", page("x")), event("ADDED", page("", a)), event("ADDED", omitted)}, "a@5"},
		"missing last page":  {[]string{event("ADDED", page("x", a)), update}, "a@5 a@11 input.page"},
		"items of no object": {[]string{event("ADDED", page("", a, `"text"`, "null", b))}, "a@5 b@7 input.damaged"},
		"too many lists":     {[]string{list(a, list(list(list(list(list(b))))))}, "a@5 input.damaged"},
	} {
		for format, text := range formats(c.docs...) {
			if got, err := load(text); err != nil {
				t.Errorf("%s, %s: %v", name, format, err)
			} else if summary(got) != c.want {
				t.Errorf("%s, %s: got %q, want %q", name, format, summary(got), c.want)
			}
		}
	}
}

func TestACustomResourceIsNoList(t *testing.T) {
	for _, kind := range []string{"Cart", "AllowList", "List"} {
		for _, content := range []string{
			`"items":["a",1]`, `"items":[{"sku":"a"}]`, `"items":[` + pod("a", 1) + `]`, `"items":[]`, `"items":null`,
			`"items":{"a":1}`, `"items":"all"`, `"data":{"items":[1]}`, `"object":` + list(pod("a", 1)),
		} {
			object := `{"apiVersion":"example.com/v1",` + content + `,"kind":"` + kind + `","metadata":{"name":"x"}}`
			for _, doc := range []string{object, list(object), event("MODIFIED", object), event("ADDED", list(object))} {
				for format, text := range formats(doc) {
					var got []string
					f := must(Open(strings.NewReader(text), MaxCLI))
					err := f.Watch(func(e watchfile.Entry) { got = append(got, toYAML(string(e.Object.JSON()))) })
					if err != nil || len(got) != 1 || got[0] != toYAML(object) {
						t.Errorf("%s as %s: got %q, %v, %v", doc, format, got, f.Notices, err)
					}
				}
			}
		}
	}
}

func TestAPageCanBeLargerThanAnObject(t *testing.T) {
	const count = 500
	padding := strings.Repeat("x", maxValue/count)
	var typed, untyped []string
	var want, yamlItems strings.Builder
	for i := range count {
		name := fmt.Sprint("p", i)
		typed = append(typed, `{"spec":"`+padding+`",`+pod(name, 1)[1:])
		untyped = append(untyped, `{"spec":"`+padding+`",`+untypedPod(name, 1)[1:])
		fmt.Fprintf(&yamlItems, "  - metadata:\n      name: %s\n    spec: %s\n", name, padding)
		want.WriteString(name + " ")
	}
	last := event("MODIFIED", pod("last", 2))
	for format, text := range map[string]string{
		"JSON":         event("ADDED", page("", typed...)) + last,
		"untyped JSON": event("ADDED", page("", untyped...)) + last,
		"YAML":         "object:\n  apiVersion: v1\n  items:\n" + yamlItems.String() + "  kind: PodList\ntype: ADDED\n---\n" + toYAML(last),
	} {
		if got := entries(text); got != want.String()+"last" {
			t.Errorf("%s: got %.200q", format, got)
		}
	}
}

func TestADamagedPageKeepsItsOtherItems(t *testing.T) {
	first, second := event("ADDED", page("x", pod("a", 1), pod("b", 2))), event("ADDED", page("", pod("c", 3), pod("d", 4)))
	before := func(text, end string) string { return text[:strings.Index(text, end)] }
	for name, c := range map[string]struct{ text, want string }{
		"JSON, first page":  {before(first, `"b"`) + "\n" + second, "a c d damaged input.damaged n 1 line 1"},
		"JSON, last page":   {first + "\n" + before(second, `"d"`), "a b c damaged input.cut"},
		"JSON, no kind":     {first + "\n" + before(event("ADDED", page("", untypedPod("c", 3), "cut")), "cut"), "a b damaged input.damaged n 1 line 2 input.cut"},
		"JSON, one page":    {first, "a b damaged input.page"},
		"YAML, one item":    {strings.Replace(toYAML(first), "name: a", "name: [a", 1) + toYAML(second), "b c d damaged input.damaged n 6 line 4"},
		"YAML, first page":  {before(toYAML(first), "  kind: PodList") + toYAML(second), "a b c d damaged input.damaged n 1 line 10"},
		"YAML, last page":   {toYAML(first) + before(toYAML(second), `4"`), "a b c damaged input.cut"},
		"YAML, before type": {toYAML(first) + before(toYAML(second), "type:"), "a b c d damaged input.cut"},
	} {
		if got := entries(c.text); got != c.want {
			t.Errorf("%s: got %q, want %q", name, got, c.want)
		}
	}
}

func TestADumpWithLogsLoadsWhole(t *testing.T) {
	const logs = logsStart + "container c of pod shop/a ====\n---\nkind: Log\n{\"level\":\"info\"}\nno line break" + logsEnd + "container c of pod shop/a ====\n"
	const nodes = `{"apiVersion":"v1","items":null,"kind":"NodeList","metadata":{}}`
	first, second := page("", untypedPod("a", 1)), page("", untypedPod("b", 2))
	for format, text := range map[string]string{
		"JSON": indented(nodes) + indented(first) + logs + indented(second) + logs,
		"YAML": toYAML(nodes) + "---\n" + toYAML(first) + logs + "---\n" + toYAML(second) + logs,
	} {
		if got := entries(text); got != "a b" {
			t.Errorf("%s: got %q", format, got)
		}
	}
}

func TestAPagedWatchThatIsCutAnywhereSaysSo(t *testing.T) {
	for format, text := range formats(event("ADDED", page("x", pod("a", 1))), event("ADDED", page("", pod("b", 2), pod("c", 3)))) {
		for end := range len(text) {
			got := entries(text[:end])
			isSilent := got == "a" || got == "a b"
			if isSilent {
				t.Errorf("%s: got %q and no notice for:\n%s", format, got, text[:end])
			}
		}
	}
}
