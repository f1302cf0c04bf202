package lab

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/exercises/internal/spy"
)

// failedProbe returns the result of a test that fails after some single events.
func failedProbe(events func(*T)) *Result {
	e := Exercise{Tests: []Test{{Name: "probe", Play: Steps(func(r *T) {
		events(r)
		spy.Fail(spy.Mismatch{Mistake: "a mistake", Got: "events", Expected: "more", Found: "less", Rule: "A rule."})
	})}}}
	return &e.Run(builtin.Code(), Options{}, nil, nil)[0]
}

func TestAReportShowsAllThatTheMachineDid(t *testing.T) {
	put := kv.Op{Kind: kv.Put, Key: "x", Value: "a"}
	propose := &raft.Propose{Proposals: []raft.Proposal{{Handle: spy.Handle, Data: []byte("command")}}}
	for _, c := range []struct {
		name   string
		events func(*T)
		want   []string
	}{
		{"one event", func(r *T) { spy.Fresh(r.Code.Raft).Step(propose) }, []string{
			"found less it did Answer NotLeader for request 1, Leader 0 A rule.",
		}},
		{"follower", func(r *T) {
			p := spy.Fresh(r.Code.Raft)
			p.Deliver(2, &raft.AppendEntries{Term: 1, Entries: spy.Log(1, 1, 1)})
			p.Deliver(3, &raft.AppendEntries{Term: 2, PrevIndex: 1, PrevTerm: 1, Commit: 2, Entries: spy.Log(1, 2)[1:]})
		}, []string{
			"AppendEntries from S3: Term 2, PrevIndex 1, PrevTerm 1, Commit 2, entry 2 of term 2 it did move to term 2 as a follower",
			"remove entries 2 to 3 of term 1 from its log add entry 2 of term 2 to its log set commitIndex to 2",
			"Save 2: Term 2, Vote 0, From 2, entry 2 of term 2",
			"set TimerElection to between 150ms and 300ms",
			"Apply entry 1 of term 1, entry 2 of term 2",
			"send AppendEntriesReply to S3 after Save 2: Term 2, Success true, Index 2",
		}},
		{"the last of two nodes", func(r *T) {
			spy.Fresh(r.Code.Raft).Elect()
			spy.Fresh(r.Code.Raft).Step(&raft.TimerFired{Key: raft.TimerHeartbeat})
		}, []string{"found less it did nothing visible A rule."}},
		{"copy of a running node", func(r *T) {
			leader := r.Elected(stallTimeout)
			r.Wait(stallTimeout)
			r.Tap.Copy(leader).Step(propose)
		}, []string{"found less it did add entry 2 of term 1 to its log", "Answer Accepted for request 1, Index 2, Term 1"}},
		{"read", func(r *T) {
			p := spy.Fresh(r.Code.Raft)
			p.Step(&raft.Read{Handle: spy.Handle})
			p.Deliver(2, &raft.AppendEntries{Term: 1})
		}, []string{"Answer NotLeader for request 1", "Commit 0, Round 0, no entries"}},
		{"server", func(r *T) {
			s := spy.FreshService(r.Code.Server, 0)
			s.Request(1, 1, put)
			s.Apply(1, 1, put)
		}, []string{
			`event 1 ServerDeliver: Client 1, Seq 1, Put "a" at "x" it did propose with Handle`,
			`store "a" at "x", set st.Applied to 1`, `report Performed: Index 1, Client 1, Seq 1, Kind Put reply: Client 1, Seq 1, Status OK`,
		}},
		{"client", func(r *T) {
			c := spy.FreshClient(r.Code.Client)
			c.Step(&kv.Invoke{Op: put})
			c.Reply(c.Requests[0], kv.OK, "")
		}, []string{"set its timer to", `Client 1, Seq 1, Put "a" at "x", Try 1 event 2 a reply from`, "report Done: Seq 1"}},
		{"repetition", func(r *T) {
			p := spy.Fresh(r.Code.Raft)
			for range 100 {
				p.Step(propose)
				p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})
			}
		}, []string{"event 2 TimerFired for TimerHeartbeat (no visible effect) then events 1 to 2 repeated up to event 200"}},
	} {
		t.Run(c.name, func(t *testing.T) {
			var report strings.Builder
			PrintReport(&report, failedProbe(c.events))
			words := strings.Join(strings.Fields(report.String()), " ")
			for _, want := range c.want {
				if !strings.Contains(words, want) {
					t.Errorf("want %q in the report, ignoring line breaks, got:%s", want, &report)
				}
			}
		})
	}
}

func TestShorterReportsDropTheOldestEvents(t *testing.T) {
	res := failedProbe(func(r *T) {
		p := spy.Fresh(r.Code.Raft)
		for term := range raft.Term(50) {
			p.Deliver(2, &raft.AppendEntries{Term: term + 1})
		}
	})
	forms := ReportForms(nil, res)
	if len(forms) < 3 {
		t.Fatalf("got %d forms of a report of 50 events, want at least 3: %q", len(forms), forms)
	}
	if rows := strings.Count(forms[0], "\n"); rows > 2*maxTurnRows {
		t.Fatalf("the longest form has %d rows, want at most %d:%s", rows, 2*maxTurnRows, forms[0])
	}
	for i, form := range forms {
		hasLastEvent := strings.Contains(form, "event 50")
		if isShortest := i == len(forms)-1; hasLastEvent == isShortest {
			t.Errorf(`form %d of %d: want the newest event, "event 50", in every form except the last, got:%s`, i+1, len(forms), form)
		}
		expect.Contains(t, fmt.Sprintf("form %d of %d, which must keep the broken rule", i+1, len(forms)), form, "A rule.")
	}
}
