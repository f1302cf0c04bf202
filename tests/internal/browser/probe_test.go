//go:build slow && linux

package browser

import (
	"bytes"
	"encoding/json"
	"io"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
)

// probe serves the site with testdata/probe.js in its page, and receives that script's reports. The
// script only observes. A remote control could give the page rights that a user's click does not.
type probe struct {
	url string // without a slash at its end
	mux *http.ServeMux

	mu      sync.Mutex
	last    report
	next    string   // the address that the page is to open
	refused []string // the requests for other hosts
}

// report describes the page at one instant.
type report struct {
	Page      string // the query of the address, which tells two visits apart
	Hash      string // the address from its "#"
	Ready     bool
	Width     int                     // in CSS pixels
	Failure   string                  // the message of a page that has stopped
	Pointer   *struct{ X, Y float64 } // the last position of the mouse, in CSS pixels
	Announced []string                // all sentences for screen readers so far
	State     State
	Nodes     []Node
}

// node returns the node with an ID, or the zero Node.
func (r report) node(id string) Node {
	i := slices.IndexFunc(r.Nodes, func(n Node) bool { return n.ID == id })
	if i < 0 {
		return Node{}
	}
	return r.Nodes[i]
}

// announced reports whether a sentence with a prefix was announced.
func (r report) announced(prefix string) bool {
	return slices.ContainsFunc(r.Announced, func(text string) bool { return strings.HasPrefix(text, prefix) })
}

func startProbe(t *testing.T) *probe {
	t.Helper()
	s, err := site()
	if err != nil {
		t.Fatalf("building the site: %v", err)
	}
	p := &probe{}
	page := bytes.Replace(s.Find("index.html").Data, []byte("</body>"), []byte(`<script src="probe.js"></script></body>`), 1)
	mux := http.NewServeMux()
	p.mux = mux
	mux.Handle("/", s)
	mux.HandleFunc("/{$}", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(page) })
	mux.HandleFunc("/probe.js", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, "testdata/probe.js") })
	mux.HandleFunc("POST /probe", p.receive)
	// The server is also the browser's proxy, so that no request leaves the machine.
	server := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasPrefix(r.Host, "127.0.0.1:") {
			mux.ServeHTTP(w, r)
		} else {
			p.refuse(w, r)
		}
	}))
	p.url = server.URL
	t.Cleanup(func() {
		server.Close()
		if len(p.refused) > 0 {
			t.Logf("the test's proxy refused requests for the external hosts %q (this isn't a failure)", p.refused)
		}
	})
	return p
}

func (p *probe) refuse(w http.ResponseWriter, r *http.Request) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.refused = append(p.refused, r.Host)
	http.Error(w, "the test has no network", http.StatusForbidden)
}

func (p *probe) receive(w http.ResponseWriter, r *http.Request) {
	var got report
	err := json.NewDecoder(r.Body).Decode(&got)
	if err != nil {
		http.Error(w, "", http.StatusBadRequest) // the browser has left the page during the request
		return
	}
	p.mu.Lock()
	defer p.mu.Unlock()
	p.last = got
	_, _ = io.WriteString(w, p.next)
	p.next = ""
}

// latest returns the last report.
func (p *probe) latest() report {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.last
}

// navigate makes the page open an address.
func (p *probe) navigate(address string) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.next = address
}
