// Command routes starts "serve --demo --class" on a loopback port and prints the status, the media
// type and the top-level JSON fields of each route. With the argument token-variable, it prints
// only whether INFORMERSCOPE_TOKEN sets the token.
package main

import (
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"
	"log"
	"maps"
	"net/http"
	"net/url"
	"os"
	"slices"
	"strings"
	"testing/fstest"
	"time"

	"github.com/informerscope/informerscope"
	"github.com/informerscope/informerscope/internal/cli/serve"
)

const token = "compatibility-check"

var client = http.Client{Timeout: time.Minute}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}

// webFiles returns the embedded sources with placeholders for the build output.
func webFiles() fs.FS {
	files := fstest.MapFS{
		"dist/app.wasm":                          {Data: []byte("\x00asm")},
		"dist/wasm_exec.js":                      {Data: []byte(";")},
		"dist/stills/dirty-and-processing/3.svg": {Data: []byte("<svg/>")},
	}
	names, err := fs.Glob(informerscope.Web, "*.*")
	check(err)
	inFolders, err := fs.Glob(informerscope.Web, "*/*.[jc]s*") // scripts and stylesheets
	check(err)
	for _, name := range append(names, inFolders...) {
		data, err := fs.ReadFile(informerscope.Web, name)
		check(err)
		files[name] = &fstest.MapFile{Data: data}
	}
	return files
}

// start runs the server until the process exits. It returns the origin and the class code.
func start(flags ...string) (origin, class string) {
	output, w := io.Pipe()
	cmd := serve.Command("v0.0.0", serve.Page{Index: informerscope.IndexHTML, Web: webFiles()})
	cmd.SetArgs(append(flags, "--demo", "--class", "--open=false", "--listen=127.0.0.1:0"))
	cmd.SetOut(w)
	go func() { log.Fatal("serve ended: ", cmd.Execute()) }()
	for {
		var word string
		_, err := fmt.Fscan(output, &word)
		check(err)
		if origin, fragment, ok := strings.Cut(word, "/#"); ok {
			go io.Copy(io.Discard, output)
			values, err := url.ParseQuery(fragment)
			check(err)
			return origin, values.Get("class")
		}
	}
}

func request(method, target string) *http.Response {
	req, err := http.NewRequest(method, target, nil)
	check(err)
	req.Header.Set("Authorization", "Bearer "+token)
	resp, err := client.Do(req)
	check(err)
	return resp
}

// report prints the facts of a response under a name and returns its JSON fields.
func report(name string, resp *http.Response) (fields map[string]json.RawMessage) {
	defer resp.Body.Close()
	media, _, _ := strings.Cut(resp.Header.Get("Content-Type"), ";")
	if strings.HasSuffix(name, ".ts") {
		media = "any" // The type comes from the system's MIME table.
	}
	name = resp.Request.Method + " " + name
	fmt.Printf("%s\t%d %s\n", name, resp.StatusCode, media)
	if media == "application/json" {
		check(json.NewDecoder(resp.Body).Decode(&fields))
		for _, field := range slices.Sorted(maps.Keys(fields)) {
			fmt.Println(name, "has", field)
		}
	}
	return fields
}

func tokenVariable() {
	check(os.Setenv("INFORMERSCOPE_TOKEN", token))
	origin, _ := start()
	without, err := client.Get(origin + "/api/v1/pods")
	check(err)
	fmt.Printf("INFORMERSCOPE_TOKEN is required\t%d without, %d with\n", without.StatusCode, request("GET", origin+"/api/v1/pods").StatusCode)
}

func main() {
	if len(os.Args) > 1 {
		tokenVariable()
		return
	}
	origin, class := start("--token=" + token)
	for _, r := range [][2]string{{"/api/v1/", "pods"}, {"/api/v1/", "namespaces"}, {"/apis/apps/v1/", "deployments"}} {
		path := r[0] + r[1]
		var items []struct {
			Metadata struct{ Name, Namespace string }
		}
		check(json.Unmarshal(report(path, request("GET", origin+path))["items"], &items))
		report(path+"?watch=1", request("GET", origin+path+"?watch=1"))
		report(path, request("POST", origin+path))
		name, object := path, items[len(items)-1].Metadata
		if object.Namespace != "" {
			name, path = r[0]+"namespaces/{namespace}/"+r[1], r[0]+"namespaces/"+object.Namespace+"/"+r[1]
			report(name, request("GET", origin+path))
		}
		report(name+"/{name}", request("GET", origin+path+"/"+object.Name))
	}
	for _, path := range []string{
		"/", "/index.html", "/web/embed.js", "/web/embed.d.ts", "/web/favicon.svg", "/web/dist/app.wasm",
		"/web/dist/stills/dirty-and-processing/3.svg", "/healthz", "/readyz", "/informerscope/v1/info",
		"/informerscope/v1/class", "/informerscope/v1/class/{link}",
		"/version", "/api", "/apis", "/api/v1", "/apis/apps/v1",
	} {
		report(path, request("GET", origin+strings.ReplaceAll(path, "{link}", hex.EncodeToString([]byte(origin+"/#class="+class)))))
	}
}
