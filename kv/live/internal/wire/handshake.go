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

// A connection begins with an HTTP upgrade. The server then sends a greeting in JSON, as the first frame.

// The paths at which servers and clients connect. At ProbePath, a server measures its link.
const (
	PeerPath   = "/peer"
	ClientPath = "/client"
	ProbePath  = "/probe"
)

// protocol returns the name and the version of the protocol at a path. Servers of version 1
// skip the entries of compare-and-swap, so their stores would differ. Its clients still work.
func protocol(path string) string {
	if path == PeerPath {
		return "raftarium/2"
	}
	return "raftarium/1"
}

// ErrVersion marks the refusal of a protocol.
var ErrVersion = errors.New("run the same version of raftarium on all servers")

// Dial connects to a server and decodes its greeting. ctx limits only this call.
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
	go c.write()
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
		reason, _ := io.ReadAll(io.LimitReader(r.Body, 200)) // the status suffices
		// Package http replies so to a request without TLS.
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

// Accept upgrades the request of Dial and sends a greeting. If that fails, it answers the
// request and returns nil.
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
	go c.write()
	return c
}
