package conventions

import "github.com/informerscope/informerscope/internal/kube/rawjson"

// ControllerOf returns the owner that is marked as the controller in an object's metadata, or else its first owner.
// The result has no namespace. It is the zero Ref if there is no owner.
func ControllerOf(metadata []byte) Ref {
	owners := list(metadata, "ownerReferences")
	if len(owners) == 0 {
		return Ref{}
	}
	chosen := owners[0]
	for _, owner := range owners[1:] { // at most one is the controller
		if flag(owner, "controller") {
			chosen = owner
			break
		}
	}
	return Ref{Group: groupOf(stringAt(chosen, "apiVersion")), Kind: rawjson.Text(chosen, "kind"), Name: rawjson.Text(chosen, "name")}
}
