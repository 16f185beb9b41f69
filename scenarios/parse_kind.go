package scenarios

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/core/sim"
	"github.com/informerscope/informerscope/internal/kube/kindname"
	"github.com/informerscope/informerscope/internal/text/quantity"
)

func (p *parser) checkKind(kind string) error {
	if !kindname.IsName(kind) {
		return p.fail("%q is not a kind: expected a name such as Endpoints or Node", kind)
	}
	return nil
}

// resync reads the default period and the periods of single kinds: "30s Node=10s".
func (p *parser) resync(value string) error {
	if value == "" {
		return p.fail("resync %q: expected a duration such as 30s", value)
	}
	periods := map[string]time.Duration{}
	for _, word := range splitSettings(value) {
		kind, text, isCustom := strings.Cut(word, "=")
		if !isCustom || p.l.program != nil {
			kind, text = "", word
		} else if err := p.checkKind(kind); err != nil {
			return err
		}
		period, err := quantity.Duration(text)
		if _, isRepeated := periods[kind]; err != nil || period < 0 || isRepeated {
			return p.failValue(err, "resync %q: expected a duration such as 30s", value)
		}
		periods[kind] = period
		if isCustom {
			p.l.config.CustomResync = periods
		}
	}
	p.l.config.Resync = periods[""]
	return nil
}

// resyncHeader returns the value that resync reads, or "" if there is no period.
func resyncHeader(c sim.Config) string {
	if c.CustomResync == nil && c.Resync != 0 {
		return c.Resync.String()
	}
	var words []string
	for kind, period := range c.CustomResync {
		words = append(words, strings.TrimPrefix(kind+"="+period.String(), "="))
	}
	slices.Sort(words)
	return strings.Join(words, " ")
}

// applyKind updates what depends on the kind, which any line of the header can set.
func (l *Lesson) applyKind() {
	kind := l.config.ObjectKind()
	if period, isCustom := l.config.CustomResync[kind]; isCustom {
		l.config.Resync = period
	}
	for i, item := range l.Items {
		if len(item.Calls) == 1 && item.Label == item.Calls[0].Command.Called("") {
			l.Items[i].Label = kindname.InListerCall(item.Label, kind)
		}
	}
}
