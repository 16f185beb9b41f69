package machine

// Deltas returns the deltas that wait for key, oldest first, or nil. They are read only, and valid until
// the FIFO changes.
func (f *DeltaFIFO[O]) Deltas(key string) []Delta[O] {
	at := f.waiting.findKey(key)
	if at == none {
		return nil
	}
	return f.waiting.slots[at].val.deltas
}

// AddIfNotPresent queues the popped deltas of key again, unless the key waits, and reports whether it did.
// Source: client-go tools/cache, delta_fifo.go (v0.32). v0.33 has no such method.
func (f *DeltaFIFO[O]) AddIfNotPresent(key string, deltas []Delta[O]) bool {
	f.free("AddIfNotPresent")
	f.tap.Begin()
	f.pop.fill(f.tap, 0)
	if f.waits(key) {
		return false
	}
	for _, d := range deltas {
		d.Key = key
		_ = f.put(&d, false) // only a transform can fail
	}
	return true
}
