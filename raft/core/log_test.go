package core

import (
	"testing"

	"pgregory.net/rapid"

	"raftarium/raft"
)

// naiveLog is the simplest implementation of a log: the terms of all entries ever
// appended, and the number of compacted ones.
type naiveLog struct {
	terms []raft.Term // of the entry at index k+1
	base  int
}

func (l *naiveLog) term(i raft.Index) raft.Term {
	if i < raft.Index(l.base) || i == 0 || i > raft.Index(len(l.terms)) {
		return 0
	}
	return l.terms[i-1]
}

// TestTheLogEqualsANaiveOne makes the same random changes to both logs and to clones.
func TestTheLogEqualsANaiveOne(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		log, naive := newLog(0, 0, nil), naiveLog{}
		leader := newLog(0, 0, nil) // its memory contains the received entries
		type kept struct {
			entries []raft.Entry
			terms   []raft.Term
		}
		var handedOut []kept // must not change
		term := raft.Term(1)
		t.Repeat(map[string]func(*rapid.T){
			"propose": func(t *rapid.T) {
				term += raft.Term(rapid.IntRange(0, 2).Draw(t, "later term"))
				for range rapid.IntRange(1, 40).Draw(t, "entries") {
					e := log.appendEmpty()
					e.Term, e.Index = term, log.last()
					naive.terms = append(naive.terms, term)
				}
			},
			"append": func(t *rapid.T) {
				term += raft.Term(rapid.IntRange(0, 2).Draw(t, "later term"))
				first := log.last() + 1
				if leader.last() < first || !leader.hasEntry(first-1, log.term(first-1)) || rapid.IntRange(0, 9).Draw(t, "leader") == 0 {
					leader = newLog(first-1, log.term(first-1), nil)
				}
				for range rapid.IntRange(1, 40).Draw(t, "entries") {
					e := leader.appendEmpty()
					e.Term, e.Index = term, leader.last()
				}
				for first <= leader.last() {
					end := min(first+raft.Index(rapid.IntRange(0, 9).Draw(t, "more in a message")), leader.last())
					for _, e := range leader.between(first, end) {
						naive.terms = append(naive.terms, e.Term)
					}
					log.append(leader.toSend(first, end)...)
					first = end + 1
				}
			},
			"truncate": func(t *rapid.T) {
				from := rapid.IntRange(naive.base+1, len(naive.terms)+1).Draw(t, "from")
				log.truncate(raft.Index(from))
				naive.terms = naive.terms[:from-1]
			},
			"compact": func(t *rapid.T) {
				i := rapid.IntRange(naive.base, len(naive.terms)).Draw(t, "up to")
				log.compact(raft.Index(i), raft.Index(i))
				naive.base = i
			},
			"clone": func(t *rapid.T) {
				old := log
				log = log.clone()
				old.appendEmpty().Term = 1 << 40 // diverges
				old.append(raft.Entry{Term: 1 << 40, Index: old.last() + 1})
				old.truncate(rapid.SampledFrom([]raft.Index{old.base + 1, old.last()}).Draw(t, "cut"))
				old.appendEmpty().Term = 1 << 40
			},
			"hand out": func(t *rapid.T) {
				list := log.between(log.base+1, log.last())
				if rapid.Bool().Draw(t, "all of it") {
					list = log.whole()
				}
				var terms []raft.Term
				for _, e := range list {
					terms = append(terms, e.Term)
				}
				handedOut = append(handedOut, kept{list, terms})
			},
			"": func(t *rapid.T) {
				if log.last() != raft.Index(len(naive.terms)) {
					t.Fatalf("last() = %d, want %d", log.last(), len(naive.terms))
				}
				if log.base != raft.Index(naive.base) {
					t.Fatalf("the last compacted index (base) is %d, want %d", log.base, naive.base)
				}
				at := log.base
				for part := range log.after(log.base) {
					for _, e := range part {
						if at++; e.Term != naive.term(at) {
							t.Fatalf("after(%d) yields term %d at index %d, want %d", log.base, e.Term, at, naive.term(at))
						}
					}
				}
				whole := log.whole()
				if at != log.last() {
					t.Fatalf("after(%v) ends at index %v, want %v", log.base, at, log.last())
				}
				if len(whole) != log.len() {
					t.Fatalf("whole() has %v entries, want %v", len(whole), log.len())
				}
				for k, e := range whole {
					if i := log.base + 1 + raft.Index(k); e.Index != i || e.Term != naive.term(i) {
						t.Fatalf("whole()[%d] has index %d and term %d, want %d and %d", k, e.Index, e.Term, i, naive.term(i))
					}
				}
				for i := range raft.Index(len(naive.terms) + 3) {
					if log.term(i) != naive.term(i) {
						t.Fatalf("term(%d) = %d, want %d", i, log.term(i), naive.term(i))
					}
				}
				searched := rapid.SampledFrom(append([]raft.Term{term + 1}, naive.terms...)).Draw(t, "term")
				var last raft.Index
				first := raft.Index(len(naive.terms) + 1)
				for i := raft.Index(len(naive.terms)); i > raft.Index(naive.base); i-- {
					if naive.term(i) == searched && last == 0 {
						last = i
					}
					if naive.term(i) >= searched {
						first = i
					}
				}
				// The log may also know the term at its base.
				if got := log.lastOfTerm(searched); got != last && (last != 0 || got != log.base) {
					t.Fatalf("lastOfTerm(%v) = %v, want %v in the log %+v", searched, got, last, naive)
				}
				if got := log.firstOfTerm(searched); got != first {
					t.Fatalf("firstOfTerm(%v) = %v, want %v in the log %+v", searched, got, first, naive)
				}
				for _, k := range handedOut {
					for i := range k.entries {
						if got := k.entries[i].Term; got != k.terms[i] {
							t.Fatalf("entry %d changed to term %d after between or whole returned it, want it to keep term %d", k.entries[i].Index, got, k.terms[i])
						}
					}
				}
			},
		})
	})
}

func TestReachedByQuorumEqualsANaiveCount(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		numbers := rapid.SliceOfN(rapid.Uint64Range(0, 9), 1, maxPeers).Draw(t, "numbers")
		all := uint32(1)<<len(numbers) - 1
		n := &Node{
			voters:   rapid.Uint32Range(0, all).Draw(t, "voters"),
			outgoing: rapid.Uint32Range(0, all).Draw(t, "outgoing"),
		}
		if rapid.Bool().Draw(t, "without both majorities") {
			n.rulesOff = table.Without([]string{"both-majorities"})
		}
		majority := rapid.Bool().Draw(t, "majority")
		needed := func(voters int) int {
			if majority {
				return raft.Quorum(voters)
			}
			return max(1, voters/2)
		}
		floor := rapid.Uint64Range(0, 9).Draw(t, "floor")
		want := floor
		for candidate := floor + 1; candidate < 10; candidate++ {
			enough := func(voters uint32) bool {
				have, of := 0, 0
				for i, v := range numbers {
					if voters>>i&1 != 0 {
						of++
						if v >= candidate {
							have++
						}
					}
				}
				return have >= needed(of)
			}
			if enough(n.voters) && (n.outgoing == 0 || enough(n.outgoing) || !n.on(bothMajorities)) {
				want = candidate
			}
		}
		if got := reachedByQuorum(n, numbers, floor, majority); got != want {
			t.Fatalf("reachedByQuorum(%v, floor %v, majority=%v) = %v, want %v; voters %#b, outgoing %#b (bit i selects number i), both-majorities=%v",
				numbers, floor, majority, got, want, n.voters, n.outgoing, n.on(bothMajorities))
		}
	})
}
