package steptext

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/fate"
	"raftarium/viz/internal/rule"
	"raftarium/viz/scene"
)

// describeServerEvent returns the card for a message, a timer or a finished write at a server.
func describeServerEvent(e *event) Card {
	server := e.view.Server(e.owner().Server)
	if !server.Up || server.Failed != "" { // its code broke the contract, so its state says nothing
		card := nameOnly(e)
		card.Reason = e.remarks()
		return card
	}

	s := newServerStep(e, server)
	switch m := e.Payload.(type) {
	case *raft.RequestVote:
		tellVoteRequest(s, m.Term)
	case *raft.PreVote:
		tellPreVoteRequest(s)
	case *raft.RequestVoteReply:
		tellVoteReply(s, m)
	case *raft.PreVoteReply:
		tellPreVoteReply(s, m)
	case *raft.TimeoutNow:
		tellTimeoutNow(s, m)
	case *raft.AppendEntries:
		tellAppend(s, m)
	case *raft.AppendEntriesReply:
		tellAppendReply(s, m)
	case *raft.InstallSnapshot:
		tellSnapshot(s, m)
	case *raft.InstallSnapshotReply:
		tellSnapshotReply(s, m)
	case *kv.Request:
		tellRequest(s, m)
	default:
		if e.Kind == netsim.Written {
			tellWrite(s)
		} else {
			tellTimer(s)
		}
	}
	return s.finish()
}

// serverStep builds the card for one server's event.
type serverStep struct {
	*difference
	line
	// name is the server's name, and peer is the name of the message's sender, if any.
	name, peer string
	// untold holds the effects that the line doesn't mention yet.
	untold effects
	// isIdle means that the server changed nothing, and sent nothing.
	isIdle bool

	// bold is the bold line without its full stop. It starts out as the event's name.
	bold string
	// stored names the entries that the bold line says were stored, or is "".
	stored string
	// reply is a predicate about the reply to a request, or "". A long line omits it.
	reply string
	// notInFigure2 names the extension that the event belongs to, such as "pre-votes", or is "".
	notInFigure2 string
	// routine means that the event is no news, unless it changes the server's state.
	routine bool

	comparison *entrytext.Comparison
	marks      []scene.Thing
}

func newServerStep(e *event, server *cluster.ServerView) *serverStep {
	d := newDifference(e, server)
	s := &serverStep{difference: d, name: words.Name(server.ID), untold: d.effects(), bold: eventName(e)}
	s.subject = s.name
	if e.Kind == netsim.Delivery {
		s.peer = words.Upper(e.sender())
	}
	s.isIdle = !s.changesState() && !d.changesCounts() && len(d.sent) == 0
	s.marks = []scene.Thing{scene.ThingServer(server.ID)}
	return s
}

// changesState reports whether the event changed the server's term, role, log, commit index or service.
func (s *serverStep) changesState() bool {
	all := s.effects()
	return len(all.take(onRole, onLog, onCommit, onService)) > 0
}

// followsRaft reports whether the run's servers can be trusted to remember what Raft says they must.
func (s *serverStep) followsRaft() bool { return fate.DoubtIn(s.view) == fate.NoDoubt }

// setBold sets the bold line, without its full stop.
func (s *serverStep) setBold(format string, args ...any) { s.bold = fmt.Sprintf(format, args...) }

// setAnswer sets the bold line for a server that answers a request with the given verb, such as "accepts".
func (s *serverStep) setAnswer(verb string) {
	first := either(s.was.role == raft.Leader && s.stepsDown(), "steps down, and ", "")
	s.setBold("%s %s%s %s's %s", s.name, first, verb, s.peer, messageNoun(s.Payload))
}

// ignores tells that the server did nothing, and why. It says nothing if the server did act.
func (s *serverStep) ignores(reason string) {
	if s.isIdle {
		s.because(reason, "ignores the "+either(isReplyType(s.Payload), "reply", "request"))
	}
}

// ignoresAs is like ignores, but the reason is a predicate.
func (s *serverStep) ignoresAs(reason string) {
	if s.isIdle {
		s.becauseIt(reason, "ignores the "+either(isReplyType(s.Payload), "reply", "request"))
	}
}

// tellTerm tells how the server reacts to the term in a message, which comes before all else (§5.1). It reports whether
// that term is newer than the server's was.
func (s *serverStep) tellTerm(term raft.Term) (isNewer bool) {
	st := &s.now.Raft
	switch {
	case term <= s.was.term:
		return false
	case st.Term == s.was.term:
		s.does(fmt.Sprintf("stays in term %d, although the message is from term %d", st.Term, term))
	case st.Term != term || s.startsElection() || s.wins():
		// The server went further, which the remaining effects tell.
	case s.stepsDown() && rule.IsOff(s.view, rule.StepDown): // it follows the sender, which is another rule
		s.does(s.untold.take(onRole)...)
	default:
		s.becauseIt("sees a newer term", s.untold.take(onRole)...)
	}
	return true
}

// decision returns the server's answer to the request that has arrived. ok is false if it didn't reply, or if its reply
// may belong to another request.
func (s *serverStep) decision() (d cluster.RequestDecision, ok bool) {
	d, known := s.view.DecisionOf(s.message())
	return d, known && d.Event == s.ID && d.Replied && !d.Unmatched
}

