package history

import (
	"strings"

	"github.com/informerscope/informerscope/internal/canvas/draw"
	"github.com/informerscope/informerscope/internal/story/tell"
)

// This file tells objects with the same name apart.

func nameOf(key string) string { return key[strings.IndexByte(key, '/')+1:] }

// Label returns the name of an object, with its namespace if the store has that name in another one.
func (n *Informer) Label(key string) string {
	name := nameOf(key)
	others := n.names[name]
	if n.stored[key] != nil {
		others--
	}
	if others > 0 {
		return key
	}
	return name
}

// labelCode is Code for a label. It shortens the namespace and the name separately, so that both can be recognised.
func labelCode(label string) string {
	name := nameOf(label)
	return "`" + draw.Plain(tell.Middle(strings.TrimSuffix(label, name), maxName)+tell.Middle(name, maxName)) + "`"
}

// ownerName is what is known of the owners that have one name.
type ownerName struct {
	kind, namespace         string // of the first
	hasKinds, hasNamespaces bool   // there are several
}

// maxOwnerNames limits Informer.owners.
const maxOwnerNames = 1 << 16

func (n *Informer) noteOwner(kind, namespace, name string) {
	known, isKnown := n.owners[name]
	switch {
	case name == "":
	case !isKnown:
		if len(n.owners) == maxOwnerNames {
			clear(n.owners)
		}
		n.owners[name] = ownerName{kind: kind, namespace: namespace}
	case known.kind != kind || known.namespace != namespace:
		known.hasKinds = known.hasKinds || known.kind != kind
		known.hasNamespaces = known.hasNamespaces || known.namespace != namespace
		n.owners[name] = known
	}
}

// ownerLabel returns the name of an owner, with its namespace if objects in another one have an owner of that name.
func (n *Informer) ownerLabel(kind, namespace, name string) string {
	const clusterWideOwner = "Node" // of the mirror Pods in any namespace
	if n.owners[name].hasNamespaces && kind != clusterWideOwner {
		return namespace + "/" + name
	}
	return name
}

// OwnerLabel names the object's owner, with the kind and the namespace that tell it from others of that name.
func (c *Change) OwnerLabel() string {
	label := c.Informer.ownerLabel(c.OwnerKind, c.Namespace(), c.OwnerName)
	if c.Informer.owners[c.OwnerName].hasKinds {
		return c.OwnerKind + " " + label
	}
	return label
}
