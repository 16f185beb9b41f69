package apiserver

import (
	"encoding/json"
	"io"
	"strconv"
	"time"

	apierrors "k8s.io/apimachinery/pkg/api/errors"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
	"k8s.io/apimachinery/pkg/labels"
	"k8s.io/apimachinery/pkg/watch"
)

// Event is one change of an object.
type Event struct {
	Type   watch.EventType `json:"type"`
	Object *object         `json:"object"`

	due time.Time
}

// Events returns every change so far, oldest first.
func (s *Server) Events() []Event {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.events
}

// Hold makes watches withhold the new events of a kind until d has passed.
func (s *Server) Hold(kind string, d time.Duration) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.heldUntil[kind] = time.Now().Add(d)
}

func (r *Request) covers(o *object) bool {
	return o.GetKind() == r.Kind && (r.Namespace == "" || r.Namespace == o.GetNamespace())
}

// list answers a LIST or a WATCH.
func (s *Server) list(r *Request) (any, error) {
	query := r.URL.Query()
	selector, err := labels.Parse(query.Get("labelSelector"))
	if err != nil {
		return nil, apierrors.NewBadRequest(err.Error())
	}
	list := &unstructured.UnstructuredList{}
	list.SetGroupVersionKind(r.GroupVersion().WithKind(r.Kind + "List"))
	list.SetResourceVersion(strconv.Itoa(len(s.events) + 1))
	for _, o := range s.sorted() {
		if r.covers(o) && selector.Matches(labels.Set(o.GetLabels())) {
			list.Items = append(list.Items, *o)
		}
	}
	limit, _ := strconv.Atoi(query.Get("limit")) // 0 if absent
	switch {
	case r.Kind == "Event":
		return nil, unsupported("listing Events")
	case limit > 0 && limit < len(list.Items), query.Get("resourceVersionMatch") == "Exact":
		return nil, unsupported("paginated lists or lists of an exact resourceVersion")
	case !query.Has("watch"):
		return list, nil
	case !selector.Empty() || query.Get("sendInitialEvents") != "true":
		return nil, unsupported("a watch with a selector or without initial events")
	}
	var initial []Event
	for _, o := range list.Items {
		initial = append(initial, Event{Type: watch.Added, Object: &o})
	}
	end := emptyObject(r.GroupVersionKind)
	end.SetResourceVersion(list.GetResourceVersion())
	end.SetAnnotations(map[string]string{metav1.InitialEventsAnnotationKey: "true"})
	reader, writer := io.Pipe()
	go s.stream(r, writer, append(initial, Event{Type: watch.Bookmark, Object: end}), len(s.events))
	return reader, nil
}

// stream sends pending, and then the server's events from index next, until the client leaves.
func (s *Server) stream(r *Request, out io.WriteCloser, pending []Event, next int) {
	defer out.Close()
	for {
		for _, event := range pending {
			if event.Type != watch.Bookmark && !r.covers(event.Object) {
				continue
			}
			// The client reacts to each event before it gets the next, which makes runs repeatable.
			time.Sleep(max(time.Until(event.due), time.Microsecond))
			if json.NewEncoder(out).Encode(event) != nil {
				return
			}
		}
		s.mu.Lock()
		pending, next = s.events[next:], len(s.events)
		changed := s.changed
		s.mu.Unlock()
		if len(pending) == 0 {
			select {
			case <-changed:
			case <-r.Context().Done():
				return
			}
		}
	}
}
