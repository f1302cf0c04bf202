package judge

import (
	"fmt"
	"testing"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// session writes the tape of a service with one server.
type session struct {
	events []tape.Event
	now    time.Duration
	index  int
}

func (s *session) add(kind tape.Kind, o tape.Operation) {
	s.now += time.Millisecond
	e := tape.Event{Kind: kind, At: s.now, Op: &o, Text: fmt.Sprint("command ", o.Client)}
	if kind == tape.Apply {
		e.Op, e.N = nil, o.Index
	}
	s.events = append(s.events, e)
}

// begin lets a new clerk call an operation, and applies its entry.
func (s *session) begin(method tape.Method, value string) tape.Operation {
	s.index++
	o := tape.Operation{Client: s.index, Seq: 1, Try: 1, Index: s.index, Method: method, Key: "k", Value: value}
	for _, kind := range []tape.Kind{tape.Call, tape.Request, tape.RequestArrives, tape.Propose, tape.Apply} {
		s.add(kind, o)
	}
	return o
}

func (s *session) end(o tape.Operation, value string) {
	o.Status, o.Value = tape.OK, value
	for _, kind := range []tape.Kind{tape.Reply, tape.ReplyArrives, tape.Return} {
		s.add(kind, o)
	}
}

func TestAMissingEffectNeedsEvidence(t *testing.T) {
	for name, c := range map[string]struct {
		appends      int
		wait         time.Duration // of the Get's handler after its apply
		value, cause string
	}{
		"the only Append is lost":      {1, 0, "", NoEffect},
		"many Appends are lost":        {2 * maxSuspects, 0, "[0]", NoEffect},
		"the handler misses its apply": {1, time.Second, "", ""},
	} {
		s := &session{events: []tape.Event{{Kind: tape.Boot, N: 1}}}
		for i := range c.appends {
			s.end(s.begin(tape.Append, fmt.Sprintf("[%d]", i)), "")
		}
		get := s.begin(tape.Get, "")
		s.now += c.wait
		s.end(get, c.value)
		v := Check(s.events, false)
		if v.CheckService(s.events); v.Failure == nil || v.Failure.Finding.Rule != Linearizability || v.Cause != c.cause {
			t.Errorf("%s: cause %q of %+v", name, v.Cause, v.Failure)
		}
	}
}
