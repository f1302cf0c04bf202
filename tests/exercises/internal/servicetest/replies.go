package servicetest

import (
	"slices"

	"raftarium/kv"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// ExpectNoEarlySuccess checks that a server doesn't reply OK to a write whose entry, proposed at index 1, is never
// applied.
func ExpectNoEarlySuccess(r *lab.T) {
	const logLimit, client = 100, 9
	write := kv.Op{Kind: kv.Put, Key: "y", Value: "a"}
	leader := spy.FreshService(r.Code.Server, logLimit)
	for _, command := range Appends(24) {
		leader.Apply(command.Client, command.Seq, command.Op)
	}

	for _, c := range []struct {
		got  string
		play func(*spy.Service)
	}{
		{"the answer Lost", (*spy.Service).Lose},
		{"a retry of that request", func(s *spy.Service) {
			s.Step(&kv.ServerDeliver{Req: &kv.Request{Command: kv.Command{Client: client, Seq: 1, Op: write}, Try: 2}})
		}},
		{"Applied with the next leader's no-op at that index", func(s *spy.Service) { s.Step(&kv.Applied{Entries: spy.Log(2)}) }},
		{"Restored with a state that lacks this Put, and then an entry from another client", func(s *spy.Service) {
			if len(leader.Offers) > 0 {
				s.Restore(leader.Offers[0])
				s.NextTerm()
				s.Apply(client-1, 1, kv.Op{Kind: kv.Get, Key: "x"})
			}
		}},
	} {
		s := spy.FreshService(r.Code.Server, logLimit)
		s.Request(client, 1, write)
		c.play(s)
		m := spy.Mismatch{
			Mistake: "a server reported success for an operation that it never applied",
			Had:     "a Put request that was waiting for index 1",
			Got:     c.got,
			Rule:    "The client would be told that its write is done, although the write may never happen. So a server may reply OK only after it has applied that same command.",
		}
		isSuccess := func(reply kv.Reply) bool { return reply.Client == client && reply.Status == kv.OK }
		m.Require(!slices.ContainsFunc(s.Replies, isSuccess), "no OK reply to the request", "an OK reply")
	}
}
