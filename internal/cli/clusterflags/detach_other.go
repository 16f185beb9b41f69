//go:build !unix

package clusterflags

// detachTerminal does nothing, because only Unix has a controlling terminal.
func detachTerminal() {}
