package main

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"os"
	"slices"
	"strings"
	"testing"

	"golang.org/x/tools/txtar"
)

// In these sources, MODULE stands for the module's path.

const declaredAPI = `
-- MODULE/internal/live (dependency) --
package live
type Options struct{ Quiet bool }
-- MODULE/wasm/player --
package player
import "MODULE/internal/live"
type Mode int
const Paused, Playing Mode = 0, 1
func (Mode) String() string
type Entry struct{ Key string; Mode Mode }
type Feed struct{ Entries []Entry; Next *Feed; Limit int }
func (*Feed) Add(Entry) Mode
func (*Feed) Close() error
type Opened struct{ ID string }
type Closed struct{ ID string }
type Msg interface{ msg() }
func (Opened) msg()
func (Closed) msg()
type Source interface{ Read() (Entry, error) }
type Handler func(Entry)
type Pair[K, V any] struct{ Key K; Value V }
func (Pair[K, V]) First() K
type Set[S ~[]E, E comparable] struct{ Items S }
type Settings struct{ Quiet bool }
type status struct{ Code int }
type Player struct{ Feed; Last Pair[string, Entry] }
func (*Player) Status() status
func (*Player) Options() live.Options
func Open(Source, ...Handler) (*Feed, map[Mode][]Entry)
-- MODULE/wasm/page --
package page
import "MODULE/wasm/player"
type Row = player.Entry
func Show(*player.Feed, player.Pair[int, player.Mode]) Row
`

// aliasedAPI is declaredAPI with its types in internal packages. Some have other names there.
const aliasedAPI = `
-- MODULE/internal/mode (dependency) --
package mode
type State int
const Paused, Playing State = 0, 1
func (State) String() string
-- MODULE/internal/live (dependency) --
package live
import "MODULE/internal/mode"
type Mode = mode.State
type Options struct{ Quiet bool }
type Item struct{ Key string; Mode Mode }
type Feed struct{ Entries []Item; Next *Feed; Limit int }
func (*Feed) Add(Item) Mode
func (*Feed) Close() error
type Opened struct{ ID string }
type Closed struct{ ID string }
type Msg interface{ msg() }
func (Opened) msg()
func (Closed) msg()
type Reader interface{ Read() (Item, error) }
type Handler func(Item)
type Tuple[A, B any] struct{ Key A; Value B }
func (Tuple[A, B]) First() A
type Set[S ~[]E, E comparable] struct{ Items S }
type Status struct{ Code int }
type Other struct{ Key string; Mode Mode }
-- MODULE/wasm/player --
package player
import "MODULE/internal/live"
import "MODULE/internal/mode"
type Mode = live.Mode
const Paused, Playing = mode.Paused, mode.Playing
type Entry = live.Item
type Feed = live.Feed
type Opened = live.Opened
type Closed = live.Closed
type Msg = live.Msg
type Source = live.Reader
type Handler = live.Handler
type Pair[K, V any] = live.Tuple[K, V]
type Set[S ~[]E, E comparable] = live.Set[S, E]
type Settings = live.Options
type status = live.Status
type Player struct{ Feed; Last Pair[string, live.Item] }
func (*Player) Status() status
func (*Player) Options() live.Options
func Open(Source, ...live.Handler) (*Feed, map[mode.State][]Entry)
-- MODULE/wasm/page --
package page
import "MODULE/internal/live"
import "MODULE/wasm/player"
type Row = live.Item
func Show(*live.Feed, player.Pair[int, live.Mode]) Row
`

// caller uses every name of the API.
const caller = `package caller
import ("MODULE/wasm/page"; "MODULE/wasm/player")
type source struct{}
func (source) Read() (player.Entry, error) { return page.Row{Key: "a", Mode: player.Paused}, nil }
func use(p *player.Player, m player.Msg) {
	feed, byMode := player.Open(source{}, player.Handler(func(player.Entry) {}))
	var entries []player.Entry = byMode[feed.Next.Add(feed.Entries[0])]
	var limit int = feed.Limit + p.Status().Code
	var err error = p.Feed.Close()
	var row player.Entry = page.Show(feed, player.Pair[int, player.Mode]{Key: limit, Value: player.Playing})
	var key string = p.Last.First() + p.Last.Value.Key + player.Playing.String()
	var _ [1]int = [player.Playing]int{}
	var _ player.Pair[func(), int]
	var _ = player.Set[[]int, int]{Items: nil}
	var _ = player.Settings{Quiet: p.Options().Quiet}
	switch m.(type) {
	case player.Opened, player.Closed:
	}
	_, _, _, _ = entries, err, row, key
}`

