package commandline

import (
	"cmp"
	"testing"
)

func TestWithoutValues(t *testing.T) {
	for command, want := range map[string]string{ // "" means unchanged
		"":                        "",
		"make manifests test-e2e": "",
		"go -C examples test -v -count=1 -run 'A|B c' ./... '-ginkgo.focus=a b'": "",
		"env API_TOKEN=abc x=abc make test":                                      "env API_TOKEN=… x=… make test",
		`make test 'ARGS=-k '\''a b'\''' ''`:                                     "make test ARGS=… …",
		"go test . -key abc --key=abc -pAbc1 -args abc abc":                      "go test . -key … --key=… … -args … …",
		"go run '-ldflags=-X main.key=abc' ./cmd abc":                            "go run -ldflags=… ./cmd …",
		"sh -c 'KEY=abc make test'":                                              "sh -c …",
		"./e2e.sh abc YWJjZA== https://u:abc@host -run abc":                      "./e2e.sh … … … -run …",
		"go test -p 1 -p=16 ./...":                                               "",
		"make -j 4 test":                                                         "",
		"go test -p abc -p 4711 . -args -p 1":                                    "go test -p … -p … . -args -p …",
		"go run . -p 123":                                                        "go run . -p …",
		"just test abc":                                                          "just test …",
		"make 'unclosed abc":                                                     "make …",
	} {
		got := WithoutValues(command)
		if want = cmp.Or(want, command); got != want || WithoutValues(got) != got {
			t.Errorf("%s: got %s and then %s, want %s", command, got, WithoutValues(got), want)
		}
	}
}
