package clusterreader

import (
	"cmp"
	"net/url"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/fields"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/blocking"
	"github.com/informerscope/informerscope/server/gate"
)

var events = gate.Resource{Version: "v1", Resource: "events", Kind: "Event", Namespaced: true}

// Events implements blocking.Source. The Events of a cluster-scoped object are in the default namespace.
//
// A healthy object needs only its own Events. For a second object, one request gets all those of its namespace,
// if they fit in a page.
func (r *Reader) Events(about blocking.Object, each func(blocking.Object)) {
	if _, served := r.Resolve(events.Resource); !served && r.noteUnserved(events.Group, events.Kind) {
		return
	}
	namespace := cmp.Or(about.Ref.Namespace, metav1.NamespaceDefault)
	all := listKey(events, namespace, nil)
	r.eventQueries[namespace]++
	if r.eventQueries[namespace] == 2 && r.lists[all] == nil {
		l := &listing{}
		if next, err := r.listPage(events, namespace, url.Values{}, wholeObjects, l.Add); err == nil && next == "" {
			r.lists[all] = l
		}
	}
	if r.lists[all] != nil {
		r.lists[all].Events(about, each)
		return
	}
	selector := "involvedObject.uid=" + fields.EscapeValue(about.EventUID())
	if about.Ref.Kind == "Node" { // the kubelet does not give its UID
		selector = "involvedObject.kind=Node,involvedObject.name=" + fields.EscapeValue(about.Ref.Name)
	}
	r.list(events, namespace, url.Values{"fieldSelector": {selector}}, wholeObjects, each)
}
