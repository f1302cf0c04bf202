package raft_test

import (
	"bytes"
	"encoding/binary"
	"math"
	"reflect"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/heap"
	"raftarium/raft"
)

// encoder is a value with a canonical encoding.
type encoder interface{ AppendTo(b []byte) []byte }

// decoders maps each type with a canonical encoding to its decoder, which writes to a
// pointer.
var decoders = map[string]func([]byte) (encoder, error){
	"message": func(b []byte) (encoder, error) {
		m, err := raft.DecodeMessage(b)
		if err != nil {
			return nil, err
		}
		return m, nil
	},
	"configuration": decode(raft.DecodeConfig),
	"entry":         decode(raft.DecodeEntry),
	"snapshot":      decode(raft.DecodeSnapshot),
	"hard state":    decode(raft.DecodeHardState),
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
	data = rapid.Custom(func(t *rapid.T) []byte {
		n := rapid.SampledFrom([]int{0, 1, 127, 128, 300}).Draw(t, "length")
		if n == 0 {
			return nil
		}
		return bytes.Repeat([]byte{rapid.Byte().Draw(t, "byte")}, n)
	})
	ids = rapid.Custom(func(t *rapid.T) []raft.ID {
		list := rapid.SliceOfN(rapid.Uint16(), 0, 5).Draw(t, "servers")
		if len(list) == 0 {
			return nil
		}
		all := make([]raft.ID, len(list))
		for i := range list {
			all[i] = raft.ID(list[i])
		}
		return all
	})
	config = rapid.Custom(func(t *rapid.T) raft.Config {
		return raft.Config{Voters: ids.Draw(t, "voters"), Outgoing: ids.Draw(t, "outgoing"), Learners: ids.Draw(t, "learners")}
	})
	entry = rapid.Custom(func(t *rapid.T) raft.Entry {
		kinds := []raft.EntryKind{raft.EntryCommand, raft.EntryNoOp, raft.EntryConfig}
		return raft.Entry{
			Term: raft.Term(number.Draw(t, "term")), Index: raft.Index(number.Draw(t, "index")),
			Kind: rapid.SampledFrom(kinds).Draw(t, "kind"), Data: data.Draw(t, "data"),
		}
	})
)

// draw returns a random value of the type that a decoder decodes.
func draw(t *rapid.T, of string) encoder {
	term, index := raft.Term(number.Draw(t, "term")), raft.Index(number.Draw(t, "index"))
	switch of {
	case "configuration":
		c := config.Draw(t, "configuration")
		return &c
	case "entry":
		e := entry.Draw(t, "entry")
		return &e
	case "snapshot":
		return &raft.Snapshot{Index: index, Term: term, Config: config.Draw(t, "configuration"), Data: data.Draw(t, "data")}
	case "hard state":
		return &raft.HardState{Term: term, Vote: raft.ID(rapid.Uint16().Draw(t, "vote"))}
	}
	m := raft.AppendEntries{Term: term, PrevIndex: index, Commit: raft.Index(number.Draw(t, "commit")), Round: number.Draw(t, "round")}
	if list := rapid.SliceOfN(entry, 0, 4).Draw(t, "entries"); len(list) > 0 {
		m.Entries = list
	}
	return &m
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
					t.Fatalf("%+v with a trailing byte was decoded as %+v, want an error", v, got)
				}
				got, err := decode(b)
				clear(b)
				if err != nil || !reflect.DeepEqual(got, v) {
					t.Fatalf("%+v was decoded as %+v, error %v; want the same value", v, got, err)
				}
			})
		})
	}
}

func TestErrorsOfStoredValuesNameTheFieldAndTheOffset(t *testing.T) {
	for _, c := range []struct{ of, in, want string }{
		{"entry", "", "entry: term at byte 0: the data ends early"},
		{"entry", "\x01\x01\x07\x00", "entry: kind at byte 2: 7 is not a known kind"},
		{"entry", "\x01\x01\x00\x09ab", "entry: length at byte 3: is more than the 2 remaining bytes"},
		{"entry", "\x01\x01\x00\x01ab", "entry: end at byte 5: unread bytes: 1"},
		{"snapshot", "\x01\x80\x00", "snapshot: term at byte 1: is not in its shortest encoding"},
		{"snapshot", "\x01\x01\x05\x01", "snapshot: voters at byte 2: are more than the 1 remaining bytes"},
		{"snapshot", "\x01\x01\x00\x00\x00\xff\x01abc", "snapshot: length at byte 5: is more than the 3 remaining bytes"},
		{"hard state", "\x01", "hard state: vote at byte 1: the data ends early"},
		{"hard state", "\x01\xff\xff\x07", "hard state: vote at byte 1: there is no server 131071"},
		{"configuration", "", "configuration: voters at byte 0: the data ends early"},
	} {
		if got, err := decoders[c.of]([]byte(c.in)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("decoding the %s %q: got %+v and the error %v, want an error with %q", c.of, c.in, got, err, c.want)
		}
	}
}

// A damaged length can be any number. It must not cause a large allocation.
func TestDecodersBoundTheirMemory(t *testing.T) {
	huge := binary.AppendUvarint(nil, math.MaxUint64)
	rapid.Check(t, func(t *rapid.T) {
		of := rapid.SampledFrom([]string{"message", "configuration", "entry", "snapshot", "hard state"}).Draw(t, "type")
		b := draw(t, of).AppendTo(nil)
		at := rapid.IntRange(0, len(b)-1).Draw(t, "offset")
		length := binary.AppendUvarint(nil, number.Draw(t, "length"))
		for _, damage := range [][]byte{huge, length} {
			in := append(append(bytes.Clone(b[:at]), damage...), b[at+1:]...)
			_, err := decoders[of](in)
			most := uint64(16*len(in) + 2048)
			if used := heap.Allocated(most, func() { _, _ = decoders[of](in) }); used > most {
				t.Fatalf("decoding a %d-byte %s with byte %d replaced by %x allocated %d bytes, want at most %d (error: %v)", len(in), of, at, damage, used, most, err)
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
				t.Fatalf("decoding %x: got the error %q, want the prefix %q", b, err, of+": ")
			}
			return
		}
		if again := v.AppendTo(nil); !bytes.Equal(again, b) {
			t.Fatalf("%x was decoded as %+v, which is encoded as %x; want the same bytes", b, v, again)
		}
	})
}

func FuzzDecodeEntry(f *testing.F) {
	fuzz(f, "entry", &raft.Entry{}, &raft.Entry{Term: 3, Index: 300, Kind: raft.EntryNoOp}, &raft.Entry{Term: 1, Index: 2, Data: []byte("x")})
}

func FuzzDecodeSnapshot(f *testing.F) {
	fuzz(f, "snapshot", &raft.Snapshot{}, &raft.Snapshot{Index: 300, Term: 3, Config: configs()[3], Data: []byte("state")})
}

func FuzzDecodeHardState(f *testing.F) {
	fuzz(f, "hard state", &raft.HardState{}, &raft.HardState{Term: 300, Vote: 65535})
}
