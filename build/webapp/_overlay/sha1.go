// Package sha1 stands in for crypto/sha1 in the page's program, which sums nothing by it. build/webapp/patch.go says why.
package sha1

import "hash"

func New() hash.Hash { panic("crypto/sha1: not in this program") }

func Sum([]byte) [20]byte { panic("crypto/sha1: not in this program") }
