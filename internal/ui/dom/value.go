package dom

// Value is a JavaScript value. Its methods behave like those of syscall/js.Value, and their
// arguments can contain other Values. Outside a browser every value is empty and every call does
// nothing, so a test can embed a Value and replace the methods that it needs.
type Value interface {
	Get(name string) Value
	Set(name string, value any)
	Index(i int) Value
	Length() int

	Call(method string, args ...any) Value
	Invoke(args ...any) Value
	New(args ...any) Value

	Bool() bool
	Int() int
	Float() float64
	String() string

	Truthy() bool
	IsNull() bool
	IsUndefined() bool
	IsString() bool
	Equal(other Value) bool
}

// Event is a DOM event.
type Event struct {
	Value
	// Source is the element whose handler is running. It is nil for an event of the window.
	Source Value
}

// PreventDefault cancels the browser's own action.
func (e Event) PreventDefault() { e.Call("preventDefault") }

// composingKey is the keyCode of a key that an input method has handled. Safari sends the Enter that
// ends a word after the composition has ended.
const composingKey = 229

// IsEnter reports whether a keydown event is the Enter key, and not the end of a word in an input method.
// Use it instead of a form's submit event, which a sandbox without allow-forms never sends.
func (e Event) IsEnter() bool {
	composes := e.Get("isComposing").Truthy() || e.Get("keyCode").Int() == composingKey
	return e.Get("key").String() == "Enter" && !composes
}
