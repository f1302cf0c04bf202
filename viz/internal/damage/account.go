package damage

import (
	"cmp"
	"fmt"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/viz/internal/names"
)

// Account tells in plain words what a missing rule has done to a run. The caption, the violation's card and Two futures
// all use it. Its sentences are in the past tense, so they stay true while the run goes on.
type Account struct {
	Severity Severity
	// Headline states the worst harm or, if there is none yet, the first violation.
	Headline string
	// Cause and Threat are clauses, and either may be "". Cause says what led to the harm. If there is no harm yet,
	// Threat says what could follow.
	Cause, Threat string
	// Property is the violated property that the account is about, or "" if the paper has no name for it.
	// Requirement says what it demands, as a clause.
	Property, Requirement string
	// Client got a wrong or premature result, or is 0.
	Client kv.ClientID
	// First is the first violation or, of several in one event, the plainest.
	First check.Violation
}

// Severity orders the kinds of visible harm.
type Severity int

// The severities. Each further client that has lost a write adds 1 to LostWrite.
const (
	NoHarm Severity = iota
	TwoLeaders
	WrongValue // different entries, a repeated write or a wrong result
	LostWrite
)

// paperNames holds the properties that a reader can look up in the paper. The others are only the checkers' names.
var paperNames = map[check.Property]string{
	check.ElectionSafety:     "Election Safety",
	check.LeaderAppendOnly:   "Leader Append-Only",
	check.LogMatching:        "Log Matching",
	check.LeaderCompleteness: "Leader Completeness",
	check.StateMachineSafety: "State Machine Safety",
	check.ExactlyOnce:        "“exactly once”",
	check.Linearizability:    "linearizability",
}

// PaperName returns p's name for use in a sentence, or "" if the paper doesn't have p.
func PaperName(p check.Property) string { return paperNames[p] }

// Account describes the damage, or is zero if there is none. missing names the only rule that may have caused it, or is
// "" if there are several.
func (r Report) Account(missing string) Account {
	if !r.Exists() {
		return Account{}
	}
	first := &r.violations()[r.Plainest(0)]
	misstep, threat := describeMisstep(r.view, first, missing)

	a := r.describeHarm()
	a.First = *first
	if a.Severity == NoHarm {
		a.Headline = names.Sentence(cmp.Or(misstep, first.Text))
		a.Threat = threat
		a.Client = clientOfResult(r.view, first)
	} else {
		a.Cause = cmp.Or(r.describeStaleServer(), lapses[missing], misstep)
	}
	// After a divergence, the lost write is still in some logs, so the reader needs to know where they differ.
	if _, diverged := first.Evidence().(check.Divergence); diverged && a.Severity >= LostWrite {
		a.Headline += " " + r.Describe(first)
	}

	// The first violation is the closest to the rule, but a double vote isn't yet two leaders.
	for _, v := range [...]*check.Violation{first, r.Worst()} {
		if name := PaperName(v.Property); name != "" && r.Precursor(v) == "" {
			a.Property = name
			a.Requirement = Requirement(v)
			if v.Property == check.ElectionSafety { // the checkers ask for more than the paper's property
				a.Requirement = "a term has at most one leader"
			}
			break
		}
	}
	return a
}

// describeHarm returns the severity, headline and client of the worst visible harm, or the zero value.
func (r Report) describeHarm() Account {
	if lost := r.LostWrites(); len(lost) > 0 {
		return describeLoss(lost)
	}

	worst := r.Worst()
	a := Account{Severity: WrongValue, Headline: cmp.Or(r.Describe(worst), names.Sentence(worst.Text))}
	switch e := worst.Evidence().(type) {
	case check.Divergence:
		if e.EarlierBy != worst.Server && e.EarlierBy != raft.None {
			a.Headline = "The servers diverged. " + a.Headline
		}
		return a
	case check.Repeat:
		return a
	case check.WrongResult:
		a.Client = e.Client
		if e.IsStale() && e.Missed.Op.Kind.Writes() {
			a.Headline = fmt.Sprintf("%s's read was stale: it got %s, and missed %s's confirmed %s.",
				words.Client(e.Client), nameResult(e.Operation), words.Client(e.Missed.Client), nameWrite(e.Missed.Op))
		}
		return a
	}

	if first, second := r.TwoLeaders(); first != nil {
		const text = "Term %d got two leaders, %s and %s, who could commit conflicting writes."
		return Account{Severity: TwoLeaders, Headline: fmt.Sprintf(text, first.Raft.Term, words.Name(first.ID), words.Name(second.ID))}
	}
	return Account{}
}

// describeLoss returns the severity and headline for one or more lost writes.
func describeLoss(lost []cluster.ConfirmedWrite) Account {
	clients := map[kv.ClientID]bool{}
	for _, w := range lost {
		clients[w.Client] = true
	}

	a := Account{Severity: LostWrite + Severity(len(clients)-1)}
	switch {
	case len(clients) > 1:
		a.Headline = fmt.Sprint(len(clients), " clients lost confirmed writes.")
	case len(lost) > 1:
		a.Headline = words.Client(lost[0].Client) + " lost confirmed writes."
	default:
		a.Headline = words.Client(lost[0].Client) + " lost a confirmed write."
	}
	return a
}

