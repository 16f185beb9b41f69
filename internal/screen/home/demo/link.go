package demo

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/text/quantity"
)

// Link holds the link parameters of the home page. The zero Link has the default Pods and settings, and all sliders.
type Link struct {
	Names  string // separated by commas
	Hidden [len(Sliders)]bool
	Values [len(Sliders)]string // "" is the default
}

const noSliders = "none"

// ParseLink reads the parameters. For each value that it clamps or ignores, it calls report with a message id.
func ParseLink(values map[string]string, report func(id, name, value, want string)) Link {
	var l Link
	if l.SetNames(values["names"]) != nil {
		report("front.link.names", "names", values["names"], strconv.Itoa(MaxNames))
	}
	l.chooseSliders(values["sliders"], report)
	settings := Defaults
	for _, s := range Sliders {
		text := values[s.Name]
		switch isExact, err := s.Read(&settings, text); {
		case text == "" || isExact:
		case quantity.Ambiguous(err) != nil:
			report("link.ambiguous", s.Name, text, strings.Join(quantity.Ambiguous(err).Readings[:], " / "))
		case err == nil:
			report("front.link.clamped", s.Name, text, s.inLink(settings))
		default:
			report("link.other", s.Name, text, s.inLink(Min)+" … "+s.inLink(Max))
		}
	}
	l.SetSettings(settings)
	return l
}

// Each calls put for each parameter. The value of a default is "".
func (l Link) Each(put func(name, value string)) {
	put("names", l.Names)
	if shown := l.shownSliders(); len(shown) < len(Sliders) {
		put("sliders", cmp.Or(strings.Join(shown, ","), noSliders))
	}
	for i, s := range Sliders {
		put(s.Name, l.Values[i])
	}
}

func (l Link) shownSliders() (names []string) {
	for i, s := range Sliders {
		if !l.Hidden[i] {
			names = append(names, s.Name)
		}
	}
	return names
}

func (l *Link) chooseSliders(list string, report func(id, name, value, want string)) {
	chosen := split(list)
	valid := append(Link{}.shownSliders(), noSliders)
	for _, name := range chosen {
		if !slices.Contains(valid, name) {
			report("link.other", "sliders", list, strings.Join(valid, ", "))
			return
		}
	}
	for i, s := range Sliders {
		l.Hidden[i] = len(chosen) > 0 && !slices.Contains(chosen, s.Name)
	}
}

// SetNames sets the Pods. It keeps the old names if the list is not valid.
func (l *Link) SetNames(list string) error {
	names := split(list)
	if len(names) > 0 {
		if _, err := New(names, Defaults); err != nil {
			return err
		}
	}
	l.Names = strings.Join(names, ",")
	return nil
}

// SetSettings sets the values of the sliders.
func (l *Link) SetSettings(settings Settings) {
	for i, s := range Sliders {
		l.Values[i] = ""
		if s.get(settings) != s.get(Defaults) {
			l.Values[i] = s.inLink(settings)
		}
	}
}

// Settings returns the values of the sliders.
func (l Link) Settings() Settings {
	settings := Defaults
	for i, s := range Sliders {
		s.Read(&settings, l.Values[i])
	}
	return settings
}

// Simulate starts the simulation that the link describes.
func (l Link) Simulate() *Demo {
	d, err := New(split(l.Names), l.Settings())
	if err != nil {
		panic("demo: a Link has names that SetNames did not check: " + err.Error())
	}
	return d
}

// split returns the items of a list that is separated by commas or spaces.
func split(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(", \t\n，、", r) })
}
