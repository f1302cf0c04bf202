package judge

import (
	"fmt"

	"raftarium/netsim/cluster/recording/tape"
)

// The probe reads the student's whole slice, but some Rafts keep the end of the log in a field of their own, and never
// shorten the slice. The elements after that end are unused. If the checks took them for entries, they would accuse a
// correct Raft in two cases:
//
//   - A follower overwrites entry 3, and its old elements 4 and 5 remain. That looks like a breach of log matching.
//   - A leader stores a new command in an unused element. That looks like a breach of leader append-only.
//
// A follower that forgets to delete entries 4 and 5 has the same slice, so only its requests can tell the two apart.
// If a later request counts those elements as entries, the slice is the log, and the checks see the bug.

// doubtLogEnd describes the first sign that a log ends before its slice does. It returns "" if there is no such sign,
// or if a request shows that leftover elements are part of the log.
func doubtLogEnd(events []tape.Event) (doubt string) {
	var servers [tape.MaxServers]logEnd
	previousTerms := map[indexTerm]int{}
	for i := range events {
		switch e := &events[i]; {
		case e.Kind == tape.Change:
			if sign := servers[e.Server].onChange(e, previousTerms); doubt == "" {
				doubt = sign
			}
		case e.Kind == tape.Send && IsRequest(e.Message):
			if servers[e.Server].usesLeftovers(e.Message) {
				return ""
			}
			servers[e.Server].onRequest(e.Message)
		}
	}
	return doubt
}

// logEnd tracks the evidence on where one server's log ends, across restarts.
type logEnd struct {
	slice tape.Log
	// leftover is the index of the first element that remained when the entry before it was overwritten, or 0.
	// leftoverSince is the server's term at that time.
	leftover      int
	leftoverSince int
	// campaign is the server's RequestVote with the highest term, or nil.
	campaign *tape.Message
}

func (l *logEnd) onRequest(m *tape.Message) {
	if m.RPC == tape.RequestVote && (l.campaign == nil || m.Term > l.campaign.Term) {
		l.campaign = m
	}
}

// onChange advances to the server's next state, and describes any new sign of unused elements. previousTerms maps each
// entry to the term that preceded it when it first appeared on any server, and onChange adds to it.
func (l *logEnd) onChange(e *tape.Event, previousTerms map[indexTerm]int) (sign string) {
	s := e.State
	before := l.slice
	l.slice.Follow(s)
	if !l.isUnchanged(&before, l.leftover) || !l.isUnchanged(&before, l.leftover-1) {
		l.leftover = 0
	}
	if !hasLog(s) {
		return ""
	}

	firstChanged := s.Base + s.Keep + 1
	for index := firstChanged; index <= l.slice.Last(); index++ {
		entry, _ := l.slice.At(index)
		previous, _ := l.slice.At(index - 1)
		key := indexTerm{index, entry.Term}
		if previousTerms[key] == 0 {
			previousTerms[key] = previous.Term
		}

		followsOverwrite := l.isUnchanged(&before, index) && !l.isUnchanged(&before, index-1)
		if followsOverwrite && termsDiffer(previous.Term, previousTerms[key]) && l.leftover == 0 {
			l.leftover = index
			l.leftoverSince = s.Term
			sign = fmt.Sprintf("%s overwrote entry %d but kept the later elements of its slice, so `lab` can't tell where your log ends. "+
				"Keeping those elements is safe only if your code never treats them as entries (§5.3)", NameOf(e), index-1)
		}
	}

	if old, replaced := before.At(firstChanged); replaced && l.wasUnusedInCampaign(s, firstChanged, old) {
		return fmt.Sprintf("%s sent lastLogIndex %d although its slice was longer, so `lab` can't tell where your log ends", NameOf(e), l.campaign.Index)
	}
	return sign
}

// isUnchanged reports whether the slice had an element at index before, and still has the same one.
func (l *logEnd) isUnchanged(before *tape.Log, index int) bool {
	old, had := before.At(index)
	entry, has := l.slice.At(index)
	return had && has && entry == old
}

// wasUnusedInCampaign reports whether s is the state of a leader whose own RequestVote said that its log ended before
// old, the element at index.
func (l *logEnd) wasUnusedInCampaign(s *tape.State, index int, old tape.Entry) bool {
	m := l.campaign
	if m == nil || !hasIndex(m) || s.Role != tape.Leader || s.Term != m.Term {
		return false
	}
	return index > m.Index && old.Term < s.Term
}

// usesLeftovers reports whether request m counts a leftover element as an entry. A request from the term of the
// overwrite proves nothing, because it may have been built earlier.
func (l *logEnd) usesLeftovers(m *tape.Message) bool {
	if l.leftover == 0 || !m.Fresh || m.Term <= l.leftoverSince || lastIndex(m) < l.leftover {
		return false
	}
	entry, inSlice := l.slice.At(lastIndex(m))
	if m.Count() > 0 {
		return inSlice && entry.Term == lastEntry(m).Term
	}
	return inSlice && entry.Term == m.IndexTerm
}
