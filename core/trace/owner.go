package trace

// Owner names the first owner of an object in a trace of one resource. Format 1 stores it, and format 2 has Meta instead.
type Owner struct{ Kind, Name string }

// SetOwner sets the owner of an object that AddObject returned. It ignores an owner without a name.
func (r *Recorder) SetOwner(object ID, o Owner) {
	if o.Name != "" && object != 0 && r.Knows(object) {
		r.objectOwners.set(object, o)
	}
}

// Owner returns the owner that SetOwner gave an object, or the zero Owner.
func (r *Recorder) Owner(object ID) Owner {
	o, _ := r.objectOwners.at(object)
	return o
}
