// Package pointing finds the things at which the words of a note point.
//
// A note is a text of a lesson, and a stop is the instant at which the lesson shows it. The picture highlights the
// note's subject: one server, and one index of the logs. An author writes no syntax for this: "S2" names a server, and
// "entry 3" or "index 3" an index. Each subject comes from the view, so a name that the run lacks highlights nothing.
//
// The functions ending in Subject return the zero value if they find nothing, so cmp.Or lists them by priority. A
// subject has a Term only if the logs have different entries at its index.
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
	serverName = regexp.MustCompile(`\bS[1-9][0-9]?\b`)
	// A fraction or a thousands separator, as in "entry 1,000", belongs to the number.
	entryName = regexp.MustCompile(`(?i)\b(?:entry|index)[ \x{a0}]([0-9]+(?:[.,][0-9]+)*)\b`)
)

// Mention is the name of a server in a text.
type Mention struct {
	From, To int // the name is text[From:To]
	Server   raft.ID
}

// Mentions returns the first mention of each server, in the order of the text.
func Mentions(text string) []Mention {
	var list []Mention
	for _, at := range serverName.FindAllStringIndex(text, -1) {
		number, _ := strconv.Atoi(text[at[0]+1 : at[1]]) // the pattern has only two digits
		id := raft.ID(number)
		repeated := slices.ContainsFunc(list, func(m Mention) bool { return m.Server == id })
		if number <= script.MaxServers && !repeated {
			list = append(list, Mention{From: at[0], To: at[1], Server: id})
		}
	}
	return list
}

// AtNote returns the subject of a note. stops has the stops of the run so far, of which the note is the last.
//
// The subject's server is the first one that the text names and that is up. Its entry is the first of these that exists:
// one that the text names, one that was overwritten since the previous stop, or one because of which followers refuse
// an AppendEntries.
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

// AfterQuestion returns the subject while the run shows the result of a question, which is the last of
// the stops. The question describes an earlier instant, so a refusal or an overwrite matters more than
// its words.
func AfterQuestion(text string, v *cluster.View, stops []cluster.Stop) scene.Subject {
	return cmp.Or(refusedSubject(text, v), overwrittenSubject(v, eventOf(stops, len(stops)-1)), namedSubject(text, v))
}

// BetweenStops returns the subject while no note shows.
func BetweenStops(v *cluster.View) scene.Subject { return refusedSubject("", v) }

// namedSubject returns the subject for the first entry that a text names. If the logs differ there, that is the entry
// of a server that the text names. A running server comes first, because a crashed one is rarely the actor.
func namedSubject(text string, v *cluster.View) scene.Subject {
	var running, crashed []raft.ID
	for _, m := range Mentions(text) {
		if s := v.Server(m.Server); s != nil && s.Up {
			running = append(running, m.Server)
		} else {
			crashed = append(crashed, m.Server)
		}
	}
	subject := subjectAt(v, namedEntry(text, v))
	subject.Term = DisputedTerm(v, subject.Index, slices.Concat(running, crashed)...)
	return subject
}

// overwrittenSubject returns the subject for the first entry that a server has overwritten after an event.
func overwrittenSubject(v *cluster.View, event netsim.EventID) scene.Subject {
	subject := subjectAt(v, overwrittenSince(v, event))
	if !logsDiffer(v, subject.Index) {
		return subject
	}
	for i := range v.Servers {
		s := &v.Servers[i]
		// Of the different entries, point at the old one, which this server has replaced.
		at := slices.IndexFunc(s.Overwritten, func(e raft.Entry) bool { return e.Index == subject.Index })
		if at >= 0 && s.LastOverwrite.Event > event {
			subject.Term = s.Overwritten[at].Term
			break
		}
	}
	return subject
}

// refusedSubject returns the subject for the leader's entry because of which followers refuse.
func refusedSubject(text string, v *cluster.View) scene.Subject {
	index := refusedEntry(text, v)
	return scene.Subject{Index: index, Term: DisputedTerm(v, index)}
}

// DisputedTerm chooses between the different entries that the logs have at an index. It returns the term of the
// entry of the first server that has one, or else that of the leader's. It returns 0 if the logs do not differ.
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

// logsDiffer reports whether two servers have entries of different terms at an index.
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

// refusedEntry returns the prevLogIndex that the first of the named servers refuses, or else the one
// that all refusals share, or 0.
func refusedEntry(text string, v *cluster.View) (shared raft.Index) {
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

// Indexes returns the indexes of the entries that a text names, in its order. It skips a number with a separator, so
// that "entry 1,000" does not name entry 1.
func Indexes(text string) (list []raft.Index) {
	for _, match := range entryName.FindAllStringSubmatch(text, -1) {
		if number, err := strconv.ParseUint(match[1], 10, 64); err == nil {
			list = append(list, raft.Index(number))
		}
	}
	return list
}

// namedEntry returns the first index that a text names and a log has, or 0.
func namedEntry(text string, v *cluster.View) raft.Index {
	for _, index := range Indexes(text) {
		for i := range v.Servers {
			if v.Servers[i].Raft.Entry(index) != nil {
				return index
			}
		}
	}
	return 0
}

// overwrittenSince returns the lowest index from which a server has last overwritten its log, if that was
// after an event, or 0.
func overwrittenSince(v *cluster.View, event netsim.EventID) (lowest raft.Index) {
	for i := range v.Servers {
		s := &v.Servers[i]
		last := s.LastOverwrite
		isInLog := last.From >= s.Raft.FirstIndex() // and not in a snapshot
		if last.Event > event && isInLog && (lowest == 0 || last.From < lowest) {
			lowest = last.From
		}
	}
	return lowest
}

// subjectAt returns the subject that highlights an index, which may be 0. If the logs agree on the entry there, and
// some lack it, the subject also counts the copies on disks, for a badge such as "3 of 5".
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
		if index <= s.Durable { // Durable is the last index on its disk
			copies++
		}
	}
	if copies == 0 || lacking == 0 {
		return plain
	}
	return scene.Subject{Index: index, Copies: copies, Voters: len(v.Servers)}
}

// allVote reports whether the servers of the view are the voters in each of their configurations. Only
// then does a count of rows say something about a majority.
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
