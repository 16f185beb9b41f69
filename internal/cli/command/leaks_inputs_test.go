package command

import (
	"archive/zip"
	"bytes"
	"compress/flate"
	"compress/gzip"
	"encoding/base64"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/testing/synthetic"
)

// marker starts every planted credential and note.
const marker = "PLANTED"

var repository, _ = filepath.Abs("../../..")

const plantedScenario = "# PLANTEDcomment\nAdd tea\n# PLANTEDlater\nW1 Get\nW1 Done\n"

// plantedVersions is the number of versions of the Pod. Each has a new token, which is a finding.
const plantedVersions = 40

func plantedPod(version int) string {
	at := time.Unix(1_800_000_000+int64(version/2), 0).UTC().Format(time.RFC3339)
	return fmt.Sprintf(`{"apiVersion":"v1","kind":"Pod","metadata":{"name":"web","namespace":"shop","uid":"u","resourceVersion":"%d",`+
		`"labels":{"token":"PLANTEDlabel"},"annotations":{"example.com/api-key":"PLANTEDkey%[1]d","config":"db:\n  password: PLANTEDfile\n"},`+
		`"managedFields":[{"manager":"rotator","operation":"Update","time":%q,"fieldsV1":{"f:metadata":{"f:annotations":{"f:example.com/api-key":{}}}}}]},`+
		`"spec":{"containers":[{"name":"c","image":"web:1","args":["--token","PLANTEDarg"],`+
		`"env":[{"name":"DB_PASSWORD","value":"PLANTEDenv"},{"name":"DB","value":"postgres://app:PLANTEDurl@db/shop"}]}]},`+
		`"status":{"phase":"Pending","conditions":[{"type":"Ready","status":"False","message":"cannot dial postgres://app:PLANTEDmessage@db"}]}}`, version, at)
}

func plantedEvents() (events string) {
	for version := 2; version <= plantedVersions; version++ {
		events += `{"type":"MODIFIED","object":` + plantedPod(version) + "}\n"
	}
	return events
}

// plant changes to a folder with inputs that hold credentials and notes, as earlier releases wrote them.
func plant(t *testing.T) {
	t.Chdir(t.TempDir())
	t.Setenv("INFORMERSCOPE_TOKEN", "")
	if err := os.CopyFS("program", os.DirFS(filepath.Join(repository, "internal/cli/render/testdata/programs-v1/queue"))); err != nil {
		t.Fatal(err)
	}
	program := strings.NewReplacer(`q.ShutDown()`, `q.ShutDown(); password := \"PLANTEDran\"`,
		`\t}\n}\n"`, `\t}\n}\n\nconst unused = \"PLANTEDconstant\"\n\nfunc never() { use(unused, \"PLANTEDnever\") }\n"`)
	block := "```informerscope\n" + plantedScenario + "```\n"
	for name, text := range map[string]string{
		"kubectl.json":         `{"type":"ADDED","object":` + plantedPod(1) + "}\n" + plantedEvents(),
		"recording.jsonl":      plantedRecording(t),
		"own/mine.iq":          "id: mine\ntitle: Mine\n\n" + plantedScenario,
		"post.md":              "# A post\n\n" + block,
		"plan.md":              "---\nplan: true\n---\n\n# Week 3\n\n## Tea\n\n" + block + "\nPLANTEDnote\n\n<!-- PLANTEDhidden -->\n",
		"program/program.json": program.Replace(readText(t, "program/program.json")),
	} {
		save(t, name, []byte(text))
	}
	runs("export kubectl.json --format watch --keep-credentials -o watch.jsonl", "play kubectl.json --keep-credentials --trace trace.jsonl")(t, t.TempDir())
	for name, want := range map[string]int{"watch.jsonl": 7, "trace.jsonl": 7, "recording.jsonl": 2, "program/program.json": 3} {
		if found := plantedIn([]byte(readText(t, name))); len(found) != want {
			t.Fatalf("%s holds %q, want %d values", name, found, want)
		}
	}
}

// plantedRecording returns a hot loop whose errors and changed values have credentials.
func plantedRecording(t *testing.T) string {
	rec := synthetic.Workload(3000).Rewrite(func(role, text string) string {
		return strings.ReplaceAll(text, synthetic.HotKey, "shop/web")
	})
	last := rec.Event(rec.Len()).At
	rec.Append(trace.Event{Op: trace.RequestWarning, At: last, Val: rec.Intern("cannot dial postgres://app:PLANTEDerror@db")})
	change := trace.Change{Path: []string{"env", "[name=DB_PASSWORD]", "value"}, Old: "PLANTEDvalue1", New: "PLANTEDvalue2"}
	rec.Append(trace.Event{Op: trace.ObjectDiff, At: last, Key: rec.Intern("shop/web"), A: rec.AddDiff(trace.Diff{Changes: []trace.Change{change}})})
	var file strings.Builder
	w := trace.NewWriter(&file, rec, trace.Source{})
	if w.KeepCredentials(); w.Flush() != nil {
		t.Fatal(w.Flush())
	}
	return file.String()
}

