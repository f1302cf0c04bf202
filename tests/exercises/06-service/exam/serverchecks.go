package exam

// These checks test servers.

import (
	"bytes"
	"cmp"
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

var putA = kv.Op{Kind: kv.Put, Key: "x", Value: "a"}

// noOp applies the first leader's no-op.
var noOp = &kv.Applied{Entries: spy.Log(1)}

// propose gives the server a client's first request, a Put, and returns the server's proposal.
func propose(s *spy.Service, client kv.ClientID) raft.Proposal {
	return proposeCommand(s, kv.Command{Client: client, Seq: 1, Op: putA})
}

// proposeCommand gives the server a new request, and returns the server's proposal.
func proposeCommand(s *spy.Service, command kv.Command) raft.Proposal {
	proposals := s.Step(&kv.ServerDeliver{Req: &kv.Request{Command: command, Try: 1}}).Proposals

	m := spy.Mismatch{Got: fmt.Sprintf(`a new request from C%d with the operation "%v"`, command.Client, command.Op)}
	m.Mistake = "a server did not propose a request's command"
	m.Rule = "A server must propose each command instead of performing it right away, so that all servers perform the commands in log order."
	m.Require(len(proposals) > 0, "one element in Proposals", "no proposal")

	data := proposals[0].Data
	m.Mistake = "a server proposed Data that isn't the standard encoding of the request's command"
	m.Rule = "A server must use exactly this encoding, because the checkers and the visualizer read the log's commands with kv.DecodeCommand."
	m.Require(bytes.Equal(data, command.AppendTo(nil)), "Data equal to ev.Req.Command.AppendTo(nil)", fmt.Sprintf("the Data %q", data))

	return proposals[0]
}

// proposesRequests checks that a server proposes Puts and Gets, using distinct handles.
func proposesRequests(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	first := propose(s, 1)
	if second := propose(s, 2); second.Handle == first.Handle {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server gave two proposals the same handle",
			Had:      fmt.Sprintf("a pending proposal with Handle %d", first.Handle),
			Got:      "a request from another client",
			Expected: "a proposal with a different Handle",
			Found:    fmt.Sprintf("Handle %d again", second.Handle),
			Rule:     "The node's answer identifies a proposal only by its handle, so each proposal must have a different handle.",
		})
	}
	proposeCommand(s, kv.Command{Client: 3, Seq: 1, Op: getX})
}

// appliesEntries checks that a server skips no-ops and applies commands in order.
func appliesEntries(r *lab.T) {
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
			Mistake:  "a server had the wrong value after applying its entries",
			Had:      "no keys",
			Got:      `Applied with a no-op, a Put that sets x to "a", and an Append of "b" to x`,
			Expected: `the value "ab" for key x`,
			Found:    fmt.Sprintf("the value %q", value),
			Rule:     "A server must perform each command in log order, and Inspect must report the values in st.Keys.",
		})
	}
}

// performsEachKind checks Put, Append and Get, and what Inspect reports afterwards.
func performsEachKind(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	for i, c := range []struct {
		op   kv.Op
		want string
	}{
		{kv.Op{Kind: kv.Append, Key: "y", Value: "a"}, "a"},
		{kv.Op{Kind: kv.Put, Key: "x", Value: "b"}, "b"},
		{kv.Op{Kind: kv.Put, Key: "y", Value: "c"}, "c"},
		{kv.Op{Kind: kv.Get, Key: "y"}, "c"},
		{kv.Op{Kind: kv.Append, Key: "x", Value: "d"}, "bd"},
	} {
		m := spy.Mismatch{
			Mistake: "a server reported the wrong state after applying a command",
			Had:     fmt.Sprintf("the value %q for key %s", s.Value(c.op.Key), c.op.Key),
			Got:     fmt.Sprintf(`Applied with the operation "%v" at index %d`, c.op, i+1),
			Rule:    "A Put must replace the value, an Append must add to its end, and a Get must change nothing. Inspect must report the values sorted by key, and the applied index.",
		}
		s.Apply(1, uint64(i+1), c.op)
		st := s.Status()
		m.Compare("", spy.Is("the value", s.Value(c.op.Key), c.want), spy.Is("st.Applied", st.Applied, raft.Index(i+1)))
		isSorted := slices.IsSortedFunc(st.Keys, func(a, b kv.KeyValue) int { return cmp.Compare(a.Key, b.Key) })
		m.Require(isSorted, "st.Keys sorted by key", "a different order")
	}
}

