package diagnosis

import (
	"bytes"
	"encoding/json"
	"testing"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/diagnosis/input"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

func TestAPagedWatchLoadsWholeInBothPrograms(t *testing.T) {
	const objects = 1200
	for _, format := range []string{"json", "yaml"} {
		name, text := "watch."+format, synthetic.PagedWatch(format, objects)
		b := open(t, "#p=controller")
		b.drop(name, []byte(text))
		b.sees("0 blocked · 0 ready · 1,200 unknown")

		// The lessons program has this program convert the file.
		reply := b.send(Msg{Action: "convert", Files: []File{fileOf(name, []byte(text))}})
		var about input.Conversion
		if err := json.Unmarshal([]byte(reply.Value), &about); err != nil {
			t.Fatal(err)
		}
		if _, err := files.ConvertedFile(name, text, reply.Data, &about); err != nil {
			t.Fatal(err)
		}
		converted, err := trace.ReadFile(bytes.NewReader(reply.Data))
		if err != nil {
			t.Fatal(err)
		}
		stored := 0
		for _, e := range converted.Recorder.Since(1) {
			if e.Op == trace.StorePut {
				stored++
			}
		}
		if stored != objects || len(about.Notices) != 1 {
			t.Errorf("%s: the informer stored %d objects, with the notices %v", format, stored, about.Notices)
		}
	}
}
