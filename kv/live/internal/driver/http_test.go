//go:build !js

package driver

import (
	"cmp"
	"crypto/ed25519"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"fmt"
	"io"
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv/live/internal/livetest"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// http requires a status and returns the body. header has names and values in turn.
func (c *cluster) http(id raft.ID, method, path, body string, status int, header ...string) string {
	c.t.Helper()
	response, text := c.exchange(id, method, path, body, header...)
	if response.StatusCode != status {
		c.t.Fatalf("%s %.30s at %v with the headers %q: got %s %.200q, want status %d", method, path, id, header, response.Status, text, status)
	}
	return text
}

func (c *cluster) exchange(id raft.ID, method, path, body string, header ...string) (*http.Response, string) {
	c.t.Helper()
	r, err := http.NewRequestWithContext(c.ctx, method, "http://"+c.base.Cluster[id]+path, strings.NewReader(body))
	noError(c.t, "building the HTTP request", err)
	for i := 0; i < len(header); i += 2 {
		r.Header.Add(header[i], header[i+1])
	}
	r.Host = cmp.Or(r.Header.Get("Host"), r.Host)
	response, err := (&http.Transport{DisableKeepAlives: true, ExpectContinueTimeout: livetest.Timeout}).RoundTrip(r)
	noError(c.t, fmt.Sprintf("%s %.30s at %v", method, path, id), err)
	defer response.Body.Close()
	text, err := io.ReadAll(response.Body)
	noError(c.t, "reading the response body", err)
	return response, string(text)
}

func TestEachServerAnswersHTTP(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 3, Config{})
	c.http(1, "PUT", "/kv/a//b%20c", "1", 204)
	c.http(2, "POST", "/kv/a//b%20c", "2", 204)
	expect.Equal(t, "GET after a PUT and a POST", c.http(3, "GET", "/kv/a//b%20c", "", 200), "12")
	c.want("a//b c", "12")
	session := strings.TrimSpace(c.http(1, "POST", "/session", "", 200))
	for id := range c.configs {
		c.http(id, "POST", "/kv/x", "once", 204, sessionHeader, session, seqHeader, "1")
	}
	c.want("x", "once")
}

func TestInvalidHTTPRequestsAreRefused(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	session := strings.TrimSpace(c.http(1, "POST", "/session", "", 200))
	c.http(1, "POST", "/kv/x", "a", 204, sessionHeader, session, seqHeader, "2")
	c.http(1, "POST", "/kv/x", "!", 409, sessionHeader, session, seqHeader, "1")
	c.http(1, "POST", "/kv/x", "!", 400, sessionHeader, session)
	c.http(1, "POST", "/kv/x", "!", 400, sessionHeader, "", seqHeader, "")
	c.http(1, "DELETE", "/session", "", 204, sessionHeader, session)
	c.http(1, "POST", "/kv/x", "!", 410, sessionHeader, session, seqHeader, "3")
	c.http(1, "PUT", "/kv/", "!", 400)
	c.http(1, "PUT", "/kv/"+strings.Repeat("k", wire.MaxKey+1), "!", 400)
	c.http(1, "PUT", "/kv/x", strings.Repeat("v", wire.MaxValue+1), 413, "Expect", "100-continue")
	c.http(1, "PUT", "/kv/full", strings.Repeat("v", wire.MaxValue), 204)
	c.http(1, "POST", "/kv/full", "!", 413)
	c.http(1, "PATCH", "/kv/x", "", 405)
	c.http(1, "GET", wire.PeerPath, "", 426)
	for _, path := range []string{"/kv/x", "/metrics", wire.PeerPath, wire.ClientPath} {
		c.http(1, "POST", path, "!", 403, "Origin", "http://page.example")
		c.http(1, "GET", path, "", 403, "Host", "page.example:7001")
		c.http(1, "GET", path, "", 403, "Sec-Fetch-Site", "cross-site")
	}
	for _, method := range []string{"PUT", "POST", "DELETE"} {
		for _, header := range []string{"If", "If-Unmodified-Since", "Content-Range"} {
			c.http(1, method, "/kv/x", "", 400, header, "*")
		}
	}
	c.want("x", "a")
	c.http(1, "DELETE", "/kv/full", "ignored", 204)
	c.want("full", "")
	c.http(1, "GET", "/healthz", "", 200, "Host", "localhost:7001")
	expect.Contains(t, "/metrics", c.http(1, "GET", "/metrics", "", 200), "\nraftarium_leader 1\n")

	c.base.Cluster[2] = c.configure(2).Cluster[2]
	c.start(2) // it waits to be added
	c.awaitLog("address=" + c.base.Cluster[2])
	c.http(2, "GET", "/healthz", "", 503)
	c.http(2, "GET", "/kv/x", "", 503)
}

