package objectpath

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"reflect"
	"slices"
	"strings"
	"testing"

	kubejson "k8s.io/apimachinery/pkg/util/json"
	"k8s.io/client-go/util/jsonpath"

	"github.com/informerscope/informerscope/internal/kube/rawjson"
)

var pod, _ = rawjson.Compact([]byte(`{
"metadata": {"name": "web-0", "finalizers": ["a", "b"], "annotations": {"note": "<b>\"订单\"</b>\n"},
  "labels": {"app.kubernetes.io/name": "web", "canary": "", "tier": "front"},
  "ownerReferences": [{"name": "other", "controller": false}, {"name": "web-5d", "controller": true}]},
"spec": {"priority": 0, "securityContext": {}, "containers": [
  {"name": "app", "image": "nginx:1.27", "ports": [{"containerPort": 80}, {"containerPort": 443}]},
  {"name": "proxy", "image": "envoy:1.31"}]},
"status": {"conditions": [{"type": "Ready", "status": "False"}, {"type": "PodScheduled", "status": "True"}]}}`))

func mustParse(t *testing.T, text string) Path {
	t.Helper()
	p, err := Parse(text)
	if err != nil {
		t.Fatal(err)
	}
	return p
}

func TestValuesAreThoseOfClientGo(t *testing.T) {
	var decoded any
	if err := kubejson.Unmarshal(pod, &decoded); err != nil {
		t.Fatal(err)
	}
	for _, text := range strings.Fields(`.metadata.name .metadata.labels.app\.kubernetes\.io/name .metadata.labels.canary
		.metadata.labels.app.kubernetes.io/name .metadata.labels.* .metadata.annotations.note .metadata.finalizers[*] .spec.priority
		.spec.containers[*].image .spec.containers[0].image .spec.containers[-1].image .spec.containers.*.name .spec.containers.image
		.spec.containers[*].ports[*].containerPort .spec.absent[*].name .metadata.ownerReferences[?(@.controller==true)].name
		.status.conditions[?(@.type=="Ready")].status .status.conditions[?(@.type!="Ready")].type
		.metadata.labels['tier'] ['metadata']['name'] ['metadata.name'] .metadata.labels['app\.kubernetes\.io/name']
		.spec.containers[?(@.ports)].name .metadata.ownerReferences[?(@.controller)].name .spec.containers[?(@.absent)].name
		.spec.containers[*].ports[?(@.containerPort>80)].containerPort .spec.containers[*].ports[?(@.containerPort>=80)].containerPort
		.spec.containers[*].ports[?(@.containerPort<100)].containerPort .spec.containers[*].ports[?(@.containerPort<=443)].containerPort
		.spec.containers[?(@.name>"b")].name .spec.containers[?(@['name']=="app")].image .metadata.finalizers[?(@=="a")]
		.spec.containers[?(@.ports[0].containerPort==80)].name .spec.containers[?(@.name!="a>b")].name
		.metadata.finalizers[0:1] .metadata.finalizers[1:] .metadata.finalizers[-1:] .metadata.finalizers[:-1] .metadata.finalizers[:0]`) {
		theirs := jsonpath.New("").AllowMissingKeys(true)
		if err := theirs.Parse("{" + text + "}"); err != nil {
			t.Fatal(err)
		}
		results, err := theirs.FindResults(decoded)
		if err != nil {
			t.Fatal(err)
		}
		var want []string
		for _, v := range results[0] {
			want = append(want, fmt.Sprint(v))
		}
		p := mustParse(t, text)
		got, err := p.Values(pod)
		slices.Sort(got)
		slices.Sort(want)
		if err != nil || !slices.Equal(got, want) || p.String() != dotted(text) {
			t.Errorf("%s (printed as %s) = %q, %v; client-go gives %q", text, p, got, err, want)
		}
	}
}

func TestOtherSpellings(t *testing.T) {
	for _, text := range []string{`a.b\.c[*]`, `{.a.b\.c[*]}`, ` '{.a.b\.c[:]}' `, `。a。b、。c【*】`, `$.a.b\\.c[*]`} {
		if got := mustParse(t, text).String(); got != `.a.b\.c[*]` {
			t.Errorf("%s is read as %s", text, got)
		}
	}
}

