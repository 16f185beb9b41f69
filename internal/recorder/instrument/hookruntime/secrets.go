package hookruntime

import (
	"encoding/base64"
	"hash/maphash"
	"strings"
	"sync"
)

const (
	// minSecretBytes keeps values such as "true" or "admin" from censoring ordinary text.
	minSecretBytes  = 8
	maxSecretHashes = 1 << 17
	redactedText    = "[redacted]"
)

var secretSeed = maphash.MakeSeed()

// secretSet recognizes the values of Secrets in other text, such as an error that quotes one.
// It holds only hashes.
type secretSet struct {
	mu      sync.RWMutex
	lengths map[uint64][]int // by the hash of a value's first bytes
	hashes  map[uint64]bool
}

func secretHash(s string) uint64 { return maphash.String(secretSeed, s) }

// addValue adds a value and its base64 encoding.
func (s *secretSet) addValue(value []byte) {
	s.add(strings.TrimSpace(string(value)))
	s.add(base64.StdEncoding.EncodeToString(value))
}

func (s *secretSet) addEncoded(encoded string) {
	value, _ := base64.StdEncoding.DecodeString(encoded) // if it is invalid, the text itself is the secret
	s.addValue(value)
	s.add(encoded)
}

func (s *secretSet) add(text string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	if len(text) < minSecretBytes || len(s.hashes) == maxSecretHashes {
		return
	}
	if s.hashes == nil {
		s.lengths, s.hashes = map[uint64][]int{}, map[uint64]bool{}
	}
	s.hashes[secretHash(text)] = true
	prefix := secretHash(text[:minSecretBytes])
	for _, n := range s.lengths[prefix] {
		if n == len(text) {
			return
		}
	}
	s.lengths[prefix] = append(s.lengths[prefix], len(text))
}

// redact removes secrets from text and cuts it to limit. If the set is full, it removes everything.
func (s *secretSet) redact(text string, limit int) string {
	s.mu.RLock()
	defer s.mu.RUnlock()
	if len(s.hashes) == maxSecretHashes {
		return redactedText
	}
	for i := 0; s.hashes != nil && i < limit && i+minSecretBytes <= len(text); i++ {
		longest := 0
		for _, n := range s.lengths[secretHash(text[i:i+minSecretBytes])] {
			if n > longest && i+n <= len(text) && s.hashes[secretHash(text[i:i+n])] {
				longest = n
			}
		}
		if longest > 0 {
			text = text[:i] + redactedText + text[i+longest:]
			i += len(redactedText) - 1
		}
	}
	return cutText(text, limit)
}
