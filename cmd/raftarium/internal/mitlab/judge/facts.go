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

// serverFact is like NewFact, but starts the text with the name of e's server.
func serverFact(e *tape.Event, site, format string, args ...any) job.Line {
	return NewFact(e, site, "%s %s", NameOf(e), fmt.Sprintf(format, args...))
}

// NewFact returns a fact about e. site is in the tape's format, or "". Reports need to know when a line mentions a
// server or a source position, so pass those as ServerName and SourcePosition arguments.
func NewFact(e *tape.Event, site, format string, args ...any) job.Line {
	line := job.Line{Kind: job.Fact, At: e.At, Event: e, Site: job.DecodeSite(site), Text: fmt.Sprintf(format, args...)}
	for _, arg := range args {
		switch arg := arg.(type) {
		case ServerName:
			line.NamesServer = true
		case SourcePosition:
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

// SaveCrashFact describes a job.SaveCrashRemark.
func SaveCrashFact(remark *tape.Event) job.Line {
	return serverFact(remark, siteOfRemark(remark).String(), "crashes right after this save, and restarts with what it had saved by then")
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

// ServerName is a server's display name, such as "S1".
type ServerName string

// NameOf returns the name of e's server.
func NameOf(e *tape.Event) ServerName { return ServerName(job.Name(e.Server)) }

// SourcePosition is a file and line mentioned in a fact's text.
type SourcePosition job.Call

// SourcePositionOf returns the innermost call in e's site.
func SourcePositionOf(e *tape.Event) SourcePosition {
	site := job.DecodeSite(e.Site)
	if len(site) == 0 {
		return SourcePosition{}
	}
	return SourcePosition(site[0])
}

// String formats p like "raft/log.go:12".
func (p SourcePosition) String() string { return cmp.Or(job.Call(p).Position(), "unknown line") }
