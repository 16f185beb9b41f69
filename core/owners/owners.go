// Package owners finds the owners of the objects in a trace of one resource.
package owners

import (
	"strings"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/kube/conventions"
	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// indexEntry starts an entry of the Live view's default index by owner.
const indexEntry = "byOwner="

// Of returns the first owner of each key that has one. For a trace of an older release, it reads the objects' JSON,
// or else the index by owner, which has no kinds.
func Of(rec *trace.Recorder) map[string]trace.Owner {
	found := map[string]trace.Owner{}
	for e := range rec.Range(1, rec.Len()) {
		if e.Op != trace.StorePut && e.Op != trace.IndexAdd {
			continue
		}
		key := rec.Text(e.Key)
		if _, isKnown := found[key]; isKnown {
			continue
		}
		if owner := namedBy(rec, e); owner.Name != "" {
			found[key] = owner
		}
	}
	return found
}

func namedBy(rec *trace.Recorder, e trace.Event) trace.Owner {
	if e.Op == trace.IndexAdd {
		if name, ok := strings.CutPrefix(rec.Text(e.Val), indexEntry); ok {
			return trace.Owner{Name: name}
		}
		return trace.Owner{}
	}
	if owner := rec.Owner(e.Val); owner.Name != "" {
		return owner
	}
	body := rec.Object(e.Val).Body
	if !strings.Contains(body, `"ownerReferences"`) {
		return trace.Owner{}
	}
	compact, isValid := rawjson.Compact([]byte(body))
	if !isValid {
		return trace.Owner{}
	}
	if all := conventions.Owners(compact); len(all) > 0 {
		return trace.Owner{Kind: all[0].Kind, Name: all[0].Name}
	}
	return trace.Owner{}
}

// Guess returns a pattern such as "web-7d4f9-*" for a key whose name looks generated, and otherwise "".
func Guess(key string) string {
	name := key[strings.LastIndexByte(key, '/')+1:]
	if prefix := conventions.RandomPrefix(name); prefix != "" {
		return prefix + "*"
	}
	return ""
}
