// Package pointing decides which server and log entry to highlight for a lesson's note.
//
// A note is text that a lesson shows when it pauses at a stop. Its subject is at most one server and one log index.
// Authors need no markup: "S2" names a server, and "entry 3" or "index 3" names an index. Names are checked against the
// view, so anything that doesn't exist isn't highlighted. Start at [AtNote].
//
// The functions ending in Subject return the zero value if they find nothing, so they can be chained with cmp.Or. A
// subject's Term is only set if the logs disagree at its index.
package pointing

import (
	"bytes"
	"cmp"
	"regexp"
	"slices"
	"strconv"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene"
)

var (
	serverPattern = regexp.MustCompile(`\bS[1-9][0-9]?\b`)
	// A decimal point or thousands separator, as in "entry 1,000", is part of the number.
	entryPattern = regexp.MustCompile(`(?i)\b(?:entry|index)[ \x{a0}]([0-9]+(?:[.,][0-9]+)*)\b`)
)

// Mention is an occurrence of a server's name in text.
type Mention struct {
	From, To int // the name is text[From:To]
	Server   raft.ID
}

// Mentions returns the first mention of each server, in order of appearance.
func Mentions(text string) []Mention {
	var list []Mention
	for _, at := range serverPattern.FindAllStringIndex(text, -1) {
		number, _ := strconv.Atoi(text[at[0]+1 : at[1]]) // the pattern allows at most two digits
		id := raft.ID(number)
		repeated := slices.ContainsFunc(list, func(m Mention) bool { return m.Server == id })
		if number <= script.MaxServers && !repeated {
			list = append(list, Mention{From: at[0], To: at[1], Server: id})
		}
	}
	return list
}

// AtNote returns a note's subject. stops lists the run's stops so far, ending with the note itself.
//
// The server is the first one named in text that is up. The entry is, in order of preference, one named in text, one
// overwritten since the previous stop, or one that makes followers reject an AppendEntries.
func AtNote(text string, v *cluster.View, stops []cluster.Stop) scene.Subject {
	previousStop := eventOf(stops, len(stops)-2)
	subject := cmp.Or(namedSubject(text, v), overwrittenSubject(v, previousStop), refusedSubject(text, v))
	for _, m := range Mentions(text) {
		if s := v.Server(m.Server); s != nil && s.Up {
			subject.Server = s.ID
			break
		}
	}
	return subject
}

// AfterQuestion returns the subject to highlight while the run plays out the answer to a question, which is the last of
// stops. The question describes an earlier state, so rejections and overwrites take priority over its text.
func AfterQuestion(text string, v *cluster.View, stops []cluster.Stop) scene.Subject {
	return cmp.Or(refusedSubject(text, v), overwrittenSubject(v, eventOf(stops, len(stops)-1)), namedSubject(text, v))
}

// BetweenStops returns the subject to highlight when no note is showing.
func BetweenStops(v *cluster.View) scene.Subject { return refusedSubject("", v) }

// namedSubject returns the subject for the first entry named in text. If the logs disagree there, it uses a named
// server's entry. Servers that are up take priority, because a crashed server is rarely the one acting.
func namedSubject(text string, v *cluster.View) scene.Subject {
	var running, crashed []raft.ID
	for _, m := range Mentions(text) {
		if s := v.Server(m.Server); s != nil && s.Up {
			running = append(running, m.Server)
		} else {
			crashed = append(crashed, m.Server)
		}
	}
	subject := subjectAt(v, namedIndex(text, v))
	subject.Term = DisputedTerm(v, subject.Index, slices.Concat(running, crashed)...)
	return subject
}

// overwrittenSubject returns the subject for the lowest index that was overwritten after event.
func overwrittenSubject(v *cluster.View, event netsim.EventID) scene.Subject {
	subject := subjectAt(v, overwrittenSince(v, event))
	if !logsDiffer(v, subject.Index) {
		return subject
	}
	for i := range v.Servers {
		s := &v.Servers[i]
		// Highlight the old entry rather than its replacement.
		at := slices.IndexFunc(s.Overwritten, func(e raft.Entry) bool { return e.Index == subject.Index })
		if at >= 0 && s.LastOverwrite.Event > event {
			subject.Term = s.Overwritten[at].Term
			break
		}
	}
	return subject
}

// refusedSubject returns the subject for the leader's entry at which followers fail the consistency check.
func refusedSubject(text string, v *cluster.View) scene.Subject {
	index := refusedIndex(text, v)
	return scene.Subject{Index: index, Term: DisputedTerm(v, index)}
}

