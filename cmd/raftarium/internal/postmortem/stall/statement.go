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
	// placeholder stands for a count in the text of a statement.
	placeholder = "#"
	// maxRows is the number of rows about servers in a section.
	maxRows = 6
)

// statement says what one server did. It keeps its counts apart from its text, so that servers share a row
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

// count returns the placeholder for a count. The placeholders must enter the text in the order of the calls.
func (st *statement) count(n int) string {
	st.counts = append(st.counts, n)
	return placeholder
}

func (st *statement) times(n int) string {
	if n <= 2 {
		return times(n)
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

// addAbsence says that a server does not run, and reports whether that is so.
func (st *statement) addAbsence(s *cluster.ServerView) bool {
	switch {
	case s == nil:
		st.add("has left the network")
	case !s.Up:
		st.add("down")
	case s.Paused:
		st.add("paused")
	}
	return !runs(s)
}

// addDisk mentions a disk that holds up the replies of its server.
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

// rows returns one row for each group of statements with the same text. Running servers come first.
func rows(view *cluster.View, statements []statement) []Row {
	var running, absent [][]statement
	for _, st := range statements {
		groups := &running
		if !runs(view.Server(st.server)) {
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
	return strings.Join(names(ids), ", ")
}

// fillCounts returns the common text of a group, with the range of each count.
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

// names returns the names of some servers in increasing order. A long series becomes one item: "S1-S9".
func names(ids []raft.ID) (items []string) {
	const shortestSeries = 6
	for len(ids) > 0 {
		n := 1
		for n < len(ids) && ids[n] == ids[n-1]+1 {
			n++
		}
		if n >= shortestSeries {
			items = append(items, words.Upper(ids[0])+"-"+words.Upper(ids[n-1]))
			ids = ids[n:]
		} else {
			items = append(items, words.Upper(ids[0]))
			ids = ids[1:]
		}
	}
	return items
}

// majorities names the servers that a decision needs: "2 of S1, S2 and S3".
func majorities(c *raft.Config) string {
	of := func(voters []raft.ID) string {
		if len(voters) == 1 {
			return words.Upper(voters[0])
		}
		return fmt.Sprintf("%d of %s", raft.Quorum(len(voters)), words.List(names(voters)))
	}
	if len(c.Outgoing) == 0 {
		return of(c.Voters)
	}
	return fmt.Sprintf("%s (old) and %s (new)", of(c.Outgoing), of(c.Voters))
}

func times(n int) string {
	switch n {
	case 1:
		return "once"
	case 2:
		return "twice"
	}
	return strconv.Itoa(n) + " times"
}

// Time formats a time in seconds. It truncates to milliseconds, so that --at with this time does not
// pass the event.
func Time(t netsim.Time) string {
	ms := t.Duration().Milliseconds()
	return fmt.Sprintf("%d.%03ds", ms/1000, ms%1000)
}

// countedSince returns " since" and the start of a count, unless the heading has already named that time.
func countedSince(from, named netsim.Time) string {
	if Time(from) == Time(named) {
		return ""
	}
	return " since " + Time(from)
}

// trigger describes an event of a server: "on AppendEntries from S1".
func trigger(r *netsim.Record) string {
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

// repliesSince ends a heading with the start of the counts below it, unless the heading has named that time.
func repliesSince(from, named netsim.Time) string {
	if countedSince(from, named) == "" {
		return ""
	}
	return ". Since " + Time(from) + ":"
}

// entries names a range of entries: "entry 3" or "entries 3-5".
func entries(first, last raft.Index) string {
	if first == last {
		return fmt.Sprintf("entry %d", first)
	}
	return fmt.Sprintf("entries %d-%d", first, last)
}