// These clients send a whole request before they read.
func TestSimpleHTTPClientsGetAResponse(t *testing.T) {
	slow.Test(t, "sends large values")
	t.Parallel()
	c := startCluster(t, 1, Config{})
	must(t, c.put("x", strings.Repeat("v", 100_000)))
	large := strings.Repeat("v", 16<<20) // more than the buffers of the sockets
	for _, try := range []struct{ head, body, want string }{
		{"GET /healthz HTTP/1.0", "", " 200 OK"},
		{"GET /kv/x HTTP/1.0", "", "Content-Length: 100000"},
		{"HEAD /kv/x HTTP/1.0", "", "Content-Length: 100000"},
		{"HEAD /kv/missing HTTP/1.0", "", "Content-Length: 0"},
		{"PUT /kv/x HTTP/1.0", large, " 413 "},
		{"PUT /unknown HTTP/1.0", large, " 404 "},
	} {
		conn, err := net.Dial("tcp", c.base.Cluster[1])
		noError(t, "connecting to s1", err)
		defer conn.Close()
		_, err = fmt.Fprintf(conn, "%s\r\nContent-Length: %d\r\n\r\n%s", try.head, len(try.body), try.body)
		noError(t, "sending "+try.head, err)
		if response, _ := io.ReadAll(conn); !strings.Contains(string(response), try.want) {
			t.Errorf("%s: got %.300q, want %q in it", try.head, response, try.want)
		}
	}
}

func TestAnHTTP10WriteNeedsALength(t *testing.T) {
	t.Parallel()
	c := startCluster(t, 1, Config{})
	for _, try := range []struct{ request, status, value string }{
		{"PUT /kv/x HTTP/1.0\r\n\r\nnew", " 411 ", "kept"},
		{"POST /kv/x HTTP/1.0\r\n\r\nnew", " 411 ", "kept"},
		{"PUT /kv/x HTTP/1.0\r\nConnection: keep-alive\r\n\r\nnew", " 411 ", "kept"},
		{"PUT /kv/x HTTP/1.0\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nnew\r\n0\r\n\r\n", " 411 ", "kept"},
		{"PUT /kv/x HTTP/1.0\r\nContent-Length: 3\r\n\r\nnew", " 204 ", "new"},
		{"PUT /kv/x HTTP/1.0\r\nContent-Length: 0\r\n\r\n", " 204 ", ""},
		{"DELETE /kv/x HTTP/1.0\r\n\r\n", " 204 ", ""},
		{"POST /session HTTP/1.0\r\n\r\n", " 200 ", "kept"},
		{"PUT /kv/x HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n", " 204 ", ""},
	} {
		must(t, c.put("x", "kept"))
		conn, err := net.Dial("tcp", c.base.Cluster[1])
		noError(t, "connecting to s1", err)
		defer conn.Close()

		_, err = io.WriteString(conn, try.request)

		noError(t, "sending the request", err)
		response, _ := io.ReadAll(conn) // the comparison notices an error
		expect.Contains(t, fmt.Sprintf("the response to %q", try.request), string(response), try.status)
		c.want("x", try.value)
	}
}

