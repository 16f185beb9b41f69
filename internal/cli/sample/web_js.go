package sample

import "io/fs"

// Web is the folder web, which has the recordings. The npm package sets it, and does not embed the web app.
var Web fs.FS
