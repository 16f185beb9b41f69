package redact

import (
	"bytes"
	"encoding/json"
	"math/rand/v2"
	"regexp"
	"strconv"
	"strings"
	"testing"
)

var marks = regexp.MustCompile(`\*\*\*\d+\*\*\*`)

func withoutNumbers(masked string) string { return marks.ReplaceAllString(masked, Hidden) }

func inConfigMap(value string) string {
	object, _ := json.Marshal(map[string]any{"data": map[string]string{"config": value}, "kind": "ConfigMap"})
	return string(object)
}

func TestAFileHidesWhatTheScreenHides(t *testing.T) {
	for _, c := range append(credentials, ordinary...) {
		input, want := expand(c, strings.Clone)
		masked := new(Masker).Text(input)
		if withoutNumbers(masked) != want || Text(masked) != want {
			t.Errorf("as a text:\n got %s\nshown %s\nwant %s", masked, Text(masked), want)
		}
		input, want = expand(c, inConfigMap)
		masked = string(new(Masker).JSON([]byte(input)))
		if withoutNumbers(masked) != want {
			t.Errorf("in an object:\n got %s\nwant %s", masked, want)
		} else if Text(masked) != Text(input) {
			t.Errorf("the object is shown as\n%s, and its original as\n%s", Text(masked), Text(input))
		}
		if again := string(new(Masker).JSON([]byte(masked))); again != masked {
			t.Errorf("masked twice:\n got %s\nwant %s", again, masked)
		}
	}
}

func TestCasesThatAreJSONAreMaskedByTheirStructure(t *testing.T) {
	count := 0
	for _, c := range append(credentials, ordinary...) {
		input, want := expand(strings.ReplaceAll(c, `:«123456»`, `:"«123456»"`), strings.Clone)
		if !json.Valid([]byte(input)) {
			continue
		}
		count++
		if got := withoutNumbers(string(new(Masker).JSON([]byte(input)))); got != want {
			t.Errorf("\n got %s\nwant %s", got, want)
		}
	}
	if count < 10 {
		t.Errorf("only %d cases are JSON", count)
	}
}

var objects = []string{
	`{"spec":{"containers":[{"args":["--token","«a»","--port","80","--api-key=«b»"],"command":["python3","-m","app1234"],"env":[{"name":"DB_PASSWORD","value":"«c»"},{"name":"LOG","value":"debug"},{"name":"URL","value":"postgres://app:«d»@db/shop"}]}]}}`,
	`{"spec":{"livenessProbe":{"exec":{"command":["redis-cli","-a","«a»","ping"]},"httpGet":{"httpHeaders":[{"name":"Authorization","value":"«Bearer b»"}]}}}}`,
	`{"metadata":{"annotations":{"example.com/api-key":"«a»","note":"{\"password\":\"«b\\\"»\"}"},"labels":{"app":"web","token":"«c»"}}}`,
	`{"spec":{"manifests":[{"data":{"a":"«YWJj»"},"kind":"Secret"},{"data":{"a":"b"},"kind":"ConfigMap"},{"stringData":{"a":"«b»"}}]}}`,
	`{"spec":{"credentials":{"db":{"pin":"«密码»"},"enabled":true,"secretRef":{"name":"db"}}},"status":{"args":["«a1b2c3d4»"]}}`,
	`{"metadata":{"managedFields":[{"fieldsV1":{"f:spec":{"f:tokens":{"v:\"«a»\"":{}},"f:password":{}},"f:metadata":{"f:finalizers":{"v:\"a.io/b\"":{}}}}}]},"spec":{"tokens":["«a»"]}}`,
	`{"metadata":{"name":"sk-0123456789abcdefghijk","ownerReferences":[{"name":"sk-0123456789abcdefghijk"}]}}`,
	`{"data":{"key.pem":"-----BEGIN PRIVATE KEY-----«\nYWJj»","next":"stays"}}`,
	"{\n  \"spec\" : { \"password\" : \"«a»\" , \"list\" : [ ] , \"n\" : -1.5e+3 }\n}\n",
	"spec:\n  password: «a»\n  replicas: 2\n",
	`{"spec":{"password":"«a»","cut`,
}

