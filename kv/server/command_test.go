package server

import (
	"testing"

	"raftarium/kv"
)

// FuzzDecodedCommand compares decodeCommand with kv.DecodeCommand.
func FuzzDecodedCommand(f *testing.F) {
	for _, c := range []kv.Command{
		{Client: 1, Seq: 1, Op: kv.Op{Kind: kv.Get, Key: "x"}},
		{Client: 1<<32 - 1, Seq: 1<<64 - 1, Op: kv.Op{Kind: kv.Put, Value: "v"}},
		{Client: 200, Seq: 300, Op: kv.Op{Kind: kv.Append, Key: "key", Value: "value"}},
		{Client: 1, Seq: 1, Op: swap("x", "old", "new")},
		{Client: 1, Seq: 2, Op: swap("x", "", ""), Session: 3, Lowest: 1},
	} {
		f.Add(c.AppendTo(nil))
	}
	f.Add([]byte(""))
	f.Add([]byte("\x01\x81\x00\x01\x00\x00"))     // a padded sequence number
	f.Add([]byte("\x01\x01\x81\x00\x00\x00\x00")) // the session flag without a session or a window
	f.Add([]byte("\x01\x01\x06\x00\x05\x00"))     // a swap whose value is cut short
	for kind := range 256 {
		f.Add([]byte{1, 1, byte(kind), 0, 0})
	}
	f.Add([]byte("\x01\x01\x06\x01x\x01y"))
	f.Add([]byte("\x81\x00\x01\x01\x00\x00"))
	f.Add([]byte("\x80\x80\x80\x80\x10\x01\x01\x00\x00"))
	f.Add([]byte("\x01\x01\x02\x01x\x01yz"))
	f.Fuzz(func(t *testing.T, b []byte) {
		want, err := kv.DecodeCommand(b)
		c, ok := decodeCommand(b)
		if ok != (err == nil) {
			t.Fatalf("%x: decodeCommand reports ok=%v, but kv.DecodeCommand returns the error %v; want them to agree", b, ok, err)
		} else if !ok {
			return
		}
		got := kv.Command{Client: c.client, Seq: c.seq, Op: kv.Op{Kind: c.kind, Key: string(c.key), Value: string(c.value)}}
		got.Session, got.Lowest, got.Op.Old = c.session, c.lowest, string(c.old)
		if got != want {
			t.Errorf("decodeCommand(%x) differs from kv.DecodeCommand:\n got %#v\nwant %#v", b, got, want)
		}
	})
}
