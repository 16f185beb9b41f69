package route

import "net/url"

// Own returns the value of one of [Page.Params] in a link, or "". The screen must validate it.
func Own(h Hash, name string) string {
	values, _ := url.ParseQuery(h.Own) // SetOwn has encoded it
	return values.Get(name)
}

// SetOwn sets one of [Page.Params] in a link. The value "" removes it.
func SetOwn(h *Hash, name, value string) {
	values, _ := url.ParseQuery(h.Own)
	values.Del(name)
	if value != "" {
		values.Set(name, value)
	}
	h.Own = values.Encode()
}
