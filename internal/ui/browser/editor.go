package browser

import "github.com/informerscope/informerscope/internal/ui/app"

// Enrich gives an area's new text to the richer editor in host, and loads that editor on first use.
func Enrich(area, host app.Value) {
	TellArea(area, "put", "")
	if scope := Window().Get("informerscope"); scope.Get("rich").Truthy() {
		scope.Call("rich", area, host)
	}
}

func MarkLines(area app.Value, marks string) {
	area.Get("dataset").Set("marked", marks)
	TellArea(area, "marked", marks)
}

func TellArea(area app.Value, name, detail string) {
	area.Call("dispatchEvent", Window().Get("CustomEvent").New(name, map[string]any{"detail": detail}))
}
