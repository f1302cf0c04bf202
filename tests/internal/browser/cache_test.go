//go:build slow

package browser

import (
	"maps"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"sync"
)

// cacheInFrontOf returns a proxy that asks a server only once for each address. `raftarium web` draws the figures of a
// chapter again for each request, and several tests read all chapters.
func cacheInFrontOf(server *url.URL) http.Handler {
	proxy := &httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(server) }}

	var answers sync.Map // for each address, a function that returns the answer
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		address := r.URL.RequestURI()
		ask := sync.OnceValue(func() *httptest.ResponseRecorder {
			// The browser may give up its request, but a later one still needs the whole answer.
			request := httptest.NewRequest(http.MethodGet, address, nil)
			answer := httptest.NewRecorder()
			proxy.ServeHTTP(answer, request)
			return answer
		})
		known, _ := answers.LoadOrStore(address, ask)
		answer := known.(func() *httptest.ResponseRecorder)()

		maps.Copy(w.Header(), answer.Header())
		w.Header().Set("Cache-Control", "max-age=3600") // or each page would load all scripts and style sheets again
		w.WriteHeader(answer.Code)
		_, _ = w.Write(answer.Body.Bytes())
	})
}