// repliesWhenApplied checks that a server replies on applying the entry, and no sooner.
func repliesWhenApplied(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	s.Apply(2, 1, putA)
	s.Replies = nil

	s.Request(1, 1, getX)
	m := spy.Mismatch{Had: `the value "a" for key x`, Got: "a Get of x with Seq 1 from C1, and the answer Accepted"}
	if len(s.Replies) > 0 {
		m.Mistake = "a server replied before the entry was committed"
		m.Expected = "no reply yet"
		m.Found = fmt.Sprintf("a reply with the Status %q", s.Replies[0].Status)
		m.Rule = "An accepted entry can still be overwritten. So a server must wait until it applies the entry before it replies."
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
	m.Rule = "A server must remember the index of each request's entry, and reply when it applies that index."
	spy.Fail(m)
}

// reportsCommands checks that Performed lists commands but not no-ops.
func reportsCommands(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	if len(s.Step(noOp).Performed) > 0 {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server reported a no-op as a command",
			Had:      "applied nothing",
			Got:      "Applied with a leader's no-op",
			Expected: "nothing in Performed",
			Found:    "an element in Performed",
			Rule:     "Only an entry whose Kind is raft.EntryCommand holds a command. For any other entry, a server must raise its applied index and report nothing in Performed.",
		})
	}

	for i, op := range []kv.Op{putA, {Kind: kv.Append, Key: "x", Value: "b"}} {
		index := raft.Index(i + 2)
		command := kv.Command{Client: 3, Seq: uint64(i + 5), Op: op}
		servicetest.ExpectPerformed(s, spy.Mismatch{
			Mistake: "a server did not correctly report a command that it applied",
			Had:     fmt.Sprintf("applied the entries before index %d", index),
			Rule:    "The checkers use Performed to learn which operations took effect. So a server must report each command, with its entry's index.",
		}, index, command, false)
	}
}

// forwardsRefusal checks that a server tells the client when Raft refuses.
func forwardsRefusal(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	handle := propose(s, 1).Handle
	s.Step(&kv.Answered{Answer: raft.Answer{Handle: handle, Outcome: raft.NotLeader, Leader: 2}})

	m := spy.Mismatch{Had: "proposed operation 1 from C1", Got: "the answer NotLeader", Found: "no reply"}
	for _, reply := range s.Replies {
		if reply.Client == 1 && reply.Seq == 1 && reply.Status != kv.OK {
			return
		}
		m.Found = fmt.Sprintf("a reply with Client %d, Seq %d and the Status %q", reply.Client, reply.Seq, reply.Status)
	}
	m.Mistake = "a server did not pass a refusal on to its client"
	m.Expected = fmt.Sprintf("a reply with Client 1, Seq 1 and the Status %q", kv.NotLeader)
	m.Rule = "A server must pass the refusal on to the client. Otherwise the client waits for a full timeout at every server that isn't the leader."
	spy.Fail(m)
}

// clonesRequests checks that clones don't share pending requests.
func clonesRequests(r *lab.T) {
	const had = "requests that were waiting for their entries"
	s := spy.FreshService(r.Code.Server, 0)
	accepted := &kv.Answered{Answer: raft.Answer{Handle: propose(s, 1).Handle, Outcome: raft.Accepted, Index: 1, Term: 1}}
	s.Fork(had, "the answer Accepted", accepted, accepted)
	for client := kv.ClientID(2); client <= 4; client++ {
		s.Fork(had, "a request, while the clone got a different request", requestOf(client), requestOf(9))
	}
}

