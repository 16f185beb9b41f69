package keyname

import "testing"

func TestOnlyANamespaceIsLeftOut(t *testing.T) {
	for key, want := range map[string]string{
		"cart": "cart", "shop/cart": "cart", "Pod/shop/cart": "cart", "/node-1": "node-1", "商店/购物车": "购物车",
		"https://example.com/a": "", "/api/users": "", "images/": "", "{7 a/b}": "", "GET /users": "", "<b>Li</b>": "",
	} {
		if want == "" {
			want = key
		}
		if got := Short(key); got != want {
			t.Errorf("Short(%q) = %q, want %q", key, got, want)
		}
	}
}
