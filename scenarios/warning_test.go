package scenarios

import (
	"strings"
	"testing"
)

func TestWarnings(t *testing.T) {
	for text, want := range map[string]string{
		"\ncreate p1\n| metadata:\n|   finalizers: [example.com/cleanup]": "x.iq:6: finalizers has no effect",
		"\ncreate p1\n| {\"metadata\": {\"finalizers\": [\"a\"]}}":        "x.iq:5: finalizers has no effect",
		"\nupdate p1 status":        "x.iq:4: status is read as the name of a node",
		"server: shop/web\n\nstart": "x.iq:3: shop/web is read as name/node",
		"server: p1/n1 shop/web@5/n2\n\nupdate p1 node=status\n| note: no finalizers here": "",
	} {
		l, err := Parse("x.iq", "id: x\nengines: atomic\n"+text)
		if err != nil {
			t.Fatal(err)
		}
		got := l.Warnings("en")
		if want == "" && len(got) == 0 {
			continue
		}
		if want == "" || len(got) != 1 || !strings.HasPrefix(got[0].Error(), want) {
			t.Errorf("%q: warnings %v, want %q", text, got, want)
		} else if l.Warnings("zh")[0].Text == got[0].Text {
			t.Errorf("%q is not translated", got[0].Text)
		}
	}
}
