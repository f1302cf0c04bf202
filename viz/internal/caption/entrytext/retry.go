package entrytext

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/fate"
)

// This file words the card of a request that got more than one entry, or whose entry was overwritten. A client that
// retries can put its write into the log twice. Servers apply the first copy, and their session tables skip the others.

// WasRetried reports whether some notes show that a client has sent a request again. Two entries of one request
// do not show that, because the network can also duplicate it. To follow a redirect is no retry.
func WasRetried(notes []cluster.Note, client kv.ClientID, seq uint64) bool {
	awaitsAnswer := false
	for i := range notes {
		n := &notes[i]
		if n.Client != client || n.Seq != seq {
			continue
		}
		if n.Says == cluster.SaysRequest && awaitsAnswer {
			return true
		}
		if n.Says == cluster.SaysRequest || n.Says == cluster.SaysRedirect {
			awaitsAnswer = n.Says == cluster.SaysRequest
		}
	}
	return false
}

func (d *describer) wasRetried() bool {
	return facts.IsOfClient(&d.command) && WasRetried(d.Notes, d.command.Client, d.command.Seq)
}

// applications has the committed copies of one write, and tells which of them took effect.
type applications struct {
	// copies has the applied entries of the write, by index. The first one has taken effect.
	copies []*cluster.Execution
	// repeated has the indexes of the later ones that some server has not skipped.
	repeated []raft.Index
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

// String returns "applied once at index 12", or "applied twice".
func (a applications) String() string {
	if len(a.repeated) > 0 {
		return "applied " + times(1+len(a.repeated))
	}
	return fmt.Sprintf("applied once at index %d", a.copies[0].Index)
}

func times(n int) string {
	if n == 2 {
		return "twice"
	}
	return strconv.Itoa(n) + " times"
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

	verdict = fmt.Sprintf("%s was overwritten at index %d", capitalize(d.noun(d.entry)), index)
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

func hasRequest(e *raft.Entry, c *kv.Command) bool {
	own := facts.CommandOf(e)
	return own.Client == c.Client && own.Seq == c.Seq
}
