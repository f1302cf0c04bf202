package web

import (
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"testing"

	"raftarium/internal/host/webstart"
	"raftarium/internal/testutil/expect"
)

func TestServeRejectsForeignHostHeaders(t *testing.T) {
	ln, err := webstart.Listen(t.Context(), "localhost:0")
	if err != nil {
		t.Fatalf("listening on localhost:0: %v", err)
	}
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error, 1)
	go func() { done <- Serve(ctx, ln, testSite(t, "x")) }()
	_, port, err := net.SplitHostPort(ln.Addr().String())
	if err != nil {
		t.Fatalf("reading the listener's port: %v", err)
	}
	for host, want := range map[string]int{
		"localhost:" + port:        http.StatusOK,
		"LocalHost":                http.StatusOK,
		"127.0.0.1:" + port:        http.StatusOK,
		"[::1]:" + port:            http.StatusOK,
		"raft.localhost:" + port:   http.StatusOK,
		"evil.example:" + port:     http.StatusMisdirectedRequest,
		"localhost.evil.example":   http.StatusMisdirectedRequest,
		"192.0.2.7:" + port:        http.StatusMisdirectedRequest,
		"127.0.0.1.nip.io:" + port: http.StatusMisdirectedRequest,
		"evil.example.:" + port:    http.StatusMisdirectedRequest,
		"notlocalhost:" + port:     http.StatusMisdirectedRequest,
	} {
		req, err := http.NewRequestWithContext(t.Context(), http.MethodGet, "http://"+ln.Addr().String()+"/", nil)
		if err != nil {
			t.Fatalf("creating the request: %v", err)
		}
		req.Host = host
		res, err := http.DefaultClient.Do(req)
		if err != nil {
			t.Fatalf("GET with Host %q: %v", host, err)
		}
		body, err := io.ReadAll(res.Body)
		res.Body.Close()
		if err != nil || res.StatusCode != want {
			t.Errorf("GET with Host %q: status %d, want %d (read error: %v)", host, res.StatusCode, want, err)
		}
		if want != http.StatusOK {
			expect.Contains(t, "the refusal of Host "+host, string(body), host, "--addr")
		}
	}
	cancel()
	if err := <-done; err != nil {
		t.Errorf("Serve returned %v after the cancellation, want nil", err)
	}
}

func TestWildcardListenerAcceptsAnyIPButOnlyItsOwnNames(t *testing.T) {
	h := allowedHosts{names: []string{"localhost", "lectern"}, addr: netip.IPv4Unspecified()}
	for host, want := range map[string]bool{"192.0.2.7:8777": true, "[2001:db8::1]:8777": true, "lectern:8777": true, "evil.example:8777": false, "": false} {
		expect.Equal(t, fmt.Sprintf("the machine 'lectern', listening on 0.0.0.0, accepts Host %q", host), h.accepts(host), want)
	}
}

func TestAMachineIsKnownWithAndWithoutItsDomain(t *testing.T) {
	for own, want := range map[string]string{"Lectern": "lectern lectern lectern.local", "Lectern.local": "lectern.local lectern lectern.local", "lectern.example.org": "lectern.example.org lectern lectern.local"} {
		if got := strings.Join(machineNames(own), " "); got != want {
			t.Errorf("machineNames(%q) = %q, want %q", own, got, want)
		}
	}
}

func TestALinkLocalListenerAcceptsOnlyItsAddressWithOrWithoutAZone(t *testing.T) {
	h := allowedHosts{addr: netip.MustParseAddr("fe80::1")}
	for host, want := range map[string]bool{"[fe80::1%eth0]:8777": true, "[fe80::1]:8777": true, "[fe80::2]:8777": false} {
		expect.Equal(t, "a listener on fe80::1 accepts "+host, h.accepts(host), want)
	}
}
