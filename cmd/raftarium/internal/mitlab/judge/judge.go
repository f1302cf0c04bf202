// Package judge checks the tape of a student's Raft.
//
// The simulation's own judge relies on the contract of raft.Machine: explicit saves, and exact
// states. A tape has neither. So this judge reports only contradictions between observed facts,
// and skips each check whose data it cannot confirm.
package judge

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
)

// The properties.
const (
	ElectionSafety     = string(check.ElectionSafety)
	LogMatching        = string(check.LogMatching)
	LeaderCompleteness = string(check.LeaderCompleteness)
	StateMachineSafety = string(check.StateMachineSafety)
	Persistence        = "persistence"
)

// The rules that protect a property. They break before the property does, and nearer to the bug.
const (
	OneVote      = "one vote per term"
	VoteMajority = "majority of votes"
	LeaderRole   = "leader role"
	AppendOnly   = string(check.LeaderAppendOnly)
	Acknowledged = "acknowledged entries"
	CommitRule   = "commit rule"
	ApplyOrder   = "apply order"
)

// FallingCommit is the rule of a warning.
const FallingCommit = "falling commitIndex"

// Properties returns the properties that a Verdict can list as judged.
func Properties() []string {
	return []string{ElectionSafety, LogMatching, LeaderCompleteness, StateMachineSafety, Persistence, job.Progress}
}

// neededFields has the fields of the Raft that the complete check of a property reads.
var neededFields = map[string][]string{
	LogMatching:        {"log"},
	LeaderCompleteness: {"log", "commitIndex", "role"},
	Persistence:        {"log", "currentTerm", "votedFor"},
}

// UnreadFields returns those of the unread fields that the check of a property needs.
func UnreadFields(property string, unread []string) []string {
	return slices.DeleteFunc(slices.Clone(neededFields[property]), func(name string) bool { return !slices.Contains(unread, name) })
}

// Failure is the finding that ends a run.
type Failure struct {
	At      time.Duration
	Server  int // or tape.None
	Finding *job.Finding
}

// Verdict is the result of a tape.
type Verdict struct {
	// Failure is the first violation or other failure, or nil.
	// Place is the number of events before it.
	Failure            *Failure
	EventsUntilFailure int
	Warnings           []tape.Finding
	// For the failure of a service, Cause and Layer are set if they are known. Operations has the
	// Calls of the operations that contradict each other, or of the one that does not return.
	Cause, Layer string
	Operations   []*tape.Event
	Group        int // of a sharded service: the Raft group that has served the wrong result
	// Judged has the properties that were checked in the whole run, and for which it had data.
	Judged []string
	Unread []string // fields of the Raft
	// UnreadLog is the observation that has made the log unreadable, or "".
	UnreadLog string
	Tolerance
}

type server struct {
	state *tape.State // nil until the first state after a start
	log   tape.Log
	boot  *tape.Event
	down  bool
	// The last state before a crash.
	stateBeforeCrash *tape.State
	logBeforeCrash   tape.Log
	// The last messages that made a promise.
	lastAcceptance, highestAck  *tape.Event
	applied                     int
	lastAppliedAtBoot           int         // its field lastApplied after Make, or 0
	applyCount                  int         // their number since its start
	restored                    bool        // its service has got a snapshot since its start
	appliedCommitWithOwnReplica *tape.Event // its last commit that needed its own replica, and that it has applied
	commitWithOwnReplica        *tape.Event // the same, before the apply
	voteLostInRestart           *tape.Event // a vote that the server lacks since its restart
	voteCleared                 *tape.Event // the last state in which it has cleared a vote within a term
	lastRefusal                 *tape.Event // its last reply to an AppendEntries, if that was a refusal
	refusalsInARow              int         // in a row, with the same prevLogIndex
	// successDespiteMismatch is the last success for a request that did not match the log. Alone it proves
	// nothing, because a reply can have further fields.
	successDespiteMismatch *tape.Event
	// unobservedRequest means that a leader's request has arrived, and its effect was not observed.
	unobservedRequest bool
	highestLeaderTerm int         // the highest term of the leaders' requests that have arrived
	lastEndedStall    stall       // the last one that has ended
	roleChange        *tape.Event // the last change of its role
	lastDelivery      *tape.Event // the last delivery
}

