package wire

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"time"
)

// Security decides which addresses a server or a client may use. The zero value allows
// only loopback.
type Security struct {
	TLS      *tls.Config // its Certificates and RootCAs are used in both directions
	Insecure bool
	Network  Network // nil means TCP
}

// Network replaces TCP, so that a test can run in virtual time.
type Network interface {
	Dial(ctx context.Context, address string) (net.Conn, error)
	Listen(address string) (net.Listener, error)
}

// Listen opens a plaintext listener. Use WrapTLS to add TLS.
func (s Security) Listen(address string) (net.Listener, error) {
	if s.Network != nil {
		return s.Network.Listen(address)
	}
	return net.Listen("tcp", address)
}

func (s Security) dial(ctx context.Context, address string) (net.Conn, error) {
	plain := &net.Dialer{Timeout: 3 * time.Second}
	switch {
	case s.Network != nil:
		return s.Network.Dial(ctx, address)
	case s.TLS != nil:
		return (&tls.Dialer{NetDialer: plain, Config: s.TLS}).DialContext(ctx, "tcp", address)
	}
	return plain.DialContext(ctx, "tcp", address)
}

// Check returns an error if address is malformed or not allowed. It doesn't touch the network.
func (s Security) Check(address string) error {
	host, port, err := net.SplitHostPort(address)
	if n, bad := strconv.ParseUint(port, 10, 16); err != nil || bad != nil || n == 0 || host == "" || strings.ContainsAny(host, " /@=\r\n") {
		return fmt.Errorf("%q is not an address; write a host and a port, such as 127.0.0.1:7001", address)
	}
	if s.TLS != nil && (s.TLS.RootCAs == nil || len(s.TLS.Certificates) == 0) {
		// Without RootCAs, any publicly issued certificate would be accepted.
		return errors.New("mutual TLS needs a certificate and the cluster's certificate authority")
	}
	if s.TLS == nil && !s.Insecure && !Loopback(host) {
		return fmt.Errorf("%s is not a loopback address: use mutual TLS (--ca, --cert and --key), or --insecure on a network that you trust", address)
	}
	return nil
}

// Loopback reports whether a host is localhost or a loopback address.
func Loopback(host string) bool {
	if ip, err := netip.ParseAddr(host); err == nil {
		return ip.IsLoopback()
	}
	return strings.EqualFold(host, "localhost")
}

// WrapTLS wraps l to require mutual TLS, if TLS is configured.
func (s Security) WrapTLS(l net.Listener) net.Listener {
	if s.TLS == nil {
		return l
	}
	return tls.NewListener(l, s.ServerTLS())
}

// ServerTLS returns the configuration for incoming connections, or nil without TLS.
func (s Security) ServerTLS() *tls.Config {
	if s.TLS == nil {
		return nil
	}
	c := s.TLS.Clone()
	c.ClientAuth = tls.RequireAndVerifyClientCert
	c.ClientCAs = c.RootCAs
	c.NextProtos = nil
	return c
}
