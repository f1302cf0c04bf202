package exam

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// lostRequest checks that a server refuses a request whose entry was overwritten. It also runs similarEntry and checks
// for early replies and stale Gets.
func lostRequest(r *lab.T) {
	r.Ask(2, waitLimit, "put", "x a")
	old := r.Elected(waitLimit)
	refused := false
	r.Tap.Server = func(id raft.ID, _ kv.ServerEvent, out *kv.ServerEffects) error {
		for _, reply := range out.Replies {
			refused = refused || id == old && reply != nil && reply.Client == 1 && reply.Status != kv.OK
		}
		return nil
	}
	r.Do("partition %v c1 | %s c2", old, lab.Names(r.Others(old)...))
	r.Do("get c1 x via %v", old)
	r.Another(waitLimit, old)
	r.Ask(2, waitLimit, "put", "x b")
	r.Do("heal")
	r.Hint("A server must reply Lost if its node answers Lost, or if a different entry is applied at the request's index").
		Until(waitLimit, fmt.Sprintf("%[1]v's entry for c1's request was replaced, so %[1]v should refuse that request", old), func() bool { return refused })
	similarEntry(r)
	servicetest.ExpectNoEarlySuccess(r)
	r.Seedless(func() { servicetest.ExpectFreshGets(r) })
}

// similarEntry overwrites a request's entry with a command that shares its client or its sequence number. The node
// hasn't answered Lost yet, because it applies entries first.
func similarEntry(r *lab.T) {
	for _, other := range []kv.Command{{Client: 1, Seq: 1}, {Client: 2, Seq: 2}} {
		s := spy.FreshService(r.Code.Server, 0)
		proposed := s.Request(1, 2, kv.Op{Kind: kv.Put, Key: "x", Value: "a"})
		s.NextTerm()
		s.Apply(other.Client, other.Seq, kv.Op{Kind: kv.Get, Key: "x"})
		m := spy.Mismatch{
			Mistake: "a server reported success for an operation that it never applied",
			Had:     "a request with operation 2 from C1, waiting for its index",
			Got:     fmt.Sprintf("Applied with operation %d from C%d at that index", other.Seq, other.Client),
			Rule:    "Another leader may replace an entry. So a server may reply OK only if the applied entry holds the command that it proposed.",
		}
		confirms := func(reply kv.Reply) bool { return reply.Client == 1 && reply.Seq == 2 && reply.Status == kv.OK }
		m.Require(!slices.ContainsFunc(s.Replies, confirms), "no OK reply to the request", "an OK reply")

		s.Lose()
		m.Mistake = "a server did not refuse a request whose entry was replaced"
		m.Got += ", and then the answer Lost"
		m.Rule = "A server must reply with the Status Lost, so that the client knows to try again."
		refuses := func(reply kv.Reply) bool { return reply.Client == 1 && reply.Status != kv.OK }
		m.Require(!proposed || slices.ContainsFunc(s.Replies, refuses), "a refusal", "no refusal")
	}
}

// reportsPerformed runs putAppendGet and requires applied writes to appear in Performed.
func reportsPerformed(r *lab.T) {
	servicetest.RequirePerformed(r, "Performed must have an element for each applied command")
	putAppendGet(r)
}

// logLimit compares the number of offered states with the size of the applied log. It allows twice the
// exact number, because services count in slightly different ways.
func logLimit(r *lab.T) {
	limit := r.Config().Snapshot
	bytes, offers := 0, 0
	r.Tap.Server = func(id raft.ID, ev kv.ServerEvent, out *kv.ServerEffects) error {
		if id != 1 {
			return nil
		}
		if applied, ok := ev.(*kv.Applied); ok {
			for i := range applied.Entries {
				bytes += applied.Entries[i].Size()
			}
		}
		offers += len(out.Compacts)
		if offers > 2*bytes/limit+1 {
			return fmt.Errorf("s1 offered its state %d times for %d bytes of log. A server must offer its state only after LogLimit bytes (%d here), and then count from 0 again", offers, bytes, limit)
		}
		return nil
	}
	log := replayLog(r)
	for i := range 40 {
		r.Ask(1, waitLimit, "put", fmt.Sprintf("x %d", i))
	}
	_, want := log.read(r, 1, "x", "39")
	r.Everywhere(waitLimit, "x", want)
	r.Wait(lab.Millis(20)) // let the write finish
	if offers == 0 {
		r.Fatalf("s1 applied %d bytes of log, but never offered its state in Compacts. A server must offer its state after LogLimit bytes (%d here)", bytes, limit)
	}
	r.DoAll("crash s1", "restart s1")
	r.Wait(lab.Millis(1))
	if s := r.Server(1); s.KV.Applied < s.Raft.Snapshot.Index {
		r.AtEntry(1, s.Raft.Snapshot.Index).Fatalf("s1 restored a snapshot up to index %d, but reports %d as its applied index. On Restored, a server must also set its applied index", s.Raft.Snapshot.Index, s.KV.Applied)
	}
}

