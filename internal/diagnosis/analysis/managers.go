package analysis

import "github.com/informerscope/informerscope/core/trace"

// claimOf returns the write that produced a version. A patch or apply that changes nothing returns
// whatever version is current, so a probable claim is dropped if another field manager made the change.
func (a *Analysis) claimOf(v version) claim {
	if v.confidence != Probable || v.change == 0 {
		return v.claim
	}
	w := &a.Writes[v.write]
	manager := a.soleManager(v.change)
	if manager == "" || w.Verb == trace.VerbDelete {
		return v.claim
	}
	foreign := manager != a.Rec.Text(w.Manager)
	if w.Manager == 0 {
		foreign = a.foreignManagers()[manager]
	}
	if foreign {
		return claim{0, Probable}
	}
	return v.claim
}

// soleManager returns the field manager that owns every field that a change modified, or "".
func (a *Analysis) soleManager(id ChangeID) (manager string) {
	d, _ := a.Diff(id)
	for i := range d.Changes {
		c := &d.Changes[i]
		if c.Manager == "" || c.Kind == "removed" || manager != "" && c.Manager != manager {
			return ""
		}
		manager = c.Manager
	}
	return manager
}

// foreignManagers returns the field managers that made a change which no write of this process claims,
// and no change that one certainly made. It stands in for Write.Manager in older recordings.
func (a *Analysis) foreignManagers() map[string]bool {
	if a.foreign != nil && a.foreignAt == a.seq {
		return a.foreign
	}
	a.foreign, a.foreignAt = map[string]bool{}, a.seq
	own := map[string]bool{}
	for i := range a.objects {
		for _, v := range a.objects[i].versions {
			if v.confidence == Probable || v.change == 0 {
				continue
			}
			switch manager := a.soleManager(v.change); {
			case manager == "" || own[manager]:
			case v.write != 0:
				own[manager] = true
				delete(a.foreign, manager)
			case !a.foreign[manager]:
				if w, confidence := a.Writer(v.change); w == 0 && confidence == Exact {
					a.foreign[manager] = true
				}
			}
		}
	}
	return a.foreign
}
