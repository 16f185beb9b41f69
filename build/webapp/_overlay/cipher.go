// Package cipher stands in for crypto/cipher in the page's program, which encrypts nothing. build/webapp/patch.go says why.
package cipher

import "errors"

type Block interface{ BlockSize() int }

type AEAD interface {
	NonceSize() int
	Seal(dst, nonce, plaintext, additionalData []byte) []byte
	Open(dst, nonce, ciphertext, additionalData []byte) ([]byte, error)
}

func NewGCM(Block) (AEAD, error) {
	return nil, errors.New("crypto/cipher: not in this program")
}
