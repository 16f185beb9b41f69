package main

import (
	"context"
	"io/fs"
	"os"
	"syscall/js"

	"github.com/informerscope/informerscope/internal/cli"
	"github.com/informerscope/informerscope/internal/cli/npmpackage"
	"github.com/informerscope/informerscope/internal/cli/sample"
	"github.com/informerscope/informerscope/internal/text/ondemand"
)

func main() {
	// Go's own arguments and environment are limited to a few kilobytes, so the settings come in an object.
	settings := js.Global().Get("informerscope")
	for _, pair := range each(settings.Get("env")) {
		_ = os.Setenv(pair.Index(0).String(), pair.Index(1).String()) // Go cannot use a variable whose name it refuses
	}
	web, version := os.DirFS(settings.Get("web").String()), npmpackage.Version(settings.Get("build").String())
	sample.Web = web
	for _, b := range ondemand.All {
		packed, err := fs.ReadFile(web, b.File)
		if err == nil {
			err = b.Load(string(packed))
		}
		if err != nil {
			panic("the package is incomplete, so install it again: " + err.Error())
		}
	}
	if settings.Get("args").IsUndefined() {
		servePlugins(settings, web, version)
	}
	var args []string
	for _, arg := range each(settings.Get("args")) {
		args = append(args, arg.String())
	}
	ctx, interrupt := context.WithCancel(context.Background())
	settings.Set("interrupt", js.FuncOf(func(js.Value, []js.Value) any { interrupt(); return nil }))
	os.Exit(cli.Run(ctx, npmpackage.Root(web, version), args, os.Stdin, os.Stdout, newErrorWriter(os.Stderr)))
}

// servePlugins does not return.
func servePlugins(settings js.Value, web fs.FS, version string) {
	answer := npmpackage.Plugins(web, version)
	settings.Set("answer", js.FuncOf(func(_ js.Value, args []js.Value) any {
		return answer(args[0].String(), func(block, blocks int) { args[1].Invoke(block, blocks) })
	}))
	select {}
}

func each(array js.Value) (items []js.Value) {
	for i := range array.Length() {
		items = append(items, array.Index(i))
	}
	return items
}
