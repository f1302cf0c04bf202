package stall

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// start is the beginning of the scenarios of these tests. S1 leads after 4 ms.
const start = "servers 3\nclients 2\nworkload none\nlatency 1ms\nfor 2520ms\nat 0s timeout s1\n"

func TestDescriptionShowsTheBug(t *testing.T) {
	learnersDoNotVote := ignoring(func(st *raft.Status, ev raft.Event) bool {
		d, ok := ev.(*raft.Deliver)
		return ok && d.Msg.Kind() == raft.KindPreVote && !st.Config.IsVoter(st.ID)
	})
	noEntries := dropping(func(s raft.Send) bool {
		m, ok := s.Msg.(*raft.AppendEntries)
		return ok && len(m.Entries) > 0 && m.PrevIndex > 0
	})
	noLaterChunks := dropping(func(s raft.Send) bool {
		m, ok := s.Msg.(*raft.InstallSnapshot)
		return ok && m.Offset > 0
	})
	lastTermZero := dropping(func(s raft.Send) bool {
		if m, ok := s.Msg.(*raft.PreVote); ok {
			m.LastTerm = 0
		}
		return false
	})
	// The leader sends entry 2 only once to S2, which ignores it.
	entryComesOnce := func(code *cluster.Code) {
		hasEntry2 := func(m raft.Message) bool {
			request, ok := m.(*raft.AppendEntries)
			return ok && request.PrevIndex == 1 && len(request.Entries) > 0
		}
		copies := 0
		dropping(func(s raft.Send) bool {
			if s.To != 2 || !hasEntry2(s.Msg) {
				return false
			}
			copies++
			return copies > 1
		})(code)
		ignoring(func(_ *raft.Status, ev raft.Event) bool {
			d, ok := ev.(*raft.Deliver)
			return ok && hasEntry2(d.Msg)
		})(code)
	}
	const needsSnapshot = "snapshot 100\nat 10ms crash s3\nat 10ms load append\nat 900ms load none\nat 1s restart s3\n"

	for name, c := range map[string]struct {
		bug      bug
		scenario string
		server   raft.ID
		want     []string
	}{
		"a learner has missed its promotion": {
			bug: learnersDoNotVote, scenario: "at 10ms add s4\nat 50ms crash s4\nat 50ms promote s4 force\nat 60ms crash s1\nat 60ms restart s4\n",
			want: []string{"No leader since 0.060s", "needs 3 of S1, S2, S3 and S4", "and never replied; is not a voter in its own configuration", "S1: down"},
		},
		"grants are ignored in joint consensus": {
			bug: ignoringMessages(1, raft.KindPreVoteReply), scenario: "without pre-vote\nat 10ms add s4\nat 50ms with pre-vote\nat 100ms promote s4 joint\nat 101500us crash s1\n",
			want: []string{"needs 2 of S1, S2 and S3 (old) and 3 of S1, S2, S3 and S4 (new)", "got a majority of pre-votes", "never asked for real votes"},
		},
		"only a new server has the last entries": {
			bug: ignoring(func(st *raft.Status, ev raft.Event) bool {
				fired, ok := ev.(*raft.TimerFired)
				return ok && fired.Key == raft.TimerElection && st.ID == 4
			}),
			scenario: "at 10ms add s4\nat 50ms crash s3\nat 50ms cut s1 s2\nat 50ms promote s4 force\nat 60ms crash s1\n",
			want:     []string{"S2 has asked", "S4: is not a voter in S2's configuration; its log is more up to date; timed out once without sending a request"},
		},
		"nobody campaigns": {
			bug: ignoringTimer(raft.TimerElection, 1), scenario: "at 100ms crash s1\n",
			want: []string{"No running server has asked for votes\n", "S2, S3: timed out once without sending a request"},
		},
		"a leader sends nothing": {
			bug:  droppingMessages(raft.KindAppendEntries),
			want: []string{"Leaders have stepped down", "and committed nothing", ": was sent no AppendEntries"},
		},
		"a leader sends no entries": {
			bug: noEntries, scenario: "at 100ms put c1 x a\n",
			want: []string{"S1 leads term 1, and has committed nothing since 0.101s. To commit entry 2, it needs 2 of S1, S2 and S3", "heartbeats but no entry"},
		},
		"a leader hears nothing": {
			bug: noBug, scenario: "without check-quorum\nat 100ms cut s2 -> s1\nat 100ms cut s3 -> s1\nat 110ms put c1 x a via s1\n",
			want: []string{"no reply arrived (link cut)", "S1 still leads", "hasn't timed out since then (timer last reset on AppendEntries from S1)"},
		},
		"a snapshot never ends": {
			bug: noLaterChunks, scenario: needsSnapshot, server: 3,
			want: []string{"S3 has not advanced since", "of the snapshot up to", "that it has ", "The last chunk to reach S3 had offset 0", "S1 has entry 2 only in its snapshot"},
		},
		"a request for votes has a wrong term": {
			bug: lastTermZero, scenario: "at 100ms crash s1\n",
			want: []string{"had lastLogIndex 1 and lastLogTerm 0, but its log ends at index 1, with term 1"},
		},
		"entries arrive after the counts have begun": {
			bug: entryComesOnce, scenario: "at 100ms put c1 x a via s1\nat 101500us crash s3\n",
			want: []string{"heartbeats and 1 AppendEntries with entry 2"},
		},
		"a learner gets nothing": {
			bug: dropping(func(s raft.Send) bool { return s.To == 4 }), scenario: "at 10ms add s4\n", server: 4,
			want: []string{"S4 has not advanced since 0.010s", "S4: was sent no AppendEntries"},
		},
		"two learners get nothing": {
			bug: dropping(func(s raft.Send) bool { return s.To >= 4 }), scenario: "at 10ms add s4\nat 200ms add s5\n", server: 4,
			want: []string{"S4 has not advanced", "S5 has not advanced since 0.200s either"},
		},
		"a server sends no results": {
			bug: withoutResults, scenario: "at 100ms put c1 x a via s1\nat 100ms put c2 x b\n",
			want: []string{"has added no entry since", "C2 has waited since 0.100s for put x b", "and never replied", "has the operation at index"},
		},
		"a client never retries": {
			bug: clientIgnoring[*kv.ClientTimerFired], scenario: "at 0s put c1 x a\n",
			want: []string{"It has sent 1 request", `as "not leader", naming no leader`, "C1 has had 1 timeout since, and has not retried"},
		},
		"a client ignores its result": {
			bug: clientIgnoring[*kv.ClientDeliver], scenario: "at 100ms put c1 x a\n",
			want: []string{`with "ok"`, "but has not finished the operation"},
		},
		"a client sends nothing": {
			bug: clientIgnoring[*kv.Invoke], scenario: "at 100ms put c1 x a\n",
			want: []string{"It has sent no request", "C1 has had no timeout since 0.100s"},
		},
		"copies of messages do not count": {
			bug: noEntries, scenario: "duplicate 100%\nat 100ms put c1 x a\nat 2500ms resend s1 -> s2\n",
			want: []string{"S2, S3: got 46 heartbeats"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			got := play(t, c.bug, scenario(c.scenario), check.Violation{Property: check.Progress, Server: c.server}).text()
			expect.Contains(t, "the description", got, c.want...)
		})
	}
}

