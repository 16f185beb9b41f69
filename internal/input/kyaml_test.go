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
