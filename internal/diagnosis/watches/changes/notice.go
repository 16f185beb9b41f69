package changes

import (
	"cmp"
	"slices"
	"strings"

	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/history"
)

const (
	maxDetail   = 400 // bytes
	maxNotices  = 50
	maxSubjects = 32 << 10 // bytes of a notice's subjects
	separator   = ", "
)

// Notice says that part of the cluster was not seen.
type Notice struct {
	Reason string `json:"reason"` // one of the Notice constants
	// Subject lists resources or API groups, separated by commas. Detail is an error message.
	Subject string `json:"subject,omitempty"`
	Detail  string `json:"detail,omitempty"`
	// Needed is set if the watch cannot pass a check, such as --fail-on, without the subject.
	Needed bool `json:"needed,omitempty"`
}

// The reasons for a Notice.
const (
	NoticeForbidden   = "forbidden"
	NoticeDiscovery   = "discovery"
	NoticeAppeared    = "appeared"
	NoticeDisappeared = "disappeared"
	NoticeGap         = "gap"
	NoticeFailed      = "failed"
	NoticeRecovered   = "recovered"
	NoticeUnreachable = "unreachable"
	NoticeResumed     = "resumed"
	NoticeDamaged     = "damaged" // a part of the file could not be read
	// NoticeTimestamp lists the fields with a timestamp that is not in RFC 3339 format. Its Detail is the first one.
	NoticeTimestamp = "timestamp"

	// These say what "informerscope serve" hides from a watch through it.
	NoticeProxy          = "proxy"           // managedFields
	NoticeProxyResources = "proxy-resources" // all but the Subject
	NoticeProxyNamespace = "proxy-namespace" // all but the Subject
	NoticeProxyMetadata  = "proxy-metadata"  // all but the metadata
)

// Notify adds a notice, unless it repeats one. Notices that differ only in their subject are joined. A
// notice about the connection replaces the previous one, and a recovery and a failure replace each other.
func (t *Tracker) Notify(n Notice) {
	n.Subject, n.Detail = history.Clip(n.Subject, maxSubjects), history.Clip(n.Detail, maxDetail)
	if n.isAboutConnection() {
		t.notices = slices.DeleteFunc(t.notices, Notice.isAboutConnection)
	}
	switch n.Reason {
	case NoticeRecovered:
		t.withdraw(NoticeFailed, n.Subject)
	case NoticeAppeared:
		t.withdraw(NoticeDisappeared, n.Subject)
	case NoticeFailed:
		t.withdraw(NoticeRecovered, n.Subject)
	}
	i := slices.IndexFunc(t.notices, func(old Notice) bool {
		return old.Reason == n.Reason && old.Needed == n.Needed && (old.Detail == n.Detail || n.Reason == NoticeTimestamp)
	})
	switch {
	case i >= 0:
		t.notices[i].add(n.Subject)
	case len(t.notices) < maxNotices || n.isAboutConnection() || n.Needed && len(t.Unwatched()) == 0:
		t.notices = append(t.notices, n)
	}
}

// Unwatched returns the notices about what a check needs, but was not watched.
func (t *Tracker) Unwatched() []Notice {
	return slices.DeleteFunc(t.allNotices(), func(n Notice) bool { return !n.Needed })
}

// isPartial reports whether changes can have gone unseen.
func (s *Summary) isPartial() bool {
	harmless := []string{NoticeAppeared, NoticeRecovered, NoticeResumed, NoticeTimestamp, NoticeCut, ScanSkipped, ScanPending, ScanFailed}
	return s.Forgotten > 0 || slices.ContainsFunc(s.Notices, func(n Notice) bool { return !slices.Contains(harmless, n.Reason) })
}

// withdraw removes a subject from the notices with a reason.
func (t *Tracker) withdraw(reason, subject string) {
	for i, n := range t.notices {
		if n.Reason == reason {
			t.notices[i] = n.WithSubjects(slices.DeleteFunc(n.Subjects(), func(s string) bool { return s == subject }))
		}
	}
	t.notices = slices.DeleteFunc(t.notices, func(n Notice) bool { return n.Reason == reason && n.Subject == "" })
}

func (n Notice) isAboutConnection() bool {
	return n.Reason == NoticeUnreachable || n.Reason == NoticeResumed
}

// Subjects returns the parts of Subject.
func (n Notice) Subjects() []string { return strings.Split(n.Subject, separator) }

// WithSubjects returns the notice with other subjects.
func (n Notice) WithSubjects(subjects []string) Notice {
	n.Subject = strings.Join(subjects, separator)
	return n
}

func (n *Notice) add(subject string) {
	if subject == "" || len(n.Subject) >= maxSubjects || slices.Contains(n.Subjects(), subject) {
		return
	}
	n.Subject = strings.TrimPrefix(n.Subject+separator+subject, separator)
	if n.Reason == NoticeForbidden { // the refusals arrive in any order
		subjects := n.Subjects()
		slices.SortFunc(subjects, func(a, b string) int { return cmp.Or(familiarity(b)-familiarity(a), cmp.Compare(a, b)) })
		*n = n.WithSubjects(subjects)
	}
}

// familiarity ranks a resource: the most common ones, then the rest of the core and apps groups, then all others.
func familiarity(resource string) int {
	switch _, group, _ := strings.Cut(resource, "."); {
	case slices.Contains([]string{"configmaps", "deployments.apps", "pods", "secrets", "services", "statefulsets.apps"}, resource):
		return 2
	case group == "" || group == "apps":
		return 1
	}
	return 0
}
