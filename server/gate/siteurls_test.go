package gate

import (
	"cmp"
	"io/fs"
	"net/http"
	"testing"
	"testing/fstest"
)

func TestSiteURLsNeedNoToken(t *testing.T) {
	g, err := New(Config{
		Source: nothing{}, Hosts: []string{"scope:1"}, Token: "sesame-sesame",
		Index: []byte("app"), Web: fstest.MapFS{"embed.js": {Data: []byte("script")}},
		LessonFile: func(lang, id, name string) ([]byte, error) {
			if id != "one" || name != "3.svg" && name != "one.iq" {
				return nil, fs.ErrNotExist
			}
			return []byte(lang + " " + name), nil
		},
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		path   string
		status int
		want   string // Location, or else the body
	}{
		{"/v1/", 302, "../"},
		{"/v1/?s=one", 302, "../?s=one"},
		{"/v1", 302, "./"},
		{"/v1/index.html", 302, "../"},
		{"/v1/embed.js", 200, "script"},
		{"/zh/course/", 302, "../../#p=course&lang=zh"},
		{"/s/one/", 302, "../../#s=one"},
		{"/zh/s/one/index.html", 302, "../../../#s=one&lang=zh"},
		{"/zh/s/one/handout.html", 302, "../../../#p=handout&s=one&lang=zh"},
		{"/s/one/3.svg", 200, "en 3.svg"},
		{"/zh/s/one/3.svg", 200, "zh 3.svg"},
	} {
		w := ask(g, "GET", c.path, "Sec-Fetch-Site: cross-site")
		if got := cmp.Or(w.Header().Get("Location"), w.Body.String()); w.Code != c.status || got != c.want {
			t.Errorf("GET %s = %d %q, want %d %q", c.path, w.Code, got, c.status, c.want)
		}
		if w.Header().Get("Access-Control-Allow-Origin") != "*" {
			t.Errorf("%s cannot be loaded from another origin", c.path)
		}
		if head, post := ask(g, "HEAD", c.path).Code, ask(g, "POST", c.path).Code; head != c.status || post != http.StatusMethodNotAllowed {
			t.Errorf("%s: HEAD = %d, POST = %d", c.path, head, post)
		}
	}
	for _, path := range []string{"/s/two/", "/s/one/4.svg", "/fr/s/one/3.svg", "/s/one/../one/3.svg", "/s/one/%33.svg", "/v1/api/v1/pods"} {
		if got := ask(g, "GET", path).Code; got != http.StatusUnauthorized {
			t.Errorf("GET %s = %d, want 401", path, got)
		}
	}
}
