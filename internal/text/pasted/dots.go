package pasted

import (
	"slices"
	"strings"
)

// These keys tell whether an ellipsis is a string, or stands for what was left out.
var (
	textLists  = strings.Fields("args command")
	textMaps   = strings.Fields("data stringData annotations")
	textFields = strings.Fields("value message description")
	// An ellipsis is not a valid item of these lists.
	typedLists = strings.Fields(`items conditions containers initContainers containerStatuses initContainerStatuses env envFrom ports
		volumes volumeMounts tolerations taints rules endpoints ownerReferences managedFields finalizers`)
)

// isData reports whether a line of YAML that looks like an elision is a key or a string.
func (v *Values) isData(line, following string) bool {
	content := strings.TrimSpace(line)
	if key, _, hasKey := strings.Cut(content+" ", ": "); hasKey {
		return !strings.Contains(key, " ") && key[0] != '(' && line[0] == ' '
	}
	if !strings.HasPrefix(content, "- ") {
		parent := v.parentAt(strings.Index(line, content) - 1)
		isFlowItem := strings.HasSuffix(content, ",") && slices.Contains(textLists, parent)
		return !v.hasFields && (isFlowItem || slices.Contains(textFields, parent))
	}
	item, indent := strings.TrimLeft(content, "- "), strings.IndexByte(line, '-')
	if strings.Contains(item, "/") { // a path, such as ../.. or ./...
		return true
	}
	next, _ := cutLine(following)
	nextItem, isSibling := strings.CutPrefix(next, line[:indent]+"- ")
	nextKey, _ := cutKey(strings.TrimSpace(nextItem))
	list := v.parentAt(indent)
	isAmongObjects := list == "" || v.hasFields || isSibling && nextKey != "" && !startsIn(nextItem, `"'`)
	if isAmongObjects || startsIn(item, "[{") || slices.Contains(typedLists, list) {
		return false
	}
	wouldBeQuoted := strings.HasPrefix(item, "...") // by kubectl
	return !wouldBeQuoted || slices.Contains(textLists, list)
}

// holdsText reports whether the field on the last line, which has this key, takes any string.
func (v *Values) holdsText(key string) bool {
	keyIndent := v.indent - 1
	return slices.Contains(textFields, key) || slices.Contains(textMaps, v.parentAt(keyIndent-1))
}

// parentAt returns the last key that opened a list or a map, or "" if it is indented by more than indent.
func (v *Values) parentAt(indent int) string {
	if v.parentIndent > indent {
		return ""
	}
	return v.parent
}
