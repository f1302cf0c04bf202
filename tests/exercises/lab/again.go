package lab

import (
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/internal/driver"
)

// soon is the time without progress after which a wait ends. It allows several elections.
const soon = 2 * time.Second

// CatchUp is the time limit for the repair of long logs, and for a wait that progress extends. Figure 2
// allows a leader to go back, or to send, only one entry with each heartbeat.
const CatchUp = time.Minute

// OlderTerm makes servers leader that have an uncommitted entry of an earlier term. In the first
// case only the leader has the entry, in the second its followers have it too. The leader must not
// commit the entry by counting replicas (§5.4.2). It must commit it soon without a new request,
// however. The client is idle before and after.
func (r *Run) OlderTerm(client kv.ClientID) error {
	return Steps(func(r *T) {
		r.olderTerm(client, false)
		r.olderTerm(client, true)
	})(r)
}

func (r *T) olderTerm(client kv.ClientID, spread bool) {
	r.Ask(client, soon, "append", fmt.Sprintf("z%t a.", spread))
	old := r.Elected(soon)
	before := r.Server(old).Raft
	term, last, commit := before.Term, before.Last(), before.Commit
	others := r.Others(old)
	few := others[:raft.Quorum(len(others)+1)-1] // the smallest majority, together with the old leader
	// A round trip takes ten times as long as the interval between two checks.
	const trip = 20 * time.Millisecond
	lines := []string{fmt.Sprintf("latency %v", trip/2), fmt.Sprintf("partition %v %v", old, client)}
	if spread {
		lines[1] += " " + Names(few...)
		for _, id := range few {
			lines = append(lines, fmt.Sprintf("cut %v -> %v", id, old)) // the old leader does not learn that they have the entry
		}
	}
	r.DoAll(append(lines, fmt.Sprintf("append %v z%t b.", client, spread))...)
	r.Until(soon, fmt.Sprintf("%v, the leader until now, should accept its client's request", old), func() bool {
		return r.Server(old).Raft.Last() > last
	})
	r.Wait(trip)
	// A server starts an election that it cannot win. The old leader learns about the new term.
	alone := "partition"
	for _, id := range others {
		alone += fmt.Sprintf(" %v |", id)
	}
	r.Do("%s %v | %v", alone, old, client)
	r.Timeout(few...)
	r.Wait(trip)
	r.Do("partition %v %s | %v", old, Names(few...), client)
	r.Explain(r.explainUncommitted).Until(2*soon, "a new leader should commit what is in its log, though no client asks for anything", func() bool {
		l := r.Leader()
		s := r.Server(l)
		if l == raft.None || s.Raft.Term <= term || s.Raft.Commit <= commit {
			return false
		}
		if e := s.Raft.Entry(s.Raft.Commit); e != nil && e.Term < s.Raft.Term {
			r.AtEntry(l, e.Index).Fatalf("%v leads term %d and has committed index %d, which is of term %d: by counting, a leader commits only entries of its own term, and with them all before (§5.4.2)", l, s.Raft.Term, e.Index, e.Term)
		}
		return s.Raft.Commit == s.Raft.Last()
	})
	r.DoAll("latency 1ms..10ms", "heal")
	r.Answered(soon, client)
}

// explainUncommitted adds the state of the log and a likely cause to the error of a missing commit.
func (r *Run) explainUncommitted(err error) error {
	return Hint(r.Stands(err), "%s", r.NoEntryOfItsOwn())
}

// NoEntryOfItsOwn returns an explanation if the leader has no entry of its own term. Otherwise, or
// without a leader, it returns "".
func (r *Run) NoEntryOfItsOwn() string {
	return driver.NoEntryOfItsTerm(r.See())
}

// LeadAgain makes one of five servers leader a second time. Another server had its entries and has
// replaced them in the meantime. The leader must therefore not use its former match index for that
// server. With late set, the replies of that server arrive only in the second term. All clients are
// idle before and after.
func (r *Run) LeadAgain(late bool) error { return Steps(func(r *T) { r.leadAgain(late) })(r) }