// describeStaleServer returns a clause about the replaced leader that has answered the worst violation's read, or "".
func (r Report) describeStaleServer() string {
	worst := r.Worst()
	wrong, _ := worst.Evidence().(check.WrongResult)
	c := r.view.Client(clientOfResult(r.view, worst))
	if !wrong.IsStale() || c == nil || c.Busy || c.Last.Tries != 1 { // only then do we know who answered
		return ""
	}
	if successor := Successor(r.view, c.Server); successor != raft.None {
		return fmt.Sprintf("%s answered on its own, although %s had replaced it as leader", words.Name(c.Server), words.Name(successor))
	}
	return ""
}

// Successor returns the leader that has committed in a later term than server id, which still takes itself for the
// leader. Otherwise it returns raft.None.
func Successor(view *cluster.View, id raft.ID) raft.ID {
	old, leader := view.Server(id), view.Leader()
	if !old.Leads() {
		return raft.None
	}
	if last := leader.Raft.Entry(leader.Raft.Commit); last == nil || last.Term <= old.Raft.Term {
		return raft.None
	}
	return leader.ID
}

// clientOfResult returns the client whose latest result revealed v, or 0.
func clientOfResult(view *cluster.View, v *check.Violation) kv.ClientID {
	for i := range view.Clients {
		if c := &view.Clients[i]; c.LastEvent == v.Event && c.LastOp.Key == v.Key {
			return c.ID
		}
	}
	return 0
}

// lapses says what a server does without a rule, where the first violation only shows the consequence. A run can't go
// wrong until a server has done this, so the clause is true of any damaged run that lacks only that rule.
var lapses = map[string]string{
	rulename.AppendConsistencyCheck: "a follower accepted entries although its log didn't match",
	rulename.TruncateOnConflict:     "a follower kept an entry that conflicted with the leader's",
	rulename.MajorityToCommit:       "a leader committed an entry without a majority",
	rulename.CurrentTermCommit:      "a leader committed an earlier term's entry by counting copies",
	rulename.SessionTable:           "no server recognized the duplicate",
	rulename.ReadsThroughLog:        "a server answered from its own store, without asking the others",
	rulename.ConfirmBeforeRead:      "a leader answered without checking that it still led",
	rulename.AnswerAfterCommit:      "a leader confirmed a write before committing it",
	rulename.PersistentLog:          "the servers didn't save their entries to disk",
}

// describeMisstep returns two clauses: what v was, and what could follow from it. Either may be "".
func describeMisstep(view *cluster.View, v *check.Violation, missing string) (misstep, threat string) {
	const secondLeader = "a term can get two leaders"
	server := words.Name(Culprit(v))
	switch e := v.Evidence().(type) {
	case check.DoubleVote:
		return fmt.Sprintf("%s voted twice in term %d", server, e.Term), secondLeader
	case check.NoMajority, check.UnelectedRival:
		if missing == rulename.StepDownOnHigherTerm {
			return server + " didn't step down, and led a newer term without being elected", secondLeader
		}
		return server + " acted as leader without a majority of votes", secondLeader
	}

	switch v.Property {
	case check.LeaderCompleteness:
		return fmt.Sprintf("%s became leader without committed entry %d", server, v.Index), "a new leader can erase confirmed writes"
	case check.LogMatching:
		return server + "'s log differed from another before an entry that both had", "servers can apply different commands"
	case check.LeaderTruth:
		return "the leader counted a copy that a follower didn't have", "a leader can commit an entry that no majority has"
	case check.AckDurable:
		return describeUnsafePromise(view, v, missing)
	}
	return "", ""
}

// describeUnsafePromise is like describeMisstep, for something that was acknowledged but isn't durable.
func describeUnsafePromise(view *cluster.View, v *check.Violation, missing string) (misstep, threat string) {
	const erased = "a crash or a new leader can erase a confirmed write"
	server := words.Name(v.Server)
	switch {
	case v.Key != "":
		return nameConfirmedWrite(view, v) + " was confirmed, although it wasn't committed", erased
	case v.Index != 0 && v.Against.Event != 0: // it contradicts the entry's commit
		return fmt.Sprintf("%s removed committed entry %d from its disk", server, v.Index), erased
	case v.Index != 0 && missing == rulename.PersistentLog && len(view.Config.Voters) > 1: // a lone voter acknowledges nothing
		return fmt.Sprintf("%s acknowledged entry %d without saving it to disk", server, v.Index), "a crash can erase a confirmed write"
	case v.Index != 0 && missing == rulename.MajorityToCommit:
		return fmt.Sprintf("%s committed entry %d before a majority had stored it", server, v.Index), erased
	case v.Index != 0:
		return "", erased // only the checker's text says which copy is missing
	case missing == rulename.PersistentVote:
		return server + " voted without saving its vote", "it could vote again after a crash, and the term could get two leaders"
	}
	return server + " replied before its disk had its term and vote", "it could vote twice after a crash, and a term could get two leaders"
}
