package input

import (
	"strings"
	"testing"
)

func TestKYAML(t *testing.T) {
	const object = "{\n  kind: \"ConfigMap\",\n  apiVersion: \"v1\",\n  metadata: {\n    name: \"a\",\n  },\n}\n"
	list := "---\n{\n  apiVersion: \"v1\",\n  items: [" + object + "],\n  kind: \"List\",\n}\n"
	for _, text := range []string{object, "---\n" + object, "# saved today\n---\n" + object + "---\n" + object, list, "```yaml\n" + list + "```\n", strings.ReplaceAll(list, "\n", "\r\n")} {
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

func TestAKYAMLListIsReadItemByItem(t *testing.T) {
	kyaml := func(field, padding, rest string, names ...string) string {
		var items []string
		for _, name := range names {
			items = append(items, "    apiVersion: \"v1\",\n    data: \""+padding+"\",\n    kind: \"Pod\",\n    metadata: {\n      name: \""+name+"\",\n    },\n")
		}
		return "---\n{\n  apiVersion: \"v1\",\n  " + field + ": [{\n" + strings.Join(items, "  }, {\n") + "  }],\n" + rest + "}\n"
	}
	const ofList, ofObject = "  kind: \"List\",\n", "  kind: \"Cart\",\n  metadata: {name: \"x\"},\n"
	small := kyaml("items", "", ofList, "a", "b", "c")
	for name, c := range map[string]struct{ text, want string }{
		"two lists":       {small + small, "a b c a b c"},
		"large":           {kyaml("items", strings.Repeat("x", maxYAML/3), ofList, "a", "b", "c"), "a b c"},
		"cut":             {small[:strings.Index(small, `"c"`)], "a b damaged input.cut"},
		"damaged item":    {strings.Replace(small, `"b"`, `["b"`, 1), "a c damaged input.damaged n 8 line 11"},
		"custom resource": {kyaml("items", "", ofObject, "a", "b"), "x"},
		"other array":     {kyaml("items", "", "  rules: [{\n  }, {\n  }],\n"+ofList, "a"), "a"},
	} {
		if got := entries(c.text); got != c.want {
			t.Errorf("%s: got %.200q, want %q", name, got, c.want)
		}
	}
}
