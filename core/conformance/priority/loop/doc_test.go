// Package loop checks the control loop simulation against controller-runtime and kube-apiserver.
// It has only tests. See docs/development/control-loop-tests.md.
package loop

import "flag"

var seedFlag = flag.Uint64("seed", 0, "seed of the first random scenario or write sequence")
