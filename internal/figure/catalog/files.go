//go:build !ondemand

package catalog

import "embed"

//go:embed scenarios
var files embed.FS

// readTranslation returns a file of the folder scenarios.
func readTranslation(name string) (string, error) {
	data, err := files.ReadFile(name)
	return string(data), err
}
