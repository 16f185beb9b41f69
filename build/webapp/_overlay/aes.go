// Package aes stands in for crypto/aes in the page's program, which encrypts nothing. build/webapp/patch.go says why.
package aes

import (
	"crypto/cipher"
	"errors"
)

func NewCipher([]byte) (cipher.Block, error) {
	return nil, errors.New("crypto/aes: not in this program")
}
