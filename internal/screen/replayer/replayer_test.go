package replayer

import (
	"fmt"
	"strings"
	"testing"

	"github.com/informerscope/informerscope/core/state"
	"github.com/informerscope/informerscope/internal/diagram/replay"
	"github.com/informerscope/informerscope/internal/screen"
	"github.com/informerscope/informerscope/internal/screen/files"
	"github.com/informerscope/informerscope/internal/text"
	"github.com/informerscope/informerscope/internal/ui/effect"
)

// open returns the controls of a watch with a change every second.
func open(t *testing.T, seconds int) *Controls {
	t.Helper()
	var watch strings.Builder
	for i := range seconds {
		fmt.Fprintf(&watch, `{"apiVersion":"v1","kind":"Pod","spec":{"nodeName":"zzqn"},"metadata":{"namespace":"zzqs","name":"zzqp",
			"resourceVersion":"%d","ownerReferences":[{"kind":"Job","name":"zzqo"}]}}`+"\n", i+1)
	}
	f, err := files.ReadFile("pods.json", watch.String(), nil)
	if err != nil {
		t.Fatal(err)
	}
	rec, _ := files.TraceOf(f)
	app := &screen.Context{Env: screen.Env{Text: text.In}, Window: screen.Window{W: 1366}}
	app.OnStage = func() *state.State { return nil }
	return New(app, NewPlayer(rec, replay.Source{}), "Pod")
}

// dragOver drags between two places on a timeline that is 1000 px wide.
func (c *Controls) dragOver(from, to float64) {
	c.Update(pointer{phase: pressed, x: from, width: 1000})
	c.Update(pointer{phase: moved, x: to, width: 1000})
	c.Update(pointer{phase: released, x: to, width: 1000})
}

// saved returns the content of a clip, or "" if it is refused.
func (c *Controls) saved(format string) (file string) {
	c.app.Effects = nil
	c.Update(save{format})
	for _, e := range c.app.Effects {
		shoot := e.(effect.Shoot)
		for content, _, _, ok := shoot.Next(); ok; content, _, _, ok = shoot.Next() {
			file += content
		}
		c.Update(Saved{N: shoot.N})
	}
	return file
}

func TestADragSeeksOrSelects(t *testing.T) {
	c := open(t, 100)
	c.Player.Play()
	c.dragOver(100, 500)
	if at := percent(c.share(c.Player.Now())); at != "50.00%" || !c.Player.IsPlaying() {
		t.Errorf("the player is at %s, playing: %t", at, c.Player.IsPlaying())
	}
	c.Update(ToggleClip{})
	for _, drag := range []struct {
		from, to float64
		want     string
	}{{300, 200, "20.00% 30.00%"}, {305, 2000, "20.00% 100.00%"}, {195, 400, "40.00% 100.00%"}, {100, 100, "40.00% 100.00%"}} {
		c.dragOver(drag.from, drag.to)
		if got := percent(c.share(c.clip.from)) + " " + percent(c.share(c.clip.to)); got != drag.want {
			t.Errorf("%+v selects %s", drag, got)
		}
	}
}

func TestAnAnonymisedClipHasNoNames(t *testing.T) {
	c := open(t, 2)
	c.Update(ToggleClip{})
	for _, format := range []string{"svg", "html"} {
		for anonymise, wanted := range map[bool]string{false: "zzqp zzqo simulated", true: "pod-1 owner-1 simulated"} {
			c.Anonymise = anonymise
			file := c.saved(format)
			for _, want := range strings.Fields(wanted) {
				if !strings.Contains(file, want) {
					t.Errorf("the %s lacks %q", format, want)
				}
			}
			if anonymise && strings.Contains(file, "zzq") {
				t.Errorf("the anonymised %s has a real name", format)
			}
		}
	}
}

func TestABadStretchIsRefusedAtOnce(t *testing.T) {
	c := open(t, 100)
	c.Update(setSpeed{1})
	c.Update(ToggleClip{})
	for to, want := range map[string]string{"soon": "Enter a time", "-1": "Enter a time", "0": "Nothing was recorded", "1m30s": "more than a minute", "90.000": "more than a minute"} {
		c.Update(typeEdge{1, to})
		if c.saved("gif") != "" || !strings.Contains(c.clipStatus(), want) {
			t.Errorf("a clip to %q says %q, want %q", to, c.clipStatus(), want)
		}
	}
}

func TestClosingCancelsAClip(t *testing.T) {
	c := open(t, 2)
	c.Update(ToggleClip{})
	c.Update(save{"gif"})
	c.Close()
	end, isCanceled := c.app.Effects[len(c.app.Effects)-1].(effect.EndShoot)
	if !isCanceled || c.Update(Saved{N: end.N}) {
		t.Errorf("the effects are %v, and the status is %q", c.app.Effects, c.clipStatus())
	}
}
