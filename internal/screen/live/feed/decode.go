package feed

import (
	"encoding/json"
	"errors"
	"fmt"
	"net/url"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/machine"
	"github.com/informerscope/informerscope/core/trace"
)

// maxBody bounds what is kept of one object for the inspector, in bytes.
const maxBody = 64 << 10

// Resource is what to watch: the pods of every namespace when only Name is set.
type Resource struct {
	Group, Version, Name string
	Namespace            string // "" is all
}

// ParseResource reads "pods", "v1/pods" or "apps/v1/deployments".
func ParseResource(text string) (Resource, error) {
	parts := strings.Split(text, "/")
	for _, p := range parts {
		if p == "" || p[0] == '.' || strings.Trim(p, "abcdefghijklmnopqrstuvwxyz0123456789.-") != "" {
			return Resource{}, fmt.Errorf("feed: invalid resource %.40q: expected name, version/name or group/version/name, such as pods or apps/v1/deployments", text)
		}
	}
	switch len(parts) {
	case 1:
		return Resource{Version: "v1", Name: parts[0]}, nil
	case 2:
		return Resource{Version: parts[0], Name: parts[1]}, nil
	case 3:
		return Resource{Group: parts[0], Version: parts[1], Name: parts[2]}, nil
	}
	return Resource{}, fmt.Errorf("feed: resource %.40q has %d parts: expected at most group/version/name", text, len(parts))
}

// IsName reports whether s can be the name of a namespace: lower case letters, digits and
// inner hyphens, at most 63.
func IsName(s string) bool {
	return len(s) > 0 && len(s) <= 63 && strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789-") == "" && s[0] != '-' && s[len(s)-1] != '-'
}

// String is the form that ParseResource reads.
func (r Resource) String() string {
	switch {
	case r.Group != "":
		return r.Group + "/" + r.Version + "/" + r.Name
	case r.Version == "v1":
		return r.Name
	}
	return r.Version + "/" + r.Name
}

// Path is the path below the server's root, relative, so that a page under a sub-path
// finds it.
func (r Resource) Path() string {
	root := "api/" + r.Version
	if r.Group != "" {
		root = "apis/" + r.Group + "/" + r.Version
	}
	if r.Namespace != "" {
		root += "/namespaces/" + r.Namespace
	}
	return root + "/" + r.Name
}

// ListURL is the address of a LIST at rv.
func (r Resource) ListURL(rv string) string {
	q := url.Values{}
	if rv != "" {
		q.Set("resourceVersion", rv)
	}
	return withQuery(r.Path(), q)
}

// ProbeURL asks for one object: whether the list is allowed, and if not, why.
func (r Resource) ProbeURL() string { return withQuery(r.Path(), url.Values{"limit": {"1"}}) }

// WatchURL is the address of a WATCH from rv; initial asks for a streaming list.
func (r Resource) WatchURL(rv string, initial bool) string {
	q := url.Values{"watch": {"true"}, "allowWatchBookmarks": {"true"}}
	if rv != "" {
		q.Set("resourceVersion", rv)
	}
	if initial {
		q.Set("sendInitialEvents", "true")
		q.Set("resourceVersionMatch", "NotOlderThan")
	}
	return withQuery(r.Path(), q)
}

func withQuery(path string, q url.Values) string {
	if len(q) == 0 {
		return path
	}
	return path + "?" + q.Encode()
}

type meta struct {
	Name            string            `json:"name"`
	Namespace       string            `json:"namespace"`
	UID             string            `json:"uid"`
	ResourceVersion string            `json:"resourceVersion"`
	Annotations     map[string]string `json:"annotations"`
}

type object struct {
	Metadata meta `json:"metadata"`
	Spec     struct {
		NodeName string `json:"nodeName"`
	} `json:"spec"`
	// Only a summary has these.
	Owner    string `json:"owner"` // "Kind/name"
	Phase    string `json:"phase"`
	Deleting bool   `json:"deleting"`

	Controller string  `json:"controller"`
	Health     rawText `json:"health"`
	// Fields is what the query parameter "fields" adds to a summary.
	Fields rawText `json:"fields"`
	// a Status, when the object is an error
	Kind    string `json:"kind"`
	Code    int    `json:"code"`
	Reason  string `json:"reason"`
	Message string `json:"message"`
}

// rawText is like json.RawMessage, but a string.
type rawText string

func (t *rawText) UnmarshalJSON(data []byte) error {
	*t = rawText(data)
	return nil
}

