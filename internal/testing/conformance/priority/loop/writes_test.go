//go:build cluster

package loop

import (
	"context"
	"flag"
	"fmt"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	corev1 "k8s.io/api/core/v1"
	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/util/json"
	"k8s.io/apimachinery/pkg/watch"
	"k8s.io/client-go/kubernetes"
	"k8s.io/client-go/rest"
	"sigs.k8s.io/controller-runtime/pkg/client"
	"sigs.k8s.io/controller-runtime/pkg/controller/controllerutil"

	"github.com/informerscope/informerscope/core/controlloop/apiserver"
	"github.com/informerscope/informerscope/internal/kube/labelselector"
)

var sequencesFlag = flag.Uint64("sequences", 24, "number of random write sequences")

const writesPerSequence = 60

// Every selector matches an object whose only label is app=x.
var selectors = []labelselector.Selector{nil, labelselector.Equal("app", "x")}

// The same random writes go to the simulated server and, through controller-runtime's client, to
// kube-apiserver. The responses and the watch events must be equal.
func TestWritesMatchKubeAPIServer(t *testing.T) {
	config, code := startCluster(t).AdminConfig(), 0
	config.WarningHandlerWithContext = rest.NoWarnings{}
	config.Wrap(func(next http.RoundTripper) http.RoundTripper {
		return roundTripper(func(r *http.Request) (*http.Response, error) {
			response, err := next.RoundTrip(r)
			if err == nil && r.Method != http.MethodGet {
				code = response.StatusCode
			}
			return response, err
		})
	})
	c := must(client.NewWithWatch(config, client.Options{}))
	t.Run("watch cache", func(t *testing.T) { checkWatchCache(t, must(kubernetes.NewForConfig(config))) })
	kinds, seen := slices.Sorted(maps.Keys(testKinds)), map[string]int{}
	for seed := *seedFlag; seed < *seedFlag+*sequencesFlag; seed++ {
		kind := kinds[seed%uint64(len(kinds))]
		t.Run(fmt.Sprintf("seed=%d/%s", seed, kind), func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
			defer cancel()
			s := sequence{
				t: t, ctx: ctx, client: c, code: &code, seen: seen, Rand: rand.New(rand.NewPCG(seed, 0)),
				kind: kind, namespace: fmt.Sprint("seed-", seed), ourIDs: numbering{}, theirIDs: numbering{},
			}
			s.run()
		})
	}
	t.Log(seen)
	for _, outcome := range []string{"200", "201", "no-op", "404NotFound", "409Conflict", "409AlreadyExists", "422Invalid", "MODIFIED as ADDED", "MODIFIED as DELETED"} {
		if seen[outcome] == 0 && *sequencesFlag >= 24 {
			t.Errorf("no write had the outcome %q", outcome)
		}
	}
}

// version is one version of an object on both servers.
type version struct {
	ours   *apiserver.Object
	theirs *object
}

type sequence struct {
	*rand.Rand
	t               *testing.T
	ctx             context.Context
	client          client.WithWatch
	code            *int // of kube-apiserver's latest response to a write
	kind, namespace string

	server           apiserver.Server
	versions         []version
	events           []apiserver.Event
	ourIDs, theirIDs numbering
	log              []string
	seen             map[string]int
}

func (s *sequence) run() {
	check(s.client.Create(s.ctx, &corev1.Namespace{ObjectMeta: metav1.ObjectMeta{Name: s.namespace}}))
	list := newList(s.kind)
	check(s.client.List(s.ctx, list, client.InNamespace(s.namespace)))
	var watches []watch.Interface
	for _, selector := range selectors {
		w := must(s.client.Watch(s.ctx, newList(s.kind), &client.ListOptions{
			Namespace: s.namespace, LabelSelector: must(labels.Parse(selector.String())),
			Raw: &metav1.ListOptions{ResourceVersion: list.GetResourceVersion()},
		}))
		defer w.Stop()
		watches = append(watches, w)
	}
	s.create(s.fresh("a"))
	for range writesPerSequence {
		s.write()
	}
	// Every watch ends with this event, so a surplus event is seen without a timeout.
	last := s.fresh("last")
	last.set("metadata.labels.app", "x")
	s.create(last)

	for i, w := range watches {
		selector := selectors[i]
		for _, written := range s.events {
			ours, ok := written.Filter(selector)
			if !ok {
				continue
			}
			theirs := <-w.ResultChan()
			u, ok := theirs.Object.(*object)
			if !ok {
				s.t.Fatalf("the watch ended with %v", theirs)
			}
			s.equal("watch "+selector.String(), string(ours.Type)+s.ourIDs.describe(ours.Object), string(theirs.Type)+s.describe(u))
			s.seen[string(written.Type+" as "+ours.Type)]++
		}
	}
}