func save(t *testing.T, name string, data []byte) {
	t.Helper()
	if err := os.MkdirAll(filepath.Dir(name), 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(name, data, 0o600); err != nil {
		t.Fatal(err)
	}
}

// plantedCluster makes an API server with the planted Pod the current cluster. It calls caughtUp when a client
// watches from the last version, which it does after it has read every event.
func plantedCluster(t *testing.T, caughtUp func()) {
	var version atomic.Int64
	version.Store(1)
	server := httptest.NewServer(podServer(func(w http.ResponseWriter, r *http.Request) {
		switch query := r.URL.Query(); {
		case !query.Has("watch"):
			fmt.Fprintf(w, `{"apiVersion":"v1","kind":"PodList","metadata":{"resourceVersion":"%d"},"items":[%s]}`, version.Load(), plantedPod(int(version.Load())))
		case query.Get("resourceVersion") != fmt.Sprint(plantedVersions):
			version.Store(plantedVersions)
			fmt.Fprint(w, plantedEvents())
		default:
			w.(http.Flusher).Flush()
			caughtUp()
			<-r.Context().Done()
		}
	}))
	t.Cleanup(server.Close)
	useServer(t, server.URL)
}

// podServer is an API server whose only resource is Pods.
func podServer(pods http.HandlerFunc) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/json")
		switch path := r.URL.Path; {
		case path == "/api":
			fmt.Fprint(w, `{"kind":"APIVersions","versions":["v1"]}`)
		case path == "/api/v1":
			fmt.Fprint(w, `{"kind":"APIResourceList","groupVersion":"v1","resources":[{"name":"pods","kind":"Pod","namespaced":true,"verbs":["get","list","watch"]}]}`)
		case strings.HasSuffix(path, "/pods"):
			pods(w, r)
		default:
			fmt.Fprint(w, `{}`)
		}
	}
}

func useServer(t *testing.T, url string) {
	config := filepath.Join(t.TempDir(), "config")
	t.Setenv("KUBECONFIG", config)
	save(t, config, fmt.Appendf(nil, "current-context: c\ncontexts: [{name: c, context: {cluster: c}}]\nclusters: [{name: c, cluster: {server: %q}}]\n", url))
}

var plantedValue = regexp.MustCompile(`^` + marker + `[a-z]+`)

// plantedIn returns the planted values in a file, also inside compressed and base64 parts.
func plantedIn(data []byte) (found []string) {
	const maxNesting = 4
	var search func(data []byte, depth int)
	search = func(data []byte, depth int) {
		for rest := data; bytes.Contains(rest, []byte(marker)); rest = rest[len(marker):] {
			rest = rest[bytes.Index(rest, []byte(marker)):]
			found = append(found, string(plantedValue.Find(rest[:min(len(rest), 40)])))
		}
		if isProgram := bytes.HasPrefix(data, []byte("\x00asm")); depth < maxNesting && !isProgram {
			for _, inner := range unpacked(data) {
				search(inner, depth+1)
			}
		}
	}
	search(data, 0)
	slices.Sort(found)
	return slices.Compact(found)
}

// unpacked returns what some data holds in a compressed or an encoded form.
func unpacked(data []byte) (parts [][]byte) {
	const minEncoded, maxUnpacked = 16, 1 << 20
	read := func(r io.Reader) {
		part, _ := io.ReadAll(io.LimitReader(r, maxUnpacked)) // the start of a wrong guess does no harm
		parts = append(parts, part)
	}
	if r, err := gzip.NewReader(bytes.NewReader(data)); err == nil {
		read(r)
		return parts
	}
	if archive, err := zip.NewReader(bytes.NewReader(data), int64(len(data))); err == nil {
		for _, file := range archive.File {
			if r, err := file.Open(); err == nil {
				read(r)
			}
		}
		return parts
	}
	isOther := func(c rune) bool {
		return c > 'z' || !strings.ContainsRune("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/-_", c)
	}
	for word := range bytes.FieldsFuncSeq(data, isOther) {
		if len(word) < minEncoded {
			continue
		}
		encoding := base64.RawStdEncoding
		if bytes.ContainsAny(word, "-_") {
			encoding = base64.RawURLEncoding
		}
		if decoded, err := encoding.DecodeString(string(word)); err == nil {
			parts = append(parts, decoded)
			read(flate.NewReader(bytes.NewReader(decoded))) // a scenario in a link
		}
	}
	return parts
}
