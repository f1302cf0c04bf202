package client

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/kv"
	"raftarium/raft"
)

// service answers requests of a client like servers with sessions. Sessions end at any
// time, and replies are delayed, repeated and reordered.
type service struct {
	last     raft.Index
	ended    map[raft.Index]bool
	requests []*kv.Request
	replies  []*kv.Reply
}

// answer handles a request, which may be old.
func (s *service) answer(req *kv.Request) {
	r := &kv.Reply{Client: req.Client, Seq: req.Seq}
	s.last++
	switch {
	case req.Op.Kind == kv.Register:
		r.Index = s.last
	case s.ended[req.Session]:
		r.Status = kv.Expired
	default:
		r.Index = s.last
	}
	s.replies = append(s.replies, r)
}

// recent returns one of the last elements of a list.
func recent[T any](random *rand.Rand, list []T) T {
	return list[len(list)-1-random.IntN(min(len(list), 6))]
}

// A client registers only if it has no usable session. The first Expired reply ends its
// session. Further Expired replies, for other operations of the old session or repeated
// ones, must not end the new session.
func TestAClientKeepsItsNewSessionWhenTheOldOneEndsAgain(t *testing.T) {
	again := 0 // number of Expired replies for an old session while a new one exists
	for seed := range uint64(150) {
		random := rand.New(rand.NewPCG(seed, 6))
		if wrong := endTwice(t, random, 1+int(seed%4), &again); wrong != "" {
			t.Fatalf("seed %d: %s", seed, wrong)
		}
	}
	if again < 50 {
		t.Errorf("old sessions ended again only %d times", again)
	}
}

// endTwice runs a client with a window, and returns the fault, if any.
func endTwice(t *testing.T, random *rand.Rand, window int, again *int) string {
	r := newSessionRig(t, window)
	s := service{ended: map[raft.Index]bool{}}
	session := raft.Index(0)                // expected session of the client
	under := map[uint64]raft.Index{}        // session of each outstanding operation, by sequence number
	registering, number := false, uint64(0) // sequence number of the registration
	for step := range 200 {
		out, what := &kv.ClientEffects{}, ""
		switch n := random.IntN(20); {
		case n < 5:
			what = "an operation"
			out = r.invoke()
		case n < 10 && len(s.requests) > 0:
			s.answer(recent(random, s.requests))
		case n < 17 && len(s.replies) > 0:
			reply := recent(random, s.replies)
			what = fmt.Sprintf("the reply %+v", *reply)
			old, waits := under[reply.Seq]
			switch {
			case registering && reply.Seq == number:
				registering, session = false, reply.Index
			case !waits:
			case reply.Status == kv.Expired && old == session:
				session = 0
			case reply.Status == kv.Expired && session != 0:
				*again++
			}
			delete(under, reply.Seq)
			out = r.reply(1, *reply)
		case n < 18 && session != 0:
			s.ended[session] = true
		case n >= 18:
			key := random.IntN(window + 1)
			what = fmt.Sprintf("timer %d", key)
			out = r.step(&kv.ClientTimerFired{Key: key})
		}
		for _, send := range out.Sends {
			req := send.Req
			s.requests = append(s.requests, req)
			switch {
			case req.Op.Kind == kv.Register && req.Try == 1:
				if session != 0 {
					return fmt.Sprintf("step %d: after %s the client registers, though it has the session %d", step, what, session)
				}
				registering, number = true, req.Seq
			case req.Op.Kind == kv.Register:
			case req.Try == 1 && (session == 0 || req.Session != session):
				return fmt.Sprintf("step %d: after %s the client asks in the session %d, want %d", step, what, req.Session, session)
			case req.Try == 1:
				under[req.Seq] = session
			}
		}
		if st := r.status(); st.Session != session || (st.Registration.Seq != 0) != registering {
			return fmt.Sprintf("step %d: after %s the client has the session %d and needsSession: %t; want %d and %t",
				step, what, st.Session, st.Registration.Seq != 0, session, registering)
		}
	}
	return ""
}
