package remote

import (
	"math/rand/v2"
	"time"

	"raftarium/kv"
	"raftarium/raft"
)

// The timeout matters only for a silent server. A failed connection ends a try at once.
var timing = kv.ClientTiming{Timeout: 500 * time.Millisecond, Backoff: 10 * time.Millisecond}

// timePerByte lengthens the timeout of a large value, as for a link of 4 Mbit/s. An early
// retry would send a copy over the same slow links.
const timePerByte = 2 * time.Microsecond

// schedule chooses the endpoints and the times of a call's tries, with the client machine of the simulation.
// That machine retries all kinds alike, so it runs a placeholder Get, and learns only of failed tries.
//
// Each method returns the number of the endpoint to try now, or None if the call must wait. Its argument
// endpoints has the numbers of all endpoints so far.
type schedule struct {
	machine kv.Client
	out     kv.ClientEffects
	timer   *time.Timer // when it fires, the call invokes timedOut
	try     *kv.Request // the machine's last request
	known   int         // number of endpoints that the machine knows
}

// begin forgets the previous call. bytes is the size of the request.
func (s *schedule) begin(endpoints []raft.ID, first uint32, bytes int) raft.ID {
	// The machine with ID n begins at the nth server.
	start := &kv.ClientStart{ID: kv.ClientID(first), Servers: endpoints, Timing: timing}
	start.Timing.Timeout += time.Duration(bytes) * timePerByte
	s.machine.Step(start, &s.out)
	s.known = len(endpoints)
	return s.step(endpoints, &kv.Invoke{Op: kv.Op{Kind: kv.Get}})
}

func (s *schedule) timedOut(endpoints []raft.ID) raft.ID {
	return s.step(endpoints, &kv.ClientTimerFired{})
}

// refused handles a refusal. hint is the number of the leader's endpoint, or None.
func (s *schedule) refused(endpoints []raft.ID, from raft.ID, status kv.Status, hint raft.ID) raft.ID {
	reply := &kv.Reply{Client: s.try.Client, Seq: s.try.Seq, Status: status, Leader: hint}
	return s.step(endpoints, &kv.ClientDeliver{From: from, Reply: reply})
}

func (s *schedule) step(endpoints []raft.ID, ev kv.ClientEvent) (next raft.ID) {
	s.out.Reset()
	if len(endpoints) > s.known {
		s.known = len(endpoints)
		s.machine.Step(&kv.SetServers{Servers: endpoints}, &s.out)
	}
	s.machine.Step(ev, &s.out)
	for _, t := range s.out.Timers {
		s.timer.Reset(t.Min + rand.N(t.Max-t.Min+1))
	}
	for _, send := range s.out.Sends { // at most one
		s.try = send.Req
		next = send.To
	}
	return next
}
