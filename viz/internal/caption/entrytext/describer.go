package entrytext

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/fate"
	"raftarium/viz/scene"
)

// describer writes the card for one entry in one server's row.
type describer struct {
	In
	server      *cluster.ServerView
	entry       *raft.Entry
	command     kv.Command // decoded from entry
	overwritten bool       // server has overwritten entry
}

// Describe returns the card for an entry, or the zero value if [Subject.Find] can't find it.
func Describe(in In, subject Subject) Text {
	d := describer{In: in, server: in.View.Server(subject.Server)}
	d.entry, d.overwritten = subject.Find(in.View)
	if d.entry == nil {
		return Text{}
	}
	d.command = facts.CommandOf(d.entry)

	t := Text{Title: fmt.Sprintf("Entry %d of %s", d.entry.Index, d.serverName()), Marks: d.marks()}
	t.Icon = Icon{Shape: d.shape(), Label: labelOf(d.entry), Term: d.entry.Term}
	t.Verdict, t.Reason = d.sentences()
	t.Comparison = d.ackCount()
	if t.Icon.Label == "" && !in.HidesTerms { // match the log table
		t.Icon.Label = fmt.Sprint(d.entry.Term)
	}
	return t
}

// ackCount returns the acknowledgements counted by the leader that is waiting to commit the entry, or nil. If there are
// several leaders, it prefers the row's own server, then the highest term.
func (d *describer) ackCount() *Comparison {
	mayBeAsked := d.AtQuestion || d.HidesCounts || slices.Contains(d.AskedLater, d.entry.Index)
	if mayBeAsked || d.HidesTerms || d.overwritten {
		return nil
	}
	waiting := d.View.ServersWhere(func(s *cluster.ServerView) bool {
		waits := s.Leads() && s.Raft.Commit < d.entry.Index && !d.isCommitted()
		return d.isStoredOn(s) && (waits || (s.ID == d.CountedBy && s.Up))
	})
	if len(waiting) == 0 {
		return nil
	}
	leader := d.server.ID
	if !slices.Contains(waiting, leader) {
		leader = slices.MaxFunc(waiting, func(a, b raft.ID) int { return cmp.Compare(d.View.Server(a).Raft.Term, d.View.Server(b).Raft.Term) })
	}
	return CompareCount(d.View, leader, d.entry.Index)
}

// sentences returns the card's verdict and reason. It starts with the cases in which the entry's fate must be withheld.
func (d *describer) sentences() (verdict, reason string) {
	v := d.View
	if d.AtQuestion {
		return "Answer the question first.", "This card could give the answer away. Close it to see the question again."
	}

	// Don't give away the answer to a later question, unless the row already shows the fate.
	f := fate.Of(v, d.server, d.entry)
	inConflict := f.IsDoomed() || f == fate.Conflicting
	mayBeAsked := slices.Contains(d.AskedLater, d.entry.Index) || (d.HidesConflicts && inConflict)
	rowShowsFate := d.isCommitted() || f == fate.Gone
	if mayBeAsked && !rowShowsFate {
		return d.stateInRow(), "A later question may be about this entry, so this card says more after you answer."
	}

	// Stick to what the row shows if the commit status is unreliable. After a violation, index and term no longer
	// identify an entry. Real servers may commit while they aren't being recorded, and a lab's state is only inferred.
	commitIsUncertain := !v.Verdict.Safety && f != fate.Conflicting
	commitMayBeMissing := !facts.CoversWholeRun(v) && f == fate.Uncommitted
	if commitIsUncertain || commitMayBeMissing || !facts.HasExactState(v) {
		return d.stateInRow(), Caveat(v)
	}

	// Duplicates and overwrites have their own wording. An entry that this server overwrote may still be safe on the
	// others, in which case it gets the usual verdict.
	if applied := d.appliedCopies(); d.isCommitted() && len(applied.copies) > 1 {
		return d.describeDuplicate(applied)
	}
	if d.overwritten && f != fate.Safe && f != fate.Committed {
		return d.describeOverwrite(f)
	}
	return d.verdict(f), cmp.Or(Caveat(v), d.reason(f))
}

