//go:build ondemand

package locales

import "embed"

// files holds only English. Package translations has the other languages.
//
//go:embed en.json */en.json
var files embed.FS
