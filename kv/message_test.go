package kv_test

import (
	"bytes"
	"encoding/binary"
	"math"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/heap"
	"raftarium/kv"
	"raftarium/raft"
)

type encoder interface{ AppendTo(b []byte) []byte }

// decoders maps each type with a canonical encoding to its decoder, which writes to a
// pointer.
var decoders = map[string]func([]byte) (encoder, error){
	"command": decode(kv.DecodeCommand),
	"request": decode(kv.DecodeRequest),
	"reply":   decode(kv.DecodeReply),
}

func decode[T any, P interface {
	*T
	encoder
}](f func([]byte) (T, error)) func([]byte) (encoder, error) {
	return func(b []byte) (encoder, error) {
		v, err := f(b)
		if err != nil {
			return nil, err
		}
		return P(&v), nil
	}
}

// The generators prefer numbers at which the length of a varint changes.
var (
	number = rapid.Custom(func(t *rapid.T) uint64 {
		bits := rapid.IntRange(0, 64).Draw(t, "bits")
		return rapid.Uint64().Draw(t, "number") >> (64 - bits)
	})
	text = rapid.Custom(func(t *rapid.T) string {
		n := rapid.SampledFrom([]int{0, 1, 127, 128, 300}).Draw(t, "length")
		return strings.Repeat(string(rapid.Byte().Draw(t, "byte")), n)[:n]
	})
	command = rapid.Custom(func(t *rapid.T) kv.Command {
		c := kv.Command{
			Client: kv.ClientID(number.Draw(t, "client")), Seq: number.Draw(t, "seq"),
			Op: kv.Op{Kind: kv.Kind(rapid.IntRange(int(kv.Get), int(kv.CompareAndSwap)).Draw(t, "kind")), Key: text.Draw(t, "key"), Value: text.Draw(t, "value")},
		}
		if c.Op.Kind == kv.CompareAndSwap {
			c.Op.Old = text.Draw(t, "old")
		}
		if rapid.Bool().Draw(t, "in a session") {
			c.Session, c.Lowest = raft.Index(number.Draw(t, "session")), number.Draw(t, "lowest")
		}
		return c
	})
)

// draw returns a random value of the type that a decoder decodes.
func draw(t *rapid.T, of string) encoder {
	switch of {
	case "command":
		c := command.Draw(t, "command")
		return &c
	case "request":
		return &kv.Request{Command: command.Draw(t, "command"), Try: uint32(number.Draw(t, "try"))}
	}
	r := kv.Reply{
		Client: kv.ClientID(number.Draw(t, "client")), Seq: number.Draw(t, "seq"),
		Status: kv.Status(rapid.IntRange(int(kv.OK), int(kv.Busy)).Draw(t, "status")),
		Leader: raft.ID(rapid.Uint16().Draw(t, "leader")), Index: raft.Index(number.Draw(t, "index")),
		By:        kv.Reads(rapid.IntRange(int(kv.ReadsByLog), int(kv.ReadsByLease)).Draw(t, "by")),
		Duplicate: rapid.Bool().Draw(t, "duplicate"), Swapped: rapid.Bool().Draw(t, "swapped"),
	}
	if v := text.Draw(t, "value"); v != "" {
		r.Value = []byte(v)
	}
	return &r
}

// Each value survives its encoding. The decoder refuses each shorter and each longer input,
// and does not keep the input.
func TestDecodersAcceptOnlyTheExactEncoding(t *testing.T) {
	for of, decode := range decoders {
		t.Run(of, func(t *testing.T) {
			rapid.Check(t, func(t *rapid.T) {
				v := draw(t, of)
				b := v.AppendTo([]byte("before"))
				if !bytes.HasPrefix(b, []byte("before")) {
					t.Fatalf("AppendTo(\"before\") = %q, want it to keep the prefix", b)
				}
				b = b[len("before"):]
				for n := range b {
					if got, err := decode(b[:n]); err == nil {
						t.Fatalf("the first %d of %d bytes of %+v were decoded as %+v, want an error", n, len(b), v, got)
					}
				}
				if got, err := decode(append(b[:len(b):len(b)], 0)); err == nil {
					t.Fatalf("%+v with an extra zero byte at the end was decoded as %+v, want an error", v, got)
				}
				got, err := decode(b)
				clear(b)
				if err != nil || !reflect.DeepEqual(got, v) {
					t.Fatalf("after encoding, decoding (error %v) and clearing the input:\n got %+v\nwant %+v", err, got, v)
				}
			})
		})
	}
}

