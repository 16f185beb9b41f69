package hookruntime

import (
	"bytes"
	"context"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"math/rand/v2"
	"net/url"
	"strconv"
	"strings"
	"testing"

	corev1 "k8s.io/api/core/v1"
	metav1 "k8s.io/apimachinery/pkg/apis/meta/v1"
	"k8s.io/apimachinery/pkg/runtime"
	"k8s.io/apimachinery/pkg/runtime/serializer/protobuf"

	"github.com/informerscope/informerscope/core/trace"
	"github.com/informerscope/informerscope/internal/recorder/instrument/hook"
)

func asJSON(value any) []byte {
	data, err := json.Marshal(value)
	if err != nil {
		panic(err)
	}
	return data
}

func asProto(object runtime.Object) []byte {
	var b bytes.Buffer
	if err := protobuf.NewSerializer(nil, nil).Encode(object, &b); err != nil {
		panic(err)
	}
	return b.Bytes()
}

// request returns "METHOD /path" for the server with the base URL.
func request(base, line string, body []byte) hook.APIRequest {
	method, path, _ := strings.Cut(line, " ")
	server, err := url.Parse(base)
	if err != nil {
		panic(err)
	}
	u, err := url.Parse(strings.TrimSuffix(base, "/") + path)
	if err != nil {
		panic(err)
	}
	return hook.APIRequest{Method: method, URL: u, BasePath: server.Path, Body: body}
}

func succeed(r *recorder, q hook.APIRequest, body []byte, warnings ...string) {
	r.Request(context.Background(), q).Done(hook.APIResponse{APIError: hook.APIError{Code: 200}, Body: body, Warnings: warnings})
}

var serverURLs = []string{"https://h", "https://h/", "https://h/k8s/clusters/c-1", "https://h/api/endpoints/1/kubernetes",
	"https://h/apis/cluster.karmada.io/v1alpha1/clusters/one/proxy", "https://h/api/v1", "https://h/apis", "https://h/api/v1/namespaces/a/services/b/proxy"}

const secretsPath = "/api/v1/namespaces/shop/secrets"

// secretSources are the ways in which a process comes to hold a Secret.
func secretSources(t *testing.T, r *recorder, base string, value []byte) map[string]func() {
	secret := &corev1.Secret{TypeMeta: metav1.TypeMeta{Kind: "Secret"}, Data: map[string][]byte{"a": []byte("x"), "key": value}}
	list := &corev1.SecretList{TypeMeta: metav1.TypeMeta{Kind: "SecretList"}, Items: []corev1.Secret{{}, {Data: secret.Data}}}
	applied := &metav1.PartialObjectMetadata{TypeMeta: metav1.TypeMeta{Kind: "PartialObjectMetadata"}}
	applied.Annotations = map[string]string{lastApplied: string(asJSON(secret)) + "\n"}
	table := &metav1.Table{Rows: []metav1.TableRow{{Object: runtime.RawExtension{Raw: asJSON(secret)}}}}
	receive := func(line string, body []byte) func() { return func() { succeed(r, request(base, line, nil), body) } }
	send := func(line string, body []byte) func() {
		return func() { r.Request(context.Background(), request(base, line, body)) }
	}
	return map[string]func(){
		"get":                 receive("GET "+secretsPath+"/login", asJSON(secret)),
		"get protobuf":        receive("GET "+secretsPath+"/login", asProto(secret)),
		"get metadata":        receive("GET "+secretsPath+"/login", asProto(applied)),
		"get through a proxy": receive("GET /apis/g/v1/clusters/two/proxy"+secretsPath+"/login", asJSON(secret)),
		"get YAML":            receive("GET "+secretsPath+"/login", []byte("data:\n  key: "+base64.StdEncoding.EncodeToString(value))),
		"list":                receive("GET /api/v1/secrets?limit=5", asJSON(list)),
		"list protobuf":       receive("GET "+secretsPath, asProto(list)),
		"list metadata":       receive("GET "+secretsPath, asJSON(map[string]any{"items": []any{applied}})),
		"table":               receive("GET "+secretsPath, asJSON(table)),
		"delete collection":   receive("DELETE "+secretsPath, asJSON(list)),
		"patch response":      receive("PATCH "+secretsPath+"/login", asJSON(secret)),
		"create":              send("POST "+secretsPath, asProto(secret)),
		"string data":         send("PUT "+secretsPath+"/login", asProto(&corev1.Secret{TypeMeta: secret.TypeMeta, StringData: map[string]string{"key": string(value)}})),
		"merge patch":         send("PATCH "+secretsPath+"/login", asJSON(map[string]any{"data": secret.Data})),
		"JSON patch":          send("PATCH "+secretsPath+"/login", asJSON([]any{map[string]any{"op": "add", "path": "/data/key", "value": value}})),
		"watch":               func() { r.Watched(secret) },
		"watch unstructured":  func() { r.Watched(bothForms(t, secret)[1]) },
		"watch metadata":      func() { r.Watched(applied) },
		"watch table":         func() { r.Watched(table) },
		"informer":            func() { deliver(r.NewInformer(secret), "Added", "shop/login", secret) },
		"stream": func() {
			q := request(base, "GET "+secretsPath, nil)
			q.Mode = hook.Streamed
			r.Request(context.Background(), q)
		},
	}
}

