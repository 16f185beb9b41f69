package feed

import (
	"encoding/json"
	"fmt"
	"strconv"
	"strings"

	"github.com/informerscope/informerscope/core/cluster"
	"github.com/informerscope/informerscope/core/machine"
)

// MaxSummaries is the number of objects that the web app holds if the server sends summaries
// (view=summary) instead of whole objects.
const MaxSummaries = 50_000

// ListedSummaries is like [Listed] for a successful response with view=summary. The objects have
// no body. The caller enforces [MaxSummaries].
func ListedSummaries(gen uint32, body []byte) (Answer, error) {
	a := Answer{Kind: machine.ListAnswered, Gen: gen}
	var err error
	if a.List, a.RV, err = decodeSummaries(body); err != nil {
		a.Fault = machine.Fault{Code: machine.FaultInternal, Text: err.Error()}
	}
	return a, err
}

func decodeSummaries(data []byte) (items []*cluster.Object, rv string, err error) {
	var list struct {
		Kind     string    `json:"kind"`
		Metadata meta      `json:"metadata"`
		Items    []*object `json:"items"`
	}
	if err := json.Unmarshal(data, &list); err != nil {
		return nil, "", fmt.Errorf(invalidList, len(data), err)
	}
	if !strings.HasSuffix(list.Kind, "List") {
		return nil, "", fmt.Errorf(notAList, list.Kind)
	}
	items = make([]*cluster.Object, len(list.Items))
	for i, o := range list.Items {
		if o == nil || o.Metadata.Name == "" {
			return nil, "", fmt.Errorf(invalidItem, i)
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