func TestErrorsSuggestACorrection(t *testing.T) {
	const images = ".spec.containers[*].image"
	for text, want := range map[string]string{
		".spec.containers[].image": images, ".spec.containers[*.image": images, ".spec.containers[*]image": images,
		".spec.containers.[*].image": images, ".spec..containers[*].image": images, images + ".": images + `"?`,
		".spec.containers[0:2:2].image": images, "": images, "..image": images, ".spec containers": images,
		`.metadata.labels["a.io/b"]`: `.metadata.labels.a\.io/b`, `.metadata.labels."a.io/b"`: `.metadata.labels.a\.io/b`,
		`.a[?(@.b=1)]`: `==`, strings.Repeat(".a", MaxLength): "at most 400",
	} {
		if _, err := Parse(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want a mention of %s", text, err, want)
		}
	}
}

func TestAMapListsItsKeys(t *testing.T) {
	for text, want := range map[string]string{
		".metadata.labels": `.metadata.labels is a map with the keys app.kubernetes.io/name, canary, tier: add one of them, as in .metadata.labels.app\.kubernetes\.io/name`,
		".spec.containers": `.spec.containers[*] is a map with the keys image, name, ports: add one of them, as in .spec.containers[*].image`,
	} {
		if _, err := mustParse(t, text).Values(pod); err == nil || err.Error() != want {
			t.Errorf("%s: got %v, want %s", text, err, want)
		}
	}
}

func TestCorrection(t *testing.T) {
	for text, want := range map[string]string{
		".spec.containers.image":                  ".spec.containers[*].image",
		".Spec.Container[*].imgae":                ".spec.containers[*].image",
		".items[*].spec.priority":                 ".spec.priority",
		".metadata.labels.app.kubernetes.io/name": `.metadata.labels.app\.kubernetes\.io/name`,
		".spec.priority":                          "",
		".containers[*].image":                    ".spec.containers[*].image",
		".spec.template.spec.containers[*].image": ".spec.containers[*].image",
		"finalizers":                              ".metadata.finalizers",
		".metadata.labels.name":                   "",
		".spec.initContainers[*].image":           "",
		".spec.hostname":                          "",
	} {
		if got := mustParse(t, text).Correction(pod); got != want {
			t.Errorf("%s: got %q, want %q", text, got, want)
		}
	}
}

func TestRemove(t *testing.T) {
	const object = `{"a":[{"b":1,"c":2},{"b":3}],"d":{"e":4}}`
	for text, want := range map[string]string{
		".a[*].b": `{"a":[{"c":2},{}],"d":{"e":4}}`, ".a[?(@.b==1)]": `{"a":[{"b":3}],"d":{"e":4}}`, ".a": `{"d":{"e":4}}`, ".d.e.f": object,
	} {
		if got := mustParse(t, text).Remove([]byte(object)); string(got) != want {
			t.Errorf("%s: got %s, want %s", text, got, want)
		}
	}
}

func TestKeepLeavesTheSameValues(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	pick := func(words string) string {
		all := strings.Split(words, " ")
		return all[random.IntN(len(all))]
	}
	path := func() Path {
		return mustParse(t, pick(".* .spec .spec.containers .metadata.labels .metadata.finalizers .status.conditions")+
			pick(` .* [*] [1] [-2] [1:] [:-1] [?(@.ports)] [?(@.name>"b")] [?(@.name=="app")] [?(@.type!="Ready")]`)+pick(" .* .image .status .ports .ports[*].containerPort"))
	}
	for range 1000 {
		a, b := path(), path()
		kept := Keep(pod, a, b)
		want, wantErr := a.Values(pod)
		if got, err := a.Values(kept); !json.Valid(kept) || !slices.Equal(got, want) || !reflect.DeepEqual(err, wantErr) {
			t.Fatalf("%s beside %s: %s gives %q, %v; want %q, %v", a, b, kept, got, err, want, wantErr)
		}
	}
	const want = `{"spec":{"containers":[{"image":"nginx:1.27"},{"image":"envoy:1.31"}]}}`
	if got := Keep(pod, mustParse(t, ".spec.containers[*].image")); string(got) != want {
		t.Errorf("got %s, want %s", got, want)
	}
}
