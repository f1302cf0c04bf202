package scenarios

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/teach/lecture"
	shipped "raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// decision is the moment of a puzzle, with the deciding server in both runs.
type decision struct {
	*lecture.Moment
	flawed, real *cluster.ServerView
}

// momentClaims has, for each puzzle, the claims of the two sentences of its moment.
var momentClaims = map[string]func(decision) bool{
	"puzzle-1": func(d decision) bool {
		return d.With.View.Service.Duplicate.Answered && d.With.View.Service.Duplicate.Server == d.Server && d.Without.View.Stats.AnsweredFromSession == 0
	},
	"puzzle-2": func(d decision) bool {
		replaced := slices.ContainsFunc(d.Without.Notes, func(n cluster.Note) bool { return n.Says == cluster.SaysWin && n.Term > d.flawed.Raft.Term })
		waits := d.With.View.Clients[1].Busy && d.With.View.Clients[1].Server == d.Server && d.real.Raft.Commit < d.real.Raft.Last()
		return d.flawed.Raft.Role == raft.Leader && replaced && d.Without.View.Clients[1].Completed == 1 && waits
	},
	"puzzle-3": func(d decision) bool {
		wins := d.real.Raft.Role == raft.Candidate && len(d.real.Raft.Votes) == 2
		commits := d.flawed.Raft.Commit > d.real.Raft.Commit && copies(&d.Without.View, d.flawed) == 2
		return d.flawed.Raft.Role == raft.Leader && (wins || commits)
	},
	"puzzle-4": decision.votesAgain,
	"puzzle-5": func(d decision) bool {
		answered := func(v *cluster.View) int { return v.Clients[0].Completed + v.Clients[1].Completed }
		uncommitted := d.flawed.Raft.Role == raft.Leader && d.flawed.Raft.Commit < d.flawed.Raft.Last()
		return uncommitted && answered(&d.Without.View) == answered(&d.With.View)+1
	},
	"puzzle-6": func(d decision) bool {
		candidate := d.refusedForItsLog()
		hasPayment := func(s *cluster.ServerView) bool { return slices.Contains(valuesIn(s.Raft.Log), "paid") }
		return candidate != nil && hasPayment(d.real) && !hasPayment(candidate) && d.With.View.Ledger.CommittedTerm(2) != 0
	},
	"puzzle-7": func(d decision) bool {
		onDisks := func(v *cluster.View) int {
			return len(slices.DeleteFunc(slices.Clone(v.Servers), func(s cluster.ServerView) bool { return s.Durable < 2 }))
		}
		commits := d.flawed.Raft.Role == raft.Leader && d.flawed.Raft.Commit == 2 && valuesIn(d.flawed.Raft.Log)[1] == "paid"
		return commits && onDisks(&d.Without.View) == 0 && d.real.Raft.Commit == 2 && onDisks(&d.With.View) >= 2
	},
	"puzzle-8": func(d decision) bool {
		refusal := d.real.Refusal
		if refusal.PrevIndex == 0 {
			return false
		}
		own := d.flawed.Raft.Entry(refusal.PrevIndex)
		counts := func(p raft.PeerStatus) bool { return p.ID == d.Server && p.Match >= refusal.PrevIndex }
		return (own == nil || own.Term != refusal.PrevTerm) && slices.ContainsFunc(d.Without.View.Server(refusal.From).Raft.Peers, counts)
	},
	"puzzle-9": func(d decision) bool {
		value := func(s *cluster.ServerView) string { return string(s.KV.Keys[0].Value) }
		return d.real.Raft.Commit == 2 && value(d.real) == "$" && value(d.flawed) == "$$"
	},
	"puzzle-10": func(d decision) bool {
		restarted := func(n cluster.Note) bool {
			return n.Says == cluster.SaysRestart && n.Named.Servers()[0] == d.Server && n.Term == d.real.Raft.Term
		}
		return d.votesAgain() && slices.ContainsFunc(d.With.Notes, restarted) && d.real.Saved.Vote == d.real.Raft.Vote
	},
	"puzzle-11": func(d decision) bool {
		candidate := d.refusedForItsLog()
		return candidate != nil && candidate.Raft.Last() == d.real.Raft.Last() && lastEntry(candidate).Term < lastEntry(d.real).Term
	},
	"puzzle-12": func(d decision) bool {
		oldCat := slices.Equal(valuesIn(d.flawed.Raft.Log), []string{"cat"}) && lastEntry(d.flawed).Term < d.flawed.Raft.Term
		commits := d.flawed.Raft.Role == raft.Leader && d.flawed.Raft.Commit == 1 && copies(&d.Without.View, d.flawed) == 2
		return oldCat && commits && d.real.Raft.Role == raft.Leader && d.real.Raft.Commit == 0
	},
}