// concurrent is the number of simultaneous requests in ownResult.
const concurrent = 8

// ownResult checks that a stable leader replies OK to each of several overlapping requests. The last client has a
// higher sequence number than the others.
func ownResult(r *lab.T) {
	r.Ask(concurrent, waitLimit, "put", "x a")
	r.Ask(concurrent, waitLimit, "get", "x")
	r.Do("latency 1ms")
	r.Wait(lab.Millis(100))
	leader := r.Elected(waitLimit)
	r.Do("disk %v 3ms", leader) // keeps some requests waiting for their index
	replied := map[kv.ClientID]bool{}
	r.Tap.Server = func(id raft.ID, _ kv.ServerEvent, out *kv.ServerEffects) error {
		for _, reply := range out.Replies {
			if reply == nil || id != leader {
				continue
			}
			if reply.Status != kv.OK {
				return fmt.Errorf("%v was the leader the whole time, but refused a request from %v. A request must wait until its own index is applied, and is lost only if a different entry is at that index", id, reply.Client)
			}
			replied[reply.Client] = true
		}
		return nil
	}
	askTogether := func(verb, rest string) {
		clear(replied)
		for c := range kv.ClientID(concurrent) {
			r.Do("%s %v %s via %v", verb, c+1, rest, leader)
			r.Wait(lab.Millis(2))
		}
		r.Hint("A server must keep each request until its index is applied, even if other clients send requests").
			Until(waitLimit, fmt.Sprintf("%v should reply to each of the %d clients", leader, concurrent), func() bool { return len(replied) == concurrent })
	}

	last := r.Server(leader).Raft.Last()
	askTogether("get", "x")
	if r.Server(leader).Raft.Last() == last { // Gets bypassed the log, so none had to wait
		r.Answered(waitLimit)
		askTogether("put", "x a")
	}
}

// lateReply checks that a client ignores a duplicate reply, both while idle and during its next Get. It also runs
// waitsForOK and ignoresEarlierResult.
func lateReply(r *lab.T) {
	r.Ask(2, waitLimit, "put", "x old")
	r.Ask(1, waitLimit, "get", "x")
	leader := r.Elected(waitLimit)
	ignoring := r.Rule("A client must report each operation only once, and must ignore a reply that has an earlier operation's sequence number")
	ignoring.Do("resend %v -> c1", leader)
	ignoring.Wait(lab.Millis(20))
	r.Ask(2, waitLimit, "put", "x new")
	r.Do("latency 10ms")
	r.Do("get c1 x")
	ignoring.Do("resend %v -> c1", leader)
	ignoring.Answered(waitLimit)
	if value := r.See().Clients[0].Last.Value; string(value) != "new" {
		ignoring.Fatalf(`c1 read %q from key x, although c2 had set x to "new" before this Get began`, value)
	}
	waitsForOK(r)
	ignoresEarlierResult(r)
}

// ignoresEarlierResult repeats the reply to a client's first operation while a later write is outstanding.
func ignoresEarlierResult(r *lab.T) {
	c := spy.FreshClient(r.Code.Client)
	first := invoke(c)
	c.Reply(first, kv.OK, "")
	c.Step(&kv.Invoke{Op: putA})
	c.Reply(first, kv.OK, "")
	m := spy.Mismatch{
		Mistake: "a client reported a write as done before any server confirmed it",
		Had:     "finished a Get and started a Put",
		Got:     "a second copy of the reply to the Get",
		Rule:    "A client must ignore any reply whose Seq differs from its outstanding operation's sequence number.",
	}
	m.Require(len(c.Results) <= 1, "nothing in Done", "an element in Done")
}
