package service

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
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
	o := tape.Operation{Client: s.index, Seq: 1, Attempt: 1, Index: s.index, Method: method, Key: "k", Value: value}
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

// putIf adds a Put with a version. Its first tries get entries, but no replies.
func (s *session) putIf(value string, version, tries int, status tape.Status) {
	o := tape.Operation{Client: s.index + 1, Seq: 1, Method: tape.PutIf, Key: "k", Value: value, Version: version}
	s.add(tape.Call, o)
	for o.Attempt = 1; o.Attempt <= tries; o.Attempt++ {
		s.index++
		o.Index = s.index
		for _, kind := range []tape.Kind{tape.Request, tape.RequestArrives, tape.Propose, tape.Apply} {
			s.add(kind, o)
		}
	}
	o.Attempt, o.Status, o.Value, o.Version = tries, status, "", 0
	for _, kind := range []tape.Kind{tape.Reply, tape.ReplyArrives, tape.Return} {
		s.add(kind, o)
	}
}

func (s *session) get(value string, version int) {
	o := s.begin(tape.Get, "")
	o.Version = version
	s.end(o, value)
}

func (s *session) restore() {
	s.events = append(s.events, tape.Event{Kind: tape.Restore, At: s.now, N: s.index})
}

func TestTheWrongResultOfAPutGetsACause(t *testing.T) {
	for name, c := range map[string]struct {
		rest     func(*session)
		cause    string
		evidence []string
	}{
		"a Get reveals the repeated Put": {func(s *session) { s.putIf("b", 1, 1, tape.WrongVersion); s.get("a", 2) }, judge.BothEntries, []string{"entry 1", "entry 2"}},
		"ErrNoKey after a restore": {
			func(s *session) { s.get("a", 1); s.restore(); s.putIf("b", 1, 1, tape.NoKey) }, judge.LostState, []string{"up to index 3, which contains entry 1"},
		},
		"ErrNoKey without a restore":   {func(s *session) { s.putIf("b", 1, 1, tape.NoKey) }, judge.NoEffect, []string{"has the arguments"}},
		"ErrNoKey after a correct Get": {func(s *session) { s.get("a", 1); s.putIf("b", 1, 1, tape.NoKey) }, judge.NoEffect, []string{"has the arguments"}},
		"ErrVersion alone decides nothing": {
			func(s *session) { s.restore(); s.putIf("b", 1, 1, tape.WrongVersion) }, "", []string{") and becomes entry 1", ") and becomes entry 2", "from a snapshot up to index 2"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			s := &session{events: []tape.Event{{Kind: tape.Boot, N: 1}}}
			s.putIf("a", 0, 2, tape.OK)
			c.rest(s)
			v := judge.Check(s.events, false, nil)
			Check(&v, s.events)
			if v.Failure == nil {
				t.Fatalf("the judge accepts the history, want a failure with the cause %q", c.cause)
			}
			lines := strings.Join(job.Texts(v.Failure.Finding.Lines), "\n")
			expect.Equal(t, "the diagnosed cause", v.Cause, c.cause)
			expect.Contains(t, "the evidence", lines, c.evidence...)
		})
	}
}

func TestALostWriteIsNamedAsTheCauseOnlyWithEvidence(t *testing.T) {
	for name, c := range map[string]struct {
		appends      int
		wait         time.Duration // of the Get's handler after its apply
		value, cause string
	}{
		"the only Append is lost":      {1, 0, "", judge.NoEffect},
		"many Appends are lost":        {2 * maxRecentWrites, 0, "[0]", judge.NoEffect},
		"the handler misses its apply": {1, time.Second, "", ""},
	} {
		t.Run(name, func(t *testing.T) {
			s := &session{events: []tape.Event{{Kind: tape.Boot, N: 1}}}
			for i := range c.appends {
				s.end(s.begin(tape.Append, fmt.Sprintf("[%d]", i)), "")
			}
			get := s.begin(tape.Get, "")
			s.now += c.wait
			s.end(get, c.value)
			v := judge.Check(s.events, false, nil)
			Check(&v, s.events)
			if v.Failure == nil || v.Failure.Finding.Rule != judge.Linearizability {
				t.Errorf("got the failure %+v, want the rule %q", v.Failure, judge.Linearizability)
			}
			expect.Equal(t, "the diagnosed cause", v.Cause, c.cause)
		})
	}
}
