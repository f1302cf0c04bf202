package steptext

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/rulename"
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

// tellServerEvent tells a message, a timer or a finished write at a running server, except for the remaining effects.
func tellServerEvent(e *event) *serverStep {
	s := newServerStep(e, e.view.Server(e.owner().Server))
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
	return s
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

	// bold is the bold line. It starts out as the event's name.
	bold line
	// stored names the entries that the bold line says were stored, or is "".
	stored string
	// reply is a predicate about the reply to a request, or "". A long line omits it.
	reply string
	// notInFigure2 names the extension that the event belongs to, such as "pre-votes", or is "".
	notInFigure2 string
	// routine means that the event is no news, unless it changes the server's state.
	routine bool
	// forbidden means that the line has an Objection. deeds names the forbidden acts, for the bold line.
	forbidden bool
	deeds     []string

	comparison *entrytext.Comparison
	compared   int // the index of the clause that explains the comparison
	marks      []scene.Thing
}

func newServerStep(e *event, server *cluster.ServerView) *serverStep {
	d := newDifference(e, server)
	s := &serverStep{difference: d, name: words.Name(server.ID), untold: d.effects()}
	s.subject = s.name
	s.setBold("%s", eventName(e))
	if e.Kind == netsim.Delivery {
		s.peer = words.Upper(e.sender())
	}
	s.isIdle = !s.changesState() && !d.changesCounts() && len(d.sent) == 0
	s.marks = []scene.Thing{scene.ThingServer(server.ID)}
	return s
}

// changesState reports whether the event changed the server's term, role, vote, log, commit index or service.
func (s *serverStep) changesState() bool {
	all := s.effects()
	return len(all.take(onRole, onVote, onLog, onCommit, onService)) > 0
}

// followsRaft reports whether the run's servers can be trusted to remember what Raft says they must.
func (s *serverStep) followsRaft() bool { return fate.DoubtIn(s.view) == fate.NoDoubt }

// isSoleVoter reports whether the server is a majority by itself.
func (s *serverStep) isSoleVoter() bool { return tallyOf(s, []raft.ID{s.now.ID}).isMajority() }

// setBold sets the bold line, without its full stop.
func (s *serverStep) setBold(format string, args ...any) {
	s.bold = line{subject: s.name}
	s.bold.state(format, args...)
}

// addOutcome adds a predicate to the bold line.
func (s *serverStep) addOutcome(j joint, predicate string) { s.bold.add(Finding, j, predicate) }

// setAnswer sets the bold line for a server that answers a request with the given verb, such as "accepts".
func (s *serverStep) setAnswer(verb string) {
	s.bold = line{subject: s.name}
	j := opens
	if s.was.role == raft.Leader && s.stepsDown() {
		s.bold.does("steps down")
		j = and
	}
	s.addOutcome(j, fmt.Sprintf("%s %s's %s", verb, s.peer, messageNoun(s.Payload)))
}

// ignores tells that the server did nothing, and why. It says nothing if the server did act.
func (s *serverStep) ignores(reason string) {
	if s.isIdle {
		s.because(reason, "ignores the "+words.Either(isReplyType(s.Payload), "reply", "request"))
	}
}