func (r *T) leadAgain(late bool) {
	key := fmt.Sprintf("again%t", late)
	r.Ask(1, soon, "append", key+" a.")
	old := r.Elected(soon)
	held, most := r.Others(old)[0], r.Others(old)[1:]
	term, clients := r.Server(old).Raft.Term, r.Config().Clients
	r.strand(old, held, most, late)
	answered := r.Now()
	// Messages in flight are lost if their link is cut. This link carries the replies.
	apart := []string{fmt.Sprintf("cut %v -> %v", old, held)}
	if !late {
		apart = append(apart, fmt.Sprintf("cut %v -> %v", held, old))
	}
	// The other servers continue without the two, then with the follower, and then with the old
	// leader.
	r.DoAll(apart...)
	r.Prefix("in the majority, ").Ask(1, soon, "append", key+" c.")
	with := slices.Clone(most)
	for _, id := range []raft.ID{held, old} {
		r.DoAll(links("mend", id, most)...)
		with = append(with, id)
		slices.Sort(with)
		r.level(with)
		if r.Leader() == held { // the old leader would learn about it late
			r.lead(most[0])
			r.level(with)
		}
		r.Everywhere(soon, key, "a.c.", id)
	}
	r.DoAll(links("cut", held, most)...)
	r.lead(old)
	// The old leader reaches one server, so that its new entries stay on these two.
	alone := append(links("cut", old, most[1:]), links("cut", most[0], most[1:])...)
	for _, id := range r.Others(old) {
		alone = append(alone, fmt.Sprintf("cut c1 %v", id))
	}
	alone = append(alone, fmt.Sprintf("mend c1 %v", old))
	r.DoAll(append(alone, "append c1 "+key+" d.")...)
	before := r.Server(old).Raft
	last, commit := before.Last(), before.Commit
	r.Until(soon, fmt.Sprintf("%v, the leader until now, should accept its client's request", old), func() bool {
		return r.Server(old).Raft.Last() > last
	})
	length := Millis(200)
	if late {
		length = max(length, answered.Add(long+Millis(20)).Sub(r.Now()))
	}
	r.Always(length, func() error {
		if now := &r.Server(old).Raft; now.Commit > commit {
			err := fmt.Errorf("%v leads term %d and has committed index %d, which of 5 servers only it and %v can have. %v had that index in term %d, with an entry that it has since lost: a leader resets matchIndex in each term, and answers of older terms tell nothing", old, now.Term, now.Commit, most[0], held, term)
			return AtEntry(old, now.Commit, err)
		}
		return nil
	})
	r.DoAll(fmt.Sprintf("latency %v %v 1ms..10ms", old, held), "heal", fmt.Sprintf("clients %d", clients))
	if late { // delayed messages must not disturb later tests
		r.Wait(long)
	}
	r.Answered(soon)
}

// long is the delay of messages that must arrive in a later term.
const long = 5 * time.Second

// strand makes a leader of five write entries that only one other server receives.
func (r *T) strand(old, held raft.ID, most []raft.ID, late bool) {
	const clients = 10
	lines := []string{fmt.Sprintf("clients %d", clients), fmt.Sprintf("partition %v", old)}
	for c := 2; c <= clients; c++ {
		lines[1] += fmt.Sprintf(" c%d", c)
		lines = append(lines, fmt.Sprintf("append c%d other b.", c))
	}
	lines[1] += fmt.Sprintf(" | %v | c1 %s", held, Names(most...))
	lines = append(lines, fmt.Sprintf("mend %v -> %v", old, held))
	if !late {
		lines = append(lines, fmt.Sprintf("mend %v -> %v", held, old))
	}
	last := r.Server(old).Raft.Last()
	r.DoAll(lines...)
	r.Until(soon, fmt.Sprintf("%v, the leader until now, should accept its clients' requests", old), func() bool {
		return r.Server(old).Raft.Last() >= last+clients-1
	})
	if late {
		// Heartbeats with all entries are in flight, and their replies are delayed.
		beat := r.Config().Timing.Heartbeat + Millis(10)
		r.Do("latency %v %v %v", old, held, beat)
		r.Wait(beat)
		r.DoAll(fmt.Sprintf("mend %v -> %v", held, old), fmt.Sprintf("latency %v %v %v", old, held, long))
	}
	r.Wait(Millis(70))
	r.Do("clients 1")
}

// level waits until servers have the whole log of a leader and all of it is committed.
func (r *T) level(ids []raft.ID) {
	r.Explain(r.explainUncommitted).Until(CatchUp, fmt.Sprintf("%s should come to hold, and commit, all of the log of a leader", Names(ids...)), func() bool {
		l := r.followed()
		if l == raft.None {
			return false
		}
		last := r.Server(l).Raft.Last()
		return !slices.ContainsFunc(ids, func(id raft.ID) bool {
			s := &r.Server(id).Raft
			return s.Commit != last || s.Last() != last
		})
	})
}

// lead makes a server leader that has all committed entries, and waits until its whole log is
// committed.
func (r *T) lead(id raft.ID) {
	for k := 0; k < 8 && r.followed() != id; k++ {
		if r.Leader() != id {
			r.Timeout(id)
		}
		r.Wait(Millis(60))
	}
	if r.Leader() != id {
		r.Campaign(id)
	}
	r.Explain(r.explainUncommitted).Until(soon, fmt.Sprintf("%v, a candidate with all committed entries, should win and commit its whole log", id), func() bool {
		s := &r.Server(id).Raft
		return r.followed() == id && s.Commit == s.Last()
	})
}

// links returns the action lines that cut or restore the links between a server and others.
func links(verb string, id raft.ID, others []raft.ID) (lines []string) {
	for _, o := range others {
		lines = append(lines, fmt.Sprintf("%s %v %v", verb, id, o))
	}
	return lines
}