func readSample(t *testing.T, text string) []*types.Package {
	t.Helper()
	pkgs, err := readListing(strings.ReplaceAll(text, "MODULE", modulePath))
	if err != nil {
		t.Fatal(err)
	}
	return pkgs
}

// compileCaller returns the type checker's first error for caller.
func compileCaller(t *testing.T, pkgs []*types.Package) error {
	t.Helper()
	fset := token.NewFileSet()
	file, err := parser.ParseFile(fset, "caller.go", strings.ReplaceAll(caller, "MODULE", modulePath), 0)
	if err != nil {
		t.Fatal(err)
	}
	reader := &listingReader{loaded: map[string]*types.Package{}}
	for _, pkg := range pkgs {
		reader.loaded[pkg.Path()] = pkg
	}
	_, err = (&types.Config{Importer: reader}).Check("caller", fset, []*ast.File{file}, nil)
	return err
}

// Each edit of aliasedAPI is compared with a release before the move and a release after it. The type checker
// decides whether the edit is a break.
func TestAliasesAreJudgedAsTheCompilerJudgesThem(t *testing.T) {
	for release, source := range map[string]string{"declared": declaredAPI, "aliased": aliasedAPI} {
		if err := compileCaller(t, readSample(t, source)); err != nil {
			t.Fatal(err)
		}
		listing, err := verifiedListing(readSample(t, source))
		if err != nil {
			t.Fatal(err)
		}
		released := readSample(t, listing)
		for _, tc := range []struct{ name, before, after, want string }{
			{name: "move"},
			{"renamed target", "Tuple", "Couple", ""},
			{"moved again", "internal/mode", "internal/ui/mode", ""},
			{"added field", "Limit int", "Limit, Size int", ""},
			{"removed field", "; Limit int", "", "player.Feed.Limit: removed"},
			{"changed field", "Limit int", "Limit int64", "player.Feed.Limit: changed"},
			{"field of a twin type", "Entries []Item", "Entries []Other", "player.Feed.Entries: changed"},
			{"removed field of a renamed type", "Item struct{ Key string;", "Item struct{", ".Key: removed"},
			{"removed field of an unexported type", "Code int", "", "player.status.Code: removed"},
			{"removed method", "func (*Feed) Close() error", "", "Close: removed"},
			{"changed method", "Add(Item) Mode", "Add(*Item) Mode", "Add: changed"},
			{"removed method behind two aliases", "func (State) String() string", "", "String: removed"},
			{"changed constant", "State = 0, 1", "State = 0, 2", "player.Playing: value changed"},
			{"changed function type", "Handler func(Item)", "Handler func(Item) bool", "player.Handler: changed"},
			{"method added to an interface", "Read() (Item, error)", "Read() (Item, error); Stop()", "Stop: added"},
			{"lost implementation", "func (Closed) msg()", "", "player.Closed: no longer implements"},
			{"removed field of a generic type", "; Value B", "", "Value: removed"},
			{"changed method of a generic type", "First() A", "First() B", "First: changed"},
			{"swapped type parameters", "live.Tuple[K, V]", "live.Tuple[V, K]", "player.Pair: changed"},
			{"narrower constraint", "Pair[K, V any]", "Pair[K comparable, V any]", "player.Pair: changed"},
			{"renamed embedded field", "Player struct{ Feed;", "Stream = live.Feed\ntype Player struct{ Stream;", "player.Player.Feed: removed"},
			{"merged types", "Closed = live.Closed", "Closed = live.Opened", "player.Opened: now the same type as"},
			{"merged with a local alias", "Closed = live.Closed", "Closed = Opened", "player.Opened: now the same type as"},
			{"split type", "Row = live.Item", "Row = live.Other", ": changed"},
		} {
			t.Run(release+"/"+tc.name, func(t *testing.T) {
				current := readSample(t, strings.ReplaceAll(aliasedAPI, tc.before, tc.after))
				before := writeListing(current)
				var report string
				for _, change := range diffAPI(released, current) {
					if !change.Compatible {
						report += change.Message + "\n"
					}
				}
				err := compileCaller(t, current)
				if (err == nil) != (report == "") {
					t.Errorf("the type checker says %v, but the check reports:\n%s", err, report)
				}
				if (tc.want == "") != (report == "") || !strings.Contains(report, tc.want) {
					t.Errorf("want %q, got:\n%s", tc.want, report)
				}
				if writeListing(current) != before {
					t.Error("the comparison changed the packages")
				}
			})
		}
	}
}