func TestObjects(t *testing.T) {
	for _, c := range objects {
		input, want := expand(c, strings.Clone)
		if got := withoutNumbers(string(new(Masker).JSON([]byte(input)))); got != want {
			t.Errorf("\n got %s\nwant %s", got, want)
		}
	}
}

func TestAMaskedNumberIsAString(t *testing.T) {
	const want = `{"password":"***1***","tokens":5}`
	if got := new(Masker).JSON([]byte(`{"password":1234,"tokens":5}`)); string(got) != want {
		t.Errorf("got %s", got)
	}
}

func TestMarksAreEqualWhereTheValuesAre(t *testing.T) {
	var m Masker
	var got []string
	for _, value := range []string{`a<`, `b`, `a\u003c`, `b`, `c`} {
		got = append(got, marks.FindString(string(m.JSON([]byte(`{"password":"`+value+`"}`)))))
	}
	got = append(got, m.Text("postgres://app:c@db"))
	m.Scope = "other"
	got = append(got, m.Text("password=c"))
	if want := "***1*** ***2*** ***1*** ***2*** ***3*** postgres://app:***3***@db password=***4***"; strings.Join(got, " ") != want {
		t.Errorf("got %q", got)
	}
}

func TestAValueInUseKeepsItsMarkBeyondTheLimit(t *testing.T) {
	var m Masker
	first := m.mark("kept")
	for i := range 3 * maxNumbered {
		if m.mark(strconv.Itoa(i)); i%(maxNumbered/2) == 0 && m.mark("kept") != first {
			t.Fatalf("the mark changed after %d values", i)
		}
	}
	if held := len(m.recent) + len(m.former); held > 2*maxNumbered {
		t.Errorf("%d values are held", held)
	}
}

func TestAnOrdinaryObjectIsNotCopied(t *testing.T) {
	object, m := []byte(`{"metadata":{"name":"web"},"spec":{"replicas":2,"image":"web:1","args":["--port","80"]}}`), new(Masker)
	if n := testing.AllocsPerRun(10, func() { m.JSON(object) }); n != 0 {
		t.Errorf("%v allocations", n)
	}
}

func TestADeepValueIsMaskedAsAWhole(t *testing.T) {
	deep := strings.Repeat(`{"data":`, 9000) + `{"password":"abc"}` + strings.Repeat("}", 9000)
	if got := new(Masker).JSON([]byte(deep)); !json.Valid(got) || bytes.Contains(got, []byte("abc")) {
		t.Errorf("got %.200s", got)
	}
}

func TestMaskingKeepsJSONValid(t *testing.T) {
	const seed = 1
	random := rand.New(rand.NewPCG(seed, 0))
	piece := func() string {
		input, _ := expand(credentials[random.IntN(len(credentials))], strings.Clone)
		from := random.IntN(len(input))
		return input[from:from+random.IntN(len(input)-from+1)] + []string{"", `\`, `"`, "<", "é", "\n"}[random.IntN(6)]
	}
	var m Masker
	for range 5000 {
		input, _ := json.Marshal(map[string]any{"a": piece() + piece(), "args": []any{"-" + piece(), piece(), 1, piece()}, "v:" + piece(): nil})
		if got := m.JSON(input); !json.Valid(got) {
			t.Fatalf("seed %d: %s became %s", seed, input, got)
		}
	}
}

func FuzzMaskJSON(f *testing.F) {
	for _, c := range objects {
		input, _ := expand(c, strings.Clone)
		f.Add([]byte(input))
	}
	f.Fuzz(func(t *testing.T, data []byte) {
		if got := new(Masker).JSON(data); json.Valid(data) && !json.Valid(got) {
			t.Errorf("%s became %s", data, got)
		}
	})
}
