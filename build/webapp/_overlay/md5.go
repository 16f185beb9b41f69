// Package md5 stands in for crypto/md5 in the page's program, which sums nothing by it. build/webapp/patch.go says why.
package md5

import "hash"

func New() hash.Hash { panic("crypto/md5: not in this program") }
