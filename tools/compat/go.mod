module github.com/informerscope/informerscope/tools/compat

go 1.27.0

require (
	github.com/yuin/goldmark v1.8.8
	golang.org/x/exp v0.0.0-20261211212107-2c960c75c82f
	golang.org/x/tools v0.54.0
)
