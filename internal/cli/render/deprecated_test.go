package render

import (
	"os"
	"testing"

	"github.com/informerscope/informerscope/internal/cli/posts"
)

func TestBlocksStillDrawsWhatRenderDoes(t *testing.T) {
	renderer := Blocks(os.DirFS("../../../web"))
	out, err := renderer.Run(t.Context(), "-", []byte("Add a"), map[string]string{"format": "svg", "theme": "dark"})
	if err != nil || string(out.Image) != renderOut(t, "Add a", "- --theme dark") {
		t.Errorf("got %.100s, %v", out.Image, err)
	}
	job := posts.Job{BuiltIn: "workqueue", Options: map[string]string{"figure": "workqueue", "playable": "false"}}
	if drawing, err := renderer.Draw(t.Context(), job, "id"); err != nil || drawing.Script != "id.js" {
		t.Errorf("got %+v, %v", drawing.Figure, err)
	}
	if job.Options["step"] = "99"; renderer.Try(t.Context(), job) == nil {
		t.Error("step 99 is accepted")
	}
}
