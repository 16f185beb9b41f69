//go:build versions

package informer

import (
	"context"
	"slices"
	"strconv"
	"strings"
	"syscall"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/watch"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/objectfields"
	"github.com/informerscope/informerscope/core/trace"
)

type pod struct {
	metav1.PartialObjectMetadata
	fields *cluster.Object
}

type podList struct {
	metav1.PartialObjectMetadataList
	Items []pod
}

func fieldsOf(o any) *cluster.Object {
	if p, ok := o.(*pod); ok {
		return p.fields
	}
	return &cluster.Object{Namespace: o.(metav1.Object).GetNamespace()} // a lister's query
}

// server is a ListerWatcher whose responses and events come from the driver.
type server struct {
	ctx       context.Context
	responses chan response
	events    chan watch.Event // of the latest watch
}

type response struct {
	list runtime.Object
	err  error
}

func (s *server) await() response {
	select {
	case r := <-s.responses:
		return r
	case <-s.ctx.Done():
		return response{err: s.ctx.Err()}
	}
}

func (s *server) List(metav1.ListOptions) (runtime.Object, error) {
	r := s.await()
	return r.list, r.err
}

func (s *server) Watch(metav1.ListOptions) (watch.Interface, error) {
	if err := s.await().err; err != nil {
		return nil, err
	}
	s.events = make(chan watch.Event)
	return watch.NewProxyWatcher(s.events), nil
}

// podAt returns the newest version of an object that the API server had stored at a resourceVersion.
func (d *driver) podAt(key trace.ID, rv int64) *pod {
	p := &pod{fields: &cluster.Object{}}
	for _, e := range d.s.Recorder().Since(1) {
		if e.Op == trace.ServerPut && e.Key == key && e.RV() <= rv {
			o := objectfields.FromTrace(d.s.Recorder().Object(e.Val))
			p.fields = o
			p.ObjectMeta = metav1.ObjectMeta{Namespace: o.Namespace, Name: o.Name, ResourceVersion: o.RV, Labels: objectfields.Labels(o)}
		}
	}
	return p
}

func (d *driver) listResponse() response {
	e := d.event(trace.ReflListed)
	if err := d.fault(e); err != nil {
		return response{err: err}
	}
	list := &podList{}
	if e.Op == trace.None {
		list.Continue = "next"
	}
	var refs []trace.Ref
	if d.has(trace.ReflPage) {
		e = d.event(trace.ReflPage)
		refs = d.s.Recorder().Refs(&e)
	} else {
		for _, item := range d.s.Server.Objects.Items {
			refs = append(refs, trace.Ref{Key: item.Key})
		}
		slices.SortFunc(refs, func(a, b trace.Ref) int { return strings.Compare(d.s.Text(a.Key), d.s.Text(b.Key)) })
	}
	list.ResourceVersion = d.s.Text(e.Val)
	for _, ref := range refs {
		list.Items = append(list.Items, *d.podAt(ref.Key, trace.Number(list.ResourceVersion)))
	}
	return response{list: list}
}

func (d *driver) watchEvent() watch.Event {
	e := d.event(trace.ReflEvent)
	if e.Type() == trace.WatchError {
		return watch.Event{Type: watch.Error, Object: d.status(e)}
	}
	p := d.podAt(max(e.Key, d.event(trace.FIFORefuse).Key), e.RV())
	p.ResourceVersion = strconv.FormatInt(e.RV(), 10)
	p.fields.RV = p.ResourceVersion
	if e.Case() == trace.CaseEnd {
		p.Annotations = map[string]string{metav1.InitialEventsAnnotationKey: "true"}
	}
	return watch.Event{Type: watch.EventType(trace.WatchNames[e.Type()]), Object: p}
}

func (d *driver) status(e trace.Event) *metav1.Status {
	status := &metav1.Status{Status: metav1.StatusFailure, Code: int32(e.Code()), Message: d.s.Text(e.Val)}
	if e.Code() == cluster.CodeExpired {
		status.Reason = metav1.StatusReasonExpired
	}
	if e.Code() == cluster.CodeTimeout {
		status.Details = &metav1.StatusDetails{Causes: []metav1.StatusCause{{Type: metav1.CauseTypeResourceVersionTooLarge}}}
	}
	return status
}

func (d *driver) fault(e trace.Event) error {
	switch e.Code() {
	case 0:
		return nil
	case cluster.Refused:
		return syscall.ECONNREFUSED
	}
	return apierrors.FromObject(d.status(e))
}
