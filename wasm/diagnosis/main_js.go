package main

import (
	"encoding/json"
	"io"
	"runtime/debug"
	"syscall/js"
	"time"

	"github.com/informerscope/informerscope/internal/screen/diagnosis"
)

const (
	// slice is how long the program works before other messages get a turn.
	slice = 50 * time.Millisecond
	// loadingGCPercent is the garbage collector's target during a load.
	loadingGCPercent = 800
)

// program serves the requests of a Port of web/worker/diagnosis.js.
type program struct {
	port      js.Value
	app       *diagnosis.App
	turned    time.Time
	gcPercent int // the setting to restore after a load, or 0
}

func main() {
	p := &program{port: js.Global().Get("informerscopePort")}
	p.app = diagnosis.New(p.turn)
	p.port.Set("serve", js.FuncOf(func(_ js.Value, args []js.Value) any {
		go p.serve(args[0]) // a callback must not wait for a promise
		return nil
	}))
	select {}
}

// serve answers a Request of web/viewer/diagnosis-client.js.
func (p *program) serve(request js.Value) {
	m := diagnosis.Msg{Action: request.Get("action").String(), Value: request.Get("value").String(),
		X: request.Get("x").Float(), Y: request.Get("y").Float(), Stream: request.Get("stream").Int()}
	if data := request.Get("data"); data.Truthy() {
		m.Data = make([]byte, data.Length())
		js.CopyBytesToGo(m.Data, data)
	}
	for i, files := 0, request.Get("files"); i < files.Length(); i++ {
		blob := files.Index(i).Get("file")
		size := int64(blob.Get("size").Float())
		open := func() io.ReaderAt { return &blobReader{blob: blob, size: size} }
		m.Files = append(m.Files, diagnosis.File{Path: files.Index(i).Get("path").String(), Size: size, Open: open})
	}
	reply := p.app.Update(m)
	p.paceCollector()
	view := ""
	if reply.Redraw && request.Get("draw").Bool() {
		view, reply.Redraw = string(p.app.View().AppendJSON(nil)), false
	}
	data := js.Global().Get("Uint8Array").New(len(reply.Data))
	js.CopyBytesToJS(data, reply.Data)
	encoded, _ := json.Marshal(reply) // it has only strings, numbers and booleans
	p.port.Call("reply", request.Get("id"), string(encoded), view, data)
}

// turn asks for a redraw and lets other messages in, if the program has worked for long enough.
func (p *program) turn() {
	if p.paceCollector(); time.Since(p.turned) >= slice {
		_, _ = await(p.port.Call("turn")) // it is never rejected
		p.turned = time.Now()
	}
}

// paceCollector collects garbage less often during a load, which keeps most of what it allocates.
func (p *program) paceCollector() {
	switch retains := p.app.Retains(); {
	case retains && p.gcPercent == 0:
		p.gcPercent = debug.SetGCPercent(loadingGCPercent)
	case !retains && p.gcPercent != 0:
		debug.SetGCPercent(p.gcPercent)
		p.gcPercent = 0
	}
}
