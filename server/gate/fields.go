package gate

import (
	"fmt"

	"github.com/informerscope/informerscope/internal/kube/objectpath"
)

// maxFields is the number of paths in the parameter "fields".
const maxFields = 8

// readFields checks the parameter "fields".
func readFields(q *Query, value string) *Problem {
	paths, err := objectpath.ParseList(value)
	if len(paths) > maxFields {
		err = fmt.Errorf("it has %d paths, and the limit is %d", len(paths), maxFields)
	}
	if err != nil {
		return ErrParameterValue.seen("the query parameter fields is invalid: %v", err)
	}
	q.Fields = value
	return nil
}
