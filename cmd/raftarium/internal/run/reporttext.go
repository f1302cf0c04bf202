package run

import (
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/check"
)

// reportText collects the lines of a report.
type reportText struct {
	strings.Builder
	wraps bool // set only for a terminal, because scripts parse these lines
}

func (t *reportText) line(format string, args ...any) { fmt.Fprintf(t, format+"\n", args...) }

// row writes a labelled line, wrapped with a hanging indent if t.wraps is set.
func (t *reportText) row(label, format string, args ...any) {
	if t.wraps {
		t.WriteString(cli.HangingIndent(label, fmt.Sprintf(format, args...)))
	} else {
		t.line(label+format, args...)
	}
}

// print writes the report as text. The failure comes last, next to the prompt.
func (r *report) print(w io.Writer, style failure.Style) error {
	out := &reportText{wraps: style.Terminal}
	r.printRun(out)
	r.printOperations(out)
	r.printSkipped(out)
	out.line("")
	r.printVerdict(out)
	r.printCaveats(out)
	if r.explained {
		r.printViolations(out.line)
	}
	r.printResults(out.line)
	if r.hasFalseFact && !r.explained {
		out.line("to see what happened instead, add --explain")
	}
	out.line("")
	out.line("digest %s", r.Digest)

	violation := ""
	switch n := len(r.Verdict.Violations); {
	case n > 0:
		violation = r.failure().Format(style)
		if n > 1 && !r.explained {
			out.line("%d violations; the first %s follows, and --explain lists the others", n, words.Either(r.mainViolation() == 0, "one", "unexpected one"))
		}
	case r.status() != cli.StatusOK:
		out.line("run it again: %s", r.replay)
	}
	_, err := io.WriteString(w, failure.Sanitize(out.String())+violation)
	return err
}

func (r *report) printRun(out *reportText) {
	out.row("", "%s and %s, seed %d: %s of virtual time in %s, %.0f times faster than real time",
		words.Count(r.Servers, "server"), words.Count(r.Clients, "client"), r.Seed,
		r.virtual, r.wall.Round(time.Millisecond), r.virtual.Seconds()/max(r.wall.Seconds(), 1e-9))
	if r.Interrupted {
		out.line("interrupted: the results cover only the completed part of the run")
	}
	if len(r.without) > 0 {
		out.row("rules off: ", "%s", strings.Join(r.without, ", "))
	}
	if r.Bug != "" {
		out.row("", "a Raft with a bug (%s): one rule is off, and your task is to identify it", r.Bug)
	}
	out.line("%s, %s (%d lost), %s, %s committed",
		words.Count(r.Events, "event"), words.Count(r.Messages, "message"), r.lost, words.Count(r.Elections, "election"), words.Plural(r.Committed, "entry", "entries"))
}

func (r *report) printOperations(out *reportText) {
	swaps := ""
	if r.Ops.CompareAndSwap > 0 {
		swaps = fmt.Sprintf(", %d cas", r.Ops.CompareAndSwap)
	}
	out.row("", "%d put, %d append, %d get%s; %s, %d answered from the session table, %s skipped",
		r.Ops.Put, r.Ops.Append, r.Ops.Get, swaps, words.Plural(r.Ops.Retries, "retry", "retries"), r.Ops.AnsweredFromSession,
		words.Plural(r.Ops.DuplicatesSuppressed, "duplicate entry", "duplicate entries"))
	if r.Ops.Expired > 0 {
		out.line("%s may or may not have taken effect, because of an expired session", words.Count(r.Ops.Expired, "operation"))
	}
	if r.Ops.Busy > 0 {
		out.line("%s by a busy leader", words.Count(r.Ops.Busy, "refusal"))
	}
}

func (r *report) printSkipped(out *reportText) {
	for _, step := range r.NotDone {
		out.line("not done: %s", step)
	}
	if more := r.NotDoneCount - len(r.NotDone); more > 0 {
		out.line("not done: %s", words.Plural(uint64(more), "other step", "other steps"))
	}
	if r.FaultsNotDone > 0 {
		out.line("%s not done, because the server had left or there was no leader",
			words.Plural(r.FaultsNotDone, "random fault was", "random faults were"))
	}
}

