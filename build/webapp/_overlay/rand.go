// Package rand stands in for crypto/rand in the page's program: what the browser has of chance, and not the
// generator that stretches it elsewhere. build/webapp/patch.go says why.
package rand

import (
	"crypto/internal/sysrand"
	"io"
)

type reader struct{}

func (reader) Read(b []byte) (int, error) {
	sysrand.Read(b)
	return len(b), nil
}

var Reader io.Reader = reader{}

// Read is for package uuid, which database/sql/driver imports from Go 1.27.
func Read(b []byte) (int, error) { return Reader.Read(b) }
