// Command viewer prints what links select in the exported recording that its argument names.
package main

import (
	"compress/gzip"
	"fmt"
	"io"
	"log"
	"os"
	"strings"

	"github.com/informerscope/informerscope/internal/screen/diagnosis/viewer"
	"github.com/informerscope/informerscope/internal/screen/route"
)

// links are for the sample recording. A link pins only the listed parameters of its selection,
// because the defaults of the others follow the findings.
var links = []struct{ link, pinned string }{
	{"ctrl=pool", "rec ctrl"},
	{"item=shop%2Fweb", "item"},
	{"ctrl=pool&item=shop%2Fweb&reconcile=10", "ctrl item reconcile"},
	{"ctrl=website&item=shop%2Fweb&time=12.5", "reconcile time"},
	{"ctrl=pool&item=shop%2Fweb&range=10.50-11.0", "range"},
	{"ctrl=website&item=shop%2Fweb&reconcile=10&tab=loop", "reconcile tab"},
	{"ctrl=website&item=shop%2Fweb&tab=pipeline&cache=2", "tab cache"},
	{"finding=hot-loop", "ctrl item"},
	{"finding=stale-read", "ctrl item"},
	{"finding=1", "ctrl item"},
	{"finding=hot-loop&tab=evidence&occurrence=2", "tab occurrence"},
	{"tab=overview", "tab"},
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

func main() {
	file, err := os.Open(os.Args[1])
	check(err)
	z, err := gzip.NewReader(file)
	check(err)
	data, err := io.ReadAll(z)
	check(err)
	for _, l := range links {
		fragment := "#p=controller&rec=file&" + l.link
		hash, problems := route.Parse(fragment)
		fmt.Printf("%s\t%s, %d problems\n", fragment, hash.Page, len(problems))
		m := viewer.New()
		m.Navigate(hash.Viewer)
		m.OpenFiles()
		m.Write(data)
		m.Update(viewer.Msg{Action: "loaded"})
		m.Link().Each(func(name, value string) {
			if strings.Contains(" "+l.pinned+" ", " "+name+" ") {
				fmt.Printf("%s selects %s\t%s\n", fragment, name, value)
			}
		})
	}
}
