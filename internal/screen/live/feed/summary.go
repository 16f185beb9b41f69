package feed

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
)

// MaxSummaries is the number of objects that the web app holds. It asks for their summaries (view=summary).
const MaxSummaries = 50_000

// DecodeList reads a list of summaries, or the names of other objects. The objects have no body.
func DecodeList(data []byte) (items []*cluster.Object, rv string, err error) {
	var list struct {
		Kind     string    `json:"kind"`
		Metadata meta      `json:"metadata"`
		Items    []*object `json:"items"`
	}
	if err := json.Unmarshal(data, &list); err != nil {
		return nil, "", fmt.Errorf("feed: the list response (%d bytes) is truncated or invalid: %w", len(data), err)
	}
	if !strings.HasSuffix(list.Kind, "List") {
		return nil, "", fmt.Errorf("feed: the response is a %.40q, not a list", list.Kind)
	}
	items = make([]*cluster.Object, len(list.Items))
	for i, o := range list.Items {
		if o == nil || o.Metadata.Name == "" {
			return nil, "", fmt.Errorf("feed: item %d of the list has no valid metadata", i)
		}
		items[i] = o.stored(nil)
		if o.Fields != "" && o.Fields[0] != '{' { // the position of an item with the same fields
			first, err := strconv.Atoi(string(o.Fields))
			if err != nil || first < 0 || first >= i {
				return nil, "", fmt.Errorf("feed: item %d of the list has invalid fields", i)
			}
			items[i].Content = items[first].Content
		}
	}
	return items, list.Metadata.ResourceVersion, nil
}
