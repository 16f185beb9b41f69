package hook

import "net/url"

// Faults is nil unless run --provoke built and started the program. No other build has an implementation.
var Faults FaultHooks

// FaultHooks are the only hooks that can change what the program does.
type FaultHooks interface {
	// Server reports that envtest has started, or is about to stop, the API server at an HTTPS address.
	Server(hostPort string, running bool)
	// Begin follows QueueHooks.Begin, with a function that adds the item again.
	Begin(add func())
	// Send is called before each attempt of a request. If it returns a Status as JSON, the request is not
	// sent, and that is the body of a 500 response.
	Send(request RequestHooks) (status []byte)
	// Watch returns a replacement for read, and a function to call when the watch is closed. Both are nil if
	// the watch is left alone.
	Watch(u *url.URL, basePath string, read func() StreamEvent) (next func() StreamEvent, stop func())
}

// StreamEvent is a decoded watch event, or the error that ends the watch.
type StreamEvent struct {
	Type   string
	Object any
	Err    error
}
