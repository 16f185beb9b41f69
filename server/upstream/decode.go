package upstream

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"

	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"

	"github.com/informerscope/informerscope/server/hub"
)

var errNotAList = errors.New("the response is not a list of Kubernetes objects")

// decodeList reads a list one item at a time. An API server ignores limit when it serves
// resourceVersion=0 from its cache, so a single response can be hundreds of megabytes.
func (c *Cluster) decodeList(dec *json.Decoder, of hub.Collection, from hub.ListFrom, page *hub.Page) error {
	if open, err := dec.Token(); open != json.Delim('{') {
		return cmp.Or(err, errNotAList)
	}
	for dec.More() {
		key, err := dec.Token()
		switch {
		case err != nil:
		case key == "items":
			page.Items, err = c.decodeItems(dec, of, from)
		case key == "metadata":
			var meta metav1.ListMeta
			err = dec.Decode(&meta)
			page.RV, page.Continue = meta.ResourceVersion, meta.Continue
		default:
			err = dec.Decode(new(json.RawMessage))
		}
		if err != nil {
			return err
		}
	}
	_, err := dec.Token()
	return err
}

func (c *Cluster) decodeItems(dec *json.Decoder, of hub.Collection, from hub.ListFrom) (items []*hub.Object, err error) {
	switch open, err := dec.Token(); {
	case err != nil, open == nil: // null is an empty list
		return nil, err
	case open != json.Delim('['):
		return nil, errNotAList
	}
	var raw json.RawMessage
	for dec.More() {
		if err := dec.Decode(&raw); err != nil {
			return nil, err
		}
		o, err := c.parse(of, raw)
		if err != nil {
			return nil, fmt.Errorf("%w: item %d: %w", errNotAList, len(items), err)
		}
		items = append(items, from.Reuse(o))
	}
	_, err = dec.Token()
	return items, err
}
