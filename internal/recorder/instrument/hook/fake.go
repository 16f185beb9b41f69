package hook

// FakeCall is a call of controller-runtime's fake client or of a fake clientset.
type FakeCall struct {
	// Server points into the fake. The recorder stores the fake's number there.
	Server *int64
	// Method is the HTTP method that a real client would use.
	Method                       string
	Group, Resource, Kind        string // Kind can be empty
	Namespace, Name, Subresource string
	Selector, PatchType          string
	DryRun                       bool
	Object                       any // that a create or an update sends, or nil
	// Body returns the JSON that a write sends. It can be nil.
	Body func() []byte
	// Stored returns a private copy of the object with a name, or nil if there is none. Stored is nil if
	// reading the fake's store would run the test's own code.
	Stored func(name string) any
}

// FakeResult is the part of an APIResponse that only a fake has.
type FakeResult struct {
	Object any   // that the call returned, or nil
	Items  []any // of a list
	// Intercepted says that a reactor of the test answered, so the store does not show the effect of a write.
	Intercepted bool
}
