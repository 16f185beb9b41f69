package informerscope_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os/exec"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
)

const module = "github.com/informerscope/informerscope"

// allowed says which of our packages and which modules a package may import; the standard
// library is free but for what purity forbids. A package without a row fails, and so does a
// row without a package. Source: ARCHITECTURE.md, "Packages".
var allowed = map[string]struct {
	ours  []string
	third []string
	pure  bool // no goroutine, clock, file, network or chance
	js    bool // only _js.go files and doc.go
	tests []string
}{
	".":                                     {ours: []string{"internal/webapp/assets"}, tests: []string{"scenarios"}},
	"core":                                  {ours: []string{"core/trace"}, pure: true},
	"core/trace":                            {pure: true, tests: []string{"core/golden"}},
	"core/state":                            {ours: []string{"core/machine", "core/trace"}, pure: true, tests: []string{"scenarios"}},
	"core/chrome":                           {ours: []string{"core/state", "core/trace", "internal/analysis", "internal/analysis/perfetto"}, pure: true, tests: []string{"scenarios"}},
	"core/machine":                          {ours: []string{"core/trace"}, pure: true, tests: []string{"core/golden"}},
	"core/cluster":                          {ours: []string{"core/trace"}, pure: true, tests: []string{"core/state"}},
	"core/sim":                              {ours: []string{"core/trace", "core/machine", "core/cluster", "core/state", "internal/controlloop/engine", "internal/controlloop/script", "internal/suggest"}, pure: true, tests: []string{"core/golden"}},
	"core/golden":                           {},
	"core/sim/simtest":                      {ours: []string{"core/sim", "core/state"}},
	"core/alarm":                            {third: []string{"k8s.io/utils/clock"}},
	"core/meter":                            {ours: []string{"core/machine"}, third: []string{"k8s.io/utils/clock"}},
	"core/priorityqueue":                    {ours: []string{"core/alarm", "core/machine", "core/meter", "core/trace", "core/workqueue"}, third: []string{"k8s.io/klog/v2", "k8s.io/utils/clock"}, tests: []string{"core/state"}},
	"core/workqueue":                        {ours: []string{"core/alarm", "core/machine", "core/meter", "core/trace"}, third: []string{"k8s.io/apimachinery", "k8s.io/klog/v2", "k8s.io/utils/clock", "golang.org/x/time"}, tests: []string{"core/state"}},
	"core/cache":                            {ours: []string{"core/machine", "core/trace"}, third: []string{"k8s.io/apimachinery", "k8s.io/klog/v2", "k8s.io/utils"}},
	"core/cache/gated":                      {ours: []string{"core/cache"}, third: []string{"k8s.io/apimachinery", "k8s.io/client-go"}},
	"core/dropin":                           {ours: []string{"scenarios"}},
	"core/peers/page":                       {},
	"core/informers":                        {ours: []string{"core/cache"}, third: []string{"k8s.io/apimachinery", "k8s.io/utils/clock"}, tests: []string{"core/cluster", "core/trace", "core/workqueue", "core/clientgo", "server/testcluster"}},
	"core/clientgo":                         {ours: []string{"core/cache", "core/cache/gated", "core/informers"}, third: []string{"k8s.io/apimachinery", "k8s.io/client-go"}},
	"core/controller":                       {third: []string{"k8s.io/client-go", "k8s.io/apimachinery", "k8s.io/api", "k8s.io/klog/v2"}},
	"core/versions":                         {ours: []string{"core/trace", "core/state", "core/machine", "core/cluster", "core/sim", "scenarios"}, tests: []string{"core/versions/oracle"}},
	"core/versions/oracle":                  {third: []string{"k8s.io/client-go", "k8s.io/apimachinery", "k8s.io/klog/v2", "k8s.io/utils", "golang.org/x/time"}},
	"core/conformance":                      {ours: []string{"core/trace", "core/state", "core/machine", "core/cluster", "core/sim", "core/versions", "core/versions/oracle", "core/workqueue", "core/cache", "scenarios"}, third: []string{"k8s.io/client-go", "k8s.io/apimachinery", "k8s.io/api", "k8s.io/klog/v2", "k8s.io/utils"}, tests: []string{"core/peers/page", "internal/testing/hardware"}},
	"core/conformance/priority":             {ours: []string{"core", "core/priorityqueue", "core/sim", "core/state", "core/versions", "core/versions/oracle", "core/workqueue", "scenarios", "wasm/scene"}, third: []string{"sigs.k8s.io/controller-runtime", "github.com/prometheus/client_golang", "github.com/prometheus/client_model", "k8s.io/client-go", "k8s.io/api", "k8s.io/apimachinery"}, tests: []string{"core/peers/page", "internal/testing/hardware"}},
	"scenarios":                             {ours: []string{"core/sim", "core/state", "core/trace", "internal/controlloop/engine", "internal/controlloop/script"}, pure: true, tests: []string{"core/golden", "core/sim/simtest"}},
	"scenarios/notes":                       {ours: []string{"scenarios"}, pure: true},
	"wasm/model":                            {ours: []string{"core", "core/trace", "core/state", "core/sim", "scenarios", "internal/analysis", "internal/ui/loopview"}, pure: true, tests: []string{"core/cluster", "core/golden", "core/machine"}},
	"wasm/text":                             {ours: []string{"web/locales"}, pure: true, tests: []string{"core/machine", "core/sim", "core/trace", "scenarios"}},
	"wasm/outline":                          {pure: true},
	"wasm/draw":                             {ours: []string{"wasm/outline", "wasm/text"}, pure: true},
	"wasm/scrubber":                         {ours: []string{"core/state", "core/trace", "wasm/draw"}, pure: true, tests: []string{"core/sim", "core/sim/simtest"}},
	"wasm/scene":                            {ours: []string{"core/trace", "core/state", "wasm/draw", "wasm/outline", "wasm/text", "wasm/scrubber"}, pure: true, tests: []string{"core/golden", "core/sim", "core/sim/simtest", "scenarios", "wasm/still"}},
	"wasm/still":                            {ours: []string{"wasm/draw"}, pure: true},
	"wasm/film":                             {ours: []string{"core/state", "scenarios", "wasm/draw", "wasm/model", "wasm/scene", "wasm/text", "core/trace", "internal/ui/loopview"}, tests: []string{"core/golden"}},
	"wasm/orders":                           {ours: []string{"core/sim", "core/state", "core/trace", "wasm/draw", "internal/ui/loopview"}, pure: true, tests: []string{"core/golden"}},
	"wasm/raster":                           {ours: []string{"wasm/draw", "wasm/outline"}, third: []string{"github.com/tdewolff/font", "golang.org/x/image", "golang.org/x/text"}, tests: []string{"core/state", "core/trace", "scenarios", "wasm/film", "wasm/scene", "wasm/scrubber", "wasm/text"}},
	"wasm/graph":                            {ours: []string{"wasm/draw", "wasm/outline"}, third: []string{"github.com/hajimehoshi/ebiten/v2"}},
	"wasm/feed":                             {ours: []string{"core/cluster", "core/machine", "core/trace"}},
	"wasm/tell":                             {ours: []string{"core", "core/sim", "core/state", "core/trace", "scenarios", "wasm/draw", "wasm/model", "wasm/scene", "wasm/scrubber", "wasm/text", "internal/ui/loopview"}, pure: true, tests: []string{"core/golden", "core/sim/simtest"}},
	"wasm/player":                           {ours: []string{"core", "core/chrome", "core/sim", "core/state", "core/trace", "scenarios", "wasm/draw", "wasm/feed", "wasm/film", "wasm/model", "wasm/orders", "wasm/scene", "wasm/scrubber", "wasm/still", "wasm/tell", "wasm/text", "internal/ui/search", "internal/live/activity", "internal/input", "internal/live/watchtrace", "internal/controlloop/engine", "internal/ui/loopplay", "internal/ui/loopview", "internal/ui/viewer/link"}, pure: true, tests: []string{"core/golden", "server/room"}},
	"wasm/page":                             {ours: []string{"core", "core/sim", "core/state", "core/trace", "scenarios", "wasm/draw", "wasm/feed", "wasm/model", "wasm/orders", "wasm/player", "wasm/scene", "wasm/still", "wasm/tell", "wasm/text", "internal/ui/search", "internal/input", "internal/ui/looppanel", "internal/ui/loopplay", "internal/ui/viewer", "internal/ui/viewer/link"}, third: []string{"github.com/maxence-charriere/go-app/v10"}, tests: []string{"core/golden"}},
	"wasm":                                  {ours: []string{"wasm/feed", "wasm/graph", "wasm/page", "wasm/text"}, third: []string{"github.com/maxence-charriere/go-app/v10"}, js: true},
	"web":                                   {tests: []string{"wasm/draw", "wasm/player"}},
	"web/docs":                              {tests: []string{"core/cache", "core/clientgo", "core/informers", "core/trace", "core/workqueue"}},
	"web/locales":                           {},
	"server":                                {ours: []string{"internal/cli/command"}},
	"server/cli":                            {ours: []string{"core/sim", "scenarios", "wasm/film", "wasm/text", "core/trace", "internal/input", "wasm/scene"}, third: []string{"github.com/spf13/cobra", "golang.org/x/term", "golang.org/x/text"}},
	"server/cli/clitest":                    {ours: []string{"server/cli"}, third: []string{"github.com/spf13/cobra"}},
	"server/check":                          {ours: []string{"core/sim", "core/versions", "scenarios", "server/cli", "wasm/text"}, third: []string{"github.com/spf13/cobra"}, tests: []string{"server/cli/clitest"}},
	"server/play":                           {ours: []string{"core/chrome", "core/sim", "core/state", "scenarios", "server/cli", "wasm/film", "wasm/tell", "wasm/text", "core/trace", "internal/analysis/explain", "internal/ui/loopview"}, third: []string{"github.com/spf13/cobra", "golang.org/x/term"}, tests: []string{"server/cli/clitest"}},
	"server/explore":                        {ours: []string{"core/sim", "scenarios", "server/cli", "wasm/orders", "wasm/still"}, third: []string{"github.com/spf13/cobra"}, tests: []string{"server/cli/clitest", "core/trace"}},
	"server/render":                         {ours: []string{"core/sim", "server/cli", "wasm/film", "wasm/raster", "wasm/still", "wasm/text", "internal/ui/loopview"}, third: []string{"github.com/spf13/cobra"}, tests: []string{"scenarios", "server/cli/clitest"}},
	"server/site":                           {ours: []string{"core/sim", "core/trace", "core/versions", "scenarios", "server/cli", "server/gate", "wasm/feed", "wasm/film", "wasm/player", "wasm/raster", "wasm/tell", "wasm/text", "web/locales", "internal/webapp/lessonfiles", "internal/ui/search"}, third: []string{"github.com/andybalholm/brotli", "github.com/spf13/cobra", "github.com/yuin/goldmark"}, tests: []string{".", "core/golden", "internal/cli/command", "core/workqueue"}},
	"server/serve":                          {ours: []string{"server/cli", "server/demo", "server/gate", "server/hub", "server/metrics", "server/replay", "server/room", "server/upstream", "internal/webapp/lessonfiles", "internal/cli/launch"}, third: []string{"github.com/spf13/cobra", "k8s.io/api", "sigs.k8s.io/yaml", "k8s.io/client-go"}, tests: []string{"."}},
	"server/room":                           {third: []string{"github.com/coder/websocket"}},
	"server/gate":                           {ours: []string{"server/room", "internal/live/resourcename"}, third: []string{"k8s.io/apimachinery", "k8s.io/client-go", "k8s.io/api", "github.com/coder/websocket", "rsc.io/qr"}, tests: []string{"server/demo", "server/hub", "server/upstream", "server/testcluster"}},
	"server/hub":                            {ours: []string{"core/cache", "server/gate"}, third: []string{"k8s.io/apimachinery", "k8s.io/klog/v2", "github.com/go-logr/logr"}, tests: []string{"server/upstream"}},
	"server/record":                         {ours: []string{"core/sim", "core/trace", "server/cli", "server/demo", "server/gate", "server/hub", "server/upstream", "wasm/feed", "core/cluster", "core/machine", "internal/live/watchtrace"}, third: []string{"github.com/spf13/cobra"}, tests: []string{"server/cli/clitest", "server/replay", "internal/input", "server/testcluster"}},
	"server/replay":                         {ours: []string{"core/trace", "server/gate", "server/hub", "internal/input"}, tests: []string{"scenarios"}},
	"server/metrics":                        {ours: []string{"server/gate", "server/hub", "server/room"}, third: []string{"github.com/prometheus/client_golang"}, tests: []string{"server/demo"}},
	"deploy":                                {third: []string{"github.com/prometheus/prometheus", "sigs.k8s.io/kustomize", "sigs.k8s.io/yaml", "k8s.io/apimachinery", "k8s.io/client-go"}, tests: []string{"server/testcluster"}},
	"server/clients":                        {third: []string{"k8s.io/kubectl", "k8s.io/cli-runtime", "k8s.io/client-go", "k8s.io/api", "k8s.io/apimachinery", "sigs.k8s.io/controller-runtime"}, tests: []string{"server/gate", "server/hub", "server/testcluster", "server/upstream"}},
	"server/demo":                           {ours: []string{"core/cluster", "core/trace", "server/gate", "server/hub"}, third: []string{"k8s.io/apimachinery", "k8s.io/api", "k8s.io/client-go"}},
	"server/upstream":                       {ours: []string{"server/gate", "server/hub", "internal/live/resourcename"}, third: []string{"k8s.io/apimachinery", "k8s.io/client-go"}},
	"server/testcluster":                    {third: []string{"k8s.io/apimachinery", "k8s.io/client-go"}},
	"server/browser":                        {ours: []string{".", "core/sim", "scenarios", "server/demo", "server/gate", "server/hub", "server/room", "server/site", "server/testcluster", "server/upstream", "wasm/film", "wasm/player", "wasm/raster", "wasm/still"}, third: []string{"github.com/andybalholm/brotli", "github.com/evanw/esbuild", "github.com/chromedp", "github.com/coder/websocket", "github.com/yuin/goldmark", "k8s.io/client-go", "k8s.io/apimachinery"}, tests: []string{"core/peers/page", "internal/testing/hardware", "wasm/text", "internal/testing/synthetic", "internal/cli/viewserver"}},
	"build/webapp":                          {ours: []string{"internal/webapp/assets", "internal/webapp/stills"}, third: []string{"github.com/andybalholm/brotli", "github.com/evanw/esbuild"}},
	"cmd/informerscope":                     {ours: []string{"internal/cli/command"}},
	"core/leak":                             {third: []string{"go.uber.org/goleak"}},
	"internal/webapp/assets":                {third: []string{"github.com/andybalholm/brotli"}},
	"internal/cli/command":                  {ours: []string{".", "internal/webapp/assets", "internal/webapp/firstuse", "scenarios", "server/check", "server/cli", "server/explore", "server/play", "server/record", "server/render", "server/serve", "server/site", "server/testcluster", "internal/analysis/report", "internal/cli/runcmd", "internal/cli/viewserver", "internal/cli/analyze"}, third: []string{"github.com/spf13/cobra", "golang.org/x/crypto"}, tests: []string{"server/cli/clitest"}},
	"internal/webapp/firstuse":              {ours: []string{"internal/webapp/assets"}},
	"internal/testing/hardware":             {},
	"internal/webapp/lessonfiles":           {ours: []string{"scenarios", "wasm/film", "wasm/raster", "wasm/still"}},
	"internal/ui/search":                    {ours: []string{"scenarios"}},
	"internal/webapp/stills":                {ours: []string{"scenarios", "scenarios/notes", "wasm/film", "wasm/player", "wasm/scene", "wasm/still", "wasm/text"}},
	"server/film":                           {ours: []string{"scenarios", "wasm/film"}},
	"server/raster":                         {ours: []string{"wasm/draw", "wasm/raster"}},
	"tools/bench":                           {ours: []string{"core/peers/page", "server/testcluster"}, third: []string{"k8s.io/api", "k8s.io/apimachinery", "k8s.io/client-go", "k8s.io/kubectl"}},
	"tools/compat":                          {third: []string{"golang.org/x/exp", "golang.org/x/tools"}},
	"tools/peers":                           {ours: []string{"core/dropin", "core/peers/page", "server/testcluster"}},
	"tools/peers/kcm":                       {ours: []string{"core/peers/page", "server/testcluster"}, third: []string{"k8s.io/api", "k8s.io/apimachinery", "k8s.io/client-go"}, tests: []string{"core/trace", "internal/analysis", "internal/testing/hardware", "internal/testing/trials"}},
	"tools/release":                         {},
	"internal/live/activity":                {pure: true},
	"internal/input":                        {ours: []string{"core/cluster", "core/machine", "core/sim", "core/trace", "internal/live/watchtrace", "wasm/text"}, third: []string{"golang.org/x/text", "sigs.k8s.io/yaml"}},
	"internal/live/watchtrace":              {ours: []string{"core/cluster", "core/sim"}},
	"internal/live/resourcename":            {},
	"core/conformance/priority/loop":        {tests: []string{"core/sim", "core/state", "core/versions", "internal/controlloop/apiserver", "internal/controlloop/engine", "internal/controlloop/gocode", "internal/controlloop/script", "scenarios", "server/testcluster"}},
	"examples/controller":                   {ours: []string{"examples/internal/demo"}, third: []string{"k8s.io/api", "k8s.io/apimachinery", "k8s.io/client-go"}},
	"examples/internal/demo":                {ours: []string{"server/testcluster"}, third: []string{"golang.org/x/sync", "k8s.io/apimachinery", "k8s.io/client-go"}},
	"examples/operator":                     {ours: []string{"examples/internal/demo", "examples/operator/api/v1", "examples/operator/internal/controller", "internal/testing/watchdelay"}, third: []string{"k8s.io/apimachinery", "k8s.io/client-go", "k8s.io/klog", "sigs.k8s.io/controller-runtime"}},
	"examples/operator/api/v1":              {third: []string{"k8s.io/apimachinery"}},
	"examples/operator/internal/controller": {ours: []string{"examples/operator/api/v1"}, third: []string{"k8s.io/api", "k8s.io/apimachinery", "sigs.k8s.io/controller-runtime"}},
	"internal/analysis":                     {pure: true, ours: []string{"core/trace"}, tests: []string{"internal/analysis/explain", "internal/testing/synthetic", "scenarios"}},
	"internal/analysis/anonymise":           {ours: []string{"core/trace", "internal/analysis"}, tests: []string{"internal/testing/synthetic"}},
	"internal/analysis/explain":             {pure: true, ours: []string{"core/trace", "internal/analysis", "wasm/text"}},
	"internal/input/load":                   {ours: []string{"core/trace", "internal/input"}, tests: []string{"internal/testing/synthetic"}},
	"internal/analysis/perfetto":            {ours: []string{"internal/analysis"}, tests: []string{"internal/testing/synthetic"}},
	"internal/analysis/report":              {ours: []string{"core/trace", "internal/analysis", "internal/analysis/explain", "internal/input/load", "wasm/text"}},
	"internal/testing/synthetic":            {ours: []string{"core/trace"}},
	"internal/controlloop/apiserver":        {pure: true},
	"internal/controlloop/engine":           {pure: true, ours: []string{"core/machine", "core/state", "core/trace", "internal/controlloop/apiserver", "internal/controlloop/gocode", "internal/controlloop/script", "internal/suggest"}},
	"internal/controlloop/gocode":           {pure: true, ours: []string{"internal/controlloop/script"}},
	"internal/controlloop/script":           {pure: true, ours: []string{"internal/controlloop/apiserver", "internal/suggest"}},
	"internal/recorder/gobuild":             {ours: []string{"internal/recorder/instrument"}},
	"internal/recorder/instrument":          {},
	"internal/recorder/instrument/hook":     {},
	"internal/recorder/instrument/hookruntime": {ours: []string{"internal/recorder/instrument/hook"}, tests: []string{"core/state", "core/trace"}},
	"internal/cli/launch":                      {},
	"internal/ui/looppanel":                    {ours: []string{"internal/analysis", "internal/analysis/explain", "internal/ui/loopplay", "internal/ui/loopview", "scenarios", "wasm/scene", "wasm/tell", "wasm/text"}, third: []string{"github.com/maxence-charriere/go-app"}},
	"internal/ui/loopplay":                     {pure: true, ours: []string{"core", "core/sim", "internal/controlloop/gocode", "internal/controlloop/script", "internal/ui/loopview", "scenarios", "wasm/model"}},
	"internal/ui/loopview":                     {pure: true, ours: []string{"core/state", "core/trace", "internal/analysis", "internal/analysis/explain", "wasm/draw", "wasm/scene", "wasm/text"}, tests: []string{"core/golden", "scenarios", "wasm/model"}},
	"internal/cli/runcmd":                      {ours: []string{"internal/recorder/gobuild", "internal/recorder/instrument/hookruntime", "server/cli"}, third: []string{"github.com/spf13/cobra"}, tests: []string{"core/state", "core/trace", "internal/recorder/instrument", "server/testcluster", "scenarios"}},
	"internal/suggest":                         {pure: true},
	"server/analyze":                           {ours: []string{"internal/cli/analyze"}, third: []string{"github.com/spf13/cobra"}},
	"internal/testing/trials":                  {ours: []string{"internal/analysis", "internal/input/load", "server/testcluster"}, tests: []string{"core/trace", "internal/testing/watchdelay", "scenarios"}},
	"internal/ui/viewer":                       {ours: []string{"core/state", "core/trace", "internal/analysis", "internal/analysis/explain", "internal/ui/loopview", "internal/ui/viewer/dom", "internal/ui/viewer/link", "internal/ui/viewer/timeline", "wasm/draw", "wasm/model", "wasm/scene", "wasm/still", "wasm/tell", "wasm/text"}, tests: []string{"internal/testing/synthetic"}},
	"internal/ui/viewer/dom":                   {ours: []string{"wasm/still"}},
	"internal/ui/viewer/link":                  {pure: true},
	"internal/ui/viewer/timeline":              {ours: []string{"internal/analysis", "internal/ui/viewer/dom", "wasm/draw"}},
	"internal/cli/viewserver":                  {ours: []string{"core/trace", "internal/input/load", "internal/webapp/assets", "internal/input", "internal/cli/launch", "internal/webapp/lessonfiles", "internal/ui/viewer/link", "server/cli", "server/gate"}, third: []string{"github.com/spf13/cobra"}},
	"internal/testing/watchdelay":              {},
	"internal/cli/analyze":                     {ours: []string{"core/sim", "core/trace", "internal/analysis", "internal/analysis/anonymise", "internal/analysis/explain", "internal/input/load", "internal/analysis/perfetto", "internal/analysis/report", "scenarios", "server/cli", "wasm/film", "wasm/text"}, third: []string{"github.com/spf13/cobra"}, tests: []string{"internal/testing/synthetic", "server/cli/clitest"}},
}

