package web

import (
	"fmt"
	"net"
	"net/http"
	"net/netip"
	"os"
	"slices"
	"strings"

	"raftarium/internal/webstart"
)

// hosts has the names under which this server answers. It refuses all others, to prevent DNS rebinding: a
// hostile site can let its own name point to this machine, and the browser then lets that site read our
// answers. Such a request has the name of that site in its Host field.
type hosts struct {
	names []string   // names in lower case
	addr  netip.Addr // the address of the listener
}

// hostsOf returns the names for a listener: localhost, the name that the user gave it, and the names of
// this machine if others can reach it.
func hostsOf(ln net.Listener) hosts {
	h := hosts{names: []string{"localhost"}}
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

// accepts reports whether a request for a host, with or without a port, is meant for this
// server. An IP address cannot be rebound, so a listener on all interfaces accepts each.
func (h *hosts) accepts(host string) bool {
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

// guard refuses requests for other hosts.
func (h *hosts) guard(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if !h.accepts(r.Host) {
			http.Error(w, fmt.Sprintf("%q is not the name of what is served here: open http://localhost with the port that raftarium web printed, or start it with --addr NAME:PORT", r.Host), http.StatusMisdirectedRequest)
			return
		}
		next.ServeHTTP(w, r)
	})
}
