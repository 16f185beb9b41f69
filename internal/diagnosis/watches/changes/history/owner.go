package history

// The reasons to doubt that an ownerReference names an existing object.
const (
	OwnerUnseen     = "unseen"     // it had no event, which is also true of an owner that does not change
	OwnerElsewhere  = "elsewhere"  // the object with that UID is in another namespace
	OwnerNamespaced = "namespaced" // it has a namespace, and its dependent has none
	OwnerReplaced   = "replaced"   // the object with that name had another UID when the dependent was created
)

// CheckOwner returns the object that a record's ownerReference means, and one of the Owner constants unless that object
// was seen and can be its owner. An unseen owner has its dependent's namespace.
func (s *Store) CheckOwner(o *Record) (owner Ref, doubt string) {
	named, identified := s.Find(o.Owner), s.byUID[o.ownerUID]
	switch {
	case o.Owner.Name == "":
		return Ref{}, ""
	case identified != nil && identified.Ref.Namespace != "" && identified.Ref.Namespace != o.Ref.Namespace:
		if o.Ref.Namespace == "" {
			return identified.Ref, OwnerNamespaced
		}
		return identified.Ref, OwnerElsewhere
	case named == nil:
		return o.Owner, OwnerUnseen
	}
	differs := o.ownerUID != "" && named.uid != "" && o.ownerUID != named.uid
	if differs && !named.IsDeleted() && o.Life.Born.After(named.Life.Born) {
		return named.Ref, OwnerReplaced
	}
	return named.Ref, ""
}

// identify notes the UID of the latest object with a record's name.
func (s *Store) identify(o *Record, uid string) {
	if uid == o.uid {
		return
	}
	delete(s.byUID, o.uid)
	o.uid = uid
	if uid != "" {
		s.byUID[uid] = o
	}
}
