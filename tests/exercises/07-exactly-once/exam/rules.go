package exam

import (
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/tests/exercises/internal/servicetest"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

const skipsOldWrites = "A server must skip a write unless its sequence number is higher than the number stored for its client. The stored number must never decrease"

// oldRequests replays all of a client's requests twice. The first is a Get, which a service may perform again, but
// which must not lower the client's sequence number. It also runs oldEntries.
func oldRequests(r *lab.T) {
	r.Ask(1, waitLimit, "get", "x")
	r.Appends(waitLimit, 0, 4)
	r.Ask(1, waitLimit, "get", "x")
	leader := r.Elected(waitLimit)
	repeating := r.Rule(skipsOldWrites)
	for range 2 {
		repeating.Do("resend c1 -> %v", leader)
		repeating.Wait(lab.Millis(100))
	}
	repeating.Everywhere(waitLimit, "x", lab.Numbers(4))
	oldEntries(r)
	r.Seedless(func() {
		servicetest.ExpectNoSecondEffect(r)
		servicetest.ExpectTrueResults(r)
	})
}

// oldEntries puts old operations straight into the log. In a run, a server that filters requests on arrival would keep
// them out.
func oldEntries(r *lab.T) {
	operations := map[uint64]kv.Op{
		1: {Kind: kv.Get, Key: "x"},
		2: {Kind: kv.Put, Key: "x", Value: "a"},
		3: {Kind: kv.Append, Key: "x", Value: "b"},
		4: {Kind: kv.Append, Key: "x", Value: "c"},
	}
	s := spy.FreshService(r.Code.Server, 0)
	log := []uint64{1, 2, 3, 4, 4, 3, 2, 1, 4}
	for i, seq := range log {
		s.Apply(1, seq, operations[seq])
		if value := s.Value("x"); i >= len(operations) && value != "abc" {
			spy.Fail(spy.Mismatch{
				Mistake:  "a server performed an old operation again",
				Had:      `a client whose operations 1 to 4 are: Get x, Put "a", Append "b" and Append "c"`,
				Got:      fmt.Sprintf("entries with these operation numbers, in this order: %v", log[:i+1]),
				Expected: `the value "abc" for key x`,
				Found:    fmt.Sprintf("the value %q", value),
				Rule:     skipsOldWrites + ".",
			})
		}
	}
}

// overlappingRetry checks that a request resent before it is applied takes effect once. It also runs repeatedGet and
// reportsDuplicate, and checks for early replies and stale Gets.
func overlappingRetry(r *lab.T) {
	servicetest.RequirePerformed(r, "A server must report a duplicate too, with Duplicate set")
	r.Appends(waitLimit, 0, 1)
	leader := r.Elected(waitLimit)
	r.Do("latency 10ms")
	for _, id := range r.Others(leader) {
		r.Do("latency %v %v 40ms", leader, id)
	}
	r.Do("append c1 x 1. via %v", leader)
	r.Wait(lab.Millis(30))
	r.Do("resend c1 -> %v", leader)
	r.Wait(lab.Millis(300))
	expectOnce(r, 2)
	repeatedGet(r)
	reportsDuplicate(r)
	servicetest.ExpectNoEarlySuccess(r)
	r.Seedless(func() { servicetest.ExpectFreshGets(r) })
}

// reportsDuplicate puts a write into the log twice. In a run, a server could avoid that by attaching the retry to the
// first attempt's entry.
func reportsDuplicate(r *lab.T) {
	write := kv.Op{Kind: kv.Append, Key: "x", Value: "a"}
	s := spy.FreshService(r.Code.Server, 0)
	s.Apply(1, 1, write)
	performed := s.Step(s.NextEntry(1, 1, write)).Performed
	if !slices.ContainsFunc(performed, func(p kv.Performed) bool { return p.Duplicate }) {
		spy.Fail(spy.Mismatch{
			Mistake:  "a server did not report a repeated operation",
			Had:      "applied an Append (operation 1 from C1)",
			Got:      "the same operation in the next entry",
			Expected: "an element in Performed with Duplicate set",
			Found:    "no such element",
			Rule:     "A server must skip a repeated write, and report it in Performed with Duplicate set.",
		})
	}
}

// repeatedGet checks that a retried Get still returns the value.
func repeatedGet(r *lab.T) {
	get := kv.Op{Kind: kv.Get, Key: "x"}
	s := spy.FreshService(r.Code.Server, 0)
	s.Apply(1, 1, kv.Op{Kind: kv.Put, Key: "x", Value: "a"})
	for range 2 {
		if s.Request(1, 2, get) {
			s.Apply(1, 2, get)
		}
	}
	for _, reply := range s.Replies {
		if reply.Seq == 2 && reply.Status == kv.OK && string(reply.Value) != "a" {
			spy.Fail(spy.Mismatch{
				Mistake:  "a server answered a repeated Get with the wrong value",
				Had:      `the value "a" for key x`,
				Got:      "the same Get of x twice",
				Expected: `the value "a" in each reply`,
				Found:    fmt.Sprintf("the value %q", reply.Value),
				Rule:     "The first reply may be lost, so the reply to a repeated Get must carry the value too.",
			})
		}
	}
}

// requireSameSeq fails the run if a client changes an operation's sequence number.
func requireSameSeq(r *lab.T) {
	first := map[kv.ClientID]uint64{}
	r.Tap.Client = func(id kv.ClientID, ev kv.ClientEvent, out *kv.ClientEffects) error {
		if _, ok := ev.(*kv.Invoke); ok {
			delete(first, id)
		}
		for _, s := range out.Sends {
			if seq, ok := first[id]; ok && s.Req.Seq != seq {
				return fmt.Errorf("%v sent an operation with sequence number %d, and retried it with number %d. All tries of an operation must have the same sequence number, so that servers can recognise a retry", id, seq, s.Req.Seq)
			}
			first[id] = s.Req.Seq
		}
		return nil
	}
}

// retryAfterLost makes an attempt end in Lost, by isolating and deposing the leader while the client is waiting.
func retryAfterLost(r *lab.T) {
	r.Ask(1, waitLimit, "put", "y a")
	leader := r.Elected(waitLimit)
	follower := r.Others(leader)[0]
	r.Do("isolate %v", leader)
	r.Do("put c1 y b")
	r.Wait(lab.Millis(20))
	r.Do("mend %v -> %v", follower, leader)
	r.Campaign(follower)
	r.Answered(waitLimit)
	r.Do("heal")
}
