package load

import (
	"slices"
	"strings"
	"unicode"
)

// labels has the other names of each choice and question, separated by |. They include the app's labels in every
// language. Stored files can have them, so they stay here if the app's wording changes.
var labels = map[string]string{
	"question.polling":      "Polling|轮询",
	"question.restart":      "Restart|重启",
	"question.client-limit": "Client limit|客户端限速",
	"question.outage":       "Outage|故障",
	"question.slow-keys":    "Slow keys|慢 key",
	"start.create":          "objects are created|新建对象",
	"start.restart":         "controller restarts|控制器重启",
	"queue.client-go":       "client-go v0.38|client-go v0.37|client-go's queue|client-go queue|client-go 的队列",
	"queue.priority":        "priority queue|优先级队列|the priority queue|controller-runtime|优先队列",
	"poll-priority.kept":    "as before|保持不变",
	"poll-priority.low":     "low (-100)|低（-100）|低",
	"poll-priority.normal":  "normal (0)|普通（0）|普通",
	"limiter.default":       "the queue's default|队列的默认值|默认",
	"limiter.backoff":       "backoff|退避",
	"limiter.bucket":        "backoff and bucket|退避加令牌桶|token bucket|令牌桶",
	"change.create":         "a new object|新建对象",
	"change.edit":           "an edit|修改对象",
}

// isLabel reports whether a typed value is a name, or one of its other names.
func isLabel(typed, name, others string) bool {
	text := normalise(typed)
	return text != "" && slices.Contains(strings.Split(normalise(name+"|"+others), "|"), text)
}

// normalise returns a typed value in lower case, without spaces, and with ASCII for full-width characters.
func normalise(typed string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsSpace(r) {
			return -1
		}
		if r == '’' {
			return '\''
		}
		if '！' <= r && r <= '～' {
			r += '!' - '！'
		}
		return unicode.ToLower(r)
	}, typed)
}
