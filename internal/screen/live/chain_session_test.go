package live

import (
	"cmp"
	"encoding/json"
	"fmt"
	"net/url"
	"path"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/diagram"
	"github.com/informerscope/informerscope/internal/kube/health"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

const deploymentChain = "apps/v1/deployments,apps/v1/replicasets,pods"

const chainInfo = `{"source":"cluster","start":{"resource":"pods"},"resources":[
	{"version":"v1","resource":"pods","kind":"Pod","namespaced":true},
	{"version":"v1","resource":"nodes","kind":"Node"},
	{"version":"v1","resource":"namespaces","kind":"Namespace"},
	{"version":"v1","resource":"configmaps","kind":"ConfigMap","namespaced":true},
	{"group":"apps","version":"v1","resource":"deployments","kind":"Deployment","namespaced":true},
	{"group":"apps","version":"v1","resource":"replicasets","kind":"ReplicaSet","namespaced":true},
	{"group":"apps","version":"v1","resource":"statefulsets","kind":"StatefulSet","namespaced":true},
	{"group":"batch","version":"v1","resource":"jobs","kind":"Job","namespaced":true},
	{"group":"batch","version":"v1","resource":"cronjobs","kind":"CronJob","namespaced":true},
	{"group":"example.com","version":"v1","resource":"fleets","kind":"Fleet"}]`

// item is an object of any kind, in the namespace shop unless its kind has none.
type item struct {
	resource, name, owner, controller, node string
	namespace                               string // "" is shop
	health.Status
	rv int
}

func (o item) isClusterWide() bool { return o.resource == "nodes" || o.resource == "fleets" }

func (o item) isSameAs(other item) bool {
	return o.resource == other.resource && o.name == other.name && o.namespace == other.namespace
}

func (o item) summary() string {
	namespace := cmp.Or(o.namespace, "shop")
	if o.isClusterWide() {
		namespace = ""
	}
	state, _ := json.Marshal(o.Status)
	return fmt.Sprintf(`{"metadata":{"namespace":%q,"name":%q,"uid":"u","resourceVersion":"%d"},"spec":{"nodeName":%q},"owner":%q,"controller":%q,"deleting":%t,"health":%s}`,
		namespace, o.name, o.rv, o.node, o.owner, o.controller, o.State == health.Deleting, state)
}

func replicated(have, wanted int, revision string) health.Status {
	s := health.Status{State: health.NotReady, Counts: health.Replicas, Have: have, Wanted: wanted, Updated: wanted, Revision: revision}
	if have == wanted {
		s.State = health.Ready
	}
	return s
}

var (
	ready    = health.Status{State: health.Ready}
	pending  = health.Status{State: health.NotReady, Reason: "ContainerCreating"}
	crashing = health.Status{State: health.Failing, Reason: "CrashLoopBackOff"}
)

func deployment(name string, s health.Status) item {
	return item{resource: "deployments", name: name, Status: s}
}

func replicaSet(name string, s health.Status) item {
	return item{resource: "replicasets", name: name, owner: "Deployment/" + name[:strings.LastIndexByte(name, '-')], Status: s}
}

func pod(name string, s health.Status) item {
	return item{resource: "pods", name: name, owner: "ReplicaSet/" + name[:strings.LastIndexByte(name, '-')], node: "node-2", Status: s}
}

// workload returns a ready Deployment with its ReplicaSet and its Pods.
func workload(name string, pods int) []item {
	all := []item{deployment(name, replicated(pods, pods, "1")), replicaSet(name+"-66d47686b4", replicated(pods, pods, "1"))}
	for i := range pods {
		all = append(all, pod(fmt.Sprintf("%s-66d47686b4-b%04d", name, i), ready))
	}
	return all
}

// shop is a session with a scripted server of several kinds.
type shop struct {
	session
	items   []item
	refused map[string]string       // the cause, by resource
	watches map[string]effect.Watch // by resource
	opened  []effect.Watch
	sockets bool // WebSockets are blocked
}

func (s *shop) connect(tb testing.TB, link Link) *shop {
	s.watches, s.server = map[string]effect.Watch{}, s.serve
	for i := range s.items {
		s.rv++
		s.items[i].rv = s.rv
	}
	link.Resource = cmp.Or(link.Resource, deploymentChain)
	s.session.connect(tb, link)
	s.elapse(settleTime)
	return s
}

func (s *shop) summaries(resource string) (all []string) {
	for _, o := range s.items {
		if o.resource == resource {
			all = append(all, o.summary())
		}
	}
	return all
}

func (s *shop) serve(e Effect) bool {
	switch e := e.(type) {
	case effect.Get:
		s.requests = append(s.requests, e.URL)
		code, body := s.get(e)
		s.send(effect.Got{Run: e.Run, Gen: e.Gen, What: e.What, Code: code, Body: []byte(body)})
	case effect.Watch:
		s.openWatch(e)
	default:
		return false
	}
	return true
}

func (s *shop) get(e effect.Get) (code int, body string) {
	u, _ := url.Parse(e.URL)
	resource := path.Base(u.Path)
	all := s.summaries(resource)
	switch {
	case e.What == "info":
		return 200, chainInfo + s.info + "}"
	case s.refused[resource] != "":
		return 403, fmt.Sprintf(`{"kind":"Status","message":"no","details":{"causes":[{"reason":%q}]}}`, s.refused[resource])
	case e.What == "namespaces":
		return 200, `{"kind":"NamespaceList","items":[{"metadata":{"name":"shop"}}]}`
	case resource == "namespaces":
		return 200, fmt.Sprintf(`{"count":%d}`, strings.Count(u.Query().Get("fieldSelector")+".", "=shop."))
	case e.What == "count", e.What == "probe":
		return 200, fmt.Sprintf(`{"count":%d}`, len(all))
	case e.What == "list":
		return 200, fmt.Sprintf(`{"kind":"List","metadata":{"resourceVersion":"%d"},"items":[%s]}`, s.rv, strings.Join(all, ","))
	}
	return 200, `{"metadata":{"resourceVersion":"1"}}`
}

func (s *shop) openWatch(w effect.Watch) {
	if s.sockets && !w.Chunked {
		s.send(WatchClosed{w.Run, w.Gen, "refused"})
		return
	}
	u, _ := url.Parse(w.URL)
	resource := path.Base(u.Path)
	s.watches[resource], s.opened = w, append(s.opened, w)
	s.send(WatchOpened{w.Run, w.Gen})
	if !w.Initial {
		return
	}
	for _, summary := range s.summaries(resource) {
		s.send(WatchFrame{w.Run, w.Gen, []byte(`{"type":"ADDED","object":` + summary + `}`)})
	}
	end := fmt.Sprintf(`{"type":"BOOKMARK","object":{"metadata":{"resourceVersion":"%d","annotations":{"k8s.io/initial-events-end":"true"}}}}`, s.rv)
	s.send(WatchFrame{w.Run, w.Gen, []byte(end)})
}

func (s *shop) tell(kind string, o item) {
	s.rv++
	o.rv = s.rv
	s.items = slices.DeleteFunc(s.items, o.isSameAs)
	if kind != "DELETED" {
		s.items = append(s.items, o)
	}
	changed := "status"
	if o.State == health.Deleting {
		changed = "metadata.deletionTimestamp"
	}
	if w, isWatched := s.watches[o.resource]; isWatched {
		s.send(WatchFrame{w.Run, w.Gen, fmt.Appendf(nil, `{"type":%q,"object":%s,"changed":[%q]}`, kind, o.summary(), changed)})
	}
}

// put adds or changes objects.
func (s *shop) put(all ...item) {
	for _, o := range all {
		kind := "ADDED"
		if slices.ContainsFunc(s.items, o.isSameAs) {
			kind = "MODIFIED"
		}
		s.tell(kind, o)
	}
}

// token returns the graph's name of an object.
func (s *shop) token(o item) string {
	key := "shop/" + o.name
	if o.isClusterWide() {
		key = o.name
	}
	for _, n := range s.log.Informers {
		if n.Kind.Plural == o.resource {
			return n.Prefix() + key
		}
	}
	return key
}

func (s *shop) shapes() []draw.Shape { return s.Frame(usualW, usualH).Shapes }

// drawn is what a reader sees of a cached object.
type drawn struct {
	ink                      draw.Ink
	isSolid, isDashed, isRed bool
}

// drawnAs reads the first square token of an object from a frame.
func drawnAs(shapes []draw.Shape, token string) (d drawn, found bool) {
	for i := range shapes {
		s := &shapes[i]
		switch {
		case s.Key != token && found:
			return d, true
		case s.Key != token:
		case found:
			d.isRed = d.isRed || s.Fill == draw.Err
		case diagram.IsBody(s) && s.R < s.H/2:
			found, d.isSolid, d.isDashed = true, s.Fill != draw.Plate, s.Dash != [2]float64{}
			if d.ink = s.Fill; !d.isSolid {
				d.ink = s.Stroke
			}
		}
	}
	return d, found
}

func (s *shop) look(o item) drawn {
	s.tb.Helper()
	d, found := drawnAs(s.shapes(), s.token(o))
	if !found {
		s.tb.Errorf("%s is not drawn", o.name)
	}
	return d
}

// wantStates checks that a frame draws each watched object in its state, and no other object in red.
func (s *shop) wantStates(when string, shapes []draw.Shape) {
	s.tb.Helper()
	for _, o := range s.items {
		if _, isWatched := s.watches[o.resource]; !isWatched || o.Counts != "" && o.Wanted+o.Have == 0 {
			continue
		}
		d, found := drawnAs(shapes, s.token(o))
		if !found || d.isSolid != (o.State == health.Ready) || d.isRed != (o.State == health.Failing) {
			s.tb.Errorf("%s: %s is %q, and is drawn (%t) as %+v", when, o.name, o.State, found, d)
		}
	}
}

func (s *shop) wantWords(want string) {
	s.tb.Helper()
	if got := wordsOf(s.shapes()); !strings.Contains(got, want) {
		s.tb.Errorf("the graph says %q, want %q", got, want)
	}
}

// settle waits until the graph shows the present, but still has the notes of what has just happened.
func (s *shop) settle() { s.elapse(5 * time.Second) }