// scenario adds lines to the common start. Settings must precede its action.
func scenario(lines string) string {
	settings, actions, _ := strings.Cut(lines, "at ")
	if actions != "" {
		actions = "at " + actions
	}
	return settings + start + actions
}

func TestFollowerStallCountsFromItsLastCatchUpStep(t *testing.T) {
	// The leader goes back in the log of S3 until it ignores the refusals. The log of S3 does not change meanwhile.
	stopsGoingBack := ignoring(func(_ *raft.Status, ev raft.Event) bool {
		d, ok := ev.(*raft.Deliver)
		if !ok {
			return false
		}
		reply, ok := d.Msg.(*raft.AppendEntriesReply)
		return ok && !reply.Success && reply.Index <= 30
	})
	const lines = "without fast-backup\nat 10ms crash s3\nat 10ms load append\nat 500ms load none\nat 600ms transfer s2\nat 700ms restart s3\n"
	text := strings.Replace(scenario(lines), "for 2520ms", "for 4s", 1)
	r := play(t, stopsGoingBack, text, check.Violation{Property: check.Progress, Server: 3})

	refusal := slices.IndexFunc(r.messages, func(m *netsim.Record) bool {
		reply, ok := m.Payload.(*raft.AppendEntriesReply)
		return ok && !reply.Success && reply.Index == 30
	})
	if refusal < 0 {
		t.Fatal("S3 never refused index 30, want the leader to go back that far")
	}
	lastStep := r.messages[refusal].Sent
	expect.Contains(t, "the description", r.text(), "S3 has not advanced since "+Time(lastStep))
	violations := r.judge.Violations()
	if len(violations) == 0 {
		t.Fatal("got no violation, want a stall of S3")
	}
	expect.Equal(t, "the stalled server", violations[0].Server, 3)
	if wait := violations[0].At.Sub(lastStep); wait < check.DefaultBound {
		t.Errorf("the stall is reported %v after S3's last catch-up step, want at least %v", wait, check.DefaultBound)
	}
}

