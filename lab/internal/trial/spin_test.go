package trial

import "runtime"

// spin reports the position of its empty loop, and then stays in that loop until the tests end. It has a
// file of its own, as a controller does.
func spin(position chan<- source) {
	_, file, line, _ := runtime.Caller(0)
	position <- source{file, line + 3}
	//lint:ignore SA5002 this is the mistake under test
	for {
	}
}