// shape returns the entry's shape in the log table.
func (d *describer) shape() Shape {
	s := d.server
	// repeat is nil unless the entry was skipped, or is a later copy of a write.
	repeat := facts.SkipOrRepeatAt(d.View, s, d.entry.Index)
	switch {
	case d.overwritten:
		return StruckCell
	case !s.Up || s.Raft.Commit < d.entry.Index:
		return DashedCell
	case repeat == nil:
		return SolidCell
	case repeat.Skipped:
		return HollowCell
	}
	return DoubledCell
}

// marks returns what to highlight: the entry's operation and client, or else the cells that hold the entry.
func (d *describer) marks() []scene.Thing {
	if facts.IsFromClient(&d.command) {
		return OperationMarks(d.command.Client, d.command.Seq)
	}
	var cells []scene.Thing
	for i := range d.View.Servers {
		if s := &d.View.Servers[i]; s == d.server || d.isStoredOn(s) {
			cells = append(cells, scene.ThingCell(s.ID, d.entry.Index))
		}
	}
	return cells
}

// isGiven reports whether the scenario preloaded the entry.
func (d *describer) isGiven() bool { return d.command.Client == cluster.GivenClient }

// isCommitted reports whether the cluster has committed the entry. The row's server may not know that yet.
func (d *describer) isCommitted() bool  { return fate.IsCommitted(d.View, fate.IDOf(d.entry)) }
func (d *describer) serverName() string { return words.Name(d.server.ID) }

// isStoredOn reports whether s's log contains the entry, whether or not it has reached the disk.
func (d *describer) isStoredOn(s *cluster.ServerView) bool { return facts.Stores(s, d.entry) }

// copyNoun names this particular entry for use mid-sentence. A retry can put one operation into several entries with
// different fates, in which case it says "this copy of".
func (d *describer) copyNoun() string {
	switch {
	case facts.IsFromClient(&d.command) && d.hasOtherCopy():
		return "this copy of " + d.noun(d.entry)
	case facts.IsFromClient(&d.command) || d.entry.Kind != raft.EntryCommand:
		return d.noun(d.entry)
	case d.HidesTerms:
		return fmt.Sprintf("entry %d", d.entry.Index)
	}
	return fmt.Sprintf("entry %d of term %d", d.entry.Index, d.entry.Term)
}

func (d *describer) capitalizedCopyNoun() string { return capitalize(d.copyNoun()) }

// The methods below describe duplicated and overwritten entries. A client that retries can put its write into the log
// twice. Servers apply the first copy, and use their session tables to skip the rest.

func (d *describer) wasRetried() bool {
	return facts.IsFromClient(&d.command) && facts.WasRetried(d.Notes, d.command.Client, d.command.Seq)
}

// appliedCopies returns the applied copies of the entry's write. The result is empty if the write hasn't taken effect,
// or if the view may be missing some copies.
func (d *describer) appliedCopies() (a appliedCopies) {
	v, c := d.View, &d.command
	// An execution is an entry's outcome on the first server to apply it. A recording may be missing some, and we only
	// trust another service's executions while the exactly-once check passes.
	hasAllExecutions := facts.CoversWholeRun(v) && facts.CoversService(v) && (!d.OtherService || v.Verdict.ExactlyOnce)
	isOwn := func(x *cluster.Execution) bool { return x.Client == c.Client && x.Seq == c.Seq }
	own := slices.IndexFunc(v.Service.Executions, isOwn)
	if !facts.IsFromClient(c) || !c.Op.Kind.Writes() || !hasAllExecutions || own < 0 {
		return a
	}

	// Execution.First is the index of the first copy, or 0 in the first copy itself. It links the copies even if the
	// one-sequence-number rule is off and the client renumbered its retry.
	first := cmp.Or(v.Service.Executions[own].First, v.Service.Executions[own].Index)
	for _, x := range v.Service.Executions {
		if x.Index == first || x.First == first || isOwn(x) {
			a.copies = append(a.copies, x)
		}
	}
	// The view only keeps recent executions, so the first copy may be missing. If that copy was skipped, say because
	// its session had ended, the write didn't take effect.
	if a.copies[0].Index != first || a.copies[0].Skipped {
		return appliedCopies{}
	}

	// x.Skipped is the outcome on the first server only. A faulty server may have applied a copy that the others
	// skipped.
	for _, x := range a.copies[1:] {
		hasApplied := func(s cluster.ServerView) bool { return !s.Outcome(x).Skipped }
		if !x.Skipped || slices.ContainsFunc(v.Servers, hasApplied) {
			a.repeated = append(a.repeated, x.Index)
		}
	}
	return a
}

