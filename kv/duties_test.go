package kv_test

import (
	"math"
	"testing"

	"raftarium/kv"
	"raftarium/kv/client"
	"raftarium/kv/server"
	"raftarium/raft"
)

// The tests in this file check the duties of drivers in the package documentation.

// runClient runs a new client with ID 1 that appends n times to a key, on a server without a
// consensus node. It returns the number of operations with a result.
func runClient(s kv.Server, log *raft.Index, sessions bool, n int) (answered int) {
	c := client.New()
	var asked kv.ClientEffects
	c.Step(&kv.ClientStart{ID: 1, Servers: []raft.ID{1}, Timing: kv.DefaultClientTiming, Sessions: sessions}, &asked)
	for range n {
		c.Step(&kv.Invoke{Op: kv.Op{Kind: kv.Append, Key: "x", Value: "."}}, &asked)
		for len(asked.Sends) > 0 {
			var out kv.ServerEffects
			s.Step(&kv.ServerDeliver{Req: asked.Sends[0].Req}, &out)
			for _, p := range out.Proposals {
				*log++
				s.Step(&kv.Answered{Answer: raft.Answer{Handle: p.Handle, Outcome: raft.Accepted, Index: *log, Term: 1}}, &out)
				s.Step(&kv.Applied{Entries: []raft.Entry{{Term: 1, Index: *log, Data: p.Data}}}, &out)
			}
			asked.Reset()
			for _, r := range out.Replies {
				c.Step(&kv.ClientDeliver{From: 1, Reply: r}, &asked)
			}
			answered += len(asked.Done)
		}
	}
	return answered
}

func TestReusedClientIDLosesOperationsWithoutSessions(t *testing.T) {
	for _, c := range []struct {
		name                   string
		sessions, first        int
		wantAnswers, wantValue int
	}{
		{"same sequence number is acknowledged without effect", 0, 1, 1, 1},
		{"lower sequence number is ignored", 0, 3, 0, 3},
		{"with sessions nothing is lost", 10, 3, 1, 4},
	} {
		t.Run(c.name, func(t *testing.T) {
			s, log := server.New(), raft.Index(0)
			s.Step(&kv.ServerStart{ID: 1, Sessions: c.sessions}, new(kv.ServerEffects))
			if n := runClient(s, &log, c.sessions > 0, c.first); n != c.first {
				t.Fatalf("the first client got %d answers, want %d", n, c.first)
			}
			if n := runClient(s, &log, c.sessions > 0, 1); n != c.wantAnswers {
				t.Errorf("the second client with the same ID got %d answers to its one append, want %d", n, c.wantAnswers)
			}
			var st kv.ServerStatus
			s.Inspect(&st)
			if len(st.Keys) == 0 {
				t.Fatal("the store is empty after the appends, want the key x")
			}
			if n := len(st.Keys[0].Value); n != c.wantValue {
				t.Errorf("%d of the two clients' %d appends took effect, want %d", n, c.first+1, c.wantValue)
			}
		})
	}
}

func TestMessagesAreNoLargerThanDocumented(t *testing.T) {
	request := kv.Request{Try: math.MaxUint32, Command: kv.Command{
		Client: math.MaxUint32, Seq: math.MaxUint64, Session: math.MaxUint64, Lowest: math.MaxUint64,
		Op: kv.Op{Kind: kv.Append, Key: "key", Value: "value"},
	}}
	reply := kv.Reply{
		Client: math.MaxUint32, Seq: math.MaxUint64, Status: kv.NotLeader, Leader: math.MaxUint16,
		Value: []byte("value"), Index: math.MaxUint64, By: kv.ReadsByLease, Duplicate: true,
	}
	for _, c := range []struct {
		name       string
		size, most int
	}{
		{"command", len(request.Command.AppendTo(nil)), 56 + len("keyvalue")},
		{"request", len(request.AppendTo(nil)), 61 + len("keyvalue")},
		{"reply", len(reply.AppendTo(nil)), 40 + len("value")},
	} {
		if c.size > c.most {
			t.Errorf("a %s with the largest numbers takes %d bytes, want at most the documented %d", c.name, c.size, c.most)
		}
	}
}