// On slow links, a candidate often wins or follows a leader after its last request, and its log then grows.
func TestACorrectVoteRequestIsNotContrastedWithALaterLog(t *testing.T) {
	for seed := range 20 {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			sc := fmt.Sprintf("servers 3\nlatency 200ms\nfor 5s\nseed %d\n", seed)
			if got := play(t, noBug, sc, check.Violation{Property: check.Progress}).text(); strings.Contains(got, "but its log ends") {
				t.Errorf("got the description\n%swant no \"but its log ends\", because the request was correct when it was sent", got)
			}
		})
	}
}

func TestTheClientOfTheViolationIsDescribed(t *testing.T) {
	const lines = "at 100ms put c1 x a\nat 200ms put c2 x b\n"
	got := play(t, withoutResults, scenario(lines), check.Violation{Property: check.Progress, Client: 2}).text()
	expect.Contains(t, "the description of C2's violation", got, "C2 has waited", "C1 is waiting too")
}

func TestFailureOfATestIsAStallOnlyIfNoFaultAccountsForIt(t *testing.T) {
	for name, c := range map[string]struct {
		bug      bug
		scenario string
		isStall  bool
	}{
		"an idle cluster":           {noBug, "", false},
		"no majority":               {noBug, "at 100ms crash s1 s2\nat 100ms put c1 x a\n", false},
		"a client is cut off":       {noBug, "at 100ms cut c1 s1\nat 100ms put c1 x a\n", false},
		"a follower is cut off":     {noBug, "at 100ms isolate s3\nat 100ms put c1 x a\n", false},
		"an election has begun":     {noBug, "at 2500ms crash s1\n", false},
		"no election":               {ignoringTimer(raft.TimerElection, 1), "at 100ms crash s1\n", true},
		"no result":                 {withoutResults, "at 100ms put c1 x a\n", true},
		"a follower does not reply": {ignoringMessages(3, raft.KindAppendEntries), "", true},
	} {
		t.Run(name, func(t *testing.T) {
			r := play(t, c.bug, scenario(c.scenario), check.Violation{})
			if got := len(r.sections) > 0; got != c.isStall {
				t.Errorf("the actions %q are described as a stall: got %t, want %t\n%s", c.scenario, got, c.isStall, r.text())
			}
		})
	}
}

func TestCountsBeginWhereTheHistoryIsComplete(t *testing.T) {
	const events = 3 * maxRecords
	var h History
	for i := range netsim.Time(events) {
		h.Observe(&netsim.Record{At: i, Kind: netsim.Timer, Node: 1})
	}
	a := evidence{History: &h, view: &cluster.View{Now: events}}
	from := a.countFrom(0)
	expect.Equal(t, fmt.Sprintf("timeouts counted from %d ns to %d ns, at one per nanosecond", from, events), h.timeouts(1, from-1), int(events-from))
	if len(h.records) > maxRecords {
		t.Errorf("after %v events, the history holds %v records, want at most %v", events, len(h.records), maxRecords)
	}
}
