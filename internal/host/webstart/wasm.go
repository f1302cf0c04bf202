package webstart

import "raftarium/internal/host/gotool"

var moduleName = gotool.Module()

// PagePackage and PageTags select raftarium's own page.
const (
	PagePackage = "./cmd/raftarium"
	PageTags    = "viz"
)

// WasmEnv lists the environment variables for targeting WebAssembly.
var WasmEnv = []string{"GOOS=js", "GOARCH=wasm"}

// WasmFlags returns the go build flags for a page. tags is a comma-separated list.
func WasmFlags(tags string) []string {
	flags := []string{"-trimpath", "-buildvcs=false", "-ldflags=-s -w", "-tags=" + tags}
	for _, pattern := range notInlined {
		flags = append(flags, "-gcflags="+pattern+"=-l")
	}
	// Keep inlining in package face, because every frame measures text. The last matching flag wins.
	return append(flags, "-gcflags="+moduleName+"/viz/internal/face=")
}

// notInlined lists large packages that aren't hot during simulation or rendering. Disabling inlining for them makes the
// compressed page about 8% smaller. Keep Ebitengine's root package, atlas and graphicscommand off the list, because they
// loop over every vertex of every frame.
var notInlined = []string{
	"go/...", "text/...", "net/...", "log/...", "regexp/...", "encoding/gob", "encoding/json", "math/big", "archive/zip",
	"golang.org/x/text/...", "github.com/hajimehoshi/ebiten/v2/internal/shader...",
	moduleName + "/viz/app/...", moduleName + "/internal/teach/history",
	moduleName + "/netsim/cluster/script/...", moduleName + "/netsim/cluster/story", moduleName + "/netsim/cluster/internal/...",
	moduleName + "/netsim/cluster/hunt", moduleName + "/internal/teach/rulelesson", moduleName + "/internal/teach/lecture",
	moduleName + "/internal/teach/practice", moduleName + "/netsim/cluster/recording/...", moduleName + "/viz/internal/...",
	moduleName + "/internal/format/link", moduleName + "/internal/format/state", moduleName + "/netsim/cluster/chart", moduleName + "/netsim/cluster/travel", moduleName + "/viz/ui",
	moduleName + "/viz/scene", moduleName + "/viz/scene/internal/inspector", moduleName + "/viz/scene/internal/eventlog",
	moduleName + "/viz/scene/internal/pair", moduleName + "/viz/scene/internal/written", moduleName + "/viz/scene/internal/verdict",
	moduleName + "/tests/...", "html", "image/png", "github.com/anishathalye/porcupine", "github.com/tidwall/btree",
	"github.com/hajimehoshi/ebiten/v2/internal/png", "github.com/hajimehoshi/ebiten/v2/internal/ui",
	"github.com/hajimehoshi/ebiten/v2/internal/gamepad...", "github.com/hajimehoshi/ebiten/v2/internal/vmprotocol",
	"github.com/go-text/...", "golang.org/x/image/font/sfnt", "reflect", "os/...", "syscall", "internal/poll", "bufio", "context",
	"path/...", "io/fs", "compress/...", "encoding/csv", "encoding/base32", "image/draw", "fmt",
	moduleName + "/internal/teach/scenarios", moduleName + "/internal/teach/bug", moduleName + "/cmd/...",
	moduleName + "/viz/scene/internal/spacetime", moduleName + "/viz/scene/internal/histories",
	moduleName + "/viz/scene/internal/timeline", moduleName + "/viz/scene/internal/outline",
	"github.com/hajimehoshi/ebiten/v2/internal/graphicsdriver/...", "github.com/hajimehoshi/ebiten/v2/internal/affine", "image",
	moduleName + "/internal/words", moduleName + "/internal/teach/puzzle/...", moduleName + "/internal/teach/glossary",
	moduleName + "/internal/format/failedtest", moduleName + "/viz/picture/...", moduleName + "/viz/scene/internal/service",
}