// decode reads an object of any kind. Only metadata has a fixed schema, so the other fields are
// ignored if they have an unexpected type.
func (o *object) decode(raw []byte) error {
	err := json.Unmarshal(raw, o)
	if _, mismatch := errors.AsType[*json.UnmarshalTypeError](err); mismatch {
		return json.Unmarshal(raw, &struct {
			Metadata *meta `json:"metadata"`
		}{&o.Metadata})
	}
	return err
}

// stored is the object as the store takes it.
func (o *object) stored(raw json.RawMessage) *cluster.Object {
	if o.Kind != "" { // a whole custom resource can have a member with the same name
		o.Fields, o.Owner, o.Phase, o.Deleting = "", "", "", false
		o.Controller, o.Health = "", ""
	}
	body := string(raw)
	if len(body) > maxBody {
		body = fmt.Sprintf(`{"note":"%d bytes, not kept"}`, len(raw))
	}
	stored := &cluster.Object{Namespace: o.Metadata.Namespace, Name: o.Metadata.Name, UID: o.Metadata.UID,
		RV: o.Metadata.ResourceVersion, Node: o.Spec.NodeName, Body: body, Content: string(o.Fields), Phase: o.Phase}
	stored.Controller, stored.Health = o.Controller, string(o.Health)
	stored.OwnerKind, stored.Owner, _ = strings.Cut(o.Owner, "/")
	if o.Deleting {
		stored.Fields = map[string]string{"metadata.deletionTimestamp": "set"}
	}
	return stored
}

// endMark is the annotation of the bookmark that ends a streaming list.
const endMark = "k8s.io/initial-events-end"

// DecodeEvent reads one line of a watch as an answer without its Gen. A blank line (a
// heartbeat) gives ok false.
func DecodeEvent(data []byte) (a Answer, ok bool, err error) {
	a, _, ok, err = DecodeChange(data)
	return a, ok, err
}

// DecodeChange is like [DecodeEvent], and also returns the paths of the fields that changed. The
// server sends those only with view=summary.
func DecodeChange(data []byte) (a Answer, changed []string, ok bool, err error) {
	if strings.TrimSpace(string(data)) == "" {
		return a, nil, false, nil
	}
	var ev struct {
		Type    string          `json:"type"`
		Object  json.RawMessage `json:"object"`
		Changed []string        `json:"changed"`
	}
	if err := json.Unmarshal(data, &ev); err != nil {
		return a, nil, false, fmt.Errorf("feed: invalid watch event %.60q: %w", data, err)
	}
	var o object
	if err := o.decode(ev.Object); err != nil {
		return a, nil, false, fmt.Errorf("feed: invalid object in a %.20q event: %w", ev.Type, err)
	}
	a = Answer{Kind: machine.WatchEvent, Type: watchTypes[ev.Type], RV: o.Metadata.ResourceVersion}
	switch a.Type {
	case trace.WatchAdded, trace.WatchModified, trace.WatchDeleted:
		if o.Metadata.Name == "" {
			return a, nil, false, fmt.Errorf("feed: a %s event has no metadata.name", ev.Type)
		}
		a.Obj = o.stored(ev.Object)
	case trace.WatchBookmark:
		a.End = o.Metadata.Annotations[endMark] == "true"
	case trace.WatchError:
		a.Fault = machine.Fault{Code: o.Code, Reason: Cause(ev.Object), Text: o.Reason + ": " + o.Message}
	default:
		return a, nil, false, fmt.Errorf("feed: unknown watch event type %.40q", ev.Type)
	}
	return a, ev.Changed, true, nil
}

var watchTypes = map[string]int64{"ADDED": trace.WatchAdded, "MODIFIED": trace.WatchModified,
	"DELETED": trace.WatchDeleted, "BOOKMARK": trace.WatchBookmark, "ERROR": trace.WatchError}

// Cause reads by what name a refusal is known out of a Status body, "" where it has none.
func Cause(data []byte) string {
	var o struct {
		Details struct {
			Causes []struct {
				Reason string `json:"reason"`
			} `json:"causes"`
		} `json:"details"`
	}
	if json.Unmarshal(data, &o) != nil || len(o.Details.Causes) == 0 {
		return ""
	}
	return o.Details.Causes[0].Reason
}

// Status reads the reason of a refusal out of a Status body.
func Status(code int, data []byte) string {
	var o object
	if json.Unmarshal(data, &o) == nil && o.Message != "" {
		return o.Message
	}
	return fmt.Sprintf("HTTP %d", code)
}