// describeDuplicate returns the sentences for a committed entry whose write has several applied copies.
func (d *describer) describeDuplicate(a appliedCopies) (verdict, reason string) {
	count := words.Times(len(a.copies))
	last := a.copies[len(a.copies)-1].Index
	// A later copy that is not applied yet would make the number wrong.
	if d.someLogHasCopy(func(e *raft.Entry) bool { return e.Index > last }) {
		count = "more than once"
	}
	verdict = fmt.Sprintf("%s is in the log %s, and was %v.", d.noun(d.entry), count, a)

	// Normally the reason is about this copy. The first copy isn't a duplicate, though, so its card describes the first
	// copy that was reapplied, or else the last copy.
	index, article := d.entry.Index, "this"
	if index == a.copies[0].Index {
		index = slices.Concat(a.repeated, []raft.Index{last})[0]
		article = "the"
	}
	outcome := "the session table skipped %s copy at index %d."
	if slices.Contains(a.repeated, index) {
		outcome = "%s copy at index %d was applied again."
	}
	outcome = fmt.Sprintf(outcome, article, index)
	if d.wasRetried() {
		return verdict, words.Client(d.command.Client) + " retried, and " + outcome
	}
	return verdict, capitalize(outcome)
}

// describeOverwrite returns the sentences for an overwritten entry that is neither safe nor committed.
func (d *describer) describeOverwrite(f fate.Fate) (verdict, reason string) {
	index := d.entry.Index
	// committed is what the cluster committed at this index instead, with Term 0 if nothing was. replacement is what
	// this server now has there.
	committed := fate.EntryID{Index: index, Term: d.View.Ledger.CommittedTerm(index)}
	replacement := d.server.Raft.Entry(index)
	isLost := f.IsDoomed() || committed.Term != 0
	switch {
	case !isLost && d.holdersSentence() != "": // it may come back, as in Figure 8
		return d.overwrittenInRow(), d.holdersSentence()
	case committed.Term != 0:
		reason = d.rivalSentence(committed)
	case replacement != nil:
		reason = fmt.Sprintf("%s now has %s at index %d.", d.serverName(), d.noun(replacement), index)
	default:
		reason = cmp.Or(Caveat(d.View), d.reason(f))
	}

	verdict = d.removalClause()
	a := d.appliedCopies()
	switch {
	case len(a.copies) > 0 && d.wasRetried():
		verdict += ", retried, and " + a.String()
	case len(a.copies) > 0:
		verdict += ", and " + a.String()
	case d.wasRetried():
		verdict += ", and retried"
	}
	return verdict + ".", reason
}

// hasOtherCopy reports whether another entry carries the same request.
func (d *describer) hasOtherCopy() bool {
	own := fate.IDOf(d.entry)
	applied := d.View.Service.Find(d.command.Client, d.command.Seq)
	if applied != nil && (fate.EntryID{Index: applied.Index, Term: applied.Term}) != own {
		return true
	}
	return d.someLogHasCopy(func(e *raft.Entry) bool { return fate.IDOf(e) != own })
}

// someLogHasCopy reports whether an entry near the end of some log carries the same request and satisfies match. That's
// where unapplied copies normally are.
func (d *describer) someLogHasCopy(match func(*raft.Entry) bool) bool {
	const tailLength = 64 // entries
	isCopy := func(e raft.Entry) bool { return match(&e) && hasRequest(&e, &d.command) }
	return slices.ContainsFunc(d.View.Servers, func(s cluster.ServerView) bool {
		return slices.ContainsFunc(s.Raft.Log[max(len(s.Raft.Log)-tailLength, 0):], isCopy)
	})
}

// The methods below put an entry's fate into words. The fate and its reason come from package fate, and these methods
// add no predictions of their own.

