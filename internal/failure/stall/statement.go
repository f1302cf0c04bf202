package stall

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

const (
	// placeholder stands for a count in a statement's text.
	placeholder = "#"
	// maxRows limits a section's per-server rows.
	maxRows = 6
)

// statement says what one server did. Its counts are stored separately from its text, so that servers can share a row
// if only their counts differ.
type statement struct {
	server raft.ID
	text   string
	counts []int // one for each placeholder
}

// add appends a clause.
func (st *statement) add(format string, args ...any) {
	if st.text != "" {
		st.text += "; "
	}
	st.text += fmt.Sprintf(format, args...)
}

// extend continues the last clause.
func (st *statement) extend(format string, args ...any) { st.text += fmt.Sprintf(format, args...) }

// count records n and returns a placeholder for it. Placeholders must appear in the text in call order.
func (st *statement) count(n int) string {
	st.counts = append(st.counts, n)
	return placeholder
}

func (st *statement) times(n int) string {
	if n <= 2 {
		return words.Times(n)
	}
	return st.count(n) + " times"
}

func (st *statement) all(n int) string {
	switch n {
	case 1:
		return "the only request"
	case 2:
		return "both"
	}
	return "all " + st.count(n)
}

func (st *statement) plural(n int, one, many string) string {
	if n == 1 {
		return "1 " + one
	}
	return st.count(n) + " " + many
}

// addAbsence adds a clause and returns true if s isn't running.
func (st *statement) addAbsence(s *cluster.ServerView) bool {
	switch {
	case s == nil:
		st.add("has left the network")
	case !s.Up:
		st.add("down")
	case s.Paused:
		st.add("paused")
	}
	return !isRunning(s)
}

// addDisk mentions the server's disk if it is full or slow.
func (st *statement) addDisk(s *cluster.ServerView) {
	switch {
	case s.DiskFull:
		st.add("its disk is full")
	case s.DiskTime >= slowTime:
		st.add("a write to its disk takes %v", s.DiskTime)
	case s.WriteLeft >= slowTime:
		st.add("a slow write is in progress")
	}
}

// rows merges statements with the same text into rows, up to maxRows. Running servers come first.
func rows(view *cluster.View, statements []statement) []Row {
	var running, absent [][]statement
	for _, st := range statements {
		groups := &running
		if !isRunning(view.Server(st.server)) {
			groups = &absent
		}
		i := slices.IndexFunc(*groups, func(group []statement) bool { return group[0].text == st.text })
		switch {
		case st.text == "":
		case i < 0:
			*groups = append(*groups, []statement{st})
		default:
			(*groups)[i] = append((*groups)[i], st)
		}
	}

	groups := append(running, absent...)
	var list []Row
	for i, group := range groups {
		if i == maxRows-1 && len(groups) > maxRows {
			return append(list, Row{Label: label(slices.Concat(groups[i:]...)), Text: "(not shown)"})
		}
		list = append(list, Row{Label: label(group), Text: fillCounts(group)})
	}
	return list
}

func label(group []statement) string {
	var ids []raft.ID
	for _, st := range group {
		ids = append(ids, st.server)
	}
	slices.Sort(ids)
	return strings.Join(serverNames(ids), ", ")
}

// fillCounts returns a group's shared text, replacing each placeholder with its range of counts.
func fillCounts(group []statement) string {
	text := group[0].text
	for i, first := range group[0].counts {
		least, most := first, first
		for _, st := range group {
			least, most = min(least, st.counts[i]), max(most, st.counts[i])
		}
		count := strconv.Itoa(least)
		if most > least {
			count += " to " + strconv.Itoa(most)
		}
		text = strings.Replace(text, placeholder, count, 1)
	}
	return text
}

// serverNames formats sorted IDs, collapsing long consecutive ranges, as in "S1-S9".
func serverNames(ids []raft.ID) (items []string) {
	const minRange = 6
	for len(ids) > 0 {
		n := 1
		for n < len(ids) && ids[n] == ids[n-1]+1 {
			n++
		}
		if n >= minRange {
			items = append(items, words.Upper(ids[0])+"-"+words.Upper(ids[n-1]))
			ids = ids[n:]
		} else {
			items = append(items, words.Upper(ids[0]))
			ids = ids[1:]
		}
	}
	return items
}

// describeQuorum says which servers a decision needs: "2 of S1, S2 and S3".
func describeQuorum(c *raft.Config) string {
	of := func(voters []raft.ID) string {
		if len(voters) == 1 {
			return words.Upper(voters[0])
		}
		return fmt.Sprintf("%d of %s", raft.Quorum(len(voters)), words.List(serverNames(voters)))
	}
	if len(c.Outgoing) == 0 {
		return of(c.Voters)
	}
	return fmt.Sprintf("%s (old) and %s (new)", of(c.Outgoing), of(c.Voters))
}

// Time formats t in seconds. It truncates to milliseconds, so that passing the result to --at doesn't overshoot the
// event.
func Time(t netsim.Time) string {
	ms := t.Duration().Milliseconds()
	return fmt.Sprintf("%d.%03ds", ms/1000, ms%1000)
}

// countedSince returns a phrase such as " since 1.000s" for the time when counting starts, or "" if the heading already
// named that time.
func countedSince(from, named netsim.Time) string {
	if Time(from) == Time(named) {
		return ""
	}
	return " since " + Time(from)
}

// trigger describes an event at a server: "on AppendEntries from S1".
func trigger(r netsim.Record) string {
	switch r.Kind {
	case netsim.Delivery:
		if m, ok := r.Payload.(raft.Message); ok {
			return fmt.Sprintf("on %v from %s", m.Kind(), words.Upper(raft.ID(r.Peer)))
		}
		return "on a client's request"
	case netsim.Timer:
		return fmt.Sprintf("when its %v timer ran out", raft.TimerKey(r.Key))
	case netsim.Written:
		return "at the end of a write"
	}
	return "on an action"
}

// repliesSince returns a heading suffix that says when the counts below start, or "" if the heading already named that
// time.
func repliesSince(from, named netsim.Time) string {
	if countedSince(from, named) == "" {
		return ""
	}
	return ". Since " + Time(from) + ":"
}
