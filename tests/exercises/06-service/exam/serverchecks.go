package exam

// The checks in this file have no points. They test a server in the steps that no graded test fits.

import (
	"bytes"
	"fmt"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

var putA = kv.Op{Kind: kv.Put, Key: "x", Value: "a"}

// noOp is the empty entry with which the first leader begins its term.
var noOp = &kv.Applied{Entries: spy.Log(1)}

// propose gives the server a client's first request, a Put, and returns the server's proposal.
func propose(s *spy.Service, client kv.ClientID) raft.Proposal {
	command := kv.Command{Client: client, Seq: 1, Op: putA}
	proposals := s.Step(&kv.ServerDeliver{Req: &kv.Request{Command: command, Try: 1}}).Proposals

	m := spy.Mismatch{Had: "no request of this client", Got: fmt.Sprintf(`a request of C%d to put "a"`, client)}
	switch {
	case len(proposals) == 0:
		m.Mistake = "a server did not propose the command of a request"
		m.Expected = "one element in Proposals"
		m.Found = "no proposal"
		m.Rule = "A server does not perform a request itself. It proposes the command, so that all servers perform it in the order of the log."
		spy.Fail(m)
	case !bytes.Equal(proposals[0].Data, command.AppendTo(nil)):
		m.Mistake = "a server encoded a command in its own way"
		m.Expected = "the Data ev.Req.Command.AppendTo(nil)"
		m.Found = fmt.Sprintf("the Data %q", proposals[0].Data)
		m.Rule = "The checkers and the visualizer read the commands in the log with kv.DecodeCommand."
		spy.Fail(m)
	}
	return proposals[0]
}

func proposes(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	first := propose(s, 1)
	if second := propose(s, 2); second.Handle == first.Handle {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server gave two proposals the same handle",
			Had:      fmt.Sprintf("an open proposal with the Handle %d", first.Handle),
			Got:      "a request of another client",
			Expected: "a proposal with another Handle",
			Found:    fmt.Sprintf("the Handle %d again", second.Handle),
			Rule:     "The answer of the node names only the handle, so each proposal needs its own.",
		})
	}
}

func applies(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	entries := spy.Log(1, 1, 1)
	for i, op := range []kv.Op{putA, {Kind: kv.Append, Key: "x", Value: "b"}} {
		command := kv.Command{Client: 1, Seq: uint64(i + 1), Op: op}
		entries[i+1].Kind = raft.EntryCommand
		entries[i+1].Data = command.AppendTo(nil)
	}

	s.Step(&kv.Applied{Entries: entries})
	if value := s.Value("x"); value != "ab" {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server did not apply its entries",
			Had:      "no keys",
			Got:      `Applied with an empty entry, a Put of "a" at x, and an Append of "b" at x`,
			Expected: `the value "ab" at x`,
			Found:    fmt.Sprintf("the value %q", value),
			Rule:     "A server performs each command in the order of the log. The tests see the values only if Inspect sets st.Keys.",
		})
	}
}

func replies(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	s.Apply(2, 1, putA)
	s.Replies = nil

	s.Request(1, 1, getX)
	m := spy.Mismatch{Had: `the value "a" at x`, Got: "a Get of x with Seq 1 from C1, and the answer Accepted"}
	if len(s.Replies) > 0 {
		m.Mistake = "a server replied before the entry was committed"
		m.Expected = "no reply yet"
		m.Found = fmt.Sprintf("a reply with the Status %q", s.Replies[0].Status)
		m.Rule = "An accepted entry can still be overwritten. So a server replies only when it applies the entry."
		spy.Fail(m)
	}

	s.Apply(1, 1, getX)
	m.Got = "a Get of x with Seq 1 from C1, the answer Accepted, and its entry in Applied"
	m.Found = "no reply"
	for _, reply := range s.Replies {
		isResult := reply.Status == kv.OK && string(reply.Value) == "a"
		if isResult && reply.Client == 1 && reply.Seq == 1 {
			return
		}
		m.Found = fmt.Sprintf("a reply with Client %d, Seq %d, the Status %q and the Value %q", reply.Client, reply.Seq, reply.Status, reply.Value)
	}
	m.Mistake = "a server did not reply with the result"
	m.Expected = fmt.Sprintf(`a reply with Client 1, Seq 1, the Status %q and the Value "a"`, kv.OK)
	m.Rule = "A server remembers each request with the index of its entry, and replies when it applies that index."
	spy.Fail(m)
}

