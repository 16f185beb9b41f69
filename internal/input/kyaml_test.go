package input

import (
	"strings"
	"testing"
)

func TestKYAML(t *testing.T) {
	const object = "{\n  kind: \"ConfigMap\",\n  apiVersion: \"v1\",\n  metadata: {\n    name: \"a\",\n  },\n}\n"
	list := "---\n{\n  apiVersion: \"v1\",\n  items: [" + object + "],\n  kind: \"List\",\n}\n"
	for _, text := range []string{object, "---\n" + object, "# saved today\n---\n" + object + "---\n" + object, list, strings.ReplaceAll(list, "\n", "\r\n")} {
		f, err := Open(strings.NewReader(text), MaxCLI)
		if err != nil {
			t.Fatal(err)
		}
		if read, err := f.Trace(); err != nil || read.Source.Kind != "ConfigMap" {
			t.Errorf("%q: %v", text, err)
		}
	}
}

func TestEveryLineEndSeparatesYAMLDocuments(t *testing.T) {
	const object = "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  k: "
	for _, end := range []string{"\n", "\r\n", "\r"} {
		f, err := Open(strings.NewReader(strings.ReplaceAll(object+"x\n---\n"+object+"z\n", "\n", end)), MaxCLI)
		if err != nil {
			t.Fatal(err)
		}
		if read, err := f.Trace(); err != nil || read.Changes.Summary(0).Changes != 1 {
			t.Errorf("%q: the second document was not read: %v", end, err)
		}
	}
}
