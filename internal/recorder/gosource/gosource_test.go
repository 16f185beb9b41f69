package gosource

import (
	"regexp"
	"strings"
	"testing"
)

// «» encloses what must be hidden. All credentials are made up.
const program = `package main

const (
	dbPassword, user = "«hunter»", "app"
	passwordKey      = "password"
	url              = "postgres://app:«abc»@db/shop" // or with token=«abc»
)

var apiKey string = "«first»" + "«second»"
var errBadToken = errors.New("the token was refused")

type job struct{ Name, Password string }

func connect(host, password string) {}

func main() {
	password := os.Getenv("PW")
	token := cmp.Or(os.Getenv("TOKEN"), "«fallback»")
	tokens := 10
	q.Add(job{"db", "«swordfish»"})
	jobs := []job{{"a", "«b»"}, {Name: "c", Password: "«d»"}}
	connect("db", "«swordfish»")
	os.Setenv("DB_PASSWORD", "«swordfish»")
	flag.String("password", "", "the password to use")
	request.SetBasicAuth("me", "«swordfish»")
	client := New(WithToken("«abc»"), WithName("web"))
	config.BearerToken = "«abc»"
	headers["Authorization"] = "«Bearer abc»"
	env := []v1.EnvVar{{Name: "DB_PASSWORD", Value: "«abc»"}, {Name: "LOG", Value: "debug"}}
	args := []string{"--token", "«abc»", "--port", "80"}
	secret := &v1.Secret{ObjectMeta: meta.ObjectMeta{Name: "db"}, Data: map[string][]byte{"url": []byte("«abc»")}}
	settings := v1.ConfigMap{Data: map[string]string{"url": "db", "api_token": "«abc»"}}
	if password == "«letmein»" {
		q.Add("default/token")
		fmt.Println("token", token, "password:", password)
	}
}
`

func TestOnlyCredentialsAreHidden(t *testing.T) {
	input := strings.NewReplacer("«", "", "»", "").Replace(program)
	want := strings.Split(regexp.MustCompile(`«[^»]*»`).ReplaceAllString(program, "***"), "\n")
	got := Redact(input)
	for i, line := range strings.Split(got, "\n") {
		if line != want[i] {
			t.Errorf("\n got %s\nwant %s", line, want[i])
		}
	}
	if again := Redact(got); again != got {
		t.Errorf("a second call gave:\n%s", again)
	}
}

func TestLinesKeepTheirNumbers(t *testing.T) {
	const input = "package p\nvar key = `-----BEGIN PRIVATE KEY-----\nYWJj\n-----END PRIVATE KEY-----`\nvar password = `a\nb`\nvar n = 1"
	const want = "package p\nvar key = `-----BEGIN PRIVATE KEY-----***\n\n-----END PRIVATE KEY-----`\nvar password = `***\n`\nvar n = 1"
	if got := Redact(input); got != want {
		t.Errorf("got %q", got)
	}
}

func TestAFileThatDoesNotParseIsStillRedacted(t *testing.T) {
	for input, want := range map[string]string{`) "postgres://a:b@db" /*`: `) "postgres://a:***@db" /*`, `"`: `"`, "": ""} {
		if got := Redact(input); got != want {
			t.Errorf("%q became %q", input, got)
		}
	}
}
