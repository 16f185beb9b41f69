package web

import "embed"

// Files holds this directory as it is served under web/. The command does not import this package,
// so its binary does not contain this copy.
//
// Deprecated: Use [github.com/informerscope/informerscope.Web].
//
//go:embed all:dist fonts *.js *.css *.svg
var Files embed.FS