func (s *sequence) fresh(name string) version {
	k := testKinds[s.kind]
	v := version{&apiserver.Object{Kind: s.kind, Namespace: s.namespace, Name: name}, newObject(s.kind)}
	maps.Copy(v.theirs.Object, fromJSON(k.body).(map[string]any))
	v.theirs.SetNamespace(s.namespace)
	v.theirs.SetName(name)
	if name == "" && s.IntN(4) > 0 {
		v.ours.GenerateName = "g-"
		v.theirs.SetGenerateName("g-")
	}
	v.set(k.fields[0].path, k.fields[0].values[0])
	return v
}

func (v *version) set(path, value string) {
	v.ours = v.ours.With(path, value)
	if strings.HasPrefix(path, "metadata.") {
		setField(v.theirs, path, value)
	} else {
		setField(v.theirs, path, fromJSON(value))
	}
}

// edited returns a copy of v with up to three random changes.
func (s *sequence) edited(v version) version {
	v = version{new(*v.ours), v.theirs.DeepCopy()}
	for range s.IntN(4) {
		path := "metadata." + pick(s.Rand, "labels.app", "labels.app", "labels.tier", "annotations.example.com/note")
		finalizer := pick(s.Rand, "example.com/f", "example.com/f", "example.com/g")
		field := pick(s.Rand, testKinds[s.kind].fields...)
		switch s.IntN(11) {
		case 0, 1, 2:
			v.set(field.path, field.values[s.IntN(2)])
		case 3, 4:
			v.set(path, pick(s.Rand, "x", "y"))
		case 5:
			if strings.HasPrefix(field.path, "data.") {
				path = pick(s.Rand, path, field.path)
			}
			v.ours = v.ours.Without(path)
			removeField(v.theirs, path)
		case 6, 7:
			v.ours = v.ours.WithFinalizer(finalizer)
			controllerutil.AddFinalizer(v.theirs, finalizer)
		case 8, 9:
			v.ours = v.ours.WithoutFinalizer(finalizer)
			v.theirs.SetFinalizers(v.ours.Finalizers)
		case 10:
			name := pick(s.Rand, "p", "q")
			v.ours = v.ours.WithOwner(&apiserver.Object{Kind: "Widget", Name: name, UID: pick(s.Rand, name, name, name, "")}, s.IntN(3) > 0)
			v.theirs.SetOwnerReferences(ownerReferences(v.ours.Owners))
		}
	}
	return v
}

func (s *sequence) create(v version) {
	s.compare("create", v, s.server.Create(v.ours), s.client.Create(s.ctx, v.theirs))
}

