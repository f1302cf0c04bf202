// Package servicetest provides the checks shared by the two key-value service exercises.
//
// Most Expect functions feed scripted events to a student's server or client outside any run, using [spy.Service] or
// [spy.Client]. [OneServer], [RequirePerformed] and [CountOffers] watch a simulated cluster instead. An offer is a
// [raft.Compact]: state that a server hands to Raft for a snapshot.
package servicetest

import (
	"bytes"
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/internal/subject"
	"raftarium/tests/exercises/lab"
)

// progressTimeout is how long to wait without progress. It allows for several elections.
const progressTimeout = 2 * time.Second

// OneServer returns a test that a client sends each request to one server at a time.
func OneServer(points int) lab.Test {
	return lab.Test{
		Name: "one-server", Points: points, Section: "§8", Seeds: 1, Config: lab.Settings("servers 3", "clients 2"), Machine: "client",
		What: "a client sends its request to one server at a time",
		Play: lab.Steps(oneServer),
	}
}

func oneServer(r *lab.T) {
	r.Tap.Client = func(id kv.ClientID, _ kv.ClientEvent, out *kv.ClientEffects) error {
		for _, s := range out.Sends {
			if first := out.Sends[0].To; s.To != first {
				return fmt.Errorf("%v sent its request to both %v and %v at once. A client must send each request to one server, and try another server only after a refusal or a timeout", id, first, s.To)
			}
		}
		return nil
	}
	// Gets work in both exercises, because repeating a Get is harmless.
	r.Ask(1, progressTimeout, "get", "x")
	r.Do("crash %v", r.Elected(progressTimeout))
	r.Ask(1, progressTimeout, "get", "x")
	r.Ask(2, progressTimeout, "get", "x")
}

// RequirePerformed fails the run if a server applies a write without reporting it in Performed. The checkers verify
// what it reports.
func RequirePerformed(r *lab.T, rule string) {
	r.Tap.Server = func(id raft.ID, ev kv.ServerEvent, out *kv.ServerEffects) error {
		if err := spy.CheckEncoding(out); err != nil {
			return err
		}
		applied, ok := ev.(*kv.Applied)
		if !ok {
			return nil
		}
		for _, e := range applied.Entries {
			c, err := kv.DecodeCommand(e.Data)
			isWrite := e.Kind == raft.EntryCommand && err == nil && c.Op.Kind != kv.Get
			reports := func(p kv.Performed) bool { return p.Client == c.Client && p.Seq == c.Seq }
			if isWrite && !slices.ContainsFunc(out.Performed, reports) {
				err := fmt.Errorf("%v applied index %d, which holds operation %d from %v, but didn't report it in Performed. %s", id, e.Index, c.Seq, c.Client, rule)
				return lab.AtEntry(id, e.Index, err)
			}
		}
		return nil
	}
}

// Offers counts a run's snapshot offers.
type Offers struct{ count int }

// CountOffers starts counting the offers in r.
func CountOffers(r *lab.T) *Offers {
	offers := new(Offers)
	r.Tap.AddServer(func(_ raft.ID, _ kv.ServerEvent, out *kv.ServerEffects) { offers.count += len(out.Compacts) })
	return offers
}

// ExpectSnapshot checks that some server has a snapshot. That takes both the service and Raft, so the failure message
// says which is at fault, and quotes the given operation count.
func (o *Offers) ExpectSnapshot(r *lab.T, operations int) {
	switch {
	case subject.HasSnapshot(r):
	case o.count == 0:
		r.Fatalf("no server offered its state in Compacts during %d operations. A server must offer its state once the applied entries reach ServerStart.LogLimit, which is %d bytes here", operations, r.Config().Snapshot)
	default:
		r.Fatalf("your Raft made no snapshot, although the service offered its state in Compacts. "+
			"Your Raft must handle raft.Compact as in exercise 5, and report the snapshot in st.Snapshot. The test ran %d operations, with a log limit of %d bytes", operations, r.Config().Snapshot)
	}
}

// ExpectEqualBytes checks that servers with the same log offer identical bytes. The log uses many keys and clients, so
// that map iteration order is very unlikely to agree by chance.
func ExpectEqualBytes(r *lab.T) {
	const servers, clients, logLimit = 8, 40, 200
	var first []raft.Compact
	for i := range servers {
		s := spy.FreshService(r.Code.Server, logLimit)
		for client := range kv.ClientID(clients) {
			s.Apply(client+1, 1, kv.Op{Kind: kv.Put, Key: fmt.Sprint("key", int(client)), Value: "value"})
		}
		if i == 0 {
			first = s.Offers
		}

		for k, offer := range s.Offers[:min(len(s.Offers), len(first))] {
			if offer.Index == first[k].Index && !bytes.Equal(offer.State, first[k].State) {
				spy.Fail(spy.Mismatch{
					Mistake:  "two servers offered different bytes for the same state",
					Had:      "just started, at the same time as a second server",
					Got:      fmt.Sprintf("the same %d entries as that second server", offer.Index),
					Expected: "the same State in both servers' Compacts",
					Found:    "different bytes",
					Rule:     "Equal states must be encoded as equal bytes. So the encoding must not depend on the order of a map, which is random in a range loop and in encoding/gob.",
				})
			}
		}
	}
}

// ExpectIndependentState checks that applying a command doesn't affect a clone of the server.
func ExpectIndependentState(r *lab.T) {
	s := spy.FreshService(r.Code.Server, 0)
	for seq := range uint64(3) {
		applied := s.NextEntry(1, seq+1, kv.Op{Kind: kv.Append, Key: "x", Value: "a"})
		s.Fork(fmt.Sprintf("the value %q for key x", s.Value("x")), "Applied with an Append from C1", applied, applied)
	}
}
