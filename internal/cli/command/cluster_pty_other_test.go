//go:build cluster && unix && !linux

package command

import "testing"

func openTerminal(t *testing.T) *terminal {
	t.Skip("opening a pseudoterminal is implemented only for Linux")
	return nil
}
