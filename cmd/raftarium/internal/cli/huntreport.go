package cli

import (
	"fmt"
	"io"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// finish ends the hunt with its summary.
func (t *tracker) finish() error {
	sum := &t.summary
	sum.WallSeconds = time.Since(t.begun).Seconds()
	sum.settleStatus()
	if t.o.json {
		return t.line(sum)
	}
	var b strings.Builder
	sum.Failure.print(&b, t.without(), t.s.Style)
	sum.print(&b, t.h.For)
	_, err := io.WriteString(t.s.Out, b.String())
	return err
}

// without returns the disabled rules, each with the property that it defends.
func (t *tracker) without() (list []string) {
	for _, name := range t.h.Without {
		if i := slices.IndexFunc(t.rules, func(r raft.Rule) bool { return r.Name == name }); i >= 0 {
			name += ", which defends " + t.rules[i].Defends
		}
		list = append(list, name)
	}
	return list
}

// print writes the failure, if there is one.
func (f *huntFailure) print(b *strings.Builder, without []string, style postmortem.Style) {
	if f == nil {
		return
	}
	say := func(format string, args ...any) { fmt.Fprintln(b, postmortem.Safe(fmt.Sprintf(format, args...))) }
	say("seed %d violates %s", f.Seed, f.Property.InSentence())
	if f.Short {
		say("found by one of its short runs")
	}
	for _, rule := range without {
		say("rule off: %s", rule)
	}
	if others := slices.DeleteFunc(slices.Clone(f.Properties), func(p check.Property) bool { return p == f.Property }); len(others) > 0 {
		words := make([]string, len(others))
		for i, p := range others {
			words[i] = p.InSentence()
		}
		later := "later, the whole run also violates " + strings.Join(words, ", ") + "\n"
		if style.Terminal {
			later = wrapLines(later, postmortem.Columns)
		}
		b.WriteString(later)
	}
	say("")
	say("%s", f.scenarioHeading())
	for line := range strings.Lines(f.Scenario) {
		say("    %s", strings.TrimRight(line, "\n"))
	}
	for _, file := range f.Pictures {
		say("picture: %s", file)
	}
	b.WriteString(f.report().Format(style) + "\n")
}

// scenarioHeading says how far the scenario is reduced.
func (f *huntFailure) scenarioHeading() string {
	runs := count(f.Tried, "run")
	switch {
	case f.Tried <= 1:
		return "the whole scenario, not reduced:"
	case f.StepsLeft == 0:
		return fmt.Sprintf("small: it fails without any steps, with only these settings (found in %s)", runs)
	case f.StepsLeft == 1 && f.Steps == 1:
		return "small: its only step is left after " + runs
	case f.StepsLeft == 1:
		return fmt.Sprintf("small: 1 of its %d steps is left after %s", f.Steps, runs)
	}
	return fmt.Sprintf("small: %d of its %d steps are left after %s", f.StepsLeft, f.Steps, runs)
}

// report returns the report of the reduced run.
func (f *huntFailure) report() postmortem.Report {
	r := postmortem.Of(&f.first)
	r.Evidence = f.evidence
	r.Closing = 2 // the summary
	if (f.File != "" && !f.interrupted) || f.Link != "" {
		r.Captured = append(r.Captured, failure.Offer(f.name, f.Link))
	}
	r.Captured = append(r.Captured, "run it again: "+f.Replay)
	if f.File == "" {
		r.Fields = []postmortem.Field{{Label: "no file", Text: "the small run could not be written: copy it from this output"}}
		return r
	}
	r.Fields = []postmortem.Field{
		postmortem.Command("open", f.Open),
		postmortem.Command("explain", fmt.Sprintf("%s run %s --explain", f.name, Quote(f.File))),
	}
	return r
}

// print writes the summary of the hunt.
func (sum *huntSummary) print(b *strings.Builder, length time.Duration) {
	b.WriteString(sum.unjudgedReason())
	fmt.Fprintf(b, "%s of %s tried, %s in %s: ", count(sum.Tried, "seed"), length, count(sum.Events, "event"),
		(time.Duration(sum.WallSeconds * float64(time.Second))).Round(time.Millisecond))
	switch n := len(sum.Failed); {
	case n > 0:
		fmt.Fprintf(b, "%d failed", n)
	case sum.electedNoLeader():
		b.WriteString("no leader was elected, so there was nothing to check")
	default:
		b.WriteString("none failed")
	}
	if sum.Undecided > 0 {
		fmt.Fprintf(b, ", %d with linearizability undecided", sum.Undecided)
	}
	b.WriteString(sum.unjudgedCount() + "\n")
}
