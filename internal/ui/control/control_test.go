package control

import (
	"strings"
	"testing"
	"time"

	"github.com/informerscope/informerscope/internal/text"
)

func TestPlayIsAnIconThatIsNamedAfterWhatItDoes(t *testing.T) {
	for isPlaying, want := range map[bool]string{false: "Play", true: "Pause"} {
		button := Play(text.For("en").Text, isPlaying)
		if button.Get("aria-label") != want || button.Get("title") != want || button.TextContent() != "" {
			t.Errorf("want an icon that is named %s, got %s", want, button.HTML())
		}
		if !strings.Contains(button.HTML(), iconPaths[strings.ToLower(want)]) {
			t.Errorf("%s has another icon: %s", want, button.HTML())
		}
	}
}

func TestASettingAlsoOffersItsCurrentValue(t *testing.T) {
	for _, c := range []struct {
		current          time.Duration
		at, last, spoken string
	}{
		{time.Second, "1", "1", "1 s"},
		{250 * time.Millisecond, "1", "2", "250 ms"},
		{90 * time.Second, "2", "2", "90 s"},
	} {
		slider := Setting[time.Duration]{Values: []time.Duration{0, time.Second}, Current: c.current, Format: Duration}.View()
		input := slider.Children()[2]
		if input.Get("value") != c.at || input.Get("max") != c.last || input.Get("aria-valuetext") != c.spoken {
			t.Errorf("%v: got %s", c.current, input.HTML())
		}
	}
}

func TestSpeedNamesEachFactor(t *testing.T) {
	menu := Speed(text.For("en").Text, []float64{0, 0.01, 10}, 0.01)
	if got, want := menu.TextContent(), "Speed: autoSpeed: 0.01×Speed: 10×"; got != want || menu.Get("value") != "0.01" {
		t.Errorf("got %s, want the options %q", menu.HTML(), want)
	}
}

func TestPercentHasNoRoundingError(t *testing.T) {
	if got := Percent(0.07); got != "7%" {
		t.Errorf("got %s, want 7%%", got)
	}
}
