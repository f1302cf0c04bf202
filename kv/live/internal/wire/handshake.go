package wire

import (
	"context"
	"crypto/tls"
	"errors"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
)

// After the HTTP upgrade, the server's first frame is a JSON greeting.

// The HTTP paths for peers, clients and link speed probes.
const (
	PeerPath   = "/peer"
	ClientPath = "/client"
	ProbePath  = "/probe"
)

// protocol returns the protocol name and version for path. Peers need version 2, because version 1 servers skip
// compare-and-swap entries and their stores would diverge. Version 1 clients still work.
func protocol(path string) string {
	if path == PeerPath {
		return "raftarium/2"
	}
	return "raftarium/1"
}

// ErrVersion indicates a protocol version mismatch.
var ErrVersion = errors.New("run the same version of raftarium on all servers")

// Dial connects to a server and decodes its greeting. ctx applies only to this call.
func (s Security) Dial(ctx context.Context, address, path string, greeting any) (*Conn, error) {
	if err := s.Check(address); err != nil {
		return nil, err
	}
	socket, err := s.dial(ctx, address)
	if err != nil {
		return nil, explainDialError(ctx, address, err)
	}

	c := newConn(socket)
	defer context.AfterFunc(ctx, c.Close)()
	if err = c.upgrade(address, path); err == nil {
		err = c.ReceiveJSON(greeting)
	}
	if err != nil {
		c.Close()
		if ctx.Err() != nil {
			return nil, fmt.Errorf("%s does not reply", address)
		}
		return nil, fmt.Errorf("%s: %w", address, err)
	}
	go c.writeLoop()
	return c, nil
}

func explainDialError(ctx context.Context, address string, err error) error {
	if _, plain := errors.AsType[tls.RecordHeaderError](err); plain {
		return fmt.Errorf("%s does not use TLS: omit --ca, --cert and --key", address)
	}
	if _, untrusted := errors.AsType[*tls.CertificateVerificationError](err); untrusted {
		return fmt.Errorf("%s: %w", address, err)
	}
	if ctx.Err() != nil {
		return fmt.Errorf("%s does not reply", address)
	}
	if op, ok := errors.AsType[*net.OpError](err); errors.Is(err, io.EOF) || (ok && op.Op == "read") {
		return fmt.Errorf("%s closed the connection during the TLS handshake, perhaps at its limit of connections: %w", address, err)
	}
	return err
}

func (c *Conn) upgrade(address, path string) error {
	if _, err := fmt.Fprintf(c.socket, "GET %s HTTP/1.1\r\nHost: %s\r\nConnection: Upgrade\r\nUpgrade: %s\r\n\r\n", path, address, protocol(path)); err != nil {
		return err
	}
	r, err := http.ReadResponse(c.reader, nil)
	if err != nil {
		return err
	}
	if r.StatusCode != http.StatusSwitchingProtocols {
		reason, _ := io.ReadAll(io.LimitReader(r.Body, 200)) // on error, the status code is enough
		// This is how net/http replies to a plaintext request on a TLS port.
		if strings.Contains(string(reason), "HTTPS server") {
			return errors.New("the server requires mutual TLS: add --ca, --cert and --key")
		}
		if r.StatusCode == http.StatusUpgradeRequired {
			return fmt.Errorf("the server does not support the protocol %s: %w", protocol(path), ErrVersion)
		}
		return fmt.Errorf("refused with status %d: %q", r.StatusCode, strings.TrimSpace(string(reason)))
	}
	return nil
}

// Accept upgrades a request from Dial and sends the greeting. On failure, it sends an HTTP error or closes the
// connection, and returns nil.
func Accept(w http.ResponseWriter, r *http.Request, greeting any) *Conn {
	name := protocol(r.URL.Path)
	if r.Header.Get("Upgrade") != name {
		http.Error(w, "this path needs the protocol "+name+": "+ErrVersion.Error(), http.StatusUpgradeRequired)
		return nil
	}
	socket, _, err := http.NewResponseController(w).Hijack()
	if err != nil {
		http.Error(w, err.Error(), http.StatusInternalServerError)
		return nil
	}
	head := "HTTP/1.1 101 Switching Protocols\r\nConnection: Upgrade\r\nUpgrade: " + name + "\r\n\r\n"
	if _, err := socket.Write(AppendFrame([]byte(head), JSON(greeting))); err != nil {
		socket.Close()
		return nil
	}
	c := newConn(socket)
	go c.writeLoop()
	return c
}
