// Package followup extends a solved puzzle with client operations that demonstrate its consequences. In [TwoLeaders],
// two leaders in the same term commit different writes. In [OwnTerm], an entry from the leader's own term protects an
// older one. In [Read], real Raft returns the write that the flawed Raft lost.
//
// A puzzle switches off a Raft rule, and real Raft has it back on. The operations run in a separate session, so they
// don't affect the attempt's result or move count.
package followup

import (
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Run is a replay of the player's moves with follow-up moves added.
type Run struct {
	// EndsReplay means that the added turns complete a replay on real Raft. Such a run is shown immediately, and has no
	// label, title or text.
	EndsReplay bool

	Label       string // label for the button that shows the run
	Title, Text string // describe the result

	Turns []Turn
	View  cluster.View // after the last turn
}

// Turn is a move with its effect.
type Turn struct {
	Name, Effect string
	Added        bool // a follow-up rather than the player's move
}

// TwoLeaders replays a puzzle's winning moves, then sends a write to each of two leaders in the same term. It returns
// nil unless both commit at the same index.
func TwoLeaders(code cluster.Code, task *lecture.Task, moves []string) *Run {
	r := newRunner(code, task, false)
	r.replay(moves)
	first, second, found := leadersOfOneTerm(r.view())
	if !found {
		return nil
	}

	index := r.write(first, "cat")
	r.cutOff(first) // so that the second leader can reach the server that voted for both
	if other := r.write(second, "dog"); index == 0 || other != index {
		return nil
	}

	const text = "Both clients got an OK, but %s has “cat” and %s has “dog”. The entries match in index and term, so a follower confirms “dog” but keeps “cat”."
	return r.finish(Run{
		Label: "Write at both leaders",
		Title: fmt.Sprintf("Two different writes are committed as entry %d.", index),
		Text:  fmt.Sprintf(text, words.Name(first), words.Name(second)),
	})
}

// leadersOfOneTerm returns two servers that lead the same term. The first can reach a majority.
func leadersOfOneTerm(v *cluster.View) (first, second raft.ID, found bool) {
	for i := range v.Servers {
		s := &v.Servers[i]
		if rival := v.RivalOf(s); rival != nil && s.Quorum {
			return s.ID, rival.ID, true
		}
	}
	return raft.None, raft.None, false
}

// OwnTerm replays a puzzle's winning moves on real Raft. After the decisive move, it sends a write to the leader that
// declined to commit an old entry. It returns nil if the puzzle is about a different rule, or the write doesn't commit.
func OwnTerm(code cluster.Code, task *lecture.Task, moves []string, m *lecture.Moment) *Run {
	if m == nil || !slices.Contains(task.Rules, rulename.CurrentTermCommit) {
		return nil
	}
	r := newRunner(code, task, true)
	r.replay(moves[:m.Move+1])
	leader := r.view().Server(m.Server)
	if !leader.Leads() || leader.Raft.Commit == leader.Raft.Last() {
		return nil
	}
	old := leader.Raft.Entry(leader.Raft.Last())
	if old.Term == leader.Raft.Term || r.write(leader.ID, "fox") == 0 {
		return nil
	}
	r.replay(moves[m.Move+1:])

	const text = "A majority stores “fox”, from %s's own term %d. That commits “fox” and entry %d, because this majority won't vote for a server that lacks “fox”."
	return r.finish(Run{
		Label: "Protect the old entry",
		Title: "An entry from the leader's own term protects the old entry.",
		Text:  fmt.Sprintf(text, words.Name(leader.ID), leader.Raft.Term, old.Index),
	})
}

// Read replays a puzzle's winning moves on real Raft. If the last move is a read that is now impossible because its
// server isn't leader, the client reads from an actual leader instead. Otherwise Read returns nil.
func Read(code cluster.Code, task *lecture.Task, moves []string) *Run {
	flawed := newRunner(code, task, false)
	flawed.replay(moves)
	if len(moves) == 0 || len(flawed.played) < len(moves) {
		return nil
	}
	last := flawed.played[len(moves)-1]
	get, isOperation := last.Actions[len(last.Actions)-1].(script.Do)
	if !isOperation || get.Op.Kind != kv.Get {
		return nil
	}

	r := newRunner(code, task, true)
	r.replay(moves)
	if slices.Contains(r.played, last) {
		return nil
	}
	get.Via = r.elect()
	if get.Via == raft.None {
		return nil
	}
	r.play(&lecture.Move{Name: last.Label + " at " + words.Name(get.Via), Actions: []script.Action{get}}, true)
	return r.finish(Run{EndsReplay: true})
}

// runner plays the turns of a Run. After an error, it does nothing, and its view is empty.
type runner struct {
	task    *lecture.Task
	session *cluster.Session
	err     error
	played  []*lecture.Move // the player's moves so far
	turns   []Turn
}

func newRunner(code cluster.Code, task *lecture.Task, realRaft bool) *runner {
	s, err := task.Start(code, cluster.Options{Trace: -1, Narrate: true}, realRaft)
	return &runner{task: task, session: s, err: err}
}

// view returns a view that later turns do not change.
func (r *runner) view() *cluster.View {
	v := new(cluster.View)
	if r.err == nil {
		r.session.Clone().View(v)
	}
	return v
}

func (r *runner) play(m *lecture.Move, added bool) {
	if r.err != nil {
		return
	}
	turn := Turn{Name: m.Name, Added: added}
	turn.Effect, r.err = r.task.Narrate(r.session, m)
	r.turns = append(r.turns, turn)
}

// replay plays the named moves, skipping any that aren't possible.
func (r *runner) replay(names []string) {
	for _, name := range names {
		if r.err != nil {
			return
		}
		m := lecture.Find(r.task.Offered(r.session, r.played), name)
		if m == nil {
			r.turns = append(r.turns, Turn{Name: name, Effect: r.task.Impossible(r.session, name)})
			continue
		}
		r.played = append(r.played, m)
		r.play(m, false)
	}
}

// write has a new client send a Put to leader. It returns the entry's index, or 0 if the Put doesn't succeed.
func (r *runner) write(leader raft.ID, value string) raft.Index {
	clients := len(r.view().Clients) + 1
	put := script.Do{Client: kv.ClientID(clients), Via: leader, Op: kv.Op{Kind: kv.Put, Key: "x", Value: value}}
	r.play(&lecture.Move{
		Name:    fmt.Sprintf("Save %s at %s", value, words.Name(leader)),
		Actions: []script.Action{script.Clients{N: clients}, put},
	}, true)

	v := r.view()
	c, s := v.Client(put.Client), v.Server(leader)
	if c == nil || c.Busy || c.GaveUp || !s.Leads() || s.Raft.Commit < s.Raft.Last() {
		return 0
	}
	return s.Raft.Last()
}

// elect returns a leader that can reach a majority, or None. If necessary, it times out the connected server with the
// most up-to-date log. That can take two timeouts, because the first may only teach it the latest term.
func (r *runner) elect() raft.ID {
	const maxTimeouts = 2
	for timeouts := 0; ; timeouts++ {
		v := r.view()
		if l := v.Leader(); l != nil && l.Quorum {
			return l.ID
		}
		connected := slices.DeleteFunc(v.Servers, func(s cluster.ServerView) bool { return !s.Quorum })
		if len(connected) == 0 || timeouts == maxTimeouts {
			return raft.None
		}
		id := slices.MaxFunc(connected, func(a, b cluster.ServerView) int { return cluster.CompareLogs(&a, &b) }).ID
		timeout := script.Timeout{Servers: script.Target{IDs: []raft.ID{id}}}
		r.play(&lecture.Move{Name: "Time out " + words.Name(id), Actions: []script.Action{timeout}}, true)
	}
}

// cutOff plays the standard "Cut off" move.
func (r *runner) cutOff(id raft.ID) {
	isolate := script.Isolate{Servers: script.Target{IDs: []raft.ID{id}}}
	r.play(&lecture.Move{Name: "Cut off " + words.Name(id), Actions: []script.Action{script.Heal{}, isolate}}, true)
}

// finish fills in run's turns and final view. It returns nil if there was an error.
func (r *runner) finish(run Run) *Run {
	if r.err != nil {
		return nil
	}
	run.Turns = r.turns
	r.session.View(&run.View)
	return &run
}
