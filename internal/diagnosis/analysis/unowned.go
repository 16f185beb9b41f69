package analysis

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
)

// LacksOwner reports whether a recorded version of an object is known to have no controlling owner, although
// a reconcile in its namespace created it and nothing else maps its events to that controller's keys.
//
// Both the response to the create and the cached version must lack the owner, because a recorded response can
// omit it, and a cache's transform can remove it.
func (a *Analysis) LacksOwner(value trace.ID) bool {
	o := a.Rec.Object(value)
	id := a.objectOf[o.UID]
	cached := &a.Changes[a.version(id, trace.Number(o.RV)).change]
	if cached.Value == 0 || a.Rec.Meta(cached.Value).OwnerName != 0 {
		return false
	}
	create := &a.Writes[a.objects[id].versions[0].write]
	if create.Code != 201 || create.Reconcile == 0 || a.Rec.Meta(a.Event(create.Answered).Val).OwnerName != 0 {
		return false
	}
	key := a.Reconciles[create.Reconcile].Key
	namespace := func(key string) string { return key[:strings.IndexByte(key, '/')+1] }
	return namespace(a.KeyName(key)) == namespace(o.Key) && !a.mapsWithoutOwner(a.Keys[key].Controller, create.Resource)
}

// mapsWithoutOwner reports whether a controller has a handler for a resource that may need no owner reference.
func (a *Analysis) mapsWithoutOwner(c ControllerID, resource trace.ComponentID) bool {
	for _, e := range a.Rec.Edges() {
		byOwner := e.Kind == "Owns" || strings.Contains(e.Mapper, "ForOwner")
		if e.To == a.Controllers[c].Component && !byOwner && a.ResourceOf(a.Rec.ComponentOf(e.Listener)) == resource {
			return true
		}
	}
	return false
}