// forward moves a package of a listing to internal/, and leaves a package that forwards each name.
func forward(t *testing.T, listing, dir string) string {
	t.Helper()
	path, moved := modulePath+"/"+dir, modulePath+"/internal/moved/"+dir
	pkgs := readSample(t, listing)
	pkg := pkgs[slices.IndexFunc(pkgs, func(pkg *types.Package) bool { return pkg.Path() == path })]
	listing = strings.NewReplacer(`"`+path+`"`, `"`+moved+`"`, "-- "+path+" --", "-- "+moved+dependencySuffix+" --").Replace(listing)
	listing += fmt.Sprintf("-- %s --\npackage %s\nimport moved %q\n", path, pkg.Name(), moved)
	for _, name := range pkg.Scope().Names() {
		keyword := "var"
		switch pkg.Scope().Lookup(name).(type) {
		case *types.TypeName:
			keyword = "type"
		case *types.Const:
			keyword = "const"
		}
		if token.IsExported(name) {
			listing += fmt.Sprintf("%s %s = moved.%[2]s\n", keyword, name)
		}
	}
	return listing
}

func TestWholeReleasedPackagesCanMoveBehindAliases(t *testing.T) {
	t.Parallel()
	listing := fixture(t, "testdata/releases/88867d14", "api-js.txt")
	moved := forward(t, forward(t, listing, "wasm/player"), "wasm/scene")
	for _, change := range diffAPI(readSample(t, listing), readSample(t, moved)) {
		if !change.Compatible {
			t.Error(change.Message)
		}
	}
}

func sampleNames(t *testing.T, text string) string {
	t.Helper()
	archive := txtar.Parse([]byte(strings.ReplaceAll(text+"-- MODULE/server --\npackage server\n", "MODULE", modulePath)))
	for i, f := range archive.Files {
		archive.Files[i].Name = strings.TrimPrefix(strings.TrimSuffix(f.Name, dependencySuffix), modulePath+"/") + "/file.go"
	}
	files, err := txtar.FS(archive)
	if err != nil {
		t.Fatal(err)
	}
	c := checkout{dir: t.TempDir()}
	if err := os.CopyFS(c.dir, files); err != nil {
		t.Fatal(err)
	}
	names, err := c.exportedNames()
	if err != nil {
		t.Fatal(err)
	}
	return names
}

func TestOnlyMembersAddedBehindAnAliasAreNewNames(t *testing.T) {
	// Row keeps naming the public type, so that its members are listed once.
	moved := strings.Replace(aliasedAPI, "Row = live.Item", "Row = player.Entry", 1)
	if before, after := sampleNames(t, declaredAPI), sampleNames(t, moved); before != after {
		t.Errorf("the move changed the names from\n%s\nto\n%s", before, after)
	}
	grown := strings.NewReplacer("Value B", "Value, Spare, hidden B", "type State int", "type State int\nfunc (State) Next()").Replace(moved)
	got := strings.Join(broken(sampleNames(t, grown), sampleNames(t, moved)), ", ")
	if want := "wasm/player.Mode.Next: removed, wasm/player.Pair.Spare: removed"; got != want {
		t.Errorf("only the grown API has %q, want %q", got, want)
	}
}
