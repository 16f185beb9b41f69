package diagnosis

import (
	"encoding/json"

	"github.com/informerscope/informerscope/internal/listing/upstream"
)

// protocol is the embed API's, as in internal/screen/hostpage.
const protocol = "informerscope/1"

// hostSays answers a message of the page around the iframe, as the lessons program does on a page without
// a diagram. It leaves unused what only that program can answer, such as a request for a lesson.
func (a *App) hostSays(text string) {
	var call struct {
		Protocol, Type string
		ID             json.RawMessage
		Set            map[string]string
	}
	if json.Unmarshal([]byte(text), &call) != nil || call.Protocol != protocol {
		return
	}
	post := func(kind string, fields map[string]any) {
		if fields["protocol"], fields["type"] = protocol, kind; call.ID != nil {
			fields["id"] = call.ID
		}
		encoded, _ := json.Marshal(fields) // the ID was just decoded
		a.emit(Effect{Type: postEffect, Value: string(encoded)})
	}
	switch call.Type {
	case "ping":
		here := a.place
		here.Embed = false
		post("ready", map[string]any{"clientGo": upstream.ClientGoVersion, "page": here.Page, "lang": a.lang(), "link": a.page.Base + here.String()})
	case "getState":
		post("step", map[string]any{})
	case "play", "pause", "seek", "step":
		post("error", map[string]any{"message": "this page has no diagram; load a lesson first"})
	case "set":
		to := a.place
		for name, value := range call.Set {
			if !to.Set(name, value) {
				return
			}
		}
		a.visit(to)
		if call.ID != nil {
			post("done", map[string]any{})
		}
	}
}
