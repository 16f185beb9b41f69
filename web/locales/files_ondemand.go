//go:build ondemand

package locales

import "embed"

// files holds only English. Package ondemand has the other languages.
//
//go:embed en.json */en.json
var files embed.FS