type (
	serverTerm struct{ server, term int }
	indexTerm  struct{ index, term int }
)

type judge struct {
	verdict            *Verdict
	appliesInOrder     bool // the tape has all applies, in the order of their arrival
	single             bool // the server has no Raft
	clusterSize        int
	servers            [tape.MaxServers]server
	sent               []*tape.Event
	event              *tape.Event
	failure            *job.Finding
	reported           *job.Finding // the failure that ends the tape, or nil
	warnings           []tape.Finding
	sawUnknownRPC      bool // the tape has RPCs between servers that are not understood
	sawRequestVote     bool // it has vote requests that are
	sawUnreadableReply bool // it has replies without a readable result
	restarts           int
	lostEntries        *job.Line // the fact of the last restart that has lost entries, or nil
	openStalls         []stall   // those that have not ended

	leaders          map[int]*tape.Event        // the first request of each term's leader
	votes            map[serverTerm]*tape.Event // by voter
	votesReceived    map[serverTerm]uint32      // the set of voters, by candidate
	lastVoteReceived [tape.MaxServers]*tape.Event
	// unrecordedVotes has the granted votes after which votedFor was empty.
	unrecordedVotes map[*tape.Event]bool

	entries         map[indexTerm]*storedEntry
	highestReceived map[serverTerm]int // highest index of the requests that a server got in a term
	committed       map[int]committedEntry
	highestCommit   int // highest commit index of any server
	applies         map[int]*tape.Event
	sentLogs        *sentLogs // nil if the struct shows the log, or the requests cannot be trusted
}

// Check judges the events of a run. It removes unconfirmed values from their states. ours reports
// that our own driver made the run. If an event of kind Found is not a warning, reported is its finding.
// A finding with a tolerated rule becomes a warning, and the checks continue after it.
func Check(events []tape.Event, ours bool, reported *job.Finding, tolerated ...string) Verdict {
	v := Verdict{EventsUntilFailure: len(events), Tolerance: Tolerance{Tolerated: tolerated}}
	v.Unread, v.UnreadLog = eraseUnconfirmed(events)
	j := &judge{
		verdict:        &v,
		appliesInOrder: ours, reported: reported, leaders: map[int]*tape.Event{}, votes: map[serverTerm]*tape.Event{}, votesReceived: map[serverTerm]uint32{},
		entries: map[indexTerm]*storedEntry{}, highestReceived: map[serverTerm]int{}, committed: map[int]committedEntry{}, applies: map[int]*tape.Event{},
		unrecordedVotes: map[*tape.Event]bool{},
	}
	if slices.Contains(v.Unread, "log") {
		j.sentLogs = newSentLogs(events)
	}
	for i := range events {
		if m := events[i].Message; m != nil {
			j.sawUnknownRPC, j.sawRequestVote = j.sawUnknownRPC || m.RPC == tape.Other, j.sawRequestVote || m.RPC == tape.RequestVote
		}
	}
	for i := range events {
		switch e := &events[i]; {
		case e.Kind == tape.Found && e.Finding.Warning:
			v.Warnings = append(v.Warnings, *e.Finding)
		case v.Failure == nil:
			j.step(e)
			if j.failure != nil {
				j.addCause(j.delayCause(e))
				j.addCause(j.restartCause(e))
				j.dropTolerated()
			}
			if j.failure != nil {
				v.Failure, v.EventsUntilFailure = &Failure{At: e.At, Server: e.Server, Finding: j.failure}, i+1
			}
		}
	}
	for _, w := range j.warnings {
		// The evidence of a failure repeats the other warnings that concern it.
		if v.Failure == nil || w.Rule == FallingCommit {
			v.Warnings = append(v.Warnings, w)
		}
	}
	readable := func(property string) bool { return len(UnreadFields(property, v.Unread)) == 0 }
	judged := map[string]bool{
		ElectionSafety:     len(j.leaders) > 0,
		LogMatching:        readable(LogMatching) && len(j.entries) > 0 || j.sentLogs != nil && len(j.sentLogs.first) > 0,
		LeaderCompleteness: readable(LeaderCompleteness) && len(j.committed) > 0 || j.sentLogs != nil && len(j.sentLogs.committed) > 0,
		StateMachineSafety: len(j.applies) > 0,
		Persistence:        readable(Persistence) && j.restarts > 0 && j.sawRequestVote && !j.sawUnreadableReply && len(j.leaders) > 0,
		job.Progress:       ours,
	}
	v.Judged = slices.DeleteFunc(Properties(), func(p string) bool { return !judged[p] })
	return v
}

