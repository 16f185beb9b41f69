package hub

import (
	"bytes"
	"encoding/json"
	"sync"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
	"github.com/informerscope/informerscope/internal/text/redact"
)

// MaskCredentials makes h replace the credentials in each object before it keeps the object, so that no response,
// selector or finding depends on them. Call it before h serves a request.
func (h *Hub) MaskCredentials() { h.masking = new(masking) }

// masking gives a credential one mark in all resources. The nil masking changes nothing.
type masking struct {
	mu     sync.Mutex
	masker redact.Masker
}

// object returns o without its credentials, which is o itself if it has none.
func (m *masking) object(o *Object) *Object {
	if m == nil || o == nil {
		return o
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	// A client that can write to one namespace must not be able to test its guesses about another.
	m.masker.Scope = o.Namespace
	body := m.masker.JSON(o.body)
	if bytes.Equal(body, o.body) {
		return o
	}
	masked := *o
	masked.body, masked.summary = body, m.masker.JSON(o.summary)
	if labels := rawjson.Lookup(body, "metadata", "labels"); bytes.Contains(labels, []byte(redact.Hidden)) {
		masked.Labels = nil
		_ = json.Unmarshal(labels, &masked.Labels) // parseObject has decoded them, and a mark is a string too
	}
	return &masked
}

// page masks the items of a list. Its items can belong to the Upstream, so it returns a new slice.
func (m *masking) page(items []*Object, from ListFrom) []*Object {
	if m == nil {
		return items
	}
	masked := make([]*Object, len(items))
	for i, o := range items {
		masked[i] = from.Reuse(m.object(o))
	}
	return masked
}
