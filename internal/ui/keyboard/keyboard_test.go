package keyboard

import "testing"

// A key that an element wants for itself is not the page's.
func TestAnElementKeepsItsKeys(t *testing.T) {
	keys := []string{" ", "Enter", "ArrowRight", "PageDown", "Home", "End", "Escape", "x"}
	for _, c := range []struct {
		on   Target
		want string // of keys, a letter for each that is wanted
	}{
		{Target{}, "........"},
		{Target{Tag: "div"}, "........"},
		{Target{Tag: "div", Editable: true}, "********"},
		{Target{Tag: "textarea"}, "********"},
		{Target{Tag: "select"}, "********"},
		{Target{Tag: "input", Type: "text"}, "********"},
		{Target{Tag: "input", Type: "search"}, "********"},
		{Target{Tag: "input", Type: "range"}, "..****.."},
		{Target{Tag: "input", Type: "checkbox"}, "***....."},
		{Target{Tag: "input", Type: "radio"}, "***....."},
		{Target{Tag: "input", Type: "button"}, "***....."},
		{Target{Tag: "button"}, "**......"},
		{Target{Tag: "summary"}, "**......"},
		{Target{Tag: "a"}, ".*......"},
	} {
		got := ""
		for _, k := range keys {
			got += map[bool]string{true: "*", false: "."}[c.on.Wants(k)]
		}
		if got != c.want {
			t.Errorf("of %q, %+v wants %s, want %s", keys, c.on, got, c.want)
		}
	}
}

func TestAPressedKeyHasTheLabelOnItsCap(t *testing.T) {
	for _, c := range []struct {
		key         string
		shift       bool
		name, label string
	}{
		{"K", true, "k", "K"},
		{"?", true, "?", "?"},
		{"ArrowRight", true, "Shift+ArrowRight", "Shift →"},
		{"Home", false, "Home", "Home"},
	} {
		if name := Name(c.key, c.shift); name != c.name || Label(name) != c.label {
			t.Errorf("%s has the name %q and the label %q, want %q and %q", c.key, name, Label(name), c.name, c.label)
		}
	}
}
