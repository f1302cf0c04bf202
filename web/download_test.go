//go:build slow

package web

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"

	"raftarium/internal/testutil/expect"
)

// downloads is a host that records the suffixes of the downloaded programs.
type downloads struct {
	host     http.Handler
	mu       sync.Mutex
	suffixes []string
}

func (d *downloads) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	d.mu.Lock()
	if ext := path.Ext(r.URL.Path); r.Method == http.MethodGet && strings.Contains(r.URL.Path, ".wasm") && !slices.Contains(d.suffixes, ext) {
		d.suffixes = append(d.suffixes, ext)
	}
	d.mu.Unlock()
	d.host.ServeHTTP(w, r)
}

func (d *downloads) String() string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return strings.Join(d.suffixes, " ")
}

func TestEachHostSendsOneCompressedProgram(t *testing.T) {
	ctx := browser(t)
	site, err := page()
	if err != nil {
		t.Fatalf("building testdata/page: %v", err)
	}
	dir := filepath.Join(t.TempDir(), "site")
	if err := site.Write(dir); err != nil {
		t.Fatalf("writing the site: %v", err)
	}
	static := http.FileServerFS(os.DirFS(dir))
	// forGzip returns the static host with another handler for .gz files.
	forGzip := func(h http.HandlerFunc) http.Handler {
		return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if path.Ext(r.URL.Path) == ".gz" {
				h(w, r)
			} else {
				static.ServeHTTP(w, r)
			}
		})
	}
	for _, c := range []struct {
		name        string
		host        http.Handler
		want, error string
	}{
		{name: "compression", host: site, want: ".wasm"},
		{name: "no compression", host: static, want: ".gz"},
		{name: "a content coding for .gz", want: ".gz", host: forGzip(func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Encoding", "gzip")
			static.ServeHTTP(w, r)
		})},
		{name: "a page in place of .gz", want: ".gz .wasm", host: forGzip(func(w http.ResponseWriter, _ *http.Request) {
			_, _ = w.Write(site.Find(indexName).Data)
		})},
		{name: "a truncated .gz", error: "download was incomplete", host: forGzip(func(w http.ResponseWriter, r *http.Request) {
			_, _ = w.Write(site.Find(strings.TrimSuffix(path.Base(r.URL.Path), ".gz")).Gzip[:1000])
		})},
	} {
		t.Run(c.name, func(t *testing.T) {
			got := &downloads{host: c.host}
			srv := serveUnderPath(t, got)
			msg := open(t, ctx, srv, "")
			if c.error != "" {
				expect.Contains(t, "the error of raftarium.ready", msg, c.error)
				return
			}
			if msg != "" {
				t.Fatalf("raftarium.ready gives the error %q, want none", msg)
			}
			eval[bool](t, ctx, `navigator.serviceWorker.ready.then(() => true)`)
			if got.String() != c.want {
				t.Errorf("the page and its worker download the program with the suffixes %q, want %q", got, c.want)
			}
			srv.Close()
			if msg := open(t, ctx, srv, "?offline"); msg != "" {
				t.Errorf("without a network, the page says %q, want no error", msg)
			}
		})
	}
}

func TestThePosterAndTheProgressBarPrecedeTheProgram(t *testing.T) {
	ctx := browser(t)
	plain, err := page()
	if err != nil {
		t.Fatalf("building testdata/page: %v", err)
	}
	site, err := plain.WithPoster(func(w io.Writer, width, height int, dark bool) error {
		_, err := fmt.Fprintf(w, `<svg xmlns="http://www.w3.org/2000/svg" width="%d" height="%d" id="%t"/>`, width, height, dark)
		return err
	})
	if err != nil {
		t.Fatalf("adding the poster: %v", err)
	}
	srv := serveUnderPath(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.Contains(r.URL.Path, ".wasm") {
			<-r.Context().Done() // the program never arrives
			return
		}
		site.ServeHTTP(w, r)
	}))
	t.Cleanup(srv.CloseClientConnections)
	for _, c := range []struct {
		width, height int64
		scheme, want  string
	}{
		{1000, 600, "light", "1366 false"}, {1000, 600, "dark", "1366 true"}, {360, 700, "light", "390 false"}, {360, 700, "dark", "390 true"},
	} {
		t.Run(fmt.Sprintf("%dx%d %s", c.width, c.height, c.scheme), func(t *testing.T) {
			if err := chromedp.Do(ctx, chromedp.EmulateViewport(c.width, c.height), func(ctx context.Context, tab *chromedp.Target) (v chromedp.Void, err error) {
				_, err = cdp.Call(ctx, tab, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
					Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: c.scheme}},
				})
				return v, err
			}, chromedp.Navigate(srv.URL+"/deep/path/")); err != nil {
				t.Fatalf("opening the page: %v", err)
			}
			got := eval[string](t, ctx, `(async () => {
			const image = document.querySelector('#poster img');
			await image.decode();
			const bar = document.getElementById('loader-bar').getBoundingClientRect();
			if (bar.width === 0 || bar.bottom > innerHeight) return 'no progress bar';
			if (image.width !== innerWidth) return 'a poster of width ' + image.width;
			return image.naturalWidth + ' ' + atob(image.currentSrc.split(',')[1]).includes('"true"');
		})()`)
			expect.Equal(t, "the poster's width in pixels, and whether it is dark", got, c.want)
		})
	}
}
