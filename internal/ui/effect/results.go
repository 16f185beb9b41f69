package effect

// The messages of the shell that any screen can receive.
type (
	// Got is the response to [Get]. If there was none, Code is 0 and Reason says why.
	Got struct {
		Run    int
		Gen    uint32
		What   string
		Code   int
		Body   []byte
		Reason string
	}
	// Rang says that a [Timer] has run out.
	Rang struct{ Name string }
	// Hidden says that the page has become invisible, or visible again.
	Hidden struct{ On bool }
)
