package linecheck

import (
	"path/filepath"
	"regexp"
)

// groupCode matches the imports and methods through which the factory refers to API groups.
var groupCode = regexp.MustCompile(`(?m)^\t\w+ ".*/informers/[^i]\w*"$|^\tschema ".*|^\tForResource.*|^\t\w+\(\) \w+\.Interface$|^func .*\(\) \w+\.Interface \{\n.*\n\}`)

// dropAPIGroups removes the typed clients and informers from an overlay of client-go, because they would take
// minutes to compile again. InformerFor and Start use none of them.
func dropAPIGroups(contents map[string]string, dir string) {
	factory := filepath.Join(dir, "informers", "factory.go")
	if text, ok := contents[factory]; ok {
		contents[factory] = groupCode.ReplaceAllString(text, "")
		contents[filepath.Join(dir, "informers", "generic.go")] = "package informers"
		contents[filepath.Join(dir, "kubernetes", "clientset.go")] = "package kubernetes; type Interface any"
	}
}
