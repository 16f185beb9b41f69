package oracle

// The oracle does not link client-go's factory, which would add every API group to each build. It only
// runs its informer when a factory would, and cannot answer the views factory, started and others.
// The tests of core/sim/internal/factory compare those with the real factory.

func (r *informer) informerFor(l line) (string, error) {
	if l.args["main"] != "" {
		r.inFactory = true
	}
	return "", nil
}

func (r *informer) startFactory(line) (string, error) {
	if r.inFactory {
		go r.Run(r.ctx.Done()) // it returns at once if the informer has run before
	}
	return "", nil
}