func TestHTTPTimeoutStatesItsDuration(t *testing.T) {
	runVirtual(t, 2, Config{}, func(t *testing.T, c *virtualCluster) {
		leader, follower := c.leader().ID, c.followers()[0]
		if status, text := c.request(leader, "PUT", "/kv/x", "opens a session"); status != 204 {
			t.Fatalf("PUT with a quorum: got %d %q, want 204", status, text)
		}
		must(t, c.stop(follower))
		status, text := c.request(leader, "PUT", "/kv/x", "a")
		expect.Equal(t, "status of a PUT without a quorum", status, 504)
		if !strings.HasPrefix(text, "no result within 5s (") {
			t.Errorf("the body is %q, want it to start with \"no result within 5s (\"", text)
		}
		if !strings.HasSuffix(text, "; the operation may have taken effect") {
			t.Errorf("the body is %q, want it to end with \"; the operation may have taken effect\"", text)
		}
	})
}

func TestConnectionsAreLimited(t *testing.T) {
	inner, err := net.Listen("tcp", "127.0.0.1:0")
	noError(t, "listening", err)
	defer inner.Close()
	l := newLimitedListener(inner, 1, nil)
	accepted := make(chan net.Conn)
	go func() {
		for conn, err := l.Accept(); err == nil; conn, err = l.Accept() {
			accepted <- conn
		}
	}()
	dial := func() net.Conn {
		conn, err := net.Dial("tcp", l.Addr().String())
		noError(t, "connecting to the limited listener", err)
		t.Cleanup(func() { conn.Close() })
		return conn
	}
	for range 2 {
		dial()
		first := <-accepted
		second := dial()
		fmt.Fprint(second, "GET / HTTP/1.0\r\n\r\n")
		if text, err := io.ReadAll(second); !strings.Contains(string(text), "limit of 1 connections") {
			t.Fatalf("the second connection got %q and the error %v, want \"limit of 1 connections\"", text, err)
		}
		first.Close()
	}
}

func TestAFullServerAnswersEveryPutWith503(t *testing.T) {
	security := wire.Security{TLS: selfSigned(t)}
	for name, config := range map[string]*tls.Config{"without TLS": nil, "with TLS and a plain client": security.ServerTLS()} {
		inner, err := net.Listen("tcp", livetest.Address(t))
		noError(t, "listening", err)
		defer inner.Close()
		go newLimitedListener(inner, 0, config).Accept()

		for i := range 100 {
			size := []int{1, 10_000, wire.MaxValue}[i%3]
			request, err := http.NewRequest("PUT", "http://"+inner.Addr().String()+"/kv/x", strings.NewReader(strings.Repeat("v", size)))
			noError(t, "building the PUT", err)
			response, err := new(http.Transport).RoundTrip(request)
			noError(t, fmt.Sprintf("%s: PUT of %d bytes", name, size), err)
			text, err := io.ReadAll(response.Body)
			response.Body.Close()
			if err != nil || response.StatusCode != http.StatusServiceUnavailable {
				t.Fatalf("%s, %d bytes: got status %d, %q, %v; want 503", name, size, response.StatusCode, text, err)
			}
		}
	}
}

func TestAnAcceptedConnectionCanCloseOnlyItsSendingSide(t *testing.T) {
	inner, err := net.Listen("tcp", livetest.Address(t))
	noError(t, "listening", err)
	defer inner.Close()
	client, err := net.Dial("tcp", inner.Addr().String())
	noError(t, "connecting to the listener", err)
	defer client.Close()
	server, err := newLimitedListener(inner, 1, nil).Accept()
	noError(t, "accepting the connection", err)
	defer server.Close()

	noError(t, "closing the server's sending side", closeWrite(server))
	_, err = io.ReadAll(client)
	noError(t, "reading to the end at the client", err)
	fmt.Fprint(client, "x")
	_, err = server.Read(make([]byte, 1))
	noError(t, "reading after closing the sending side", err)
}