// verdict returns the bold sentence for f, such as "F can still be lost." Conflicts must be checked before commits:
// after a violation, an entry can have the committed index and term in a log that diverges earlier.
func (d *describer) verdict(f fate.Fate) string {
	name := d.capitalizedCopyNoun()
	switch {
	case f == fate.Conflicting:
		return name + " conflicts with a commit."
	case d.isCommitted():
		return capitalize(d.committedSentence(d.entry))
	case f == fate.Safe:
		return name + " can no longer be lost, but no server knows that yet."
	case f == fate.WillBeOverwritten:
		return name + " will be overwritten."
	case f == fate.NeverCommitted:
		return name + " can never be committed."
	case f == fate.CanBeLost:
		return name + " can still be lost" + d.despiteMajority() + "."
	case d.isGiven(): // a leader may have committed it before the run started
		return name + " is not known to be committed."
	}
	return "No leader has committed " + d.copyNoun() + " yet."
}

// committedSentence returns an uncapitalized sentence saying that e is committed.
func (d *describer) committedSentence(e *raft.Entry) string {
	return fmt.Sprintf("%s is committed at index %d.", d.noun(e), e.Index)
}

// despiteMajority returns an "although" clause if a majority has the entry on disk, or "". This is the surprising case
// in Figure 8.
func (d *describer) despiteMajority() string {
	voters := d.View.Config.Voters
	copies := len(d.View.ServersWhere(func(s *cluster.ServerView) bool {
		return slices.Contains(voters, s.ID) && d.View.DurableTerm(s.ID, d.entry.Index) == d.entry.Term
	}))
	// During a membership change, a majority of one set of voters may not be enough.
	if copies < raft.Quorum(len(voters)) || !d.View.Settled {
		return ""
	}
	return fmt.Sprintf(", although %d of %d %ss have it", copies, len(voters), d.voterNoun())
}

// stateInRow returns a sentence based only on the server's own log and commit index. It predicts nothing.
func (d *describer) stateInRow() string {
	s := d.server
	switch {
	case d.overwritten:
		return d.overwrittenInRow()
	case !s.Up || !facts.CoversField(d.View, "commitIndex"):
		return "This entry is in " + d.serverName() + "'s log."
	case d.entry.Index <= s.Raft.Commit:
		return d.serverName() + " has marked this entry as committed."
	}
	return d.serverName() + " has not marked this entry as committed."
}

func (d *describer) overwrittenInRow() string {
	return d.removalClause() + " on " + d.serverName() + "."
}

// removalClause starts a sentence about an entry that is no longer in its server's log. A conflict also deletes all
// later entries, so it only says "overwritten" if another entry took this one's place.
func (d *describer) removalClause() string {
	verb := words.Either(d.entry.Index <= d.server.Raft.Last(), "overwritten", "removed")
	return fmt.Sprintf("%s was %s at index %d", capitalize(d.noun(d.entry)), verb, d.entry.Index)
}

// reason returns the line that goes below the verdict for f, or "".
func (d *describer) reason(f fate.Fate) string {
	if d.isCommitted() {
		return d.whoKnowsCommit()
	}
	// Once a later term has had a leader, a majority of copies proves nothing (section 5.4.2). The reason then depends
	// on terms, so it would make no sense while a lesson hides them.
	r := fate.Why(d.View, d.entry, f)
	if d.HidesTerms && r.OfEarlierTerm {
		return ""
	}

	const needsVote = "Every new leader needs a vote from "
	oneOf, all := serverList(r.Servers, "or"), serverList(r.Servers, "and")
	switch r.Kind {
	case fate.AllHaveIt:
		return "Every " + d.voterNoun() + " has it on disk, so every new leader has it too."
	case fate.VotersRefuse:
		if r.OfEarlierTerm {
			return needsVote + oneOf + ", and no log without this entry ends in a later term."
		}
		return needsVote + oneOf + byCount(r.Servers, ", which refuses", ", and they refuse") + " a candidate without this entry."
	case fate.LaterEntry:
		return fmt.Sprintf("%s %s this entry and entry %d of the later term %d, so every new leader will have both.",
			all, byCount(r.Servers, "has", "have"), r.Entry.Index, r.Entry.Term)
	case fate.MajorityLacksIt:
		return d.lackingMajority(r)
	case fate.LaterLog:
		if leader := d.View.Leader(); leader != nil && leader.ID == r.Winner {
			return fmt.Sprintf("%s lacks it and is the leader of the later term %d.", all, leader.Raft.Term)
		}
		return fmt.Sprintf("%s lacks it and could win an election, because its log ends in the later term %d.", all, r.Entry.Term)
	case fate.SafeRival:
		return d.rivalSentence(r.Entry)
	}
	return d.holdersSentence()
}

