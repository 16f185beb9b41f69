package app

// Try calls f and reports whether it returned. It returns false if the browser refused a call of f: the
// call threw an exception, or f used the null that it returned. Other panics continue.
func Try(f func()) (ok bool) {
	_, refused := catch(f)
	return !refused
}

// Guard calls f. If the browser refuses a call of f, Guard logs the error and the app goes on. Every handler
// and callback runs in a Guard. Use [Try] where a refusal is expected and the feature has a fallback.
func Guard(f func()) {
	if cause, refused := catch(f); refused {
		Window().Get("console").Call("error", "informerscope:", cause)
	}
}

// catch returns the cause of a refusal as a value for the console.
func catch(f func()) (cause any, refused bool) {
	defer func() {
		r := recover()
		if cause, refused = refusal(r); r != nil && !refused {
			panic(r)
		}
	}()
	f()
	return nil, false
}
