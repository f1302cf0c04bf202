package web

import (
	"context"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"net/url"
	"slices"
	"strconv"
	"syscall"
)

// DefaultAddr is the address of the server if the user names none.
const DefaultAddr = "127.0.0.1:8777"

// Listen opens addr, "host:port" or a port alone, which means loopback. Port 0
// takes any free port. Listen refuses ":8777": to serve every network, the user
// writes "0.0.0.0:8777". If the port is in use, the error names a free one.
func Listen(ctx context.Context, addr string) (net.Listener, error) {
	if _, err := strconv.ParseUint(addr, 10, 16); err == nil {
		addr = net.JoinHostPort("127.0.0.1", addr)
	}
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, &AddrError{addr, "is not an address: write host:port, as in " + DefaultAddr}
	}
	if host == "" {
		return nil, &AddrError{addr, fmt.Sprintf("would serve to every network: write 127.0.0.1:%s, or 0.0.0.0:%s if that is what you want", port, port)}
	}
	if _, err := strconv.ParseUint(port, 10, 16); err != nil {
		return nil, &AddrError{addr, fmt.Sprintf("has no port: %q is not a number from 0 to 65535", port)}
	}
	var lc net.ListenConfig
	ln, err := lc.Listen(ctx, "tcp", addr)
	if err == nil {
		return &named{ln, host}, nil
	}
	free := ""
	if other, err := lc.Listen(ctx, "tcp", net.JoinHostPort(host, "0")); err == nil {
		if _, port, err := net.SplitHostPort(other.Addr().String()); err == nil {
			free = net.JoinHostPort(host, port)
		}
		other.Close()
	}
	return nil, refusal(addr, free, err)
}

// The reasons for which a system refuses an address. Windows has its own numbers for them, and
// package syscall does not map those to the names of other systems.
var (
	inUse     = []error{syscall.EADDRINUSE, syscall.Errno(10048)}
	reserved  = []error{syscall.EACCES, syscall.Errno(10013)}
	elsewhere = []error{syscall.EADDRNOTAVAIL, syscall.Errno(10049)}
)

// refusal tells the user why the system refused addr, and the remedy. free is an address
// that can be used instead, "" if there is none.
func refusal(addr, free string, err error) error {
	is := func(reason error) bool { return errors.Is(err, reason) }
	remedy := "choose another port with --addr"
	if free != "" {
		remedy = fmt.Sprintf("use %s, which is free: --addr %[1]s", free)
	}
	switch {
	case slices.ContainsFunc(inUse, is):
		return fmt.Errorf("the address %s is in use, perhaps by another raftarium web: end that program, or %s", addr, remedy)
	case slices.ContainsFunc(reserved, is):
		return fmt.Errorf("the system reserves the port of %s: %s", addr, remedy)
	case slices.ContainsFunc(elsewhere, is):
		_, port, _ := net.SplitHostPort(addr) // Listen has checked it
		return fmt.Errorf("the address %s does not belong to this machine: use 127.0.0.1:%s, or 0.0.0.0:%[2]s for all addresses of this machine", addr, port)
	}
	return fmt.Errorf("cannot listen on %s: %w", addr, err)
}

// AddrError reports an address that is invalid on every machine.
type AddrError struct{ Addr, Problem string }

// Error names the address and the problem.
func (e *AddrError) Error() string { return fmt.Sprintf("the address %q %s", e.Addr, e.Problem) }

// IsLoopback reports whether only this machine can reach the listener.
func IsLoopback(ln net.Listener) bool {
	a, ok := ln.Addr().(*net.TCPAddr)
	return ok && a.IP.IsLoopback()
}

// Addresses returns the URLs of a listener: one for this machine, and those that other
// machines can open if it listens on all interfaces.
func Addresses(ln net.Listener) (local string, others []string) {
	a, ok := ln.Addr().(*net.TCPAddr)
	if !ok {
		return address(ln.Addr().String()), nil
	}
	at := netip.AddrPortFrom(a.AddrPort().Addr().Unmap(), uint16(a.Port))
	if !at.Addr().IsUnspecified() {
		return address(at.String()), nil
	}
	return everywhere(at, ownAddresses())
}

// everywhere returns the URLs of a listener on an unspecified address, which is no address
// to connect to. own are the addresses of this machine.
func everywhere(at netip.AddrPort, own []netip.Addr) (local string, others []string) {
	for _, a := range own {
		if a.Is4() || at.Addr().Is6() {
			others = append(others, address(netip.AddrPortFrom(a, at.Port()).String()))
		}
	}
	// A listener on [::] accepts IPv4 too. The page keeps its settings by address, so this
	// is the host of DefaultAddr.
	return address(netip.AddrPortFrom(netip.AddrFrom4([4]byte{127, 0, 0, 1}), at.Port()).String()), others
}

func address(host string) string { return (&url.URL{Scheme: "http", Host: host, Path: "/"}).String() }

// ownAddresses returns the addresses by which other machines can reach this one: all of
// IPv4, and one of IPv6 for each interface, which may have many temporary ones.
func ownAddresses() (own []netip.Addr) {
	interfaces, err := net.Interfaces()
	if err != nil {
		return nil // the listener works without a list
	}
	for _, i := range interfaces {
		if i.Flags&net.FlagRunning == 0 || i.Flags&net.FlagLoopback != 0 {
			continue
		}
		addrs, err := i.Addrs()
		if err != nil {
			continue
		}
		six := false
		for _, one := range addrs {
			p, err := netip.ParsePrefix(one.String())
			if err != nil || !p.Addr().IsGlobalUnicast() || p.Addr().Is6() && six {
				continue
			}
			six = six || p.Addr().Is6()
			own = append(own, p.Addr())
		}
	}
	slices.SortStableFunc(own, func(a, b netip.Addr) int { return a.BitLen() - b.BitLen() })
	return own
}
