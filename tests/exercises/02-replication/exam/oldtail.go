package exam

import (
	"fmt"

	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/exercises/lab"
)

// lastCommitted returns the latest entry that any of the given servers has committed.
func lastCommitted(r *lab.T, servers []raft.ID) (e raft.Entry) {
	for _, id := range servers {
		st := &r.Server(id).Raft
		for _, entry := range st.Log {
			if entry.Index <= st.Commit && entry.Index > e.Index {
				e = entry
			}
		}
	}
	return e
}

// electedWithOlderLog reports whether, when the leader was elected, its log ended in a term older than e's.
func electedWithOlderLog(st *raft.Status, e raft.Entry) bool {
	n := len(st.Log)
	for n > 0 && st.Log[n-1].Term == st.Term {
		n--
	}
	return n == 0 || st.Log[n-1].Term < e.Term
}

// forbidOldTails fails the test as soon as a follower keeps old entries after newer ones. Its log would then end in an
// old term and cost it an election, for which the test would blame a correct vote.
func forbidOldTails(r *lab.T) {
	r.Tap.Node = func(id raft.ID, ev raft.Event, _ *raft.Effects) error {
		if d, ok := ev.(*raft.Deliver); !ok || d.Msg.Kind() != raft.KindAppendEntries {
			return nil
		}
		if tail := spy.FindOldTail(id, r.Tap.Status(id)); tail != nil {
			return tail
		}
		return nil
	}
}

// oldTail checks that an old leader's uncommitted entries win it no election, even though its log is the longest. It
// also runs newerWins.
func oldTail(r *lab.T) {
	const last = 6 // the majority's client
	forbidOldTails(r)
	r.Ask(last, waitLimit, "append", "x a.")
	old := r.Elected(waitLimit)
	others, term := r.Others(old), r.Server(old).Raft.Term
	r.Do("partition %v c1 c2 c3 c4 c5 | %s c6", old, lab.Names(others...))
	for c := range last - 1 {
		r.Do("append c%d y b.", c+1)
	}
	r.Prefix("in the partition that has the majority: ").Ask(last, waitLimit, "append", "x c.")
	committed := lastCommitted(r, others)
	// Disconnect the old leader's clients, so that the result depends only on the logs.
	r.Do("partition %v %s c6 | c1 c2 c3 c4 c5", old, lab.Names(others...))
	for k := range 8 {
		// The old leader and servers with shorter logs start elections in turn.
		id := old
		if k%2 == 1 {
			id = others[k/2%2]
		}
		if r.Server(id).Raft.Role != raft.Leader {
			r.Timeout(id)
		}
		r.Wait(lab.Millis(15))
		if s := r.Server(old); s.Raft.Role == raft.Leader && s.Raft.Term > term && electedWithOlderLog(&s.Raft, committed) {
			r.AtEntry(old, s.Raft.Last()).Fatalf("%v became the leader of term %d. Its log ends at index %d, but when it won, its last entry was from an older term than a committed entry. A voter must first compare the terms of the logs' last entries. The lengths of the logs matter only if those terms are equal", old, s.Raft.Term, s.Raft.Last())
		}
	}
	r.Elected(waitLimit)
	r.Everywhere(waitLimit, "x", "a.c.")
	r.Do("heal")
	r.Answered(waitLimit)
	r.Alike(lab.CatchUp)
	newerWins(r)
}

// newerWins forms a majority from two servers, one with a longer log and one with a newer last term. The latter must
// win.
func newerWins(r *lab.T) {
	const last = 6 // the majority's client
	old := r.Elected(waitLimit)
	r.Do("partition %s c%d", lab.Names(r.Others(old)...), last)
	for c := range last - 1 {
		r.Do("append c%d y d.", c+1)
	}
	r.Prefix("in the partition that has the majority: ").Ask(last, waitLimit, "append", "x e.")
	next := r.Another(waitLimit, old)
	newer := r.Others(old, next)[0]
	r.Everywhere(waitLimit, "x", "a.c.e.", newer)
	r.DoAll("latency 10ms", fmt.Sprintf("partition %v %v | c1 c2 c3 c4 c5 c6", old, newer))
	long, short := describeLogEnd(r, old), describeLogEnd(r, newer)
	term := r.Server(newer).Raft.Term
	winner := raft.None
	why := fmt.Sprintf("The log of %v ends at %s, and the log of %v ends at %s. A voter must first compare the terms of the logs' last entries. The lengths of the logs matter only if those terms are equal", newer, short, old, long)
	r.Hint("%s", why).
		Until(2*waitLimit, fmt.Sprintf("%v should become leader, because it forms a majority with %v now that %v is cut off", newer, old, next), func() bool {
			for _, id := range []raft.ID{old, newer} {
				if s := &r.Server(id).Raft; s.Role == raft.Leader && s.Term > term {
					winner = id
				}
			}
			return winner != raft.None
		})
	if winner == old {
		r.Fatalf("%v became the leader of term %d with %v's vote. %s", old, r.Server(old).Raft.Term, newer, why)
	}
	r.DoAll("latency 1ms..10ms", "heal")
	r.Answered(waitLimit)
	r.Alike(lab.CatchUp)
}

func describeLogEnd(r *lab.T, id raft.ID) string {
	st := &r.Server(id).Raft
	if e := st.Entry(st.Last()); e != nil {
		return fmt.Sprintf("index %d in term %d", e.Index, e.Term)
	}
	return "index 0"
}