// impure names what a pure package may not touch, nor anything below it, with what to do instead.
var impure = map[string]string{
	"os": "take bytes or an fs.FS as an argument", "net": "answer questions with inputs",
	"syscall": "put it into a _js.go file of wasm/graph, wasm/feed or wasm", "math/rand": "use machine.Rand, a seeded value",
	"crypto/rand": "use machine.Rand, a seeded value", "sync": "the shell holds the lock", "log": "return an error, or emit an event",
}

var clocks = []string{"Now", "Sleep", "After", "AfterFunc", "Tick", "NewTimer", "NewTicker", "Since", "Until"}

type file struct {
	name string
	test bool
	ast  *ast.File
	fset *token.FileSet
}

func packages(t *testing.T) map[string][]file {
	t.Helper()
	found := map[string][]file{}
	err := filepath.WalkDir(".", func(name string, d fs.DirEntry, err error) error {
		if err != nil {
			return err
		}
		if d.IsDir() {
			if base := d.Name(); name != "." && (strings.HasPrefix(base, ".") || strings.HasPrefix(base, "_") || base == "testdata" || base == "node_modules") {
				return fs.SkipDir
			}
			return nil
		}
		if !strings.HasSuffix(name, ".go") {
			return nil
		}
		fset := token.NewFileSet()
		tree, err := parser.ParseFile(fset, name, nil, parser.SkipObjectResolution|parser.ParseComments)
		if err != nil {
			return err
		}
		dir := filepath.ToSlash(filepath.Dir(name))
		found[dir] = append(found[dir], file{filepath.ToSlash(name), strings.HasSuffix(name, "_test.go"), tree, fset})
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return found
}

// within reports whether an import path is a package or lies below it.
func within(name, pkg string) bool { return name == pkg || strings.HasPrefix(name, pkg+"/") }

// Rule 1: imports flow only as the table says, and the table says no more than that.
func TestImportsFlowOnlyAsTheTableSays(t *testing.T) {
	found := packages(t)
	for dir := range allowed {
		if len(found[dir]) == 0 {
			t.Errorf("the table has a row for %s, but there is no such package: remove the row", dir)
		}
	}
	for dir, files := range found {
		row, ok := allowed[dir]
		if !ok {
			t.Errorf("package %s has no row in arch_test.go: say what it may import", dir)
			continue
		}
		used := map[string]bool{}
		for _, f := range files {
			for _, spec := range f.ast.Imports {
				name, _ := strconv.Unquote(spec.Path.Value)
				if rest, ours := strings.CutPrefix(name, module); ours {
					rest = strings.TrimPrefix(rest, "/")
					if rest == "" {
						rest = "."
					}
					used[rest] = true
					if rest != dir && !slices.Contains(row.ours, rest) && !(f.test && slices.Contains(row.tests, rest)) {
						t.Errorf("%s imports %s; %s may import of ours: %s", f.name, rest, dir, strings.Join(row.ours, ", "))
					}
					continue
				}
				if first, _, _ := strings.Cut(name, "/"); !strings.Contains(first, ".") {
					continue
				}
				i := slices.IndexFunc(row.third, func(p string) bool { return within(name, p) })
				if i < 0 && !f.test {
					t.Errorf("%s imports %s; %s may import: %s", f.name, name, dir, strings.Join(row.third, ", "))
				}
				if i >= 0 {
					used[row.third[i]] = true
				}
			}
		}
		for _, p := range slices.Concat(row.ours, row.third, row.tests) {
			if !used[p] {
				t.Errorf("%s may import %s, and does not: take it out of its row", dir, p)
			}
		}
	}
}

// Rule 2: pure packages hold no goroutine, clock, file, network, lock or chance.
func TestPurePackagesOnlyTurnValuesIntoValues(t *testing.T) {
	for dir, files := range packages(t) {
		if !allowed[dir].pure {
			continue
		}
		for _, f := range files {
			if f.test {
				continue
			}
			for _, spec := range f.ast.Imports {
				name, _ := strconv.Unquote(spec.Path.Value)
				for bad, do := range impure {
					if within(name, bad) && name != "net/url" { // which only reads text
						t.Errorf("%s imports %s, but %s is pure: %s", f.name, name, dir, do)
					}
				}
			}
			ast.Inspect(f.ast, func(n ast.Node) bool {
				switch n := n.(type) {
				case *ast.GoStmt:
					t.Errorf("%s: a go statement in a pure package: goroutines live in shells", f.fset.Position(n.Pos()))
				case *ast.SelectorExpr:
					if x, ok := n.X.(*ast.Ident); ok && x.Name == "time" && slices.Contains(clocks, n.Sel.Name) {
						t.Errorf("%s: time.%s in a pure package: take now as an argument", f.fset.Position(n.Pos()), n.Sel.Name)
					}
				}
				return true
			})
		}
	}
}

// Rule 3: Ebitengine and syscall/js stand only in _js.go files, so that go build, vet and
// test of everything need no C compiler, X11 or GPU.
func TestBrowserCodeStandsInJSFiles(t *testing.T) {
	for dir, files := range packages(t) {
		for _, f := range files {
			js := strings.HasSuffix(strings.TrimSuffix(f.name, "_test.go"), "_js") || strings.HasSuffix(f.name, "_js.go")
			if allowed[dir].js && !js && path.Base(f.name) != "doc.go" {
				t.Errorf("%s: %s holds only _js.go files and doc.go", f.name, dir)
			}
			for _, spec := range f.ast.Imports {
				name, _ := strconv.Unquote(spec.Path.Value)
				if (name == "syscall/js" || strings.HasPrefix(name, "github.com/hajimehoshi/ebiten")) && !js {
					t.Errorf("%s imports %s; only _js.go files may", f.name, name)
				}
			}
		}
	}
}

// Rule 4: the heavy parts of Kubernetes, and fonts, never reach the page's program.
func TestTheProgramOfThePageStaysLight(t *testing.T) {
	cmd := exec.Command("go", "list", "-deps", "./wasm")
	cmd.Env = append(cmd.Environ(), "GOOS=js", "GOARCH=wasm")
	out, err := cmd.CombinedOutput()
	if err != nil {
		t.Fatalf("go list -deps ./wasm: %v\n%s", err, out)
	}
	for dep := range strings.FieldsSeq(string(out)) {
		for _, heavy := range []string{"k8s.io/apimachinery/pkg/apis", "k8s.io/apimachinery/pkg/watch", "k8s.io/apimachinery/pkg/labels", "k8s.io/client-go", "k8s.io/klog", "github.com/hajimehoshi/ebiten/v2/text", "github.com/tdewolff", "golang.org/x/image", module + "/wasm/raster"} {
			if within(dep, heavy) {
				t.Errorf("%s is part of the page's program: keep it on the server's side", dep)
			}
		}
		if dep == "k8s.io/apimachinery/pkg/runtime" {
			t.Errorf("%s is part of the page's program: it brings an HTTP client", dep)
		}
	}
}

// A package of more files or lines than this says why in its doc.go, in a paragraph that begins
// with "Size:". Tests do not count.
const (
	mostFiles = 30
	mostLines = 5000
)

// Rule 5: a package is small enough to be read, or says why it is not.
func TestAPackageIsSmallOrSaysWhyItIsNot(t *testing.T) {
	for dir, files := range packages(t) {
		count, lines, reason := 0, 0, false
		for _, f := range files {
			if f.test {
				continue
			}
			count++
			lines += f.fset.File(f.ast.FileStart).LineCount()
			reason = reason || f.ast.Doc != nil && strings.Contains(f.ast.Doc.Text(), "\nSize: ")
		}
		big := count > mostFiles || lines > mostLines
		switch {
		case big && !reason:
			t.Errorf("%s has %d files of %d lines, more than %d or %d: cut it, or say in doc.go why it is right, in a paragraph that begins with Size:", dir, count, lines, mostFiles, mostLines)
		case !big && reason:
			t.Errorf("%s has %d files of %d lines, and says why it is big: take the paragraph Size: out of its doc.go", dir, count, lines)
		}
	}
}

// Rule 6: no variable takes the name of a builtin, which a reader takes for the builtin.
func TestNoVariableIsNamedAsABuiltin(t *testing.T) {
	for _, files := range packages(t) {
		for _, f := range files {
			name := func(ids ...*ast.Ident) {
				for _, id := range ids {
					if types.Universe.Lookup(id.Name) != nil {
						t.Errorf("%s: %s is a builtin: give the variable a name of its own", f.fset.Position(id.Pos()), id.Name)
					}
				}
			}
			ast.Inspect(f.ast, func(n ast.Node) bool {
				switch n := n.(type) {
				case *ast.FuncDecl:
					if n.Recv == nil {
						name(n.Name)
					}
				case *ast.FuncType:
					for _, list := range []*ast.FieldList{n.Params, n.Results} {
						if list != nil {
							for _, field := range list.List {
								name(field.Names...)
							}
						}
					}
				case *ast.AssignStmt:
					if n.Tok == token.DEFINE {
						for _, left := range n.Lhs {
							if id, ok := left.(*ast.Ident); ok {
								name(id)
							}
						}
					}
				case *ast.RangeStmt:
					for _, e := range []ast.Expr{n.Key, n.Value} {
						if id, ok := e.(*ast.Ident); ok && n.Tok == token.DEFINE {
							name(id)
						}
					}
				case *ast.ValueSpec:
					name(n.Names...)
				case *ast.TypeSpec:
					name(n.Name)
				}
				return true
			})
		}
	}
}
