package changes

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/schema"
	"k8s.io/apimachinery/pkg/util/managedfields"
	"k8s.io/utils/ptr"
)

// world sends a Tracker the events of writes, with managedFields from the API server's own field manager.
type world struct {
	*Tracker
	tb        testing.TB
	now       time.Time
	version   int
	managers  map[string]*managedfields.FieldManager
	file      bool     // events have no times, as in kubectl's output
	unwatched []string // kinds whose events are not sent
}

func newWorld(tb testing.TB) *world {
	return &world{Tracker: New(), tb: tb, managers: map[string]*managedfields.FieldManager{}, now: time.Date(2026, 3, 1, 12, 0, 0, 0, time.UTC)}
}

func (w *world) wait(d time.Duration) { w.now = w.now.Add(d) }

type thing struct {
	w *world
	*unstructured.Unstructured
}

// create makes an object of a kind, which is written as Kind or Kind.group.
func (w *world) create(manager, kind, name string, owner *thing) *thing {
	kind, group, _ := strings.Cut(kind, ".")
	o := &thing{w, &unstructured.Unstructured{Object: map[string]any{}}}
	o.SetGroupVersionKind(schema.GroupVersionKind{Group: group, Version: "v1", Kind: kind})
	o.write(TypeAdded, manager, func(u *unstructured.Unstructured) {
		u.SetName(name)
		u.SetNamespace("shop")
		u.SetCreationTimestamp(metav1.NewTime(w.now))
		u.Object["spec"] = map[string]any{"size": int64(1)}
		u.Object["metadata"].(map[string]any)["uid"] = fmt.Sprint("uid", w.version)
		if owner != nil {
			u.SetOwnerReferences([]metav1.OwnerReference{{APIVersion: owner.GetAPIVersion(), Kind: owner.GetKind(), Name: owner.GetName(), Controller: ptr.To(true)}})
		}
	})
	return o
}

// set writes pairs of a dotted path and a value. A nil value removes the field. The manager can be
// followed by a slash and a subresource.
func (o *thing) set(manager string, pairs ...any) {
	o.write(TypeModified, manager, func(u *unstructured.Unstructured) {
		for i := 0; i < len(pairs); i += 2 {
			path := strings.Split(pairs[i].(string), ".")
			var value any
			raw, _ := json.Marshal(pairs[i+1])
			if err := json.Unmarshal(raw, &value); err != nil || value == nil {
				unstructured.RemoveNestedField(u.Object, path...)
			} else if err := unstructured.SetNestedField(u.Object, value, path...); err != nil {
				o.w.tb.Fatal(err)
			}
			if path[0] == "spec" {
				u.SetGeneration(u.GetGeneration() + 1)
			}
		}
	})
}

// setUnowned sets a number and takes it from its owner, as the API server does for a scale to zero.
func (o *thing) setUnowned(parent, field string, value int64) {
	o.update("scaler", false, func(u *unstructured.Unstructured) { unstructured.RemoveNestedField(u.Object, parent, field) })
	if err := unstructured.SetNestedField(o.Object, value, parent, field); err != nil {
		o.w.tb.Fatal(err)
	}
	o.send(TypeModified)
}

func (o *thing) write(event, manager string, change func(*unstructured.Unstructured)) {
	o.update(manager, event == TypeAdded, change)
	o.send(event)
}

// update changes the object and its managedFields without an event.
func (o *thing) update(manager string, creation bool, change func(*unstructured.Unstructured)) {
	manager, subresource, _ := strings.Cut(manager, "/")
	next := o.DeepCopy()
	change(next)
	manage := o.w.fieldManager(o.GroupVersionKind(), subresource)
	live := o.DeepCopy()
	live.SetUID("x") // without one, the field manager takes the write for a creation
	if creation {
		live.SetUID("")
	}
	result, err := manage.Update(live, next, manager)
	if err != nil {
		o.w.tb.Fatal(err)
	}
	o.Unstructured = result.(*unstructured.Unstructured)
	entries := o.GetManagedFields()
	for i, e := range entries {
		if e.Time != nil && time.Since(e.Time.Time).Abs() < time.Hour { // the field manager reads the wall clock
			entries[i].Time = &metav1.Time{Time: o.w.now}
		}
	}
	o.SetManagedFields(entries)
}