// ignoresAs is like ignores, but the reason is a predicate.
func (s *serverStep) ignoresAs(reason string) {
	if s.isIdle {
		s.becauseIt(reason, "ignores the "+words.Either(isReplyType(s.Payload), "reply", "request"))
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
	case s.stepsDown() && rule.IsOff(s.view, rulename.StepDownOnHigherTerm): // it follows the sender, which is another rule
		s.does(s.untold.take(onRole)...)
	case st.Role != raft.Follower:
		s.untold.take(onRole)
		s.becauseIt("sees a newer term", fmt.Sprint("moves to term ", term))
		s.add(Finding, yetIt, "remains "+roleNoun(st.Role))
		s.forbid(keptRole)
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
		s.reply = words.Either(s.spellsOut, "replies at once", "replies")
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
	s.pointOutMissingRefusal(d, words.Either(d.Kind == raft.KindAppendEntries, rulename.RefuseStaleAppends, ""))
	return true
}

// pointOutMissingRefusal follows a reason for a refusal, and objects if the server said yes. rules lists the switches for
// that refusal.
func (s *serverStep) pointOutMissingRefusal(d *cluster.RequestDecision, rules ...string) {
	if d.Yes {
		s.forbid(breach{noun: "a refusal here", rules: rules})
	}
}

// restartsTimer is the predicate for a restart of the election timer.
const restartsTimer = "restarts its election timer"

// pointOutRestartedTimer follows the reason for a refusal that must leave the election timer alone, and objects if the
// server restarted that timer. A leader that steps down has to start it.
func (s *serverStep) pointOutRestartedTimer(b breach) {
	if s.was.role != raft.Leader && s.restartsElectionTimer() && b.isForbiddenIn(s.view) {
		s.addOutcome(yetIt, restartsTimer)
		s.forbid(b)
	}
}

// forbid marks a step that fits b as forbidden, and says what Raft requires instead. That keeps the reader from taking
// the bug for the rule.
func (s *serverStep) forbid(b breach) {
	if !b.isForbiddenIn(s.view) {
		return
	}
	s.forbidden = true
	s.stateAs(Objection, "%s", b.objection(s.view, s.name))
	latestOutcome := s.bold.clauses[len(s.bold.clauses)-1].Text
	s.deeds = append(s.deeds, cmp.Or(b.deed, latestOutcome))
}

// boldLine returns the finished bold line. Call it after endLine. The forbidden acts get a sentence of their own, after
// the legal ones: "S4 steps down. Forbidden: S4 grants S1's RequestVote."
func (s *serverStep) boldLine() string {
	if !s.forbidden {
		return s.bold.String()
	}

	legal := s.bold.clauses
	var acts []string
	isDeed := func(c Clause) bool { return slices.Contains(s.deeds, c.Text) }
	if first := slices.IndexFunc(legal, isDeed); first >= 0 {
		for _, c := range legal[first:] {
			acts = append(acts, c.Text)
		}
		legal = legal[:first]
	}
	for _, deed := range s.deeds {
		if !slices.Contains(acts, deed) {
			acts = append(acts, deed)
		}
	}
	return strings.TrimSpace(fmt.Sprintf("%s Forbidden: %s %s.", Write(s.name, legal), s.name, joinPredicates(acts)))
}

// compare adds a comparison, which may be nil, and marks its cells.
func (s *serverStep) compare(c *entrytext.Comparison) {
	if c == nil {
		return
	}
	s.comparison = c
	s.compared = len(s.clauses)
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
	isTold := s.startsTimerAsFollower() || slices.Contains(s.deeds, restartsTimer)
	if s.restartsElectionTimer() && !isTold && (s.reply != "" || s.startsElection()) {
		predicates = append(predicates, restartsTimer)
	}
	if withReply := append(predicates, s.reply); s.reply != "" && (s.spellsOut || s.hasRoomFor(withReply)) {
		predicates = withReply
	}
	s.add(Routine, opens, predicates...)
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
	tellExceptions(&s.line, s.difference)
	tellForbiddenEffects(s)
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
		s.stateAs(Aside, "Figure 2 has no %s", s.notInFigure2)
	}
	return strings.TrimSpace(s.line.String() + " " + s.remarks())
}

// gists returns Card.Gists for the finished line. The first has the comparison's reason and any objections. The last
// leaves that reason to the comparison, so it may be empty.
func (s *serverStep) gists() []string {
	if s.comparison == nil {
		return nil
	}
	isObjection := func(c Clause) bool { return c.Role == Objection }
	objections := Select(s.clauses, isObjection)
	if s.compared == len(s.clauses) || isObjection(s.clauses[s.compared]) {
		return []string{Write(s.name, objections)}
	}

	reason := s.clauses[s.compared]
	withReason := Select(s.clauses, func(c Clause) bool { return c == reason || isObjection(c) })
	return []string{Write(s.name, withReason), Write(s.name, objections)}
}

// allMarks returns the marks so far, and those for the server's new entries, its commit and its messages.
func (s *serverStep) allMarks() []scene.Thing {
	if s.firstNew != 0 {
		s.markCells(s.firstNew, s.now.Raft.Last())
	}
	if commit := s.now.Raft.Commit; commit > s.was.commit {
		s.markCells(commit, commit)
	}
	for _, m := range s.sent {
		s.marks = append(s.marks, scene.ThingMessage(m.ID))
	}
	return s.marks
}

// finish returns the card.
func (s *serverStep) finish() Card {
	short := *s
	short.clauses = slices.Clone(s.clauses)

	card := Card{ShortReason: short.endLine(false)}
	card.Reason = s.endLine(true)
	card.Verdict = s.boldLine()
	card.Icon = s.icon()
	card.Marks = s.allMarks()
	card.Comparison = s.comparison
	card.Gists = s.gists()
	card.Forbidden = s.forbidden
	card.Routine = s.routine && !s.forbidden && !s.changesState() && s.remarks() == ""
	return card
}
