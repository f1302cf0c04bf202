package web

import (
	"context"
	_ "embed"
	"encoding/json"
	"fmt"
	"html/template"
	"maps"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"sync"

	"raftarium/internal/host/webstart"
)

// ServeRebuilding builds a site and serves it like [Serve], but rebuilds it when the page is requested after one of the
// program's Go files has changed. The browser shows a notice during the build, and the error if it fails. After a
// failure every reload triggers a rebuild, because the fix could be in any file, such as go.mod.
//
// o identifies the program, and build produces its site. ready is called once the first build succeeds. If the first
// build fails, ServeRebuilding returns its error.
func ServeRebuilding(ctx context.Context, ln net.Listener, o Options, build func(context.Context) (*Site, error), ready func()) error {
	defer ln.Close()
	ctx, cancel := context.WithCancel(ctx)
	b := &rebuilder{ctx: ctx, build: build, folders: o.sourceFolders, notice: rebuildNotice}
	defer b.builds.Wait()
	defer cancel()

	b.rebuild()
	if b.err != nil {
		return b.err
	}
	ready()
	return Serve(ctx, ln, b)
}

// rebuilder is a handler that keeps its site in sync with the source.
type rebuilder struct {
	ctx     context.Context // cancels builds
	build   func(context.Context) (*Site, error)
	folders func(context.Context) []string // lists the source directories
	notice  *template.Template             // stands in for the page; see writeNotice
	builds  sync.WaitGroup

	mu       sync.Mutex
	site     *Site       // from the last successful build
	err      error       // from the last build
	source   sourceState // as it was at the start of the last build
	building bool
	// buildIsDue makes the next request for the page start a build. After a failure, it's only set once err has been
	// displayed, because the waiting page reloads itself, and that request must get the error.
	buildIsDue bool
}

// ServeHTTP serves the site, or a notice in place of an outdated page.
func (b *rebuilder) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	isPage := r.Method == http.MethodGet && (r.URL.Path == "/" || r.URL.Path == "/"+indexName)

	b.mu.Lock()
	// A request for the page starts a build if the source has changed, or if the user has seen the error
	// and reloads.
	if isPage && !b.building {
		if b.buildIsDue || b.source.hasChanged() {
			b.building = true
			b.builds.Go(b.rebuild)
		} else {
			b.buildIsDue = b.err != nil
		}
	}
	site := b.site
	err := b.err
	building := b.building
	b.mu.Unlock()

	switch {
	case isPage && building:
		b.writeNotice(w, "")
	case isPage && err != nil:
		b.writeNotice(w, err.Error())
	default:
		site.ServeHTTP(w, r)
	}
}

func (b *rebuilder) rebuild() {
	source := readSourceState(b.folders(b.ctx)) // read first, so that edits during the build aren't missed
	site, err := b.build(b.ctx)

	b.mu.Lock()
	defer b.mu.Unlock()
	b.source = source
	b.building = false
	b.err = err
	b.buildIsDue = false
	if err == nil {
		b.site = site
	}
}

//go:embed page/building.html
var rebuildNoticeText string

var rebuildNotice = template.Must(template.New("notice").Parse(rebuildNoticeText))

// writeNotice responds with a build error or, if failure is "", a page that waits for the build.
//
// The response must be immediate and have status 200, or the service worker will show its cached copy of the old page.
func (b *rebuilder) writeNotice(w http.ResponseWriter, failure string) {
	w.Header().Set("Content-Type", "text/html; charset=utf-8")
	w.Header().Set("Cache-Control", "no-store")
	w.Header().Set("X-Content-Type-Options", "nosniff")
	_ = b.notice.Execute(w, failure) // only the connection can fail
}

// sourceState records the size and modification time of each non-test Go file in folders.
type sourceState struct {
	folders []string
	files   map[string]string // keyed by path
}

func readSourceState(folders []string) sourceState {
	state := sourceState{folders: folders, files: map[string]string{}}
	for _, folder := range folders {
		entries, _ := os.ReadDir(folder) // a missing folder has no files, which is a change too
		for _, entry := range entries {
			name := filepath.Join(folder, entry.Name())
			isSource := strings.HasSuffix(name, ".go") && !strings.HasSuffix(name, "_test.go")
			if info, err := os.Stat(name); isSource && err == nil {
				state.files[name] = fmt.Sprint(info.Size(), info.ModTime().UnixNano())
			}
		}
	}
	return state
}

func (s sourceState) hasChanged() bool { return !maps.Equal(s.files, readSourceState(s.folders).files) }

// sourceFolders returns the directories that the user might edit: the program's packages outside the module cache, and
// any containing overlay files. It ignores errors, because the build will report them.
func (o Options) sourceFolders(ctx context.Context) (folders []string) {
	dir, err := o.dir()
	if err != nil {
		return nil
	}
	const editable = `{{if .Module}}{{if or .Module.Main .Module.Replace}}{{.Dir}}{{end}}{{end}}`
	list, _ := goCommand{dir: dir}.run(ctx, webstart.WasmEnv, "list", "-e", "-deps", "-tags="+o.Tags, "-f", editable, o.Package)
	folders = strings.FieldsFunc(list, func(r rune) bool { return r == '\n' || r == '\r' })

	var overlay struct{ Replace map[string]string }
	if text, err := os.ReadFile(os.Getenv(OverlayVariable)); err == nil && json.Unmarshal(text, &overlay) == nil {
		for _, file := range overlay.Replace {
			if file != "" { // "" removes a file
				folders = append(folders, filepath.Dir(file))
			}
		}
	}
	return folders
}