func TestErrorsOfRequestsAndRepliesNameTheField(t *testing.T) {
	for _, c := range []struct{ of, in, want string }{
		{"request", "", "request: client is not a canonical number"},
		{"request", "\x01\x01\x07", "request: kind is none of get"},
		{"request", "\x01\x01\x01\x05x", "request: key is cut short"},
		{"request", "\x01\x01\x01\x01x\x00", "request: try is not a canonical number"},
		{"request", "\x01\x01\x01\x01x\x00\x80\x80\x80\x80\x10", "request: try does not fit into 32 bits"},
		{"request", "\x01\x01\x01\x01x\x00\x01\x00", "request: unread bytes: 1"},
		{"reply", "\x01\x01\x05", "reply: status is not one of ok, not leader"},
		{"reply", "\x01\x01\x00\xff\xff\x07", "reply: leader does not fit into 16 bits"},
		{"reply", "\x01\x01\x00\x00\x7fa", "reply: value is cut short"},
		{"reply", "\x01\x01\x00\x00\x00\x01", "reply: way to read is not one of log"},
		{"reply", "\x01\x01\x00\x00\x00\x01\x06", "reply: way to read is not one of log"},
	} {
		if got, err := decoders[c.of]([]byte(c.in)); err == nil {
			t.Errorf("the invalid %s %q was decoded as %+v, want the error %q", c.of, c.in, got, c.want)
		} else if !strings.HasPrefix(err.Error(), c.want) {
			t.Errorf("decoding the %s %q: got the error %q, want it to start with %q", c.of, c.in, err, c.want)
		}
	}
}

// A damaged length can be any number. It must not cause a large allocation.
func TestDecodersBoundTheirMemory(t *testing.T) {
	huge := binary.AppendUvarint(nil, math.MaxUint64)
	rapid.Check(t, func(t *rapid.T) {
		of := rapid.SampledFrom([]string{"command", "request", "reply"}).Draw(t, "type")
		b := draw(t, of).AppendTo(nil)
		at := rapid.IntRange(0, len(b)-1).Draw(t, "offset")
		length := binary.AppendUvarint(nil, number.Draw(t, "length"))
		for _, damage := range [][]byte{huge, length} {
			in := append(append(bytes.Clone(b[:at]), damage...), b[at+1:]...)
			v, err := decoders[of](in)
			most := uint64(2*len(in) + 2048)
			if used := heap.Allocated(most, func() { _, _ = decoders[of](in) }); used > most {
				t.Fatalf("decoding a %s of %d bytes, damaged with %#x at offset %d, allocated %d bytes, want at most %d (result %+v, error %v)",
					of, len(in), damage, at, used, most, v, err)
			}
		}
	})
}

// fuzz checks that a decoder accepts only the canonical encoding of its result.
func fuzz(f *testing.F, of string, values ...encoder) {
	for _, v := range values {
		f.Add(v.AppendTo(nil))
	}
	f.Fuzz(func(t *testing.T, b []byte) {
		v, err := decoders[of](b)
		if err != nil {
			if !strings.HasPrefix(err.Error(), of+": ") {
				t.Fatalf("decoding %x: got the error %q, want it to start with %q", b, err, of+": ")
			}
			return
		}
		if again := v.AppendTo(nil); !bytes.Equal(again, b) {
			t.Fatalf("%x was decoded as %+v, which is encoded as %x; want only the canonical encoding to be accepted", b, v, again)
		}
	})
}

func FuzzDecodeRequest(f *testing.F) {
	var list []encoder
	for i := range commands {
		list = append(list, &kv.Request{Command: commands[i], Try: uint32(i)})
	}
	fuzz(f, "request", list...)
}

func FuzzDecodeReply(f *testing.F) {
	fuzz(f, "reply", &kv.Reply{}, &kv.Reply{Client: 300, Seq: 7, Status: kv.NotLeader, Leader: 3},
		&kv.Reply{Client: 1, Seq: 7, Value: []byte("x"), Index: 300, By: kv.ReadsByLease, Duplicate: true})
}
