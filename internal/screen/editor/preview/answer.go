package preview

import "encoding/json"

// Answer is like [Drawer.Draw] for a caller on another thread. It takes a [Request] as JSON, and returns the [Result]
// and the [Interactive] figure as JSON. The figure can have megabytes, and only scripts need to read it.
func (d Drawer) Answer(request string) (result, interactive string) {
	var r Request
	_ = json.Unmarshal([]byte(request), &r) // the same program has written it
	drawn, drawing := d.Draw(r)
	encodedResult, _ := json.Marshal(drawn) // these have only strings, numbers and flags
	encodedFigure, _ := json.Marshal(InteractiveOf(drawing))
	return string(encodedResult), string(encodedFigure)
}

// ReadResult reads the first value of [Drawer.Answer]. Any other text means that the drawing has crashed.
func ReadResult(text string) Result {
	var result Result
	if json.Unmarshal([]byte(text), &result) != nil {
		return Result{Limit: Crashed}
	}
	return result
}
