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

func TestSubjectWarnings(t *testing.T) {
	const scenario = "id: x\nindexes: nodeName\nserver: shop/web@1/n1\n\nstart\nrun until idle\ndelete shop/web\nrun until idle\n@@ "
	for subject, warns := range map[string]bool{
		"index n1": false, "store web": false, "store shop/web": false, "index": false, "fifo list": false,
		"index n2": true, "index web": true, "store wbe": true, "queue, key other/web": true,
		"index n2\ndelete missing": false, // the run fails
	} {
		l, err := Parse("x.iq", scenario+subject)
		if err != nil {
			t.Fatal(err)
		}
		got := l.SubjectWarnings("en")
		if (len(got) > 0) != warns {
			t.Errorf("%q: got the warnings %v", subject, got)
		} else if warns && (got[0].Line != 9 || l.SubjectWarnings("zh")[0].Text == got[0].Text) {
			t.Errorf("%v: want line 9 and a translation", got[0])
		}
	}
	for _, l := range List() {
		if got := l.SubjectWarnings("en"); got != nil {
			t.Error(got)
		}
	}
}
