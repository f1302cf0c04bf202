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

// describer words the card of one entry in the row of one server.
type describer struct {
	In
	server      *cluster.ServerView
	entry       *raft.Entry
	command     kv.Command // of the entry
	overwritten bool       // on server
}

// Describe returns the text for an entry. It is the zero value if [Subject.Find] finds none.
func Describe(in In, subject Subject) Text {
	d := describer{In: in, server: in.View.Server(subject.Server)}
	d.entry, d.overwritten = subject.Find(in.View)
	if d.entry == nil {
		return Text{}
	}
	d.command = facts.CommandOf(d.entry)

	t := Text{Title: fmt.Sprintf("Entry %d of %s", d.entry.Index, d.serverName()), Marks: d.marks()}
	t.Picture = Picture{Shape: d.shape(), Label: labelOf(d.entry), Term: d.entry.Term}
	t.Verdict, t.Reason = d.sentences()
	t.Comparison = d.count()
	if t.Picture.Label == "" && !in.HidesTerms { // as in the logs
		t.Picture.Label = fmt.Sprint(d.entry.Term)
	}
	return t
}

// count returns the count of the leader that waits for the entry, or nil. Of two such leaders, it prefers the server
// of the row, and then the later one.
func (d *describer) count() *Comparison {
	mayBeAsked := d.AtQuestion || d.HidesCounts || slices.Contains(d.AskedLater, d.entry.Index)
	if mayBeAsked || d.HidesTerms || d.overwritten {
		return nil
	}
	waiting := d.servers(func(s *cluster.ServerView) bool {
		waits := facts.Leads(s) && s.Raft.Commit < d.entry.Index && !d.isCommitted()
		return d.has(s) && (waits || (s.ID == d.CountedBy && s.Up))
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

// sentences returns the two sentences of the card. It first tests the reasons to say less than the entry's fate.
func (d *describer) sentences() (verdict, reason string) {
	v := d.View
	if d.AtQuestion {
		return "Answer the question first.", "This card could give the answer away. Close it to see the question again."
	}

	// The card must not answer a later question of the lesson. It holds nothing back if the logs show the fate anyway.
	f := fate.Of(v, d.server, d.entry)
	inConflict := f.IsDoomed() || f == fate.Conflicting
	mayBeAsked := slices.Contains(d.AskedLater, d.entry.Index) || (d.HidesConflicts && inConflict)
	rowShowsFate := d.isCommitted() || f == fate.Gone
	if mayBeAsked && !rowShowsFate {
		return d.stateInRow(), "A question may be about this entry, so the verdict comes after your answer."
	}

	// In these cases, the card says only what the row shows. After a violation, an index and a term no longer identify
	// an entry. Real servers may commit outside their records. The state of a student's recorded program is only
	// inferred.
	commitIsUncertain := !v.Verdict.Safety && f != fate.Conflicting
	commitMayBeMissing := !facts.CoversWholeRun(v) && f == fate.Uncommitted
	if commitIsUncertain || commitMayBeMissing || !facts.HasExactState(v) {
		return d.stateInRow(), Caveat(v)
	}

	// A retry or an overwrite has sentences of its own. An entry that one server has overwritten can still
	// be final on the others, and then gets the ordinary verdict.
	if applied := d.applications(); d.isCommitted() && len(applied.copies) > 1 {
		return d.duplicate(applied)
	}
	if d.overwritten && f != fate.Safe && f != fate.Committed {
		return d.overwrite(f)
	}
	return d.verdict(f), cmp.Or(Caveat(v), d.reason(f))
}

// shape returns the shape in which the logs draw the entry.
func (d *describer) shape() Shape {
	s := d.server
	// repeat is nil unless the entry is a later copy of a write, as after a retry.
	repeat := facts.RepeatAt(d.View, s, d.entry.Index)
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

// marks returns the operation of the entry with its client, or else the cells that have the entry.
func (d *describer) marks() []scene.Thing {
	if facts.IsOfClient(&d.command) {
		return OperationMarks(d.command.Client, d.command.Seq)
	}
	var cells []scene.Thing
	for i := range d.View.Servers {
		if s := &d.View.Servers[i]; s == d.server || d.has(s) {
			cells = append(cells, scene.ThingCell(s.ID, d.entry.Index))
		}
	}
	return cells
}

// isGiven reports whether the scenario has put the entry into the logs. isCommitted is about the cluster, so the server
// of the row may not know of the commit yet.
func (d *describer) isGiven() bool { return d.command.Client == cluster.GivenClient }

func (d *describer) isCommitted() bool  { return fate.IsCommitted(d.View, fate.PositionOf(d.entry)) }
func (d *describer) serverName() string { return words.Name(d.server.ID) }

// has reports whether the log of a server has this entry, on its disk or not.
func (d *describer) has(s *cluster.ServerView) bool { return facts.Stores(s, d.entry) }

// servers returns the servers that meet a condition.
func (d *describer) servers(meets func(*cluster.ServerView) bool) (ids []raft.ID) {
	for i := range d.View.Servers {
		if s := &d.View.Servers[i]; meets(s) {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// copyNoun names the entry in a sentence without its index. A retry can put an operation into several entries,
// whose fates differ, so the operation alone names only the single entry that has it.
func (d *describer) copyNoun() string {
	switch {
	case facts.IsOfClient(&d.command) && d.hasOtherCopy():
		return "this copy of " + d.noun(d.entry)
	case facts.IsOfClient(&d.command) || d.entry.Kind != raft.EntryCommand:
		return d.noun(d.entry)
	case d.HidesTerms:
		return fmt.Sprintf("entry %d", d.entry.Index)
	}
	return fmt.Sprintf("entry %d of term %d", d.entry.Index, d.entry.Term)
}

// copyName is copyNoun for the start of a sentence.
func (d *describer) copyName() string { return capitalize(d.copyNoun()) }

// The methods below word the card of a request that got more than one entry, or whose entry was overwritten. A client that
// retries can put its write into the log twice. Servers apply the first copy, and their session tables skip the others.

func (d *describer) wasRetried() bool {
	return facts.IsOfClient(&d.command) && facts.WasRetried(d.Notes, d.command.Client, d.command.Seq)
}

// applications returns the applied copies of the entry's write. It is empty if the write has not taken effect, or if the
// view may lack some of them.
func (d *describer) applications() (a applications) {
	v, c := d.View, &d.command
	// An execution is the outcome of an entry on the first server that applied it. A recording may lack some, and the
	// executions of a foreign service count only while the checkers confirm exactly-once.
	hasAllExecutions := facts.CoversWholeRun(v) && facts.CoversService(v) && (!d.OtherService || v.Verdict.ExactlyOnce)
	isOwn := func(x *cluster.Execution) bool { return x.Client == c.Client && x.Seq == c.Seq }
	own := slices.IndexFunc(v.Service.Executions, isOwn)
	if !facts.IsOfClient(c) || !c.Op.Kind.Writes() || !hasAllExecutions || own < 0 {
		return a
	}

	// Execution.First is the index of the first copy, or 0 in that copy itself. It links the copies even if a client
	// without the rule one-sequence-number has given its retry a new number.
	first := cmp.Or(v.Service.Executions[own].First, v.Service.Executions[own].Index)
	for _, x := range v.Service.Executions {
		if x.Index == first || x.First == first || isOwn(x) {
			a.copies = append(a.copies, x)
		}
	}
	// The view keeps only the recent executions, so the first copy may be missing. If it was skipped, as after the end
	// of its session, the write has not taken effect.
	if a.copies[0].Index != first || a.copies[0].Skipped {
		return applications{}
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

// duplicate returns the sentences for a committed entry whose write has several applied copies.
func (d *describer) duplicate(a applications) (verdict, reason string) {
	count := times(len(a.copies))
	last := a.copies[len(a.copies)-1].Index
	// A later copy that is not applied yet would make the number wrong.
	if d.someLogHasCopy(func(e *raft.Entry) bool { return e.Index > last }) {
		count = "more than once"
	}
	verdict = fmt.Sprintf("%s is in the log %s, and was %v.", d.noun(d.entry), count, a)

	// The reason is about this copy. The first copy is not a duplicate, so its card tells of the first one that was
	// applied again, or else of the last one.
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

// overwrite returns the sentences for an entry that its server has overwritten, and that is not final.
func (d *describer) overwrite(f fate.Fate) (verdict, reason string) {
	index := d.entry.Index
	// committed is the entry that the cluster has committed at this index instead, and its Term is 0 if there is none.
	// replacement is the entry that this server has there now. holders returns a sentence, or "" if no log has the
	// entry.
	committed := fate.Position{Index: index, Term: d.View.Ledger.CommittedTerm(index)}
	replacement := d.server.Raft.Entry(index)
	isLost := f.IsDoomed() || committed.Term != 0
	switch {
	case !isLost && d.holders() != "": // it may come back, as in Figure 8
		return d.overwrittenInRow(), d.holders()
	case committed.Term != 0:
		reason = d.exclusion(committed)
	case replacement != nil:
		reason = fmt.Sprintf("%s now has %s at index %d.", d.serverName(), d.noun(replacement), index)
	default:
		reason = cmp.Or(Caveat(d.View), d.reason(f))
	}

	verdict = d.removal()
	a := d.applications()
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

// hasOtherCopy reports whether another entry has the request of this one.
func (d *describer) hasOtherCopy() bool {
	own := fate.PositionOf(d.entry)
	applied := d.View.Service.Find(d.command.Client, d.command.Seq)
	if applied != nil && (fate.Position{Index: applied.Index, Term: applied.Term}) != own {
		return true
	}
	return d.someLogHasCopy(func(e *raft.Entry) bool { return fate.PositionOf(e) != own })
}

// someLogHasCopy reports whether an entry near the end of a log has the request of this one, and meets a condition.
// A copy that is not applied yet is always near the end.
func (d *describer) someLogHasCopy(meets func(*raft.Entry) bool) bool {
	const searched = 64 // entries
	isCopy := func(e raft.Entry) bool { return meets(&e) && hasRequest(&e, &d.command) }
	return slices.ContainsFunc(d.View.Servers, func(s cluster.ServerView) bool {
		return slices.ContainsFunc(s.Raft.Log[max(len(s.Raft.Log)-searched, 0):], isCopy)
	})
}

// The methods below word the fate of an entry. Package fate decides that fate and its reason, and they add no prediction
// of their own. The verdict is the bold sentence of the card, such as "F can still be lost", and the reason is the line
// below it.

// verdict returns the sentence for a fate. The order matters: a conflict comes before a commit, because after a
// violation an entry can have the committed index and term in a log that differs earlier.
func (d *describer) verdict(f fate.Fate) string {
	name := d.copyName()
	switch {
	case f == fate.Conflicting:
		return name + " conflicts with a commit."
	case d.isCommitted():
		return capitalize(d.isCommittedAt(d.entry))
	case f == fate.Safe:
		return name + " can no longer be lost, but no server knows that yet."
	case f == fate.WillBeOverwritten:
		return name + " will be overwritten."
	case f == fate.NeverCommitted:
		return name + " can never be committed."
	case f == fate.CanBeLost:
		return name + " can still be lost" + d.despiteMajority() + "."
	case d.isGiven(): // the scenario has put it into the log, and a leader may have committed it before the run
		return name + " is not known to be committed."
	}
	return "No leader has committed " + d.copyNoun() + " yet."
}

// isCommittedAt returns the sentence about a committed entry, without a capital letter.
func (d *describer) isCommittedAt(e *raft.Entry) string {
	return fmt.Sprintf("%s is committed at index %d.", d.noun(e), e.Index)
}

// despiteMajority returns the clause about a majority that has the entry on disk, or "". That is the surprise of
// Figure 8.
func (d *describer) despiteMajority() string {
	voters := d.View.Config.Voters
	copies := len(d.servers(func(s *cluster.ServerView) bool {
		return slices.Contains(voters, s.ID) && d.View.DurableTerm(s.ID, d.entry.Index) == d.entry.Term
	}))
	// Settled is false during a change of membership, when one count of voters may not be a majority.
	if copies < raft.Quorum(len(voters)) || !d.View.Settled {
		return ""
	}
	return fmt.Sprintf(", although %d of %d %ss have it", copies, len(voters), d.voterNoun())
}

// stateInRow returns a sentence that needs only the server's own log and commit index. It predicts nothing.
func (d *describer) stateInRow() string {
	s := d.server
	switch {
	case d.overwritten:
		return d.overwrittenInRow()
	case !s.Up || !facts.CoversField(d.View, "commitIndex"):
		return "This entry is in the log of " + d.serverName() + "."
	case d.entry.Index <= s.Raft.Commit:
		return d.serverName() + " has marked this entry as committed."
	}
	return d.serverName() + " has not marked this entry as committed."
}

func (d *describer) overwrittenInRow() string {
	return d.removal() + " on " + d.serverName() + "."
}

// removal begins a sentence about an entry that has left its server's log. A conflict also deletes all later entries,
// so it says "overwritten" only if another entry has filled the place.
func (d *describer) removal() string {
	verb := either(d.entry.Index <= d.server.Raft.Last(), "overwritten", "removed")
	return fmt.Sprintf("%s was %s at index %d", capitalize(d.noun(d.entry)), verb, d.entry.Index)
}

// reason returns the line below the verdict for a fate, or "".
func (d *describer) reason(f fate.Fate) string {
	if d.isCommitted() {
		return d.whoKnowsCommit()
	}
	// r.Servers has the servers that the reason is about. OfEarlierTerm means that a later term has had a leader, so
	// that a majority of copies proves nothing (section 5.4.2). Such a reason makes no sense while a lesson hides the
	// terms.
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
			return needsVote + oneOf + ", and no log without it ends in a later term."
		}
		return needsVote + oneOf + byCount(r.Servers, ", which refuses", ", and they refuse") + " a candidate that lacks it."
	case fate.LaterEntry:
		return fmt.Sprintf("%s %s entry %d of the later term %d, so no server without it can win an election.",
			all, byCount(r.Servers, "has", "have"), r.Entry.Index, r.Entry.Term)
	case fate.MajorityLacksIt:
		return d.lackingMajority(r)
	case fate.LaterLog:
		if leader := d.View.Leader(); leader != nil && leader.ID == r.Winner {
			return fmt.Sprintf("%s lacks it and is the leader of the later term %d.", all, leader.Raft.Term)
		}
		return fmt.Sprintf("%s lacks it and could win an election, because its log ends in the later term %d.", all, r.Entry.Term)
	case fate.SafeRival:
		return d.exclusion(r.Entry)
	}
	return d.holders()
}

// whoKnowsCommit names the servers that know of the commit, and those that have yet to learn of it.
func (d *describer) whoKnowsCommit() string {
	knows := func(s *cluster.ServerView) bool { return s.Up && s.Raft.Commit >= d.entry.Index }
	knowing := d.servers(knows)
	learning := d.servers(func(s *cluster.ServerView) bool { return s.Up && !knows(s) && s.Standing != cluster.Outside })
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

// holders names the servers whose logs have the entry, or returns "".
func (d *describer) holders() string {
	holders := d.servers(d.has)
	if len(holders) == 0 {
		return ""
	}
	return "It is in the " + byCount(holders, "log", "logs") + " of " + serverList(holders, "and") + "."
}

// exclusion returns the sentence about a rival: an entry that is committed or safe, and that no log can have together
// with this one.
func (d *describer) exclusion(rival fate.Position) string {
	e := d.find(rival)
	sentence := d.isCommittedAt(e)
	if !fate.IsCommitted(d.View, rival) {
		sentence = fmt.Sprintf("%s at index %d can no longer be lost.", d.noun(e), e.Index)
	}
	if facts.IsOfClient(&d.command) && hasRequest(e, &d.command) {
		sentence = "another copy of " + sentence
	}
	// A rival at an earlier index excludes this entry by its later term, because the terms in a log never decrease.
	if rival.Index < d.entry.Index {
		sentence = strings.TrimSuffix(sentence, ".") + fmt.Sprintf(", and no entry of the earlier term %d may follow it.", d.entry.Term)
	}
	return capitalize(sentence)
}

// find returns the entry at a position. It has no command if only snapshots still cover it.
func (d *describer) find(p fate.Position) *raft.Entry {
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

	// The reason counts only disks. If one of these servers has the entry in memory, its row shows it, so say "on
	// disk".
	lack := " lack it"
	if slices.ContainsFunc(r.Servers, func(id raft.ID) bool { return d.has(d.View.Server(id)) }) {
		lack += " on disk"
	}
	elect := "could elect a leader"
	// The text names the winner only if the entry is of an earlier term.
	if leader := d.View.Leader(); r.OfEarlierTerm && leader != nil && leader.ID == r.Winner {
		elect = "could keep " + words.Name(r.Winner) + " as their leader"
	} else if r.OfEarlierTerm {
		elect = "could elect " + words.Name(r.Winner)
	}
	without := "the others"
	if len(others) <= longestList {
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
