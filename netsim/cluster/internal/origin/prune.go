package origin

import (
	"math/bits"
	"slices"

	"raftarium/raft"
)

// This file ends parts of a search that cannot find a new run.

// count computes st.shared.
func (st *state) count() {
	clear(st.shared[:])
	for _, logs := range st.logs {
		for k := range st.shared {
			st.shared[k], logs = st.shared[k]|logs, st.shared[k]&logs
		}
	}
}

// covered reports whether an earlier state of the era has all the choices of st. If not, st
// replaces the states that it covers. The state that was useful last is tried first.
func (s *search) covered(at int, st *state) bool {
	seen := s.seen[at]
	for i, old := range slices.Backward(seen) {
		if s.covers(old, st) {
			copy(seen[i:], seen[i+1:])
			seen[len(seen)-1] = old
			return true
		}
	}
	s.seen[at] = append(slices.DeleteFunc(seen, func(old *state) bool {
		old.replaced = s.covers(st, old)
		return old.replaced
	}), st)
	return false
}

// covers reports whether a has all the choices of b.
func (s *search) covers(a, b *state) bool {
	s.budget--
	lacking := b.written &^ a.written
	for k := range a.shared {
		lacking |= b.shared[k] &^ a.shared[k]
	}
	return lacking == 0 && (a.committed || !b.committed) &&
		s.match(func(server, slot int) bool { return b.logs[server]&^a.logs[slot] == 0 })
}

// isHopeless reports whether the picture cannot follow a state after the last visible era, even if
// each server could vote and lead with all of its possible logs at once. Each tip needs a server
// of its own to survive, and that server refuses its vote to a less up-to-date log.
func (s *search) isHopeless(at int, st *state) bool {
	if slices.ContainsFunc(s.eras[at:], func(e era) bool { return e.visible }) {
		return false
	}
	logs := slices.Clone(st.logs)
	var elected, offered set
	for grown := true; grown; {
		for rest := (st.shared[0] | offered) &^ elected; rest != 0; rest &= rest - 1 {
			base, votes := &s.nodes[rest.first()], 0
			for _, l := range logs {
				if l&base.voters != 0 {
					votes++
				}
			}
			if s.budget -= len(logs); min(votes, len(logs)-bits.OnesCount64(uint64(s.tips&^base.voters))) < raft.Quorum(len(logs)) {
				continue
			}
			elected, offered = elected|only(rest.first()), offered|base.path
			for i := range s.nodes {
				if n := &s.nodes[i]; n.hidden && n.stem == base.stem && (st.written.has(i) || n.term() >= s.eras[at].term) {
					offered |= only(i)
				}
			}
			s.budget -= len(s.nodes)
		}
		grown = false
		for i, before := range logs {
			logs[i] = s.receive(before, offered)
			grown = grown || logs[i] != before
		}
	}
	return !s.match(func(server, slot int) bool { return logs[slot].has(s.goal[server]) })
}
