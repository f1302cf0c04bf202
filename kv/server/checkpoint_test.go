package server

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/raft"
)

// commands returns random log entries: Puts, and Appends that create long values.
func commands(r *rand.Rand, from raft.Index, n int) []raft.Entry {
	var log []raft.Entry
	for i := range raft.Index(n) {
		op := app(fmt.Sprint(r.IntN(3)), strings.Repeat("x", r.IntN(60))+fmt.Sprint(r.IntN(10)))
		if r.IntN(40) == 0 {
			op.Kind = kv.Put
		}
		log = append(log, entry(from+i, 1, command(kv.ClientID(r.IntN(3)+1), uint64(r.IntN(int(from+i)))+1, op)))
	}
	return log
}

// Servers that resume from a checkpoint must equal one that applied the whole log. This
// also applies if their logs differ later, and while others append to the same values.
func TestResumingFromACheckpointEqualsApplyingTheLog(t *testing.T) {
	for seed := range uint64(60) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 1))
			log := commands(r, 1, 300)
			donor, at := newRig(t), 1+r.IntN(len(log)-1)
			donor.apply(log[:at]...)
			c := donor.s.(*machine).Checkpoint()
			clone := donor.s.Clone()
			rigs := []*rig{donor, {t: t, s: clone}}
			for range 3 {
				again := newRig(t)
				if !again.s.(*machine).Resume(c) {
					t.Fatal("Resume on a new server = false, want true")
				}
				rigs = append(rigs, again)
			}
			// The logs differ from some index on, which only an incorrect Raft allows.
			part := at + r.IntN(len(log)-at)
			logs := make([][]raft.Entry, len(rigs))
			for i := range rigs {
				logs[i] = log
				if i%2 == 1 {
					logs[i] = append(log[:part:part], commands(r, raft.Index(part+1), 100)...)
				}
			}
			for k := at; k < len(log)+100; k += 7 {
				for i, x := range rigs {
					if k < len(logs[i]) {
						x.apply(logs[i][k:min(k+7, len(logs[i]))]...)
					}
				}
			}
			for i, x := range rigs {
				all := newRig(t)
				all.apply(logs[i]...)
				name := []string{"the checkpoint's source", "its clone", "resumed server 1", "resumed server 2", "resumed server 3"}[i]
				x.wantState(fmt.Sprintf("%s (checkpoint at index %d), compared with applying its whole log", name, at), all.state())
			}
		})
	}
}

// Resume must refuse a checkpoint if applying the log would have another result.
func TestResumeRefusesAnIncompatibleCheckpoint(t *testing.T) {
	log := []raft.Entry{entry(1, 1, command(1, 1, put("a", "1"))), entry(2, 1, command(1, 2, app("a", "2")))}
	donor := newRig(t)
	donor.apply(log...)
	c := donor.s.(*machine).Checkpoint()
	if !newRig(t).s.(*machine).Resume(c) {
		t.Fatal("Resume on a compatible server = false, want true")
	}
	for name, r := range map[string]*rig{
		"other rules":              newRig(t, "session-table"),
		"registered sessions":      newSessionRig(t, 2),
		"a log limit":              newLimitedRig(t, 1000),
		"an entry already applied": func() *rig { r := newRig(t); r.apply(log[0]); return r }(),
		"a waiter within the checkpoint": func() *rig {
			r := newRig(t)
			r.accept(command(2, 1, put("b", "1")), 2, 1)
			return r
		}(),
		"an unanswered proposal": func() *rig { r := newRig(t); r.propose(command(1, 2, app("a", "2"))); return r }(),
	} {
		t.Run(name, func(t *testing.T) {
			r.t = t
			before := r.state()
			expect.Equal(t, "Resume succeeds", r.s.(*machine).Resume(c), false)
			r.wantState("after the refused Resume", before)
		})
	}
	donor.step(&kv.SetRules{Without: []string{"session-table"}})
	donor.step(&kv.SetRules{Without: []string{"session-table"}}) // changes nothing more
	expect.Equal(t, "checkpoint after the rules changed", donor.s.(*machine).Checkpoint(), nil)
	compacts := &rig{t: t, s: New()}
	compacts.step(&kv.ServerStart{ID: 1, LogLimit: 1000})
	compacts.apply(log...)
	expect.Equal(t, "with a log limit: Checkpoint", compacts.s.(*machine).Checkpoint(), nil)
	expect.Equal(t, "with a log limit: Resume succeeds", compacts.s.(*machine).Resume(c), false)
}

func TestAResumedServerHasAppliedTheLogOfItsCheckpoint(t *testing.T) {
	source := newRig(t)
	source.apply(entry(1, 1, command(1, 1, put("x", "a"))))
	r := newRig(t)
	expect.Equal(t, "Resume accepts a value that isn't a checkpoint", r.s.(*machine).Resume("no checkpoint"), false)
	expect.Equal(t, "Resume accepts a checkpoint", r.s.(*machine).Resume(source.s.(*machine).Checkpoint()), true)
	expect.Equal(t, "last applied index", r.status().Applied, 1)
}

func TestNoCheckpointAfterARequestChangedTheSessions(t *testing.T) {
	for rule, request := range map[string]kv.Command{
		"register-through-log": registers(2, 1),
		"expire-through-log":   in(1, command(1, 2, get("x"))),
	} {
		r := newSessionRig(t, 2, rule)
		r.apply(entry(1, 1, registers(1, 1)))
		if r.s.(*machine).Checkpoint() == nil {
			t.Fatalf("with the rule %s off, there is no checkpoint before the request, want one", rule)
		}
		r.request(request)
		if r.s.(*machine).Checkpoint() != nil {
			t.Errorf("with the rule %s off, got a checkpoint after a %v request, want none: the sessions no longer follow from the log", rule, request.Op.Kind)
		}
	}
}