// smallLimit is a LogLimit that applyPuts exceeds several times over.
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
			Got:      "40 entries, whose total size is several times that limit",
			Expected: "an element in Compacts",
			Found:    "nothing in Compacts",
			Rule:     "Raft can shorten its log only if the service offers its state. So a server must add up the sizes of the entries that it applies, and offer its state when the sum reaches LogLimit.",
		})
	}
}

// countsBytes checks that offers come exactly at LogLimit. It uses a limit that the entries reach exactly, and one that
// is a byte higher. It also accepts a server that counts only the Data of its entries.
func countsBytes(r *lab.T) {
	sample := servicetest.Applied(1, kv.Command{Client: 1, Seq: 1, Op: putA}).Entries[0]
	size := sample.Size()
	dataSize := len(sample.Data)

	for excess := range 2 {
		limit := size*dataSize + excess
		s := spy.FreshService(r.Code.Server, limit)
		expectOffer := func(had string) {
			m := spy.Mismatch{
				Mistake: "a server did not offer its state at the right entry",
				Had:     fmt.Sprintf("a LogLimit of %d bytes, and %s", limit, had),
				Got:     fmt.Sprintf("entries of %d bytes each", size),
				Rule:    "When the sizes of the applied entries add up to LogLimit, a server must offer its state, with its applied index. It must count from 0 again after an offer, and after Restored.",
			}
			expected := fmt.Sprintf("an offer after %d entries", dataSize+excess)
			count := applyUntilOffer(s, 2*size)
			m.Require(count > 0, expected, "no offer")
			m.Require(count == dataSize+excess || count == size+excess, expected, fmt.Sprintf("an offer after %d entries", count))
			m.Compare("an offer", spy.Is("Index", s.Offers[len(s.Offers)-1].Index, s.Status().Applied))
		}

		expectOffer("no entries")
		if excess == 0 { // otherwise a server may carry over the excess bytes
			expectOffer("had just offered its state")
		}
		offer := s.Offers[len(s.Offers)-1]
		s = spy.FreshService(r.Code.Server, limit)
		s.Apply(1, 1, putA)
		s.Restore(offer)
		expectOffer("had just restored a state")
	}
}

// applyUntilOffer returns how many Puts it takes for the server to offer its state, or 0 if maxPuts aren't enough.
func applyUntilOffer(s *spy.Service, maxPuts int) int {
	offers := len(s.Offers)
	for count := 1; count <= maxPuts; count++ {
		s.Apply(1, uint64(s.Status().Applied+1), putA)
		if len(s.Offers) > offers {
			return count
		}
	}
	return 0
}

// noLimit checks that a LogLimit of 0 disables offers.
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
			Rule:     "If LogLimit is 0, a server must never offer its state.",
		})
	}
}

// restoresState checks that Restored replaces all values and the applied index.
func restoresState(r *lab.T) {
	leader := spy.FreshService(r.Code.Server, smallLimit)
	applyPuts(leader)
	if len(leader.Offers) == 0 {
		return // offersState checks that exceeding LogLimit triggers an offer.
	}

	s := spy.FreshService(r.Code.Server, smallLimit)
	s.Apply(2, 1, kv.Op{Kind: kv.Put, Key: "y", Value: "b"})
	offer := leader.Offers[0]
	s.Restore(offer)
	m := spy.Mismatch{
		Mistake: "a server did not replace its state with the restored state",
		Had:     `the value "b" for key y`,
		Got:     `Restored with a state that your server offered, whose only key is x, with the value "a"`,
		Rule:    "An offered state must include all values. On Restored, a server must replace all its values with the restored ones, and set its applied index.",
	}
	m.Compare("key x", spy.Is("the value", s.Value("x"), "a"))
	m.Require(s.Value("y") == "", "no value for key y", fmt.Sprintf("the value %q", s.Value("y")))
	m.Compare("", spy.Is("st.Applied", s.Status().Applied, offer.Index))
}

// offersAtItsIndex checks that each offer's state matches its index.
func offersAtItsIndex(r *lab.T) { servicetest.ExpectTrueOffers(r, servicetest.Appends(18)) }
