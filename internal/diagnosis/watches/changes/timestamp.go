package changes

import (
	"time"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

// IgnoredTimes returns a notice for each timestamp of an event that is present but not in RFC 3339 format.
// Arrived is the JSON of the event's own time, or nil. An API server sends no such timestamp, so only files
// need this check.
func IgnoredTimes(arrived []byte, o Object) (notices []Notice) {
	check := func(field string, value []byte) {
		if len(value) > 0 && string(value) != "null" && !isTime(value) {
			notices = append(notices, Notice{Reason: NoticeTimestamp, Subject: field, Detail: string(value)})
		}
	}
	check("time", arrived)
	for m := range rawjson.Members(o.Metadata()) {
		switch field := string(m.Name()); field {
		case "creationTimestamp", "deletionTimestamp":
			check("metadata."+field, m.Value)
		case "managedFields":
			for _, entry := range rawjson.Elements(m.Value) {
				check("metadata.managedFields[].time", rawjson.Lookup(entry, "time"))
			}
		}
	}
	return notices
}

func isTime(value []byte) bool {
	_, err := time.Parse(time.RFC3339, rawjson.Text(value))
	return err == nil
}
