package service

import (
	"fmt"
	"testing"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// putAttempt is a try with an entry. It has no reply if err is "".
type putAttempt struct {
	version int
	err     string
}

// put adds a Put with the version of its first try.
func (s *session) put(value string, status tape.Status, tries ...putAttempt) {
	o := tape.Operation{Client: s.index + 1, Seq: 1, Method: tape.PutIf, Key: "k", Value: value, Version: tries[0].version}
	s.add(tape.Call, o)
	for _, t := range tries {
		s.index++
		o.Index, o.Attempt = s.index, o.Attempt+1
		for _, kind := range []tape.Kind{tape.Request, tape.RequestArrives, tape.Propose, tape.Apply} {
			s.add(kind, o)
			s.events[len(s.events)-1].Text = fmt.Sprintf(`Key: "k", Value: %q, Version: %d`, value, t.version)
		}
		if t.err != "" {
			s.add(tape.Reply, o)
			s.events[len(s.events)-1].Text = fmt.Sprintf("Err: %q", t.err)
			s.add(tape.ReplyArrives, o)
		}
	}
	o.Status, o.Value, o.Version = status, "", 0
	s.add(tape.Return, o)
}

func (s *session) remark(text string, n int) {
	s.events = append(s.events, tape.Event{Kind: tape.Remark, At: s.now, Server: tape.None, N: n, Text: text})
}

func (s *session) startGroup(group, gid int) {
	s.remark(job.GroupRemark+fmt.Sprintf(job.FirstServer, gid), group)
	s.events = append(s.events, tape.Event{Kind: tape.Boot, At: s.now, N: 1})
}

func TestTheRepliesToAPutDecideItsCause(t *testing.T) {
	const refusal = "ErrVersion"
	for name, c := range map[string]struct {
		sharded     bool
		rest        func(*session)
		cause, text string // text is "" without a failure
	}{
		"the server accepts an old version": {false, func(s *session) { s.put("c", tape.OK, putAttempt{1, "OK"}) }, judge.IgnoredVersion, "had version 2"},
		"the Clerk hides a refusal":         {false, func(s *session) { s.put("c", tape.OK, putAttempt{1, refusal}) }, judge.ClerkSuccess, "had refused it"},
		"only the changed retry succeeds": {
			false, func(s *session) { s.put("c", tape.OK, putAttempt{1, refusal}, putAttempt{2, "OK"}) }, judge.ChangedRetry, "a retry changed the version to 2",
		},
		"the first and the last try succeed": {false, func(s *session) {
			s.put("c", tape.OK, putAttempt{2, ""}, putAttempt{2, ""}, putAttempt{3, "OK"})
			s.get("c", 4)
		}, judge.ChangedRetry, "took effect twice"},
		"ErrMaybe after the first try":  {false, func(s *session) { s.put("c", tape.Maybe, putAttempt{1, refusal}) }, judge.NeedlessMaybe, "requires ErrVersion"},
		"ErrMaybe after a wrong leader": {false, func(s *session) { s.put("c", tape.Maybe, putAttempt{1, "ErrWrongLeader"}, putAttempt{1, refusal}) }, "", ""},
		"ErrMaybe with shards":          {true, func(s *session) { s.put("c", tape.Maybe, putAttempt{1, refusal}) }, "", ""},
		"a snapshot lowers the version": {false, func(s *session) {
			s.restore()
			s.put("c", tape.Maybe, putAttempt{2, ""}, putAttempt{2, refusal})
			s.get("b", 1)
		}, judge.LostState, `not "b"`},
		"the lower version undoes a later write": {false, func(s *session) {
			s.restore()
			s.put("c", tape.OK, putAttempt{2, "OK"})
			s.get("b", 1)
		}, judge.LostState, `"c", version 2) returns`},
		"the next group accepts an old version": {true, func(s *session) {
			s.put("c", tape.WrongVersion, putAttempt{0, refusal})
			s.startGroup(1, 7)
			s.put("d", tape.OK, putAttempt{1, "OK"})
		}, judge.LostInMove, `"b", version 1) is missing from group 7, although group 4`},
		"the Clerk hides ErrWrongGroup": {true, func(s *session) {
			s.put("c", tape.OK, putAttempt{2, "ErrWrongGroup"})
			s.get("b", 2)
		}, judge.ClerkSuccess, "had replied ErrWrongGroup"},
		"no group has checked a version": {true, func(s *session) { s.startGroup(1, 7); s.put("d", tape.OK, putAttempt{1, "OK"}) }, "", "had version 2"},
	} {
		t.Run(name, func(t *testing.T) {
			s := new(session)
			if c.sharded {
				s.remark(job.ShardedRemark, 0)
			}
			s.startGroup(0, 4)
			s.put("a", tape.OK, putAttempt{0, "OK"})
			s.put("b", tape.OK, putAttempt{1, "OK"})
			c.rest(s)
			v, text := judge.Verdict{EventsUntilFailure: len(s.events)}, ""
			Check(&v, s.events)
			if v.Failure != nil {
				text = fmt.Sprint(v.Failure.Finding.Text, v.Failure.Finding.Lines)
			}
			expect.Equal(t, "the diagnosed cause", v.Cause, c.cause)
			if c.text == "" && text != "" {
				t.Errorf("got the finding %q, want none, because the history is legal", text)
			}
			expect.Contains(t, "the finding", text, c.text)
		})
	}
}