// fieldManager returns the field manager of a kind. Making one is slow.
func (w *world) fieldManager(kind schema.GroupVersionKind, subresource string) *managedfields.FieldManager {
	key := kind.String() + subresource
	if w.managers[key] == nil {
		manager, err := managedfields.NewDefaultCRDFieldManager(managedfields.NewDeducedTypeConverter(), converter{}, converter{}, converter{}, kind, kind.GroupVersion(), subresource, nil)
		if err != nil {
			w.tb.Fatal(err)
		}
		w.managers[key] = manager
	}
	return w.managers[key]
}

func (o *thing) send(event string) {
	if slices.Contains(o.w.unwatched, o.GetKind()) {
		return
	}
	o.w.version++
	o.SetResourceVersion(fmt.Sprint(o.w.version))
	raw, _ := o.MarshalJSON()
	at := o.w.now
	if o.w.file {
		at = time.Time{}
	}
	o.w.Add(Event{Type: event, At: at, Object: parse(o.w.tb, string(raw))})
}

func parse(tb testing.TB, raw string) Object {
	tb.Helper()
	o, err := ParseObject([]byte(raw), Type{APIVersion: "example.com/v1", Kind: "Widget"})
	if err != nil {
		tb.Fatal(err)
	}
	return o
}

// converter is a scheme with one version.
type converter struct{ runtime.ObjectConvertor }

func (converter) ConvertToVersion(in runtime.Object, _ runtime.GroupVersioner) (runtime.Object, error) {
	return in, nil
}
func (converter) Default(runtime.Object) {}
func (converter) New(kind schema.GroupVersionKind) (runtime.Object, error) {
	u := &unstructured.Unstructured{}
	u.SetGroupVersionKind(kind)
	return u, nil
}

// verdict returns one line for each finding, with the exemption that lowered it. Without findings, it names the
// exemptions that set something aside.
func (w *world) verdict() string {
	var lines []string
	s := w.Summary(0)
	for _, f := range s.Findings {
		lines = append(lines, strings.TrimSpace(fmt.Sprintf("%s %s/%s %s %q %s", f.Severity, f.Kind, f.Variant, strings.Join(f.Paths, ","), f.Writers, f.Exemption)))
		w.checkWords(f)
	}
	if lines == nil {
		for _, a := range s.SetAside {
			lines = append(lines, "aside "+a.Exemption)
		}
	}
	return strings.Join(lines, "\n")
}

var unworded = regexp.MustCompile(`changes\.[a-z]|\{[a-z]+}`)

func (w *world) checkWords(f Finding) {
	for _, lang := range []string{"en", "zh"} {
		if all := fmt.Sprintf("%+v", Words{Lang: lang}.Explain(f, time.Time{})); unworded.MatchString(all) {
			w.tb.Errorf("a message is missing or incomplete in %s: %s", lang, all)
		}
	}
}

// forgetAll drops all histories, as the limit on memory does.
func (w *world) forgetAll() { w.store.Expire(w.now.Add(time.Hour)) }

// ruleCase is a story and the findings that it must give.
type ruleCase struct {
	name, want string
	story      func(w *world, widget *thing)
}

func checkRule(t *testing.T, cases []ruleCase) { check(t, (*world).verdict, cases) }

func check(t *testing.T, describe func(*world) string, cases []ruleCase) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			w := newWorld(t)
			w.file = strings.HasSuffix(c.name, "in a file")
			c.story(w, w.create("user", "Widget.example.com", "a", nil))
			if got := describe(w); got != c.want {
				t.Errorf("%q: got %q, want %q", c.name, got, c.want)
			}
		})
	}
}

// every calls step n times, with a pause before each call.
func (w *world) every(pause time.Duration, n int, step func(i int)) {
	for i := range n {
		w.wait(pause)
		step(i)
	}
}
