package changes

import (
	"fmt"
	"strings"
	"testing"
	"time"
)

// repeat sends versions of one object in turn. Each is the end of its metadata and its content, and stays for a time.
func (w *world) repeat(versions []string, times ...time.Duration) {
	for i := range 8 * len(versions) {
		raw := fmt.Sprintf(`{"metadata":{"name":"b","resourceVersion":"%d"%s}`, i, versions[i%len(versions)])
		w.Add(Event{Type: TypeModified, At: w.now, Object: parse(w.tb, raw)})
		w.wait(times[i%len(times)])
	}
}

// managed returns a version for repeat. Each entry is a manager, its operation and its fields.
func managed(content string, entries ...string) string {
	for i, e := range entries {
		parts := strings.Fields(e)
		entries[i] = fmt.Sprintf(`{"manager":%q,"operation":%q,"fieldsV1":%s}`, parts[0], parts[1], parts[2])
	}
	return `,"managedFields":[` + strings.Join(entries, ",") + `]},` + content
}

func TestAdviceFitsHowEachSideWrites(t *testing.T) {
	const list, other = ` {"f:rules":{}}`, ` {"f:other":{}}`
	for want, undone := range map[string]string{
		"Make op stop applying the field":         managed(`"rules":[1]`, "op Apply"+list),
		"Make op keep what others have added":     managed(`"rules":[1]`, "op Update"+list),
		"Kubernetes manages this field":           managed(`"rules":[1]`, "kubelet Update"+list),
		"from the manifest that op applies":       managed(`"rules":[3,4]`, "op Apply"+list),
		"two different manifests share one field": managed(`"other":null`, "bystander Apply"+other),
	} {
		w := newWorld(t)
		w.repeat([]string{managed(`"rules":[1,2]`, "adder Update"+list, "bystander Apply"+other), undone}, 20*ms, second)
		f := w.Findings()[0]
		w.checkWords(f)
		if got := (Words{}).Explain(f, time.Time{}).Advice; !strings.Contains(got, want) || strings.Contains(got, "use server-side apply") {
			t.Errorf("got %q, want %q", got, want)
		}
	}
}

func TestSettingAndRemovingIsAFightInAnyShape(t *testing.T) {
	const host = `op Update {"f:spec":{"f:n":{}},"f:status":{"f:n":{}}}`
	for shape, c := range map[string]struct{ with, without, owned string }{
		"a field":        {`1`, `null`, `{}`},
		"a map's key":    {`{"a":1,"b":2}`, `{"a":1}`, `{"f:b":{}}`},
		"a named entry":  {`[{"name":"a"},{"name":"b"}]`, `[{"name":"a"}]`, `{"k:{\"name\":\"b\"}":{}}`},
		"a set's entry":  {`["a","b"]`, `["a"]`, `{"v:\"b\"":{}}`},
		"the only entry": {`["b"]`, `null`, `{}`},
	} {
		for _, where := range [][2]string{{"spec", "guest"}, {"status", "guest"}, {"spec", "kube-controller-manager"}} {
			part, writer := where[0], where[1]
			content := func(value string) string { return fmt.Sprintf(`%q:{"x":%s}`, part, value) }
			guest := fmt.Sprintf(`%s Update {"f:%s":{"f:x":%s}}`, writer, part, c.owned)
			w := newWorld(t)
			w.repeat([]string{managed(content(c.with), host, guest), managed(content(c.without), host)}, 5*second, second)
			if got := w.verdict(); !strings.HasPrefix(got, "warning fight/removal "+part+".x") || strings.Contains(got, "\n") {
				t.Errorf("%s in %v: %s", shape, where, got)
			}
		}
	}
}

func TestFightsWithoutManagedFields(t *testing.T) {
	for name, c := range map[string]struct {
		content, values string
		times           []time.Duration
		warns           bool
	}{
		"a reverted scale":       {`"spec":{"replicas":%s}`, "2 5", []time.Duration{time.Minute, second}, true},
		"a scale in two steps":   {`"spec":{"replicas":%s}`, "2 4 6 2 5", []time.Duration{15 * second, 15 * second, second, 15 * second, second}, true},
		"a restored key":         {`"data":{"a":%s}`, "1 null", []time.Duration{time.Minute, 20 * ms}, true},
		"two values":             {`"data":{"a":%s}`, "1 2", []time.Duration{3 * second}, true},
		"an autoscaler":          {`"spec":{"replicas":%s}`, "2 3", []time.Duration{15 * second}, false},
		"a lock":                 {`"data":{"a":%s}`, "1 null", []time.Duration{3 * second, 20 * second}, false},
		"periodic work":          {`"data":{"busy":%s}`, "true false", []time.Duration{second, 2 * time.Minute}, false},
		"a gauge":                {`"data":{"a":%s}`, "0 3 0 5 0 2", []time.Duration{3 * second}, false},
		"a burst":                {`"spec":{"a":%s}`, "1 2", []time.Duration{20 * ms}, false},
		"the readiness of a Pod": {`"apiVersion":"v1","kind":"Pod","status":{"ready":%s}`, "true false", []time.Duration{5 * second}, false},
	} {
		var versions []string
		for value := range strings.FieldsSeq(c.values) {
			versions = append(versions, "},"+fmt.Sprintf(c.content, value))
		}
		w := newWorld(t)
		w.repeat(versions, c.times...)
		if got := w.verdict(); strings.HasPrefix(got, "warning fight/unnamed") != c.warns || strings.Contains(got, "warning hot-loop") {
			t.Errorf("%s: %s", name, got)
		}
	}
}
