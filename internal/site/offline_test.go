package site

import (
	"encoding/json"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"
)

func TestWorkerCachesPagesOnInstallAndTheAppLater(t *testing.T) {
	tree := madeSite(t)
	code, cached := string(tree.Get(worker)), map[string]bool{}
	if strings.Contains(code, "/* ") {
		t.Error("sw.js has a placeholder that was not filled in")
	}
	for _, stage := range []struct {
		list  string
		pages []string
	}{{"FILES", []string{"index.html", "zh/course/index.html"}}, {"APP_FILES", []string{"v1/index.html"}}} {
		list := regexp.MustCompile(`const ` + stage.list + ` = (\[.*\]);`).FindStringSubmatch(code)
		if list == nil {
			t.Fatalf("sw.js has no %s", stage.list)
		}
		var names []string
		if err := json.Unmarshal([]byte(list[1]), &names); err != nil {
			t.Fatal(err)
		}
		for _, name := range names {
			if name == "" || strings.HasSuffix(name, "/") {
				name += "index.html"
			}
			if cached[name] = true; tree.Get(name) == nil {
				t.Errorf("%s lists %s, which does not exist", stage.list, name)
			}
			if strings.Contains(name, "/stills/dirty") || packed(name) || path.Ext(name) == ".wasm" {
				t.Errorf("%s must not list %s", stage.list, name)
			}
		}
		for _, page := range stage.pages {
			if !cached[page] {
				t.Errorf("%s lacks %s", stage.list, page)
			}
			for _, link := range regexp.MustCompile(`(?:src|href)="([^"#]+\.(?:js|css))"`).FindAllStringSubmatch(string(tree.Get(page)), -1) {
				if at := path.Join(path.Dir(page), link[1]); !cached[at] {
					t.Errorf("%s lacks %s, which %s needs", stage.list, at, page)
				}
			}
		}
	}
}

func TestWorkerCachesTextsInTheFormThatTheSiteHas(t *testing.T) {
	o := options(t)
	o.Web.(fstest.MapFS)["dist/translations.txt"] = &fstest.MapFile{Data: []byte("texts")}
	o.Only = []string{}
	for copies, want := range map[Copies]string{Uncompressed: `dist/translations.txt"`, OneCopy: `dist/translations.txt.gz"`} {
		o.Copies = copies
		if !strings.Contains(string(mustMake(t, o).Get(worker)), want) {
			t.Errorf("with Copies %v, sw.js does not list %s", copies, want)
		}
	}
}

func TestWorkerChangesOnlyWithTheSite(t *testing.T) {
	o := options(t)
	o.Only = []string{}
	build := func() string { return string(mustMake(t, o).Get(worker)) }
	first := build()
	if build() != first {
		t.Error("the same input gives a different sw.js, so browsers would download everything again")
	}
	if o.Index = append(slices.Clone(o.Index), "<!-- newer -->"...); build() == first {
		t.Error("a changed app gives the same sw.js, so browsers would not update")
	}
}

func TestDeletingOneFileRemovesTheWorker(t *testing.T) {
	o := options(t)
	o.Copies, o.Only = Precompressed, []string{}
	tree := mustMake(t, o)
	if tree.Get("index.html.gz") == nil {
		t.Fatal("the site is not precompressed")
	}
	for _, name := range tree.Names() {
		if strings.HasPrefix(name, worker+".") {
			t.Errorf("a server can send %s in place of a deleted %s", name, worker)
		}
	}
}
