package web

import (
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"os"
	"slices"
	"strings"

	"raftarium/internal/host/webstart"
)

// allowedHosts lists the host names that this server responds to. It rejects all others to prevent DNS rebinding, in
// which a hostile site points its own name at this machine so that the browser lets it read our responses. Those
// requests carry the hostile site's name in their Host header.
type allowedHosts struct {
	names []string   // lower case
	addr  netip.Addr // the listener's address
}

// allowedHostsFor returns the valid names for ln: localhost, the name that the user gave, and this machine's names if
// others can reach it.
func allowedHostsFor(ln net.Listener) allowedHosts {
	h := allowedHosts{names: []string{"localhost"}}
	if n, ok := ln.(*webstart.Listener); ok {
		h.names = append(h.names, strings.ToLower(n.Host))
	}
	if a, ok := ln.Addr().(*net.TCPAddr); ok {
		h.addr = a.AddrPort().Addr().Unmap().WithZone("")
	}
	if own, err := os.Hostname(); err == nil && !h.addr.IsLoopback() {
		h.names = append(h.names, machineNames(own)...)
	}
	return h
}

// machineNames returns the names by which other machines know this one. The system's
// name may include a domain, as in "lectern.local" on macOS.
func machineNames(own string) []string {
	own = strings.ToLower(own)
	short, _, _ := strings.Cut(own, ".")
	return []string{own, short, short + ".local"}
}

// accepts reports whether host, which may include a port, refers to this server. IP addresses can't be rebound, so a
// listener on all interfaces accepts any of them.
func (h *allowedHosts) accepts(host string) bool {
	if name, _, err := net.SplitHostPort(host); err == nil {
		host = name
	}
	host = strings.ToLower(strings.TrimSuffix(host, "."))
	a, err := netip.ParseAddr(strings.Trim(host, "[]"))
	if err == nil {
		a = a.Unmap().WithZone("") // clients omit the zone
		return a.IsLoopback() || a == h.addr || h.addr.IsUnspecified()
	}
	return slices.Contains(h.names, host) || strings.HasSuffix(host, ".localhost")
}

// guard is middleware that rejects requests for other hosts.
func (h *allowedHosts) guard(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !h.accepts(r.Host) {
			http.Error(w, fmt.Sprintf("this server doesn't answer to the host name %q: open http://localhost with the port that raftarium web printed, or start it with --addr NAME:PORT", r.Host), http.StatusMisdirectedRequest)
			return
		}
		next.ServeHTTP(w, r)
	})
}
