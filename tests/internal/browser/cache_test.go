//go:build slow

package browser

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync"
	"testing"
)

// cacheInFrontOf starts a proxy that asks a server only once for each address, and returns the address of
// the proxy. `raftarium web` draws the figures of a chapter again for each request, and several tests read
// all chapters.
func cacheInFrontOf(t *testing.T, address string) string {
	t.Helper()
	server, err := url.Parse(address)
	if err != nil {
		t.Fatalf("parsing the address that raftarium web printed: %v", err)
	}
	proxy := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(server) }}

	var answers sync.Map // for each address, a function that returns the answer
	cache := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ask := sync.OnceValue(func() *httptest.ResponseRecorder {
			// The browser may give up its request, but a later one still needs the whole answer.
			request := httptest.NewRequestWithContext(t.Context(), http.MethodGet, r.RequestURI, nil)
			answer := httptest.NewRecorder()
			proxy.ServeHTTP(answer, request)
			return answer
		})
		known, _ := answers.LoadOrStore(r.RequestURI, ask)
		answer := known.(func() *httptest.ResponseRecorder)()

		maps.Copy(w.Header(), answer.Header())
		w.WriteHeader(answer.Code)
		_, _ = w.Write(answer.Body.Bytes())
	}))
	t.Cleanup(cache.Close)
	return cache.URL + "/"
}