func lastEntry(s *cluster.ServerView) *raft.Entry { return s.Raft.Entry(s.Raft.Last()) }

// copies counts the logs that have the last entry of a server.
func copies(v *cluster.View, of *cluster.ServerView) (logs int) {
	last := lastEntry(of)
	for i := range v.Servers {
		if e := v.Servers[i].Raft.Entry(last.Index); e != nil && e.Term == last.Term {
			logs++
		}
	}
	return logs
}

// votesAgain reports whether the server has another vote in the same term without the rule, and real Raft
// has refused that candidate.
func (d decision) votesAgain() bool {
	refused := func(n cluster.Note) bool {
		return n.Says == cluster.SaysVoteRefused && n.Peer == d.Server && n.Server == d.flawed.Raft.Vote && n.Term == d.real.Raft.Term
	}
	hasVoted := d.real.Raft.Vote != raft.None && d.real.Raft.Vote != d.flawed.Raft.Vote
	return hasVoted && d.real.Raft.Term == d.flawed.Raft.Term && slices.ContainsFunc(d.With.Notes, refused)
}

// refusedForItsLog returns the candidate that gets the server's vote only without the rule, or nil.
func (d decision) refusedForItsLog() *cluster.ServerView {
	if refusal := d.real.Refusal; refusal.Vote.Reason != "" && refusal.From == d.flawed.Raft.Vote {
		return d.With.View.Server(refusal.From)
	}
	return nil
}

// checkMoment checks that a win has a moment, and that both sentences are true of the server that they name.
func (z puzzle) checkMoment(t *testing.T, moves []string) *lecture.Moment {
	t.Helper()
	m, err := z.Moment(code, moves)
	if err != nil {
		t.Fatalf("moves %q: cannot find the moment at which the rule matters: %v", moves, err)
	}
	if m == nil {
		t.Fatalf("moves %q: got no moment at which the rule matters, want one for each win", moves)
	}
	if m.Server == raft.None {
		t.Fatalf("moves %q: the rule matters in move %d, but no deciding server is named", moves, m.Move+1)
	}
	name := strings.ToUpper(m.Server.String())
	if !strings.Contains(m.Without.Text, name) {
		t.Fatalf("moves %q: the text without the rule is %q, want it to name the deciding server %s", moves, m.Without.Text, name)
	}
	if !strings.Contains(m.With.Text, name) {
		t.Fatalf("moves %q: the text with the rule is %q, want it to name the deciding server %s", moves, m.With.Text, name)
	}
	if !momentClaims[z.file.Name](decision{m, m.Without.View.Server(m.Server), m.With.View.Server(m.Server)}) {
		t.Fatalf("moves %q: in move %d, the servers' state contradicts %q or %q, want both true (see momentClaims)", moves, m.Move+1, m.Without.Text, m.With.Text)
	}
	return m
}

func TestTheHintWithASolutionSaysWhereItStarts(t *testing.T) {
	check := func(t *testing.T, hints []string) {
		if len(hints) == 0 {
			t.Fatal("got no hints, want one with the solution")
		}
		if last := hints[len(hints)-1]; !strings.HasPrefix(last, "From the start: ") {
			t.Errorf("the last hint is %q, want it to begin with \"From the start: \"", last)
		}
	}
	eachPuzzle(t, func(t *testing.T, z puzzle) { check(t, z.file.Hints()) })
	eachLesson(t, func(t *testing.T, file shipped.Scenario, _ lesson) { check(t, file.Hints()) })
}