func (r *report) printVerdict(out *reportText) {
	v, kept := r.checked, "kept: no committed entry was lost or changed"
	if v.Judged != nil {
		out.row("  judged here   ", "%s, and the machine contract; the other properties are not judged yet", check.List(v.Judged))
		kept = "kept, for the properties that are judged here"
	}
	if !v.CheckedSafety() {
		kept = notCheckedInFull
	}
	out.row("  safety        ", "%s", words.Either(v.Safety, kept, "VIOLATED"))
	if v.Judges(check.ExactlyOnce) {
		violated := "VIOLATED"
		if reason := v.ExactlyOnceReason(); reason != "" {
			violated += ": " + reason
		}
		once := words.Either(v.CheckedExactlyOnce(), "kept: no operation took effect twice", notCheckedInFull)
		out.row("  exactly once  ", "%s", words.Either(v.ExactlyOnce, once, violated))
	}
	if v.Judges(check.Linearizability) {
		out.row("  linearizable  ", "%s", map[check.Answer]string{
			check.Yes:     words.Either(r.hasUnreadRepeat(), "yes, because no client read a value, so none saw the repeat", "yes"),
			check.No:      "NO",
			check.Unknown: "unknown: the search reached its limit",
		}[v.Linearizable])
	}
	if v.Judges(check.Progress) {
		out.row("  progress      ", "%s", map[check.Answer]string{
			check.Yes: "yes", check.No: "NO: a connected majority stalled",
			check.Unknown: "not judged: " + cmp.Or(v.Stall, r.blocker, "no result was due before the run ended"),
		}[v.Progress])
	}
}

// hasUnreadRepeat reports whether a write was repeated in a run in which no operation returned anything about a value.
func (r *report) hasUnreadRepeat() bool {
	isRepeat := func(v check.Violation) bool { return v.Repeated }
	return r.Ops.Get == 0 && r.Ops.CompareAndSwap == 0 && slices.ContainsFunc(r.checked.Violations, isRepeat)
}

// notCheckedInFull replaces "kept" if a checker lacked an input.
const notCheckedInFull = "not checked in full: see below"

// printCaveats writes what the verdict doesn't cover, and what else may explain a failure.
func (r *report) printCaveats(out *reportText) {
	for _, o := range r.checked.Unchecked {
		out.row("  not checked   ", "%s", o.Text)
	}
	for _, request := range r.checked.Ignored {
		out.row("  ignored       ", "%s", request.Text)
	}
	for _, assumption := range r.Assumed {
		out.row("  assumed       ", "%s", assumption)
	}
	if r.OldTermCommits != nil {
		out.row("  UNSAFE COMMIT ", "%s", r.OldTermCommits)
	}
	if r.ReplayFault != "" {
		out.line("")
		out.row("", "replays can't explain this run: %s", r.ReplayFault)
	}
}

// maxExplainedViolations limits how many violations are printed with their causes. The earliest ones matter most. The
// first unexpected violation is exempt.
const maxExplainedViolations = 5

// printViolations lists the violations with their causal chains.
func (r *report) printViolations(printLine func(format string, args ...any)) {
	var previous findings.ViolationJSON
	hasMarks := false
	for i, x := range r.Verdict.Violations {
		if i == 0 {
			printLine("")
		}
		printLine("%sviolation of %s at %s, in event %d: %s", words.Either(x.Expected, "expected ", ""), x.Property.InSentence(), r.checked.Violations[i].At, x.Event, x.Text)
		if i >= maxExplainedViolations && i != r.mainViolation() {
			continue
		}
		printChain(printLine, x.Causes, previous.Causes)
		printAgainst(printLine, x.Against, x.Causes, previous.Against)
		hasMarks = hasMarks || x.HasMark()
		previous = x
	}
	if hasMarks {
		printLine(findings.MarkLegend)
	}
}

// printAgainst writes the contradicted event and its causal chain, abbreviating any prefix shared with causes. If the previous
// violation contradicted the same event, it only refers back to it.
func printAgainst(printLine func(format string, args ...any), a *findings.AgainstJSON, causes []findings.ChainLine, previous *findings.AgainstJSON) {
	if a == nil {
		return
	}
	if previous != nil && previous.Event == a.Event && previous.Text == a.Text {
		printLine("this also contradicts event %d", a.Event)
		return
	}
	printLine("this contradicts the event at %s (event %d): %s", a.At, a.Event, a.Text)
	printChain(printLine, a.Causes, causes)
}

// printChain writes a causal chain. If the first three or more lines match previous, it replaces them with "as above".
func printChain(printLine func(format string, args ...any), causes, previous []findings.ChainLine) {
	shared := findings.CommonPrefixLen(causes, previous)
	if shared > 2 {
		printLine("    (the same events as above, up to %s)", strings.TrimSpace(findings.FormatTime(causes[shared-1].At)))
	} else {
		shared = 0
	}
	for _, c := range causes[shared:] {
		printLine("    %s", c)
	}
}
