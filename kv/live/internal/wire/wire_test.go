package wire

import (
	"bytes"
	"crypto/tls"
	"crypto/x509"
	"errors"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

func FuzzDecoders(f *testing.F) {
	for _, p := range []Payload{
		&Request{Tag: 1, Session: Session{7: 2, 9: 3}, Seq: 4, Op: kv.Op{Kind: kv.Put, Key: "k", Value: "v"}},
		&Request{Op: kv.Op{Kind: kv.CompareAndSwap, Key: "k", Old: "old", Value: "new"}},
		&Request{Op: kv.Op{Kind: kv.Append, Key: "k", Value: "v"}, Condition: "{}"},
		&Response{Tag: 1, Swapped: true},
		&Response{Tag: 1, Status: kv.Busy, Duplicate: true, Leader: 2, Value: []byte("v")},
		&Message{Sent: 1, Msg: &raft.AppendEntries{Term: 2, Entries: []raft.Entry{{Term: 2, Index: 1, Data: []byte("d")}}}},
	} {
		f.Add(p.AppendTo(nil))
		f.Add(AppendFrame(nil, p))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		canonical := func(p Payload, err error) {
			if err == nil && !bytes.Equal(p.AppendTo(nil), b) {
				t.Errorf("%x decodes to the %T %+v, which encodes as %x; want the same bytes", b, p, p, p.AppendTo(nil))
			}
		}
		request, err := DecodeRequest(b)
		canonical(&request, err)
		response, err := DecodeResponse(b)
		canonical(&response, err)
		message, err := DecodeMessage(b)
		canonical(&message, err)
		if body, err := ReadFrame(bytes.NewReader(b), nil, 100); err == nil && !bytes.HasPrefix(b, AppendFrame(nil, Bytes(body))) {
			t.Errorf("%x is read as the frame %x, want only that frame's canonical encoding accepted", b, body)
		}
	})
}

func TestRequestsRoundTripAndTruncatedOnesAreRefused(t *testing.T) {
	for _, want := range []Request{
		{Op: kv.Op{Kind: kv.CompareAndSwap, Key: "k"}},
		{Op: kv.Op{Kind: kv.CompareAndSwap, Key: "k", Old: "old", Value: "new"}},
		{Op: kv.Op{Kind: kv.Put, Key: "k", Value: "v"}, Condition: "{}"},
	} {
		b := want.AppendTo(nil)
		if got, err := DecodeRequest(b); got != want || err != nil {
			t.Errorf("decoding an encoded request:\n got %#v (error %v)\nwant %#v", got, err, want)
		}
		for n := range len(b) - len(want.Value) {
			if _, err := DecodeRequest(b[:n]); !errors.Is(err, ErrFrame) {
				t.Errorf("decoding the first %d bytes of %+v: got the error %v, want ErrFrame", n, want, err)
			}
		}
	}
}

func TestOversizedOrDamagedFrameIsRefused(t *testing.T) {
	frame := AppendFrame(nil, Bytes("payload"))
	if _, err := ReadFrame(bytes.NewReader(frame[:frameHeader]), nil, 6); !errors.Is(err, ErrFrame) {
		t.Errorf("reading a 7-byte frame with a limit of 6: got the error %v, want ErrFrame", err)
	}
	for bit := range 8 * len(frame) {
		b := bytes.Clone(frame)
		b[bit/8] ^= 1 << (bit % 8)
		if _, err := ReadFrame(bytes.NewReader(b), nil, MaxPeerFrame); err == nil {
			t.Errorf("ReadFrame accepted the frame %q with bit %d of byte %d flipped, want an error", frame, bit%8, bit/8)
		}
	}
}

// Check opens no socket.
func TestOnlyLoopbackIsAllowedByDefault(t *testing.T) {
	mutual := &tls.Config{Certificates: make([]tls.Certificate, 1), RootCAs: x509.NewCertPool()}
	for address, loopback := range map[string]bool{
		"127.0.0.1:1": true, "[::1]:1": true, "localhost:1": true,
		"0.0.0.0:1": false, "[::]:1": false, "192.0.2.1:1": false, "localhost.example:1": false,
	} {
		if err := (Security{}).Check(address); (err == nil) != loopback {
			t.Errorf("with the default security, Check(%q) = %v, want allowed=%v", address, err, loopback)
		}
		expect.Equal(t, "error from checking "+address+" with Insecure", Security{Insecure: true}.Check(address), nil)
		expect.Equal(t, "error from checking "+address+" with mutual TLS", Security{TLS: mutual}.Check(address), nil)
		if (Security{TLS: new(tls.Config)}).Check(address) == nil {
			t.Errorf("%s is allowed with TLS that is not mutual, want an error", address)
		}
	}
}

func TestMalformedAddressIsRefused(t *testing.T) {
	for _, address := range []string{"", ":1", "a", "a:0", "a:65536", "http://a:1", "a b:1"} {
		if (Security{Insecure: true}).Check(address) == nil {
			t.Errorf("Check(%q) = nil, want an error for a malformed address", address)
		}
	}
}
