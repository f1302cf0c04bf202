package suite

import (
	"fmt"
	"io"
	"strings"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script/plain"
)

// part is a section of a test with its own scenario line and result. Most tests have one part, the
// whole test.
type part struct {
	what    string
	virtual time.Duration // duration in virtual time
	// Counts of this part alone.
	operations, messages, elections uint64
}

// begin starts the next part of a test that has several. The part before it has passed.
func (r *run) begin(what string) {
	r.pass()
	r.part = what
}

// pass ends the current part, if there is one, and records its result.
func (r *run) pass() {
	if r.part == "" {
		return
	}
	now, st := r.s.Now().Duration(), r.s.Stats()
	r.passed = append(r.passed, part{
		what: r.part, virtual: now - r.from,
		operations: operations(&st) - operations(&r.before),
		messages:   st.Messages - r.before.Messages,
		elections:  st.Elections - r.before.Elections,
	})
	r.part, r.from, r.before = "", now, st
}

// operations returns the number of completed operations of all clients.
func operations(st *cluster.Stats) uint64 { return st.Puts + st.Appends + st.Gets }

// print writes the part as the course does: its scenario line, then "Passed". suffix
// ends the second line.
func (p *part) print(w io.Writer, suffix string) {
	fmt.Fprintf(w, "%s\n  ... Passed -- %.1fs virtual, %s, %s, %s%s\n",
		scenarioLine(p.what), p.virtual.Seconds(), plain.Plural(p.operations, "operation", "operations"),
		plain.Plural(p.messages, "message", "messages"), plain.Plural(p.elections, "election", "elections"), suffix)
}

// scenarioLine returns the line that begins a part of a test. Some of the course's descriptions
// already end in dots.
func scenarioLine(what string) string {
	if strings.HasSuffix(what, "...") {
		return "Test: " + what
	}
	return "Test: " + what + " ..."
}