func (s *sequence) write() {
	// Most writes start from the latest response, and the rest from an older one.
	base := s.versions[max(0, len(s.versions)-1-pick(s.Rand, 0, 0, 0, 0, 1, s.IntN(10)))]
	v, lock := s.edited(base), s.IntN(3) == 0
	patch := client.MergeFrom(base.theirs)
	if lock {
		patch = client.MergeFromWithOptions(base.theirs, client.MergeFromWithOptimisticLock{})
	}
	verb := pick(s.Rand, "create", "update", "update", "update", "update status", "patch", "patch", "patch status", "delete")
	if s.server.Get(s.kind, v.ours.Key()) == nil {
		verb = pick(s.Rand, verb, "create")
	}
	if strings.HasPrefix(verb, "update") && s.IntN(6) == 0 {
		v.ours.RV = 0
		v.theirs.SetResourceVersion("")
	}
	if strings.HasPrefix(verb, "update") && s.IntN(10) == 0 {
		v = s.edited(s.fresh(pick(s.Rand, "a", "b")))
	}
	switch verb {
	case "create":
		if s.IntN(10) > 0 {
			v = s.edited(s.fresh(pick(s.Rand, "a", "a", "b", "")))
		}
		s.create(v)
	case "update":
		s.compare(verb, v, s.server.Update(v.ours), s.client.Update(s.ctx, v.theirs))
	case "update status":
		s.compare(verb, v, s.server.UpdateStatus(v.ours), s.client.Status().Update(s.ctx, v.theirs))
	case "patch":
		verb += " " + string(must(patch.Data(v.theirs)))
		s.compare(verb, v, s.server.Patch(base.ours, v.ours, lock), s.client.Patch(s.ctx, v.theirs, patch))
	case "patch status":
		verb += " " + string(must(patch.Data(v.theirs)))
		s.compare(verb, v, s.server.PatchStatus(base.ours, v.ours, lock), s.client.Status().Patch(s.ctx, v.theirs, patch))
	case "delete":
		s.compare(verb, v, s.server.Delete(s.kind, v.ours.Key()), s.client.Delete(s.ctx, v.theirs))
	}
}

func (s *sequence) compare(verb string, sent version, r apiserver.Response, err error) {
	s.log = append(s.log, fmt.Sprintf("%s %v\n\t%d %v; kube-apiserver's error: %v", verb, sent.ours, r.Code, r.Object, err))
	outcome := fmt.Sprint(r.Code, r.Reason)
	s.equal("status", outcome, fmt.Sprint(*s.code, apierrors.ReasonForError(err)))
	if r.NoOp() {
		outcome = "no-op"
	}
	s.seen[outcome]++
	s.events = append(s.events, r.Events...)
	if !r.OK() {
		return
	}
	if verb == "delete" {
		// The client discards the response to a delete.
		err := s.client.Get(s.ctx, client.ObjectKeyFromObject(sent.theirs), sent.theirs)
		s.equal("removed", fmt.Sprint(s.server.Get(s.kind, sent.ours.Key()) == nil), fmt.Sprint(apierrors.IsNotFound(err)))
		if err != nil {
			return
		}
	}
	s.equal("response", s.ourIDs.describe(r.Object), s.describe(sent.theirs))
	// Field ownership is not simulated, and sending an outdated copy back would count as a change.
	sent.theirs.SetManagedFields(nil)
	s.versions = append(s.versions, version{r.Object, sent.theirs})
}

func (s *sequence) equal(what, ours, theirs string) {
	if ours != theirs {
		s.t.Fatalf("%s\n%s differs\nsimulated:      %s\nkube-apiserver: %s", strings.Join(s.log, "\n"), what, ours, theirs)
	}
}

// describe leaves out the fields that only kube-apiserver sets, such as defaults.
func (s *sequence) describe(u *object) string {
	o := metadataOf(u)
	for _, f := range testKinds[s.kind].fields {
		if value, ok, _ := unstructured.NestedFieldNoCopy(u.Object, splitPath(f.path)...); ok && value != int64(0) {
			o = o.With(f.path, string(must(json.Marshal(value))))
		}
	}
	return s.theirIDs.describe(o)
}

// numbering numbers resource versions, UIDs and generated names in order of first appearance.
type numbering map[any]int64

func (n numbering) of(id any) int64 {
	if n[id] == 0 {
		n[id] = int64(len(n) + 1)
	}
	return n[id]
}

func (n numbering) describe(o *apiserver.Object) string {
	c := *o
	c.RV, c.UID = n.of(o.RV), fmt.Sprint(n.of(o.UID))
	if o.GenerateName != "" && strings.HasPrefix(o.Name, o.GenerateName) {
		c.Name = fmt.Sprint(o.GenerateName, n.of(o.Name))
	}
	return fmt.Sprintf("%+v", c)
}
