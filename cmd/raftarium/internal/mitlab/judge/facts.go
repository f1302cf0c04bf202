package judge

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// A fact is a line of evidence about one event. A report shows it with the event's time and a source location, as in
// "1.204s S2 votes for S1 in term 3: raft/raft.go:88 (RequestVote)".

// Display names for the roles, and for the RPCs that only a leader sends.
var (
	roleNames  = [...]string{tape.Follower: "follower", tape.Candidate: "candidate", tape.Leader: "leader"}
	leaderRPCs = map[tape.RPC]string{tape.AppendEntries: "AppendEntries", tape.InstallSnapshot: "InstallSnapshot"}
)

// serverFact is like newFact, but starts the text with the name of e's server.
func serverFact(e *tape.Event, site, format string, args ...any) job.Line {
	return newFact(e, site, "%s %s", nameOf(e), fmt.Sprintf(format, args...))
}

// newFact returns a fact about e. site is in the tape's format, or "". Reports need to know when a line mentions a
// server or a source position, so pass those as serverName and sourcePosition arguments.
func newFact(e *tape.Event, site, format string, args ...any) job.Line {
	line := job.Line{Kind: job.Fact, At: e.At, Event: e, Site: job.DecodeSite(site), Text: fmt.Sprintf(format, args...)}
	for _, arg := range args {
		switch arg := arg.(type) {
		case serverName:
			line.NamesServer = true
		case sourcePosition:
			line.Mentions = append(line.Mentions, job.Call(arg))
		}
	}
	return line
}

// insertFact inserts fact into evidence in time order, ahead of any facts with the same time.
func insertFact(evidence []job.Line, fact job.Line) []job.Line {
	i := slices.IndexFunc(evidence, func(l job.Line) bool { return l.Kind == job.Fact && l.At >= fact.At })
	if i < 0 {
		i = len(evidence)
	}
	return slices.Insert(evidence, i, fact)
}

// sortFacts puts facts in time order, keeping the order of those with the same time.
func sortFacts(facts []job.Line) {
	slices.SortStableFunc(facts, func(a, b job.Line) int { return cmp.Compare(a.At, b.At) })
}

// Facts shared by several checks.

func leaderFact(request *tape.Event) job.Line {
	return serverFact(request, request.Site, "sends a request as leader of term %d", request.Message.Term)
}

func roleFact(change *tape.Event) job.Line {
	state := change.State
	return serverFact(change, state.RoleSite, "becomes %s in term %d", roleNames[state.Role], state.Term)
}

func applyFact(apply *tape.Event) job.Line {
	return serverFact(apply, apply.Site, "applies index %d", apply.N)
}

// describeRequest formats m like "an AppendEntries of term 2 up to index 7".
func describeRequest(m *tape.Message) string {
	kind, isLeaderRPC := leaderRPCs[m.RPC]
	switch {
	case m.RPC == tape.RequestVote:
		return fmt.Sprintf("a RequestVote of term %d", m.Term)
	case !isLeaderRPC:
		return "a request"
	case !hasIndex(m):
		return fmt.Sprintf("an %s of term %d", kind, m.Term)
	}
	return fmt.Sprintf("an %s of term %d up to index %d", kind, m.Term, lastIndex(m))
}

// siteOfRemark returns the site that follows the first word of a remark.
func siteOfRemark(remark *tape.Event) job.Site {
	_, site, _ := strings.Cut(remark.Text, " ")
	return job.DecodeSite(site)
}

// serverName is a server's display name, such as "S1".
type serverName string

func nameOf(e *tape.Event) serverName { return serverName(job.Name(e.Server)) }

// sourcePosition is a file and line mentioned in a fact's text.
type sourcePosition job.Call

// sourcePositionOf returns the innermost call in e's site.
func sourcePositionOf(e *tape.Event) sourcePosition {
	site := job.DecodeSite(e.Site)
	if len(site) == 0 {
		return sourcePosition{}
	}
	return sourcePosition(site[0])
}

func (p sourcePosition) String() string { return cmp.Or(job.Call(p).Position(), "unknown line") }
