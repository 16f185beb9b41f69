//go:build !js

package app

// InBrowser reports whether JavaScript is available.
const InBrowser = false

// Window returns the global object.
func Window() Value { return empty{} }

// Null returns JavaScript's null.
func Null() Value { return empty{} }

// Undefined returns JavaScript's undefined.
func Undefined() Value { return empty{} }

// FuncOf returns a function that nothing can call.
func FuncOf(func(this Value, args []Value) any) Func { return empty{} }

// CopyBytesToGo copies nothing.
func CopyBytesToGo([]byte, Value) int { return 0 }

// CopyBytesToJS copies nothing.
func CopyBytesToJS(Value, []byte) int { return 0 }

func refusal(any) (cause any, ok bool) { return nil, false }

// empty is every value outside a browser.
type empty struct{}

func (empty) Get(string) Value          { return empty{} }
func (empty) Set(string, any)           {}
func (empty) Index(int) Value           { return empty{} }
func (empty) Length() int               { return 0 }
func (empty) Call(string, ...any) Value { return empty{} }
func (empty) Invoke(...any) Value       { return empty{} }
func (empty) New(...any) Value          { return empty{} }
func (empty) Bool() bool                { return false }
func (empty) Int() int                  { return 0 }
func (empty) Float() float64            { return 0 }
func (empty) String() string            { return "" }
func (empty) Truthy() bool              { return false }
func (empty) IsNull() bool              { return true }
func (empty) IsUndefined() bool         { return true }
func (empty) IsString() bool            { return false }
func (empty) Equal(Value) bool          { return false }
func (empty) Release()                  {}