func (j *judge) step(e *tape.Event) {
	switch j.event = e; e.Kind {
	case tape.Boot:
		s := &j.servers[e.Server]
		s.stateBeforeCrash, s.logBeforeCrash, s.restored, s.down = s.state, s.log, false, false
		j.clusterSize, s.boot, s.state, s.log, s.applied = e.N, e, nil, tape.Log{}, 0
		s.lastAppliedAtBoot, s.applyCount = 0, 0
	case tape.Remark:
		j.single = j.single || e.Text == job.SingleRemark
		if e.Text == job.AppliedRemark {
			j.servers[e.Server].lastAppliedAtBoot = e.N
		}
	case tape.Crash:
		j.servers[e.Server].down = true
		j.openStalls = slices.DeleteFunc(j.openStalls, func(s stall) bool { return s.start.Server == e.Server })
	case tape.Send:
		j.sent = append(j.sent, e)
		j.onSend(e)
	case tape.Deliver:
		j.servers[e.Server].lastDelivery = e
		j.onDeliver(j.sent[e.N])
	case tape.Change:
		j.onChange(e)
	case tape.Apply:
		j.checkApply(e)
		j.checkLeaderApply(e)
	case tape.Restore:
		j.servers[e.Server].applied, j.servers[e.Server].restored = e.N, true
	case tape.Stall:
		j.onStall(e)
	case tape.Found:
		j.failure = j.reported
		if j.failure.Rule == job.Progress && !j.single {
			j.failure.Lines = j.withClusterState(j.failure.Lines)
		} else if j.failure.Rule == job.LogSize && j.servers[e.Server].log.Base >= 0 && j.servers[e.Server].state != nil {
			log := &j.servers[e.Server].log
			j.addCause(new(j.fact(e, "", "has the entries %d to %d in its log", log.Base+1, log.Last())))
		}
	}
}

func (j *judge) fail(rule, section, text string, lines ...job.Line) {
	j.failAt(0, rule, section, text, lines...)
}

// failAt is fail for an entry in the log of the present event's server.
func (j *judge) failAt(index int, rule, section, text string, lines ...job.Line) {
	j.dropTolerated() // it must not hide another finding of the same event
	if j.failure == nil {
		j.failure = &job.Finding{Rule: rule, Section: section, Text: text, Lines: lines, Index: index}
	}
}

// dropTolerated turns the failure into a warning, if it has a tolerated rule.
func (j *judge) dropTolerated() {
	if j.failure == nil {
		return
	}
	f := *j.failure
	if j.failure == j.reported {
		f.Text += " The run ends there."
	}
	if j.verdict.tolerate(&f) {
		j.failure = nil
	}
}

func (j *judge) warn(rule, text string, lines ...job.Line) {
	if !slices.ContainsFunc(j.warnings, func(f tape.Finding) bool { return f.Rule == rule }) {
		j.warnings = append(j.warnings, tape.Finding{Rule: rule, Text: text, Lines: job.Texts(lines), Warning: true})
	}
}

// fact returns a line of evidence about the server of an event.
func (j *judge) fact(e *tape.Event, site, format string, args ...any) job.Line {
	return newFact(e, site, "%s %s", nameOf(e), fmt.Sprintf(format, args...))
}

// newFact returns a line of evidence about an event. site is from the tape, or "". The types of
// args show whether the line names a server or a source position.
func newFact(e *tape.Event, site, format string, args ...any) job.Line {
	l := job.Line{Kind: job.Fact, At: e.At, Event: e, Site: job.DecodeSite(site), Text: fmt.Sprintf(format, args...)}
	for _, arg := range args {
		switch arg := arg.(type) {
		case serverName:
			l.NamesServer = true
		case sourcePosition:
			l.Mentions = append(l.Mentions, job.Call(arg))
		}
	}
	return l
}

