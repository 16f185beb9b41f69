//go:build !js

package sample

import informerscope "github.com/informerscope/informerscope"

// Web is the folder web, which has the recordings.
var Web = informerscope.Web