func selfSigned(t *testing.T) *tls.Config {
	host, _, _ := net.SplitHostPort(livetest.Address(t))
	public, private, err := ed25519.GenerateKey(nil)
	noError(t, "generating a key", err)
	template := &x509.Certificate{NotAfter: time.Now().Add(time.Hour), IPAddresses: []net.IP{net.ParseIP(host)}}
	der, err := x509.CreateCertificate(rand.Reader, template, template, public, private)
	noError(t, "creating a certificate", err)
	leaf, err := x509.ParseCertificate(der)
	noError(t, "parsing the certificate", err)
	c := &tls.Config{Certificates: []tls.Certificate{{Certificate: [][]byte{der}, PrivateKey: private}}, RootCAs: x509.NewCertPool()}
	c.RootCAs.AddCert(leaf)
	return c
}

func TestMutualTLSRejectsUntrustedPeers(t *testing.T) {
	t.Parallel()
	ours, foreign := selfSigned(t), selfSigned(t)
	c := startCluster(t, 3, Config{Security: wire.Security{TLS: ours}})
	must(t, c.append("x", "a"))
	for name, config := range map[string]*tls.Config{
		"no TLS":         nil,
		"no certificate": {Certificates: []tls.Certificate{{}}, RootCAs: ours.RootCAs},
		"foreign client": {Certificates: foreign.Certificates, RootCAs: ours.RootCAs},
		"foreign server": {Certificates: ours.Certificates, RootCAs: foreign.RootCAs},
	} {
		if _, err := (wire.Security{TLS: config}).Dial(c.ctx, c.base.Cluster[1], wire.ClientPath, new(wire.Status)); err == nil {
			t.Errorf("%s: connected, want an error", name)
		} else if config == nil {
			expect.Contains(t, "error for a client without TLS", fmt.Sprint(err), "requires mutual TLS")
		}
	}
	_, err := wire.Security{TLS: ours}.Dial(c.ctx, startCluster(t, 1, Config{}).base.Cluster[1], wire.ClientPath, new(wire.Status))
	expect.Contains(t, "error for a TLS client of a plain server", fmt.Sprint(err), "does not use TLS")
}

func TestAFullTLSServerNamesItsLimit(t *testing.T) {
	security := wire.Security{TLS: selfSigned(t)}
	// startFull returns the address of a server without free slots, which is already busy with some refusals.
	startFull := func(refusals int) string {
		inner, err := net.Listen("tcp", livetest.Address(t))
		noError(t, "listening", err)
		t.Cleanup(func() { inner.Close() })
		l := newLimitedListener(inner, 0, security.ServerTLS())
		for range refusals {
			l.refusals <- struct{}{}
		}
		go l.Accept()
		return inner.Addr().String()
	}

	address := startFull(0)
	silent, err := net.Dial("tcp", address) // it must not hold up the others
	noError(t, "connecting the silent client", err)
	defer silent.Close()
	for _, client := range []wire.Security{security, {}} {
		_, err := client.Dial(t.Context(), address, wire.ClientPath, new(wire.Status))
		expect.Contains(t, fmt.Sprintf("the error for a client with TLS=%v", client.TLS != nil), fmt.Sprint(err), "limit of 0 connections")
	}

	client := http.Client{Transport: &http.Transport{TLSClientConfig: security.TLS}}
	response, err := client.Get("https://" + address + "/healthz")
	noError(t, "GET /healthz of a full server", err)
	defer response.Body.Close()
	if response.StatusCode != http.StatusServiceUnavailable {
		t.Errorf("/healthz of a full server: got status %d, want 503", response.StatusCode)
	}

	_, err = security.Dial(t.Context(), startFull(maxRefusals), wire.ClientPath, new(wire.Status))
	expect.Contains(t, "error from a server that is too busy even to refuse", fmt.Sprint(err), "perhaps at its limit of connections")
}
