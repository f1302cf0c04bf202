package scenarios

import (
	"flag"
	"fmt"
	"hash/maphash"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	shipped "raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
)

// This file has the search through the moves of a task in turns.

var unmerged = flag.Bool("unmerged", false, "search the moves of tasks without merging equal positions, which takes minutes")

// taskIn returns the task in turns at the last stop of a file.
func taskIn(t testing.TB, file shipped.Scenario) *lecture.Task {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(file.Text), file.File())
	if err != nil {
		t.Fatal(err)
	}
	stops, err := lecture.Stops(code, sc)
	if err != nil {
		t.Fatal(err)
	}
	last := stops[len(stops)-1]
	if last.Turns == nil || last.Failed != "" {
		t.Fatalf("%s does not end with a task in turns: %s", file.Name, last.Failed)
	}
	return last.Turns
}

// position is the state of a task after some moves.
type position struct {
	*cluster.Session
	task    *lecture.Task
	played  []*lecture.Move
	won     bool
	deadEnd string // the first one on the way here, or ""
}

// firstPosition returns the start of a task, on real Raft if real is set.
func firstPosition(t testing.TB, task *lecture.Task, real bool) position {
	t.Helper()
	s, err := task.Start(code, cluster.Options{Trace: -1}, real)
	if err != nil {
		t.Fatal(err)
	}
	return position{Session: s, task: task, won: task.Won(s) != nil, deadEnd: task.DeadEnd(s)}
}

func (p position) offered() []*lecture.Move {
	if p.won {
		return nil
	}
	return p.task.Offered(p.Session, p.played)
}

// after returns the position after one more move.
func (p position) after(t testing.TB, m *lecture.Move) position {
	p.Session = p.Clone()
	p.played = append(slices.Clip(p.played), m)
	if err := p.task.Play(p.Session, m); err != nil {
		t.Fatalf("%v: %v", p, err)
	}
	p.won = p.task.Won(p.Session) != nil
	if !p.won && p.deadEnd == "" {
		p.deadEnd = p.task.DeadEnd(p.Session)
	}
	return p
}

// follow plays moves by their names, up to the first one that is not offered.
func (p position) follow(t testing.TB, names []string) position {
	for _, name := range names {
		m := lecture.Find(p.offered(), name)
		if m == nil {
			break
		}
		p = p.after(t, m)
	}
	return p
}

func (p position) names() (names []string) {
	for _, m := range p.played {
		names = append(names, m.Name)
	}
	return names
}

func (p position) String() string { return strings.Join(p.names(), ", ") }

// appendKey encodes a position without the time, counters of messages, and timers that have an hour left.
func (p position) appendKey(b []byte, v *cluster.View) []byte {
	p.View(v)
	for i := range v.Servers {
		s := &v.Servers[i]
		r := &s.Raft
		b = fmt.Appendln(b, s.Up, s.Durable, s.Heartbeat.Left, r.Role, r.Term, r.Vote, r.Leader, r.Commit, r.Votes, r.Log, s.KV.Keys)
		if s.Election.Left.Minutes() < 1 {
			b = fmt.Appendln(b, s.Election.Left)
		}
		for _, peer := range r.Peers {
			b = fmt.Appendln(b, peer.Match, peer.Next)
		}
	}
	for i := range v.Clients {
		c := &v.Clients[i]
		b = fmt.Appendln(b, c.Busy, c.Try, c.GaveUp, c.Completed, c.Last.Value)
	}
	for _, m := range v.InFlight {
		b = fmt.Appendf(b, "%v %v %T %d\n", m.From, m.To, m.Payload, m.Due-v.Now)
	}
	for _, cut := range v.Network.Cuts {
		b = fmt.Appendln(b, cut.From, cut.To)
	}
	for _, m := range p.played { // linearizability depends on the order of the operations
		if _, isOperation := m.Actions[len(m.Actions)-1].(script.Do); isOperation {
			b = append(b, m.Label...)
		}
	}
	return fmt.Appendln(b, p.LosesReply(), p.deadEnd, p.Judge().CommittedTerm(1), p.Judge().CommittedTerm(2))
}

// search visits the positions after all sequences of up to depth moves. It does not continue from a position
// that it has already searched as deeply.
func (p position) search(t testing.TB, depth int, visit func(position)) {
	var (
		seed     = maphash.MakeSeed()
		searched = map[uint64]int{}
		view     cluster.View
		key      []byte
		walk     func(position, int)
	)
	walk = func(p position, left int) {
		visit(p)
		if left == 0 || p.won {
			return
		}
		if !*unmerged {
			key = p.appendKey(key[:0], &view)
			hash := maphash.Bytes(seed, key)
			if searched[hash] >= left {
				return
			}
			searched[hash] = left
		}
		for _, m := range p.offered() {
			walk(p.after(t, m), left-1)
		}
	}
	walk(p, depth)
}

// wander visits the ends of random attempts, which are much longer than those of a search. Each begins with
// a part of the solution, so that many win.
func (p position) wander(t testing.TB, attempts int, visit func(position)) {
	const mostMoves = 24
	for seed := range attempts {
		random := rand.New(rand.NewPCG(uint64(seed), 0))
		end := p.follow(t, p.task.Solution[:random.IntN(len(p.task.Solution))])
		for offered := end.offered(); len(offered) > 0 && len(end.played) < mostMoves; offered = end.offered() {
			end = end.after(t, offered[random.IntN(len(offered))])
		}
		visit(end)
	}
}
