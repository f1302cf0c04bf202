package remote

import (
	"math/rand/v2"
	"time"

	"raftarium/kv"
	"raftarium/raft"
)

// The timeout matters only for a silent server. A failed connection ends an attempt immediately.
var timing = kv.ClientTiming{Timeout: 500 * time.Millisecond, Backoff: 10 * time.Millisecond}

// timePerByte extends the timeout for large values, assuming a 4 Mbit/s link. Retrying early would send a duplicate
// over the same slow links.
const timePerByte = 2 * time.Microsecond

// schedule uses the simulation's client machine to decide where and when a call retries. The machine treats all
// operations alike, so it runs a placeholder Get and is told only about failed attempts.
//
// Each method takes the known endpoint numbers, and returns the endpoint to try now, or None to wait.
type schedule struct {
	machine     kv.Client
	out         kv.ClientEffects
	timer       *time.Timer // when it fires, the call invokes timedOut
	lastRequest *kv.Request
	known       int // number of endpoints that the machine knows
}

// begin resets the schedule for a new request of the given size.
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

// refused handles a refusal. hint is the leader's endpoint number, or None.
func (s *schedule) refused(endpoints []raft.ID, from raft.ID, status kv.Status, hint raft.ID) raft.ID {
	reply := &kv.Reply{Client: s.lastRequest.Client, Seq: s.lastRequest.Seq, Status: status, Leader: hint}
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
	for _, send := range s.out.Sends { // there is at most one
		s.lastRequest = send.Req
		next = send.To
	}
	return next
}
