package lecture

import (
	"bytes"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Moment is a puzzle's decisive moment: where the same moves, played with and without the rule, diverge. Its fields are
// read-only.
type Moment struct {
	Move   int         // index of the move during whose turn it occurs
	At     netsim.Time // inclusive: events at this time have already happened
	Server raft.ID     // the server whose decision differs

	Without, With Outcome
}

// Outcome is the state of one of the two runs at a [Moment].
type Outcome struct {
	Text  string // what the deciding server does
	View  cluster.View
	Notes []cluster.Note // since the start of the run
}

// runPair is a puzzle running without and with its rule.
type runPair struct{ without, with *cluster.Session }

// play plays move in both runs. If their notes differ, it returns a Moment with At and Server set. harmless means
// that both turns still ended in the same visible state.
func (runs runPair) play(move *Move, length time.Duration) (m *Moment, harmless bool, err error) {
	without, err := playTurn(runs.without, move, length)
	if err != nil {
		return nil, false, err
	}
	with, err := playTurn(runs.with, move, length)
	if err != nil {
		return nil, false, err
	}

	deciding, other := firstDifference(without.notes.events(), with.notes.events())
	if deciding == nil {
		return nil, false, nil
	}
	m = &Moment{At: deciding.At, Server: decidingServer(deciding, runs.without)}
	// A server persists a request before granting it, so a grant arrives slightly later than a refusal. Wait, so that
	// the screen shows both replies.
	if other != nil && other.At.Sub(m.At) < with.views.end.Network.MaxLatency {
		m.At = other.At
	}
	m.At = min(m.At, with.views.end.Now-1) // a replay resumes from the decisive moment, so some of the turn must remain
	return m, sameVisibleState(&without.views.end, &with.views.end), nil
}

// firstDifference returns the first pair of notes that differ, earlier one first. If one list is a prefix of the
// other, other is nil; if they match, both are.
func firstDifference(without, with []cluster.Note) (earlier, other *cluster.Note) {
	i := 0
	for i < min(len(without), len(with)) && sameStatement(&without[i], &with[i]) {
		i++
	}
	switch {
	case i == len(without) && i == len(with):
		return nil, nil
	case i == len(with):
		return &without[i], nil
	case i == len(without):
		return &with[i], nil
	}

	// On a tie, real Raft's note wins only if it's a refusal, which is the rule acting. Anything else is merely its
	// next event.
	a, b := &without[i], &with[i]
	if b.At < a.At || (b.At == a.At && isRefusal(b)) {
		return b, a
	}
	return a, b
}

func sameStatement(a, b *cluster.Note) bool {
	sameSubjects := a.Server == b.Server && a.Peer == b.Peer && a.Client == b.Client
	return sameSubjects && a.Says == b.Says && a.Because == b.Because
}

func isRefusal(n *cluster.Note) bool {
	switch n.Says {
	case cluster.SaysVoteRefused, cluster.SaysVoteIgnored, cluster.SaysAppendRefused, cluster.SaysDuplicate:
		return true
	}
	return false
}

// decidingServer returns the server whose decision n reports. For a client's note, that's the server it last sent a
// request to.
func decidingServer(n *cluster.Note, s *cluster.Session) raft.ID {
	switch {
	case n.Says == cluster.SaysVote || n.Says == cluster.SaysVoteRefused || n.Says == cluster.SaysAppendRefused:
		return n.Peer // n describes the arrival of Peer's reply
	case n.Server != raft.None:
		return n.Server
	}

	notes, _ := s.Notes(0)
	for _, request := range slices.Backward(notes) {
		if request.Says == cluster.SaysRequest && request.Client == n.Client && request.At <= n.At {
			return request.Server
		}
	}
	return raft.None
}

func sameVisibleState(a, b *cluster.View) bool {
	sameValue := func(a, b kv.KeyValue) bool { return a.Key == b.Key && bytes.Equal(a.Value, b.Value) }
	sameServer := func(a, b cluster.ServerView) bool {
		sameElection := a.Raft.Role == b.Raft.Role && a.Raft.Term == b.Raft.Term && a.Raft.Vote == b.Raft.Vote
		sameLog := a.Raft.Last() == b.Raft.Last() && a.Raft.Commit == b.Raft.Commit && a.Durable == b.Durable
		return sameElection && sameLog && slices.EqualFunc(a.KV.Keys, b.KV.Keys, sameValue)
	}
	sameClient := func(a, b cluster.ClientView) bool {
		return a.Completed == b.Completed && bytes.Equal(a.Last.Value, b.Last.Value)
	}
	return slices.EqualFunc(a.Servers, b.Servers, sameServer) && slices.EqualFunc(a.Clients, b.Clients, sameClient)
}

// capture plays move until the given time and stores the state in o. s must not advance afterwards.
func (o *Outcome) capture(s *cluster.Session, move *Move, until netsim.Time) error {
	err := playUntil(s, move, until)
	s.View(&o.View)
	o.Notes, _ = s.Notes(0)
	return err
}
