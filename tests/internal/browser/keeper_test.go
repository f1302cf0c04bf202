//go:build slow

package browser

import (
	"context"
	_ "embed"
	"errors"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"

	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
)

// Downloading and compiling the program takes longer than most tests. So a quick browser has a background tab, the
// keeper, that does this once. The tests run in a tab that the keeper has opened, and their pages take the compiled
// program from it. That only works within one origin, so one server has all those pages.

// keeperPage offers compiled(address), which returns a promise of a WebAssembly.Module.
const keeperPage = `<!doctype html><link rel="icon" href="data:,"><script>
	const programs = {};
	window.compiled = (address) => programs[address] ??= WebAssembly.compileStreaming(fetch(address));
</script>`

// blankPage replaces a test's page when the test ends, so that the next test begins like a first visit.
const blankPage = `<!doctype html><link rel="icon" href="data:,"><script>localStorage.clear(); sessionStorage.clear();</script>`

// sharedOrigin starts the server of the quick browsers, and returns its address without a final slash.
var sharedOrigin = sync.OnceValues(func() (string, error) {
	s, err := site()
	if err != nil {
		return "", err
	}
	mux := http.NewServeMux()
	mux.Handle("/", s)
	mux.Handle("/web/", http.StripPrefix("/web", ourManual))
	for path, page := range map[string]string{"/keeper": keeperPage, "/blank": blankPage, "/notes": embedPage} {
		mux.HandleFunc(path, func(w http.ResponseWriter, _ *http.Request) { fmt.Fprint(w, page) })
	}
	return httptest.NewServer(mux).URL, nil
})

//go:embed testdata/compiled.js
var compiledScript string

// takeCompiledProgram returns the script with which a page takes its program from the keeper.
func takeCompiledProgram(origin string) string {
	return strings.Replace(compiledScript, "KEEPER_ORIGIN", origin, 1)
}

// startWithKeeper starts a quick browser, and turns its first tab into the keeper.
func startWithKeeper() (*Browser, error) {
	origin, err := sharedOrigin()
	if err != nil {
		return nil, err
	}
	b, err := Start(context.Background(), Options{Quick: true})
	if err != nil {
		return nil, err
	}
	b.blank = origin + "/blank"
	if err := openFromKeeper(b, origin+"/keeper"); err != nil {
		b.Close()
		return nil, fmt.Errorf("opening a tab from the keeper: %w", err)
	}
	return b, nil
}

// openFromKeeper loads the keeper into the browser's idle tab, and replaces that tab with one that the keeper opens.
func openFromKeeper(b *Browser, address string) error {
	keeper, err := b.acquireTab()
	if err != nil {
		return err
	}
	ctx, stop := context.WithTimeout(keeper, stepTimeout)
	defer stop()
	if err := chromedp.Do(ctx, chromedp.Navigate(address)); err != nil {
		return err
	}

	opened := chromedp.WaitNewTarget(ctx, func(*target.Info) bool { return true })
	asClick := func(e *runtime.EvaluateParams) { e.UserGesture = new(true) } // or the pop-up blocker steps in
	if _, err := chromedp.Run(ctx, chromedp.Evaluate[bool](`open(), true`, asClick)); err != nil {
		return err
	}
	select {
	case id := <-opened:
		tab, err := b.addTab(chromedp.WithTargetID(id))
		b.releaseTab(tab)
		return err
	case <-ctx.Done():
		return errors.New("no tab has opened")
	}
}