func reportsCommands(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	if len(s.Step(noOp).Performed) > 0 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server reported an empty entry as a command",
			Had:      "applied nothing",
			Got:      "Applied with a leader's empty entry",
			Expected: "nothing in Performed",
			Found:    "an element in Performed",
			Rule:     "Only an entry of the Kind raft.EntryCommand has a command. Any other entry only raises the applied index.",
		})
	}

	command := kv.Command{Client: 1, Seq: 1, Op: putA}
	entry := raft.Entry{Term: 1, Index: 2, Kind: raft.EntryCommand, Data: command.AppendTo(nil)}
	if len(s.Step(&kv.Applied{Entries: []raft.Entry{entry}}).Performed) == 0 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server did not report a command that it has applied",
			Had:      "applied the entry 1",
			Got:      `Applied with a Put of "a" at index 2`,
			Expected: "one element in Performed",
			Found:    "nothing in Performed",
			Rule:     "The checkers learn only from Performed which operations have taken effect.",
		})
	}
}

func refuses(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	handle := propose(s, 1).Handle
	s.Step(&kv.Answered{Answer: raft.Answer{Handle: handle, Outcome: raft.NotLeader, Leader: 2}})

	m := spy.Mismatch{Had: "proposed operation 1 of C1", Got: "the answer NotLeader", Found: "no reply"}
	for _, reply := range s.Replies {
		if reply.Client == 1 && reply.Seq == 1 && reply.Status != kv.OK {
			return
		}
		m.Found = fmt.Sprintf("a reply with Client %d, Seq %d and the Status %q", reply.Client, reply.Seq, reply.Status)
	}
	m.Mistake = "a server did not pass a refusal on to its client"
	m.Expected = fmt.Sprintf("a reply with Client 1, Seq 1 and the Status %q", kv.NotLeader)
	m.Rule = "Without a refusal, the client loses a whole timeout at each server that does not lead."
	spy.Fail(m)
}

func clonesRequests(r *lab.T) {
	const had = "requests that wait for their entries"
	request := func(client kv.ClientID) *kv.ServerDeliver {
		return &kv.ServerDeliver{Req: &kv.Request{Command: kv.Command{Client: client, Seq: 1, Op: putA}, Try: 1}}
	}
	s := spy.FreshService(r.Code.Server, 0)
	accepted := &kv.Answered{Answer: raft.Answer{Handle: propose(s, 1).Handle, Outcome: raft.Accepted, Index: 1, Term: 1}}
	s.Fork(had, "the answer Accepted", accepted, accepted)
	for client := kv.ClientID(2); client <= 4; client++ {
		s.Fork(had, "a request, while the clone got another one", request(client), request(9))
	}
}

// smallLimit is a LogLimit that the entries of applyPuts exceed several times.
const smallLimit = 100

// applyPuts gives the server 40 entries, each with a Put of "a" at x.
func applyPuts(s *spy.Service) {
	for seq := range uint64(40) {
		s.Apply(1, seq+1, putA)
	}
}

func offersState(r *lab.T) {
	s := spy.FreshService(r.Code.Server, smallLimit)
	applyPuts(s)
	if len(s.Offers) == 0 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server did not offer its state",
			Had:      fmt.Sprintf("a LogLimit of %d bytes", smallLimit),
			Got:      "40 entries, which have several times that size",
			Expected: "an element in Compacts",
			Found:    "nothing in Compacts",
			Rule:     "Raft can shorten its log only if the service offers its state. So a server adds up the sizes of the entries that it applies.",
		})
	}
}

func noLimit(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	applyPuts(s)
	if len(s.Offers) > 0 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server offered its state although its log has no limit",
			Had:      "a LogLimit of 0",
			Got:      "Applied",
			Expected: "nothing in Compacts",
			Found:    fmt.Sprintf("a state for index %d in Compacts", s.Offers[0].Index),
			Rule:     `A LogLimit of 0 means "never".`,
		})
	}
}

func restoresState(r *lab.T) {
	leader := spy.FreshService(r.Code.Server, smallLimit)
	applyPuts(leader)
	if len(leader.Offers) == 0 {
		return // offersState reports this
	}

	s := spy.FreshService(r.Code.Server, smallLimit)
	s.Restore(leader.Offers[0])
	if value := s.Value("x"); value != "a" {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server did not take over a restored state",
			Had:      "no keys",
			Got:      `Restored with a state that your server has offered, in which x is "a"`,
			Expected: `the value "a" at x`,
			Found:    fmt.Sprintf("the value %q", value),
			Rule:     "The entries of a snapshot are gone, so its state must have all values, and Restored must decode them.",
		})
	}
}
