package app

import (
	"syscall/js"

	"github.com/informerscope/informerscope/internal/ui/dom"
)

// InBrowser reports whether JavaScript is available.
const InBrowser = true

// Window returns the global object.
func Window() Value { return jsValue{js.Global()} }

// Null returns JavaScript's null.
func Null() Value { return jsValue{js.Null()} }

// Undefined returns JavaScript's undefined.
func Undefined() Value { return jsValue{js.Undefined()} }

// FuncOf wraps f for JavaScript. f runs at once, outside the [Loop], and must not block.
// If the browser refuses a call of f, the function returns null.
func FuncOf(f func(this Value, args []Value) any) Func {
	fn := js.FuncOf(func(this js.Value, args []js.Value) any {
		wrapped := make([]Value, len(args))
		for i, arg := range args {
			wrapped[i] = jsValue{arg}
		}
		var result any
		Guard(func() { result = f(jsValue{this}, wrapped) })
		return unwrap(result)
	})
	return jsFunc{jsValue{fn.Value}, fn}
}

// CopyBytesToGo copies from a Uint8Array and returns the number of bytes copied.
func CopyBytesToGo(dst []byte, src Value) int { return js.CopyBytesToGo(dst, js.ValueOf(unwrap(src))) }

// CopyBytesToJS copies to a Uint8Array and returns the number of bytes copied.
func CopyBytesToJS(dst Value, src []byte) int { return js.CopyBytesToJS(js.ValueOf(unwrap(dst)), src) }

// refusal reports whether a recovered value comes from the browser.
func refusal(recovered any) (cause any, ok bool) {
	switch err := recovered.(type) {
	case js.Error:
		return err.Value, true
	case *js.ValueError:
		return err.Error(), true
	}
	return nil, false
}

type jsValue struct{ v js.Value }

func (v jsValue) Get(name string) Value      { return jsValue{v.v.Get(name)} }
func (v jsValue) Set(name string, value any) { v.v.Set(name, unwrap(value)) }
func (v jsValue) Index(i int) Value          { return jsValue{v.v.Index(i)} }
func (v jsValue) Length() int                { return v.v.Length() }

func (v jsValue) Call(method string, args ...any) Value {
	return jsValue{v.v.Call(method, unwrapAll(args)...)}
}
func (v jsValue) Invoke(args ...any) Value { return jsValue{v.v.Invoke(unwrapAll(args)...)} }
func (v jsValue) New(args ...any) Value    { return jsValue{v.v.New(unwrapAll(args)...)} }

func (v jsValue) Bool() bool     { return v.v.Bool() }
func (v jsValue) Int() int       { return v.v.Int() }
func (v jsValue) Float() float64 { return v.v.Float() }
func (v jsValue) String() string { return v.v.String() }

func (v jsValue) Truthy() bool           { return v.v.Truthy() }
func (v jsValue) IsNull() bool           { return v.v.IsNull() }
func (v jsValue) IsUndefined() bool      { return v.v.IsUndefined() }
func (v jsValue) IsString() bool         { return v.v.Type() == js.TypeString }
func (v jsValue) Equal(other Value) bool { return v.v.Equal(js.ValueOf(unwrap(other))) }

type jsFunc struct {
	jsValue
	fn js.Func
}

func (f jsFunc) Release() { f.fn.Release() }

// unwrap converts x to what js.ValueOf accepts.
func unwrap(x any) any {
	switch x := x.(type) {
	case jsValue:
		return x.v
	case jsFunc:
		return x.v
	case dom.Event:
		return unwrap(x.Value)
	case []any:
		return unwrapAll(x)
	case []string:
		return unwrapAll(x)
	case map[string]any:
		object := make(map[string]any, len(x))
		for name, value := range x {
			object[name] = unwrap(value)
		}
		return object
	}
	return x
}

func unwrapAll[T any](values []T) []any {
	out := make([]any, len(values))
	for i, value := range values {
		out[i] = unwrap(value)
	}
	return out
}