// showDecision adds the comparison behind an answer, and says what became of the reply.
func (s *serverStep) showDecision(d *cluster.RequestDecision) {
	c, _ := entrytext.CompareRequest(s.view, d)
	s.compare(c)

	if slices.ContainsFunc(s.sent, s.isReply) {
		s.reply = "replies"
	} else if s.now.Writing > 0 {
		s.reply = "waits for its disk before replying"
	}
}

// tellOldTerm gives the reason for refusing a request from an old term. It reports whether the request is one.
func (s *serverStep) tellOldTerm(d *cluster.RequestDecision) (isOld bool) {
	if d.Term >= d.OwnTerm {
		return false
	}
	s.state("Term %d is old: %s is in term %d", d.Term, s.name, d.OwnTerm)
	s.pointOutMissingRefusal(d, either(d.Kind == raft.KindAppendEntries, "refuse-stale-appends", ""))
	return true
}

// pointOutMissingRefusal follows a reason for a refusal. If the server said yes, it keeps the reader from taking the
// bug for the rule. ruleName is the switch for that refusal, or "".
func (s *serverStep) pointOutMissingRefusal(d *cluster.RequestDecision, ruleName string) {
	switch {
	case !d.Yes:
	case slices.Contains(s.view.Without, ruleName):
		s.state("Raft requires a refusal here, but %s is off", ruleName)
	default:
		s.state("Raft requires a refusal here")
	}
}

// compare adds a comparison, which may be nil, and marks its cells.
func (s *serverStep) compare(c *entrytext.Comparison) {
	if c == nil {
		return
	}
	s.comparison = c
	for _, cell := range c.Cells {
		if !cell.Overwritten {
			s.marks = append(s.marks, scene.ThingCell(cell.Server, cell.From))
		}
	}
}

// markCells marks a range of the server's cells. Of a long range, only the end can be on screen.
func (s *serverStep) markCells(first, last raft.Index) {
	const maxMarked = 64
	if last >= maxMarked {
		first = max(first, last-maxMarked+1)
	}
	for i := first; i <= last; i++ {
		s.marks = append(s.marks, scene.ThingCell(s.now.ID, i))
	}
}

// tellTimerAndReply ends the line. It never omits a restarted election timer after a request or a timeout, because the
// reader would conclude that the timer kept running.
func (s *serverStep) tellTimerAndReply() {
	var predicates []string
	if s.restartsElectionTimer() && !s.startsTimerAsFollower() && (s.reply != "" || s.startsElection()) {
		predicates = append(predicates, "restarts its election timer")
	}
	if withReply := append(predicates, s.reply); s.reply != "" && s.hasRoomFor(withReply) {
		predicates = withReply
	}
	s.does(predicates...)
}

// tellRemainingEffects tells the effects that have no reason. A leader that steps down in its own term does so last,
// because only a leader could have sent its messages.
func (s *serverStep) tellRemainingEffects() {
	var stepDown []string
	if s.was.role == raft.Leader && s.stepsDown() && s.now.Raft.Term == s.was.term {
		stepDown = s.untold.take(onRole)
	}
	s.does(s.untold.takeAll()...)

	config := &s.now.Raft.Config
	if isRemoved := len(config.Voters) > 0 && !config.IsVoter(s.now.ID); isRemoved && len(stepDown) > 0 {
		s.becauseIt("is no longer a voter", stepDown...)
	} else {
		s.does(stepDown...)
	}
}

// endLine tells the remaining effects, and returns the second line. The routine effects are the election timer, the
// reply, and the messages that follow a commit.
func (s *serverStep) endLine(withRoutine bool) string {
	omitsMessages := !withRoutine && s.now.Raft.Commit > s.was.commit
	if omitsMessages {
		s.untold.take(toServers)
	}
	s.tellRemainingEffects()
	if !omitsMessages {
		tellOptimism(&s.line, s.difference)
	}
	if withRoutine {
		s.tellTimerAndReply()
	}

	if s.isEmpty() {
		s.state("%s's term, log and commitIndex stay as they are", s.name)
	}
	if s.notInFigure2 != "" {
		s.state("Figure 2 has no %s", s.notInFigure2)
	}
	return strings.TrimSpace(s.line.String() + " " + s.remarks())
}

// finish returns the card.
func (s *serverStep) finish() Card {
	short := *s
	short.sentences = slices.Clone(s.sentences)

	if s.firstNew != 0 {
		s.markCells(s.firstNew, s.now.Raft.Last())
	}
	if commit := s.now.Raft.Commit; commit > s.was.commit {
		s.markCells(commit, commit)
	}
	for _, m := range s.sent {
		s.marks = append(s.marks, scene.ThingMessage(m.ID))
	}

	return Card{
		Text: entrytext.Text{
			Verdict:    s.bold + ".",
			Reason:     s.endLine(true),
			Icon:       s.icon(),
			Marks:      s.marks,
			Comparison: s.comparison,
		},
		ShortReason: short.endLine(false),
		Routine:     s.routine && !s.changesState() && s.remarks() == "",
	}
}