// DisputedTerm picks among conflicting entries at index and returns the chosen entry's term. It uses the first of
// servers that has an entry there, falling back to the leader. It returns 0 if the logs agree.
func DisputedTerm(v *cluster.View, index raft.Index, servers ...raft.ID) raft.Term {
	if !logsDiffer(v, index) {
		return 0
	}
	for _, id := range servers {
		if e := facts.EntryAt(v, id, index); e != nil {
			return e.Term
		}
	}
	if l := v.Leader(); l != nil && l.Raft.Entry(index) != nil {
		return l.Raft.Entry(index).Term
	}
	return 0
}

// logsDiffer reports whether any two servers have different terms at index.
func logsDiffer(v *cluster.View, index raft.Index) bool {
	var term raft.Term
	for i := range v.Servers {
		e := v.Servers[i].Raft.Entry(index)
		if e == nil {
			continue
		}
		if term != 0 && e.Term != term {
			return true
		}
		term = e.Term
	}
	return false
}

// refusedIndex returns the prevLogIndex that a server named in text is rejecting. Failing that, it returns the index
// that all rejections share, or 0.
func refusedIndex(text string, v *cluster.View) (shared raft.Index) {
	for _, m := range Mentions(text) {
		if s := v.Server(m.Server); s != nil && s.Refusal.PrevIndex > 0 {
			return s.Refusal.PrevIndex
		}
	}

	for i := range v.Servers {
		index := v.Servers[i].Refusal.PrevIndex
		if index == 0 {
			continue
		}
		if shared != 0 && index != shared {
			return 0
		}
		shared = index
	}
	return shared
}

// eventOf returns the event of stops[stop], or 0 if stop is negative.
func eventOf(stops []cluster.Stop, stop int) netsim.EventID {
	if stop < 0 {
		return 0
	}
	return stops[stop].Event
}

// Indexes returns the log indexes named in text, in order. It skips numbers with separators, so that "entry 1,000"
// isn't read as entry 1.
func Indexes(text string) (list []raft.Index) {
	for _, match := range entryPattern.FindAllStringSubmatch(text, -1) {
		if number, err := strconv.ParseUint(match[1], 10, 64); err == nil {
			list = append(list, raft.Index(number))
		}
	}
	return list
}

// namedIndex returns the first index named in text that exists in some log, or 0.
func namedIndex(text string, v *cluster.View) raft.Index {
	for _, index := range Indexes(text) {
		for i := range v.Servers {
			if v.Servers[i].Raft.Entry(index) != nil {
				return index
			}
		}
	}
	return 0
}

// overwrittenSince looks at each server's latest overwrite, and returns the lowest index overwritten after event, or 0.
func overwrittenSince(v *cluster.View, event netsim.EventID) (lowest raft.Index) {
	for i := range v.Servers {
		s := &v.Servers[i]
		last := s.LastOverwrite
		isInLog := last.From >= s.Raft.FirstIndex() // not yet compacted into a snapshot
		if last.Event > event && isInLog && (lowest == 0 || last.From < lowest) {
			lowest = last.From
		}
	}
	return lowest
}

// subjectAt returns the subject that highlights index, which may be 0. If all servers are voters, the logs agree on the
// entry there, and some lack it, the subject also counts the copies on disks, for a badge such as "3 of 5".
func subjectAt(v *cluster.View, index raft.Index) scene.Subject {
	plain := scene.Subject{Index: index}
	if index == 0 || !allVote(v) {
		return plain
	}

	var entry *raft.Entry
	copies, lacking := 0, 0
	for i := range v.Servers {
		s := &v.Servers[i]
		e := s.Raft.Entry(index)
		switch {
		case index < s.Raft.FirstIndex(): // a snapshot does not show which entry it covers
			return plain
		case e == nil:
			lacking++
			continue
		case entry != nil && (e.Term != entry.Term || !bytes.Equal(e.Data, entry.Data)):
			return plain
		}
		entry = e
		if index <= s.Durable { // the entry is on disk
			copies++
		}
	}
	if copies == 0 || lacking == 0 {
		return plain
	}
	return scene.Subject{Index: index, Copies: copies, Voters: len(v.Servers)}
}

// allVote reports whether every server's configuration has exactly the view's servers as its voters. Otherwise,
// counting rows says nothing about majorities.
func allVote(v *cluster.View) bool {
	for i := range v.Servers {
		s := &v.Servers[i]
		own := &s.Raft.Config
		differs := len(own.Voters) > 0 && !slices.Equal(own.Voters, v.Config.Voters)
		if s.Standing != cluster.Voter || differs || len(own.Outgoing) > 0 {
			return false
		}
	}
	return len(v.Servers) == len(v.Config.Voters)
}
