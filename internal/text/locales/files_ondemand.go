//go:build ondemand

package locales

import "embed"

// files holds the English messages of the lessons program. Package ondemand has the other languages.
//
//go:embed en.json analysis/en.json cli/en.json code/en.json course/en.json diagram/en.json finding/en.json
//go:embed front/en.json index/en.json input/en.json lesson/en.json links/en.json live/en.json
//go:embed loop/en.json mechanisms/en.json narration/en.json replay/en.json running/en.json source/en.json
//go:embed standalone/en.json stuck/en.json titles/en.json trace/en.json translations/en.json
//go:embed calls/en.json closeup/en.json direct/en.json listing/en.json why/en.json screen-*/en.json
//go:embed clip/en.json figure/en.json history/en.json menu/en.json outcome/en.json sequence/en.json
var files embed.FS

// allFiles holds the English messages of every feature.
//
//go:embed en.json */en.json
var allFiles embed.FS

// UseAll adds the messages that the lessons program does not need. The linker leaves them out of a program that
// never calls it. Call it before other goroutines read messages.
func UseAll() {
	files = allFiles
	messages = lazyMessages()
}
