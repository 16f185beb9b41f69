package dom

// Msg tells a model what the user did. nil means that nothing happened.
type Msg = any

// Handler turns an event into a message.
type Handler func(Event) Msg

// Redraw is the message of a handler that has changed a view's own state. The page is rendered.
type Redraw struct{}

// Send returns a handler that always sends m.
func Send(m Msg) Handler { return func(Event) Msg { return m } }

// Typed returns the handler of a field. message receives the field's value.
func Typed(message func(value string) Msg) Handler {
	return func(e Event) Msg { return message(e.Source.Get("value").String()) }
}

// When returns m if the condition is true, and otherwise nil.
func When(condition bool, m Msg) Msg {
	if !condition {
		return nil
	}
	return m
}
