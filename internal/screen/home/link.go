package home

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/home/demo"
)

// Link holds the link parameters of the home page. The zero Link has the default Pods and settings, and all sliders.
type Link struct {
	names  string // separated by commas
	hidden [len(sliders)]bool
	values [len(sliders)]string // "" is the default
}

const noSliders = "none"

// ParseLink reads the parameters. For each value that it clamps or ignores, it calls report with a message id.
func ParseLink(values map[string]string, report func(id, name, value, want string)) Link {
	var l Link
	if l.setNames(values["names"]) != nil {
		report("front.link.names", "names", values["names"], strconv.Itoa(demo.MaxNames))
	}
	l.chooseSliders(values["sliders"], report)
	settings := demo.Defaults
	for _, s := range sliders {
		text := values[s.name]
		switch isNumber, isExact := s.read(&settings, text); {
		case text == "" || isExact:
		case isNumber:
			report("front.link.clamped", s.name, text, s.inLink(settings))
		default:
			report("link.other", s.name, text, s.inLink(demo.Min)+" … "+s.inLink(demo.Max))
		}
	}
	l.setSettings(settings)
	return l
}

// Each calls put for each parameter. The value of a default is "".
func (l Link) Each(put func(name, value string)) {
	put("names", l.names)
	if shown := l.shownSliders(); len(shown) < len(sliders) {
		put("sliders", cmp.Or(strings.Join(shown, ","), noSliders))
	}
	for i, s := range sliders {
		put(s.name, l.values[i])
	}
}

func (l Link) shownSliders() (names []string) {
	for i, s := range sliders {
		if !l.hidden[i] {
			names = append(names, s.name)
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
	for i, s := range sliders {
		l.hidden[i] = len(chosen) > 0 && !slices.Contains(chosen, s.name)
	}
}

// setNames keeps the old names if the list is not valid.
func (l *Link) setNames(list string) error {
	names := split(list)
	if len(names) > 0 {
		if _, err := demo.New(names, demo.Defaults); err != nil {
			return err
		}
	}
	l.names = strings.Join(names, ",")
	return nil
}

func (l *Link) setSettings(settings demo.Settings) {
	for i, s := range sliders {
		l.values[i] = ""
		if s.get(settings) != s.get(demo.Defaults) {
			l.values[i] = s.inLink(settings)
		}
	}
}

func (l Link) settings() demo.Settings {
	settings := demo.Defaults
	for i, s := range sliders {
		s.read(&settings, l.values[i])
	}
	return settings
}

func (l Link) simulate() *demo.Demo {
	d, err := demo.New(split(l.names), l.settings())
	if err != nil {
		panic("home: a Link has names that setNames did not check: " + err.Error())
	}
	return d
}

// split returns the items of a list that is separated by commas or spaces.
func split(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return strings.ContainsRune(", \t\n，、", r) })
}
