package changes

import (
	"slices"
	"strings"
	"time"

	"github.com/informerscope/informerscope/internal/diagnosis/analysis/explain"
	"github.com/informerscope/informerscope/internal/diagnosis/watches/changes/link"
	"github.com/informerscope/informerscope/internal/text"
)

// Link is one step of a cascade: an object, or a group of objects, and how it keeps changing.
type Link struct {
	Object   Ref     `json:"object"`             // of a group, its busiest member
	ObjectID int     `json:"objectID,omitempty"` // for Tracker.Summary
	Group    []Count `json:"group,omitempty"`    // the number of objects of each kind, if the link is a group
	Writer   string  `json:"writer,omitempty"`   // the field manager, or "" if it is unknown
	Opponent string  `json:"opponent,omitempty"` // a second writer of the field
	Others   int     `json:"others,omitempty"`   // how many more writers there are
	// Controller names the part of kube-controller-manager that writes, such as "Deployment".
	Controller string `json:"controller,omitempty"`
	// Change says what happens: "replaced", "created", "added", "evicted", "deleting", "restarted", "updated", or else how Path
	// changes, as the Variant of a loop does.
	Change string `json:"change"`
	Path   string `json:"path,omitempty"`
	Count  int    `json:"count"` // of changes
	// Total and Among are like Count and Group, but cover all fields and the whole watch, as a Row does.
	Total int     `json:"total,omitempty"`
	Among []Count `json:"among,omitempty"`
	// Names lists the first objects of a group whose members change in the same field.
	Names []string `json:"names,omitempty"`

	// Relation connects the link to the one before it, and is "" in the first link. Via is the kind of reference
	// for link.Uses, such as "envFrom", and else the name of the owner, the Service or the autoscaler.
	Relation string `json:"relation,omitempty"`
	Via      string `json:"via,omitempty"`
	// The link changed after Followed of Of changes of the link before it, after at most Within seconds.
	Followed int     `json:"followed,omitempty"`
	Of       int     `json:"of,omitempty"`
	Within   float64 `json:"within,omitempty"`
	// Recent is set if the counts cover only the end of the finding, because older changes were dropped.
	Recent bool `json:"recent,omitempty"`

	Times []time.Time `json:"times,omitempty"` // of at most maxTimes changes, spread over the period, the oldest first
}

// setWriters sets the writers of a field. An unknown opponent counts among the Others.
func (l *Link) setWriters(writers []string) {
	l.Writer = writers[0]
	if slices.Index(writers, "") > 0 {
		l.Others = 1
	} else if len(writers) > 1 {
		l.Opponent = writers[1]
	}
}

const maxTimes = 120

// LinkText is a Link in words. A group has no Kind, and the first link has no Relation and no Evidence.
type LinkText struct {
	Writer     string // such as "Deployment controller"
	Kind, Name string // such as "Secret" and "app-env", or "" and "8 ReplicaSets, 16 Pods"
	Change     string // such as "its content changes (values are never read)"
	Relation   string // such as "web uses it in envFrom"
	Evidence   string // such as "8 of 8 times, within 1 s"
}

// Link puts one step of a cascade into words.
func (w Words) Link(l Link) LinkText {
	out := LinkText{Writer: w.writerIn(l.Writer, l.Controller, w.Label), Kind: text.Visible(l.Object.Kind), Name: text.Visible(l.Object.Name)}
	if l.Opponent != "" {
		out.Writer += w.Say("and") + w.writerIn(l.Opponent, l.Controller, w.Label)
	}
	if l.Others > 0 {
		out.Writer = w.Say("link.others", "writer", out.Writer, "n", explain.Count(l.Others))
	}
	if len(l.Group) > 0 {
		var parts []string
		for _, c := range l.Group {
			parts = append(parts, w.kinds(c))
		}
		out.Kind, out.Name = "", strings.Join(parts, w.Say("comma"))
	}
	if len(l.Names) > 0 {
		out.Name = w.Say("link.group", "group", out.Name, "list", w.list(l.Names, text.Visible, "comma"))
	}
	out.Change = w.Say("link."+l.Change, "field", w.Path(l.Path), "n", explain.Count(l.Count))
	if l.Relation == link.Owned && l.Via == "*" {
		out.Relation = w.Say("link.dependents")
	} else if len(l.Names) > 0 {
		out.Relation = w.Say("link.users")
	} else if l.Relation != "" {
		out.Relation = w.Say("link."+l.Relation, "name", l.Object.Name, "via", l.Via)
	}
	if l.Of > 0 {
		within := time.Duration(l.Within*float64(time.Second)).Truncate(time.Second) + time.Second
		out.Evidence = w.Say("link.followed"+extents[l.Recent], "times", explain.Count(l.Followed), "all", explain.Count(l.Of), "time", explain.Duration(int64(within)))
	}
	return out
}

// extents holds the end of the key of a message with counts, by Link.Recent.
var extents = map[bool]string{true: ".recent"}

// writerIn names a writer, or the controller inside it if that is known.
func (w Words) writerIn(writer, controller string, name func(string) string) string {
	if writer == controllerManager && controller != "" {
		return w.Say("link.controller", "name", controller)
	}
	return name(writer)
}

// kinds returns a number of objects of one kind, such as "16 Pods".
func (w Words) kinds(c Count) string {
	kind := c.Name
	if c.N != 1 && w.Lang != "zh" {
		switch {
		case strings.HasSuffix(kind, "ss"):
			kind += "es"
		case strings.HasSuffix(kind, "cy"), strings.HasSuffix(kind, "ry"):
			kind = strings.TrimSuffix(kind, "y") + "ies"
		case !strings.HasSuffix(kind, "s"):
			kind += "s"
		}
	}
	return w.Say("link.kinds", "count", explain.Count(c.N), "kind", kind)
}