var secretEscapings = map[string]func(string) string{
	"plain":        func(s string) string { return s },
	"%q":           strconv.Quote,
	"%+q":          strconv.QuoteToASCII,
	"JSON":         func(s string) string { return string(asJSON(s)) },
	"JSON in %q":   func(s string) string { return strconv.Quote(string(asJSON(s))) },
	"three times":  func(s string) string { return string(asJSON(strconv.Quote(strconv.Quote(s)))) },
	"base64":       func(s string) string { return string(asJSON([]byte(s))) },
	"query":        url.QueryEscape,
	"URL password": func(s string) string { return strconv.Quote(url.UserPassword("u", s).String()) },
	"%v of bytes":  func(s string) string { return fmt.Sprint(map[string][]byte{"key": []byte(s)}) },
	"%#v of bytes": func(s string) string { return fmt.Sprintf("%#v", []byte(s)) },
	"indented":     func(s string) string { return "|\n  " + strings.ReplaceAll(s, "\n", "\n  ") },
	"last line":    func(s string) string { return strconv.Quote(s[strings.LastIndexByte(strings.TrimSpace(s), '\n')+1:]) },
}

// randomSecret has lines that start and end with the letter Q, and awkward characters between.
func randomSecret(random *rand.Rand) string {
	pieces := []string{"Q", "Q", `"`, `\`, `\n`, `\u0041`, "'", "<", "&", " ", "\t", "\x00", "é", "密", "😀", "\xff", "%41", "+", "/", "[1 2]", "7"}
	var b strings.Builder
	for lines := 1 + random.IntN(3); lines > 0; lines-- {
		b.WriteString("Q")
		for n := 6 + random.IntN(8); n > 0; n-- {
			b.WriteString(pieces[random.IntN(len(pieces))])
		}
		b.WriteString("Q" + []string{"\n", "\r\n"}[random.IntN(2)])
	}
	if random.IntN(2) == 0 {
		return strings.TrimSpace(b.String())
	}
	return b.String()
}

func TestNoSecretValueIsRecorded(t *testing.T) {
	names := sortedNames(secretSources(t, nil, "", nil))
	for seed := range 2 * len(names) * len(serverURLs) {
		random, r := rand.New(rand.NewPCG(uint64(seed), 0)), testRecorder(t, 1)
		r.process.Values = true
		source, base, value := names[seed%len(names)], serverURLs[seed/len(names)%len(serverURLs)], randomSecret(random)
		secretSources(t, r, base, []byte(value))[source]()
		pods := r.NewInformer(&corev1.Pod{})
		stop := pods.Run(nil)
		deliver(pods, "Added", "shop/web", testPod())
		for n, escaping := range sortedNames(secretEscapings) {
			text, pod := "before "+secretEscapings[escaping](value)+" after", testPod()
			pod.ResourceVersion, pod.Spec.Hostname = strconv.Itoa(n+2), text
			deliver(pods, "Updated", "shop/web", pod)
			r.Request(context.Background(), request(base, "PUT /api/v1/nodes/n", nil)).Done(hook.APIResponse{APIError: hook.APIError{Code: 422, Err: errors.New(text)}, Warnings: []string{text}})
		}
		stop()
		rec, _ := load(t, r)
		var texts []string
		for e := range rec.Range(1, rec.Len()) {
			switch e.Op {
			case trace.WriteDone:
				texts = append(texts, rec.Text(trace.ID(e.B)))
			case trace.RequestWarning:
				texts = append(texts, rec.Text(e.Val))
			case trace.ObjectDiff:
				for _, c := range rec.Diff(e.A).Changes {
					texts = append(texts, c.Old, c.New)
				}
			}
		}
		readable := source != "stream" && source != "get YAML"
		for _, text := range texts {
			leaks := strings.Contains(text, "Q") || strings.Contains(text, "81") || strings.Contains(text, "0x51") ||
				strings.Contains(text, base64.StdEncoding.EncodeToString([]byte(value))[:8])
			if leaks || text != "" && (!strings.Contains(text, redactedText) || strings.HasPrefix(text, "before ") != readable) {
				t.Fatalf("seed %d, %s from %s, value %q: recorded %q", seed, source, base, value, text)
			}
		}
		if len(texts) < 2*len(secretEscapings) {
			t.Fatalf("seed %d: only %d texts were checked", seed, len(texts))
		}
		r.log.next()
	}
}

func TestRedactionKeepsRecordedNames(t *testing.T) {
	r := testRecorder(t, 1)
	r.secrets.addValue([]byte("rabbitmq"))
	succeed(r, request("https://h", "GET /api/v1/namespaces/shop/configmaps/rabbitmq-server-conf", nil), nil)
	services := r.NewInformer(nil)
	reconcile(r.NewQueue("web", false), "shop/web", func() {
		services.ReadKey("shop/rabbitmq-nodes")
		const want = `configmaps "rabbitmq-server-conf" and shop/rabbitmq-nodes. User [redacted], host [redacted]-other`
		if got := r.errorText(errors.New(strings.ReplaceAll(want, redactedText, "rabbitmq"))); got != want {
			t.Errorf("got %s", got)
		}
	})
}

func TestTooManySecretsHideAllErrors(t *testing.T) {
	r := testRecorder(t, 1)
	for n := range maxSecretEntries/2 + 1 {
		r.secrets.add(strconv.Itoa(1e7 + n))
	}
	got := r.errorText(errors.New("an ordinary error"))
	if rec, _ := load(t, r); got != redactedText || len(events(rec, trace.Annotation)) != 1 {
		t.Errorf("got %q and\n%s", got, rec.WriteText())
	}
}

func TestARejectedSecretKeepsItsReasonAndFields(t *testing.T) {
	r := testRecorder(t, 1)
	rejection := errors.New(`Secret "tls" is invalid: data[pin]: Invalid value: "4711"`)
	h := r.Request(context.Background(), request("https://h", "PUT /api/v1/namespaces/shop/secrets/tls", asJSON(&corev1.Secret{})))
	h.Done(hook.APIResponse{APIError: hook.APIError{Code: 422, Reason: "Invalid", Err: rejection}, Fields: []string{"data[pin]", "4711", "metadata.labels"}})
	const want = "Invalid metadata.labels data (the message is hidden, because it can quote a Secret)"
	a := analyze(t, r)
	if got := a.Rec.Text(a.Writes[1].Error); got != want {
		t.Errorf("the write's error is %q, want %q", got, want)
	}
	if got := r.errorText(fmt.Errorf("copy: %w", rejection)); got != "copy: "+want {
		t.Errorf("the wrapped error is %q", got)
	}
}

func TestTheStringsInAJSONValueAreRedacted(t *testing.T) {
	var s secretSet
	s.addValue([]byte(`{"auths": {"registry": {"auth": "dXNlcjpwYXNz", "tokens": ["a \"quoted\" one"]}}}`))
	if got, want := s.redact(`registry refused dXNlcjpwYXNz and a "quoted" one`, 100), "registry refused [redacted] and [redacted]"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
