//go:build !ondemand

package locales

import "embed"

// files holds LANG.json, with the messages that all screens share, and FEATURE/LANG.json,
// with the messages of one feature.
//
//go:embed *.json */*.json
var files embed.FS
