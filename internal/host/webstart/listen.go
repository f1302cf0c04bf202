package webstart

import (
	"context"
	"errors"
	"fmt"
	"net"
	"slices"
	"strconv"
	"syscall"
)

// DefaultAddr is the server's default address.
const DefaultAddr = "127.0.0.1:8777"

// Listener is a net.Listener that remembers which host the user asked for.
type Listener struct {
	net.Listener
	Host string
}

// AddrError reports an address that is invalid on every machine.
type AddrError struct{ Addr, Problem string }

// Error names the address and the problem.
func (e *AddrError) Error() string { return fmt.Sprintf("the address %q %s", e.Addr, e.Problem) }

// Listen listens on addr, which is either "host:port" or a bare port on loopback. Port 0 picks a free port. ":8777" is
// rejected: to listen on all interfaces, the user must write "0.0.0.0:8777". If the port is in use, the error suggests
// a free one. The result is a [*Listener].
func Listen(ctx context.Context, addr string) (net.Listener, error) {
	if _, err := strconv.ParseUint(addr, 10, 16); err == nil {
		addr = net.JoinHostPort("127.0.0.1", addr)
	}
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, &AddrError{addr, "is not an address: write host:port, as in " + DefaultAddr}
	}
	if host == "" {
		return nil, &AddrError{addr, fmt.Sprintf("would serve the page to every network: write 127.0.0.1:%s for this computer only, or 0.0.0.0:%s to allow other computers", port, port)}
	}
	if _, err := strconv.ParseUint(port, 10, 16); err != nil {
		return nil, &AddrError{addr, fmt.Sprintf("has no port: %q is not a number from 0 to 65535", port)}
	}
	var lc net.ListenConfig
	ln, err := lc.Listen(ctx, "tcp", addr)
	if err == nil {
		return &Listener{ln, host}, nil
	}
	free := ""
	if other, err := lc.Listen(ctx, "tcp", net.JoinHostPort(host, "0")); err == nil {
		if _, port, err := net.SplitHostPort(other.Addr().String()); err == nil {
			free = net.JoinHostPort(host, port)
		}
		other.Close()
	}
	return nil, explainListenError(addr, free, err)
}

// Errors that listening can fail with. Windows uses its own numbers, which package syscall doesn't map to the POSIX
// names.
var (
	inUseErrors    = []error{syscall.EADDRINUSE, syscall.Errno(10048)}
	reservedErrors = []error{syscall.EACCES, syscall.Errno(10013)}
	notLocalErrors = []error{syscall.EADDRNOTAVAIL, syscall.Errno(10049)}
)

// explainListenError tells the user why listening on addr failed, and how to fix it. free is an available address to
// suggest, or "".
func explainListenError(addr, free string, err error) error {
	is := func(reason error) bool { return errors.Is(err, reason) }
	remedy := "choose another port with --addr"
	if free != "" {
		remedy = fmt.Sprintf("use %s, which is free: --addr %[1]s", free)
	}
	switch {
	case slices.ContainsFunc(inUseErrors, is):
		return fmt.Errorf("the address %s is in use, perhaps by another raftarium web, or by a raftarium window that has opened the book or the manual: stop that program, or %s", addr, remedy)
	case slices.ContainsFunc(reservedErrors, is):
		return fmt.Errorf("the system reserves the port of %s: %s", addr, remedy)
	case slices.ContainsFunc(notLocalErrors, is):
		_, port, _ := net.SplitHostPort(addr) // Listen has checked it
		return fmt.Errorf("the address %s does not belong to this machine: use 127.0.0.1:%s, or 0.0.0.0:%[2]s for all addresses of this machine", addr, port)
	}
	return fmt.Errorf("cannot listen on %s: %w", addr, err)
}
