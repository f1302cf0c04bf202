package run

import (
	"context"
	"fmt"
	"io"
	"strings"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/failure"
	"raftarium/internal/format/state"
	"raftarium/internal/teach/exam"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// statePrinter writes the output of `run` with --at or --until.
type statePrinter struct {
	played     *playedRun
	breakpoint breakpoint
	questions  []exam.Question // from --about; empty after an interrupt
	examiner   examiner
	streams    cli.Streams
	json       bool
	drawsLogs  bool // --view selects the logs

	shown *cluster.Session // the session at the breakpoint: the one that was played, unless print had to go back
}

// print writes the state at the breakpoint, with the answers to --about and the results of the "expect" lines so far.
// The exit status is valid even with an error, so that an output error can't hide a violation.
func (p *statePrinter) print(ctx context.Context) (int, error) {
	if err := cli.GuardMemory(ctx).CheckAlloc(viewBytes(p.played)); err != nil {
		status, _ := worstUnexpected(new(p.played.session.Judge().Quick()), p.played.session.Expectations())
		return ignoreUndecided(status), fmt.Errorf("cannot show the state at %s: %w", p.played.session.Now(), err)
	}
	for _, line := range newSkippedSteps(p.played.session.Skipped()).NotDone {
		fmt.Fprintf(p.streams.Err, "note: not done: %s\n", failure.Sanitize(line))
	}

	view, replayErr := p.viewAtBreakpoint(ctx)

	results := newOutcomes(p.played)
	results.addUnfinished(p.played.session, p.played.scenario)
	results.Whens = nil // a "when" may still trigger

	status, _ := worstUnexpected(&view.Verdict, p.played.session.Expectations())
	if p.breakpoint.kind == breakAtTime || p.played.interrupted() {
		status = ignoreUndecided(status)
	}
	status = worseStatus(status, results.worstStatus)
	if replayErr != nil {
		return status, replayErr
	}

	st := state.Of(view)
	answers, err := p.examiner.answerAll(ctx, p.questions, p.shown, view)
	if err != nil {
		return status, err
	}
	if asksSeveral(p.questions) {
		results.Answers = answers
	} else if len(answers) > 0 {
		results.Answer = &answers[0]
	}
	if p.json {
		return status, cli.PrintJSON(p.streams.Out, struct {
			state.State
			outcomes
		}{st, results})
	}
	return status, p.printText(&st, view, &results)
}

// viewAtBreakpoint positions p.shown at the breakpoint, and returns its view. On error, only the verdict is valid.
//
// --until overshoots if a violation's number is settled only later. For example, if the run ends after 900 events and
// the final verdict puts the violation at event 412, we replay the first 412 events.
func (p *statePrinter) viewAtBreakpoint(ctx context.Context) (*cluster.View, error) {
	view := new(cluster.View)
	p.shown.View(view)
	n := p.breakpoint.violation
	if n > p.shown.Judge().Settled() {
		view.Verdict = p.shown.Final()
	} else if view.Verdict.Linearizable != check.Yes && !p.played.interrupted() {
		searchHistory(&view.Verdict, p.shown.Judge())
	}

	found := view.Verdict.Violations
	switch {
	case n == 0 || p.played.interrupted(): // after an interrupt, the user does not want to wait for a replay
	case len(found) < n:
		fmt.Fprintf(p.streams.Err, "note: the run has %s; this is the state at its end\n", words.Count(len(found), "violation"))
	case check.RevealedBy(&found[n-1]) < p.shown.Events():
		earlier, err := cli.AwaitGuarded(ctx, func(ctx context.Context) (*cluster.Session, error) {
			return failure.After(ctx, p.played.code, p.played.scenario, check.RevealedBy(&found[n-1]))
		})
		if err != nil {
			return view, err
		}
		p.shown = earlier
		earlier.View(view)
		view.Verdict.Add(found[:n]...)
	}
	return view, nil
}

// searchHistory adds the result of the full linearizability search to the verdict of a run that hasn't ended.
func searchHistory(v *check.Verdict, judge *check.Judge) {
	final := judge.Final()
	if final.Linearizable == check.Yes && v.OK() && !final.ExactlyOnce {
		return // a confirmed write hasn't been applied, and only the rest of the run can tell whether it's lost
	}
	v.Linearizable = final.Linearizable
	for _, found := range final.Violations {
		if found.Property == check.Linearizability {
			v.Add(found)
		}
	}
}

// printText writes the answers to --about, the state, and the results of the expectations.
func (p *statePrinter) printText(st *state.State, view *cluster.View, results *outcomes) error {
	var parts []string
	if results.Answer != nil {
		parts = append(parts, results.Answer.text)
	} else if asksSeveral(p.questions) {
		parts = append(parts, answerKey(results.Answers))
	}

	// An exam's author doesn't need the state tables, which would only add irrelevant clients.
	forExam := exam.IsTable(p.played.scenario) && (len(parts) > 0 || p.drawsLogs)
	if !forExam || len(st.Verdict.Violations) > 0 {
		parts = append(parts, stateText(st, view))
	}

	var b strings.Builder
	b.WriteString(strings.Join(parts, "\n"))
	results.printResults(func(format string, args ...any) { fmt.Fprintf(&b, format+"\n", args...) })
	_, err := io.WriteString(p.streams.Out, failure.Sanitize(b.String()))
	return err
}

// viewBytes estimates the size of a View, which copies every log.
func viewBytes(played *playedRun) (n uint64) {
	const entryBytes = 64
	for _, id := range script.FirstServers(script.MaxServers) {
		entries := uint64(played.session.Glance(id).Stored)
		if limit := uint64(played.scenario.Config.Snapshot); limit > 0 {
			entries = min(entries, limit/8) // an entry takes at least 8 bytes
		}
		n += entries * entryBytes
	}
	return n
}
