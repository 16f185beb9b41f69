// Package watchtrace runs the simulated controller that turns API objects and watch events into a
// trace. The record command and the kubectl importer share it.
package watchtrace

import (
	"encoding/json"
	"errors"
	"time"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/sim"
)

const (
	// MaxFile is the size of the largest trace that the web app opens, in uncompressed bytes.
	MaxFile = 64 << 20
	// MaxBody is the size of the largest object that is recorded in full, in bytes. It is etcd's default
	// request limit, and fits in a trace line even if escaping doubles it.
	MaxBody = 3 << 19
	// ReconcileTime is how long each simulated reconcile takes.
	ReconcileTime = 500 * time.Millisecond
)

// NewWorld returns a started controller with one informer and two workers. Its first effect is a LIST.
func NewWorld(seed uint64) (*sim.World, error) {
	w, err := sim.New(sim.Config{Engine: sim.Newest(), Start: "list", Workers: []string{"W1", "W2"}, Handlers: []string{"h1=enqueue"},
		Indexes: []string{"byNode=.spec.nodeName", "byNamespace=.metadata.namespace"}, Seed: seed})
	if err != nil {
		return nil, err
	}
	for _, c := range []sim.Command{{Verb: "auto", Text: "on"}, {Verb: "set", Text: "duration", After: ReconcileTime}, {Verb: "start"}} {
		if err := w.Do(c); err != nil {
			return nil, err
		}
	}
	return w, nil
}

// Settle runs every action that is due now. The clock advances by a few nanoseconds.
func Settle(w *sim.World) {
	for at, ok := w.Next(); ok && at <= w.Now(); at, ok = w.Next() {
		w.Advance(time.Nanosecond)
	}
}

// Object decodes an API object of any kind. Its Body is empty if raw is longer than MaxBody.
func Object(raw []byte) (*cluster.Object, error) {
	var o struct {
		Metadata struct {
			Name, Namespace, UID, ResourceVersion string
			OwnerReferences                       []struct{ Kind, Name string }
		}
		Spec struct{ NodeName string }
	}
	// A custom resource can give spec and spec.nodeName any type. Unmarshal skips such fields.
	if err := json.Unmarshal(raw, &o); err != nil && !errors.As(err, new(*json.UnmarshalTypeError)) {
		return nil, err
	}
	m := o.Metadata
	if m.Name == "" {
		return nil, errors.New("the object has no metadata.name")
	}
	if len(raw) > MaxBody {
		raw = nil
	}
	decoded := &cluster.Object{Namespace: m.Namespace, Name: m.Name, UID: m.UID, RV: m.ResourceVersion, Node: o.Spec.NodeName, Body: string(raw)}
	if owners := m.OwnerReferences; len(owners) > 0 {
		decoded.OwnerKind, decoded.Owner = owners[0].Kind, owners[0].Name
	}
	return decoded, nil
}