// whoKnowsCommit names the servers that know of the commit, and those that have yet to learn of it.
func (d *describer) whoKnowsCommit() string {
	knows := func(s *cluster.ServerView) bool { return s.Up && s.Raft.Commit >= d.entry.Index }
	knowing := d.View.ServersWhere(knows)
	learning := d.View.ServersWhere(func(s *cluster.ServerView) bool { return s.Up && !knows(s) && s.Standing != cluster.Outside })
	switch len(knowing) {
	case len(d.View.Servers):
		return "Every server knows that."
	case 0:
		return "No running server knows that."
	}

	line := serverList(knowing, "and") + byCount(knowing, " knows", " know") + " that."
	if len(learning) > 0 {
		line += " " + serverList(learning, "and") + byCount(learning, " does", " do") + " not know it yet."
	}
	return line
}

// holdersSentence says which servers' logs contain the entry, or returns "" if none do.
func (d *describer) holdersSentence() string {
	holders := d.View.ServersWhere(d.isStoredOn)
	if len(holders) == 0 {
		return ""
	}
	return "It is in the " + byCount(holders, "log", "logs") + " of " + serverList(holders, "and") + "."
}

// rivalSentence describes rival, a committed or safe entry that can't share a log with this one.
func (d *describer) rivalSentence(rival fate.EntryID) string {
	e := d.find(rival)
	sentence := d.committedSentence(e)
	if !fate.IsCommitted(d.View, rival) {
		sentence = fmt.Sprintf("%s at index %d can no longer be lost.", d.noun(e), e.Index)
	}
	if facts.IsFromClient(&d.command) && hasRequest(e, &d.command) {
		sentence = "another copy of " + sentence
	}
	// A rival at an earlier index must have a later term, and terms never decrease within a log.
	if rival.Index < d.entry.Index {
		sentence = strings.TrimSuffix(sentence, ".") + fmt.Sprintf(", and no entry of the earlier term %d may follow it.", d.entry.Term)
	}
	return capitalize(sentence)
}

// find returns the entry at p. If it only survives in snapshots, the result has no command.
func (d *describer) find(p fate.EntryID) *raft.Entry {
	for i := range d.View.Servers {
		if s := &d.View.Servers[i]; fate.Has(s, p) {
			return s.Raft.Entry(p.Index)
		}
	}
	return &raft.Entry{Index: p.Index, Term: p.Term, Kind: raft.EntryCommand}
}

// lackingMajority returns the sentence about a majority that lacks the entry: "S3, S4 and S5 lack it, and they could
// elect a leader without S1 and S2." r.Servers is that majority, and r.Winner is a server that it could elect.
func (d *describer) lackingMajority(r fate.Reason) string {
	others := slices.DeleteFunc(slices.Clone(d.View.Config.Voters), func(id raft.ID) bool { return slices.Contains(r.Servers, id) })
	if len(others) == 0 {
		return "No " + d.voterNoun() + " has it on disk."
	}

	// The reason only counts copies on disk. If one of these servers has the entry in memory, the user can see it in
	// its row, so add "on disk".
	lack := " lack it"
	if slices.ContainsFunc(r.Servers, func(id raft.ID) bool { return d.isStoredOn(d.View.Server(id)) }) {
		lack += " on disk"
	}
	elect := "could elect a leader"
	// Only name the winner if the entry is from an earlier term.
	if leader := d.View.Leader(); r.OfEarlierTerm && leader != nil && leader.ID == r.Winner {
		elect = "could keep " + words.Name(r.Winner) + " as their leader"
	} else if r.OfEarlierTerm {
		elect = "could elect " + words.Name(r.Winner)
	}
	without := "the others"
	if len(others) <= maxNamedServers {
		without = serverList(others, "and")
	}
	return serverList(r.Servers, "and") + lack + ", and they " + elect + " without " + without + "."
}

// voterNoun returns "server", or "voter" if some server has no vote.
func (d *describer) voterNoun() string {
	if len(d.View.Config.Voters) == len(d.View.Servers) {
		return "server"
	}
	return "voter"
}
