package changes

import (
	"slices"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/detect"
	"github.com/informerscope/informerscope/internal/text"
)

// Aside is the series that one exemption has set aside.
type Aside struct {
	Exemption string   `json:"exemption"`
	Count     int      `json:"count"`    // of series
	Examples  []Series `json:"examples"` // the busiest ones
}

// Series is the changes of one field, or the creations of objects if Path is "".
type Series struct {
	Object  Ref      `json:"object"`
	Path    string   `json:"path,omitempty"`
	Writers []string `json:"writers"`
	Count   int      `json:"count"`
}

// asidesOf groups observations, of which the busiest come first, by their exemption.
func asidesOf(all []detect.Observation) (groups []Aside) {
	for _, o := range all {
		i := slices.IndexFunc(groups, func(a Aside) bool { return a.Exemption == o.Exemption })
		if i < 0 {
			i = len(groups)
			groups = append(groups, Aside{Exemption: o.Exemption})
		}
		groups[i].Count++
		if len(groups[i].Examples) < maxListed {
			groups[i].Examples = append(groups[i].Examples, Series{o.Subject, o.Path(), o.Writers, o.Count})
		}
	}
	return groups
}

// Aside returns the reason of an exemption, and one line for each of its first series.
func (w Words) Aside(a Aside) (reason string, lines []string) {
	examples := a.Examples
	if !w.All {
		examples = examples[:min(len(examples), maxSiblings)]
	}
	for _, s := range examples {
		count := w.Count("changes", s.Count)
		if s.Path == "" {
			count = w.Count("recreate-loop.count", s.Count)
		}
		lines = append(lines, explain.Join(text.Visible(s.Object.String()), w.Path(s.Path), w.list(s.Writers, w.Label, "comma"), count))
	}
	if more := a.Count - len(examples); more > 0 {
		lines = append(lines, w.Count("aside.more", more))
	}
	return w.Say("exempt." + a.Exemption), lines
}
