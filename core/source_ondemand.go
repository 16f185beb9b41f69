//go:build ondemand

package core

import "github.com/informerscope/informerscope/internal/text/ondemand"

// eachFile calls visit with the path and the text of each file that the web app has downloaded.
func eachFile(visit func(name, text string)) {
	for _, name := range ondemand.Source.Names() {
		text, _ := ondemand.Source.Read(name)
		visit(name, text)
	}
}
