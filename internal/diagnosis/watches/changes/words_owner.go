package changes

import (
	"github.com/informerscope/informerscope/internal/diagnosis/analysis/evidence"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

// addOwner says what a finding's ownerReference names. It calls that object the owner only if the watch has seen it.
func (w Words) addOwner(out *evidence.Finding, f Finding) {
	if f.Owner.Name == "" || len(f.Rivals) > 0 {
		return
	}
	dependent := f.Object
	if f.Harmed.Kind != "" && f.Object == f.Owner {
		dependent = f.Harmed
	}
	args := []string{"name", dependent.Name, "namespace", dependent.Namespace, "owner", f.Owner.String(), "named", f.Owner.Kind + " " + f.Owner.Name}
	key := "root.owner"
	if f.OwnerDoubt != "" {
		key += "." + f.OwnerDoubt
	}
	said := w.Say(key, args...)
	canBeCollected := f.Kind == KindRecreate && !f.knowsDeleter() && !f.Finished
	switch {
	case !canBeCollected:
	case f.OwnerDoubt == history.OwnerElsewhere, f.OwnerDoubt == history.OwnerReplaced:
		out.Headline = w.sentences(out.Headline, said)
		out.Advice = w.Say(key+".advice", args...)
		return
	case f.OwnerDoubt == history.OwnerUnseen && f.Object.Namespace != "":
		out.Advice = w.sentences(out.Advice, w.Say(key+".advice", args...))
	}
	out.Detail = w.sentences(said, out.Detail)
}