var (
	roleNames  = [...]string{tape.Follower: "follower", tape.Candidate: "candidate", tape.Leader: "leader"}
	leaderRPCs = map[tape.RPC]string{tape.AppendEntries: "AppendEntries", tape.InstallSnapshot: "InstallSnapshot"}
)

// serverName is the name of a server on the stage.
type serverName string

func nameOf(e *tape.Event) serverName { return serverName(job.Name(e.Server)) }

func namesOf(set uint32) string {
	var list []string
	for i := range tape.MaxServers {
		if set>>i&1 == 1 {
			list = append(list, job.Name(i))
		}
	}
	return strings.Join(list, ", ")
}

// requestOf returns the request that a message is, or that it answers.
func (j *judge) requestOf(e *tape.Event) *tape.Message {
	if e.Message.Request == tape.None {
		return e.Message
	}
	return j.sent[e.Message.Request].Message
}

func (j *judge) onSend(e *tape.Event) {
	m, s := e.Message, &j.servers[e.Server]
	s.unobservedRequest = s.unobservedRequest && !m.Fresh
	if m.RPC == tape.AppendEntries && m.Request != tape.None {
		if m.OK || s.lastRefusal != nil && j.requestOf(s.lastRefusal).Index != j.requestOf(e).Index {
			s.lastRefusal, s.refusalsInARow = nil, 0
		}
		if !m.OK {
			s.lastRefusal, s.refusalsInARow = e, s.refusalsInARow+1
		}
	}
	switch request := j.requestOf(e); {
	case m.RPC == tape.Other:
		j.sawUnreadableReply = j.sawUnreadableReply || request.RPC != tape.Other
	case m == request && m.RPC != tape.RequestVote:
		j.checkLeaderRequest(e)
		j.checkSentEntries(e)
	case !m.OK:
	case m.RPC == tape.RequestVote:
		j.checkVote(e, request.Term)
	case m.RPC == tape.AppendEntries && m.Fresh && prevEntryConflicts(&s.log, request):
		s.successDespiteMismatch = e
	case m.RPC == tape.AppendEntries && request.Count() > 0 && hasLastEntry(&s.log, request):
		s.lastAcceptance = e
		oldPromiseHolds := s.highestAck != nil && hasLastEntry(&s.log, j.requestOf(s.highestAck))
		if !oldPromiseHolds || lastIndex(request) > lastIndex(j.requestOf(s.highestAck)) {
			s.highestAck = e
		}
	}
}

func lastIndex(m *tape.Message) int { return m.Index + m.Count() }

func prevEntryConflicts(log *tape.Log, m *tape.Message) bool {
	e, ok := log.At(m.Index)
	return ok && m.IndexTerm > 0 && e.Term != m.IndexTerm
}

// hasLastEntry reports whether a log has the last entry of a request with entries.
func hasLastEntry(log *tape.Log, m *tape.Message) bool {
	e, ok := log.At(lastIndex(m))
	return ok && e.Term == m.Terms[len(m.Terms)-2] || lastIndex(m) <= log.Base
}

func (j *judge) onDeliver(sent *tape.Event) {
	m, request := sent.Message, j.requestOf(sent)
	switch key := (serverTerm{m.To, request.Term}); {
	case m.RPC == tape.RequestVote && m.OK:
		j.votesReceived[key] |= 1 << sent.Server
		j.lastVoteReceived[m.To] = sent
	case m == request && m.RPC == tape.RequestVote:
		if s := &j.servers[m.To]; s.state == nil || s.state.Vote != tape.None {
			s.voteLostInRestart = nil
		}
	case m == request:
		j.highestReceived[key] = max(j.highestReceived[key], lastIndex(m))
		s := &j.servers[m.To]
		s.unobservedRequest, s.highestLeaderTerm = true, max(s.highestLeaderTerm, m.Term)
	}
}
