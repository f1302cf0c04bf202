package run

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"runtime"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/cmd/raftarium/internal/output"
	"raftarium/cmd/raftarium/internal/tasks"
	"raftarium/internal/failure"
	"raftarium/internal/format/failedtest"
	"raftarium/internal/teach/exam"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// run implements `raftarium run`. Its output takes one of three forms:
//
//	--about possible   an answer about the given logs, which needs no simulation
//	--at or --until    the state at that point
//	otherwise          a report on the whole run
func run(ctx context.Context, p cli.Program, o runOptions, s cli.Streams) error {
	if err := output.Check(o.outputs(), o.scenario, s.Out); err != nil {
		return err
	}
	if err := o.picture.Check(p.Pictures, o.given); err != nil {
		return err
	}
	onlyPossible := len(o.about) == 1 && exam.IsPossible(o.about[0])
	printsReport := o.at == "" && o.until == "" && !onlyPossible
	if o.solve && !printsReport {
		return cli.Misusef("--solve always starts at the beginning of the task: leave out --at, --until and --about")
	}
	if onlyPossible {
		defer output.NoteUnwritten(s.Err, "--about possible plays no run. If the logs are possible, use --at 0s instead", o.outputs()...)
		return answerPossible(ctx, p, o, s)
	}

	p.Code = findings.WithCommitWatch(p.Code)
	r, note, err := newRunner(ctx, p, o, s)
	if err != nil {
		return err
	}
	if note != "" {
		defer fmt.Fprint(s.Err, failure.Paragraph(s.Err, "note: ", note)) // print it last, or narration would scroll it away
	}
	if o.trace != "" {
		return r.playWithTrace(ctx)
	}
	return r.play(ctx, nil)
}

// playedRun is a run whose simulation has ended. The output is built by reading its session or replaying its scenario.
type playedRun struct {
	code         cluster.Code
	scenario     *script.Scenario
	session      *cluster.Session // nil once reportRun has read all that it needs
	began        time.Time        // wall-clock time
	linkDiffers  bool             // the scenario comes from a link whose digest this program does not reproduce
	interruption error            // why the simulation ended early, such as Ctrl+C or low memory; otherwise nil
	replayFault  string           // see findReplayFault; looked for only if there is something to explain
}

func (p *playedRun) interrupted() bool { return p.interruption != nil }

// runResult keeps a run's results separate so that none hides another. For example, if the user presses Ctrl+C after a
// committed entry was lost, status is StatusUnsafe, interruption is set, and both are reported.
type runResult struct {
	status       int         // the exit status for the part that was played
	interruption error       // see playedRun
	replayErr    error       // why the causes, the other futures or the tasks are incomplete
	outputErr    error       // why the rest of the output is incomplete
	drawing      cli.Drawing // the run and its final position, for --picture and --sheet
}

// runner coordinates `run`: it sets up each part from the flags, and combines their results. Its fields never change
// after newRunner.
type runner struct {
	program    cli.Program
	flags      runOptions
	streams    cli.Streams
	narration  cli.Streams // same as streams, except that with --json it goes to standard error, unwrapped
	scenario   *script.Scenario
	withTasks  *script.Scenario // like scenario, but it always has the notes, at which its tasks begin
	changed    bool             // the flags make the run differ from the file's
	breakpoint breakpoint
	about      aboutFlag
	examiner   examiner
	explain    explainMode
	failedTest *failedtest.Failure // the test failure that this run reproduces, or nil
}

// newRunner parses the flags, loads the scenario and prints its warnings. The caller should print note, if any, after
// all other output.
func newRunner(ctx context.Context, p cli.Program, o runOptions, s cli.Streams) (r *runner, note string, err error) {
	about, err := parseAbout(o)
	if err != nil {
		return nil, "", err
	}
	until, err := parseBreakpoint(o)
	if err != nil {
		return nil, "", err
	}
	sc, changed, err := scenarioToRun(ctx, p, o, s)
	if err != nil {
		return nil, "", err
	}
	if err := checkSolve(o, sc); err != nil {
		return nil, "", err
	}
	markClusterSize(sc, o)
	examiner := newExaminer(p.Code, sc, o, until)
	if !examiner.asksTable { // its answer has the warnings
		for _, warning := range examiner.warnings {
			fmt.Fprintf(s.Err, "warning: %s: %s\n", script.Visible(sc.Source.Name), warning)
		}
	}
	test, note, err := findFailedTest(ctx, p.Code, sc, o)
	if err != nil {
		return nil, "", err
	}
	withTasks := sc
	if changed && sc.HasNotes() {
		if sc, err = dropNotes(sc, o); err != nil {
			return nil, "", err
		}
		note = notesLeftOut
	}

	r = &runner{
		program: p, flags: o, streams: s, narration: s, scenario: sc, withTasks: withTasks, changed: changed,
		breakpoint: until, about: about, explain: chooseExplainMode(o, until, test), failedTest: test,
		examiner: examiner,
	}
	if o.json {
		r.narration = cli.Streams{Out: s.Err, Err: s.Err}
	}
	return r, note, nil
}

// playWithTrace is like play, but also writes every event to the --trace file.
func (r *runner) playWithTrace(ctx context.Context) (err error) {
	file, err := output.CreateTrace(r.flags.trace, r.streams.Err)
	if err != nil {
		return fmt.Errorf("--trace: %w", err)
	}
	trace := output.NewTrace(file)
	defer func() { err = errors.Join(err, closeTrace(trace, file)) }()

	if output.SameFile(r.flags.trace, r.flags.history) { // some clashes are only detectable once the file exists
		return cli.Misusef("--history: found %q, but --trace writes that file: name another one", r.flags.history)
	}
	return r.play(ctx, trace)
}

// play simulates the scenario, writes all the output, and returns the command's overall error. trace, if not nil, gets
// every event.
func (r *runner) play(ctx context.Context, trace *output.Trace) error {
	mon := &monitor{streams: r.streams, memory: cli.GuardMemory(ctx), gc: cli.NewGCTuner()}
	defer runtime.KeepAlive(mon.gc) // keep delaying garbage collection during the replays too

	result, err := r.simulateAndPrint(ctx, mon, trace)
	if err != nil {
		return err
	}

	interrupted := result.interruption != nil
	var pictureErr error
	if !interrupted && !cli.OutOfMemory(result.replayErr) && !cli.OutOfMemory(result.outputErr) {
		pictureErr = r.flags.picture.Write(ctx, r.program.Pictures, result.drawing, r.narration)
	} else {
		output.NoteUnwritten(r.streams.Err, "the command stopped early", r.flags.picture.Outputs()...)
	}
	err = errors.Join(result.outputErr, pictureErr, result.interruption, result.replayErr)
	return findings.CommandError(result.status, interrupted, err)
}

// simulateAndPrint runs the simulation and writes all output that needs the session. It prints even after an interrupt,
// because an earlier violation still counts. It returns an error only if the run couldn't start.
//
// The session doesn't outlive this call, because rendering an image replays the run and needs the memory.
func (r *runner) simulateAndPrint(ctx context.Context, mon *monitor, trace *output.Trace) (result runResult, err error) {
	options := simulationOptions{breakpoint: r.breakpoint, explain: r.explain, narration: r.narration}
	if trace != nil {
		options.observe = trace.Write
	}
	sim, err := openSimulation(r.program.Code, r.scenario, options)
	if err != nil {
		return result, cli.Misuse(err)
	}
	linkDiffers, err := checkLink(ctx, r.program, r.flags.scenario, r.streams)
	if err != nil {
		return result, err
	}

	end := netsim.Time(r.scenario.Config.For)
	if r.breakpoint.kind == breakAtTime {
		end = r.breakpoint.at
	}
	played := &playedRun{code: r.program.Code, scenario: r.scenario, session: sim.session, began: time.Now(), linkDiffers: linkDiffers}
	played.interruption = sim.advance(ctx, mon, end)
	if trace != nil {
		_ = trace.Flush() // it may share a pipe with the verdict; closeTrace reports an error
	}

	var judge *check.Judge // held only for --history
	if r.flags.history != "" {
		judge = sim.session.Judge()
	}
	if r.breakpoint.kind == noBreakpoint {
		result = r.reportRun(ctx, played, sim, mon)
	} else {
		result = r.printState(ctx, played)
	}
	if judge != nil {
		result.outputErr = errors.Join(result.outputErr, r.drawHistory(ctx, judge.History()))
	}
	result.interruption = played.interruption
	return result, nil
}

// drawHistory writes the page for --history, and says what it leaves out.
func (r *runner) drawHistory(ctx context.Context, h *check.History) error {
	if err := writeHistory(ctx, r.flags.history, h, r.streams.Err); err != nil {
		return err
	}
	for _, line := range h.Omissions() {
		fmt.Fprintf(r.streams.Err, "note: %s: %s\n", script.Visible(r.flags.history), line)
	}
	return nil
}

// drawingAt describes the run at the position of s, for --picture and --sheet.
func (r *runner) drawingAt(s *cluster.Session) cli.Drawing {
	return cli.Drawing{
		Code: r.program.Code, Scenario: r.scenario, Untitled: r.changed,
		Events: s.Events(), At: s.Now(), Timed: r.breakpoint.kind != noBreakpoint,
	}
}

// printState prints the state at the breakpoint.
func (r *runner) printState(ctx context.Context, played *playedRun) runResult {
	printer := statePrinter{
		played: played, breakpoint: r.breakpoint, examiner: r.examiner,
		streams: r.streams, json: r.flags.json, drawsLogs: r.flags.picture.View == output.LogsView, shown: played.session,
	}
	if !played.interrupted() { // the questions only apply if we reached the breakpoint
		printer.questions = r.about.questions
	}

	status, err := printer.print(ctx)
	if cli.OutOfMemory(err) && cli.OutOfMemory(played.interruption) {
		err = nil // one message is enough
	}
	return runResult{status: status, outputErr: err, drawing: r.drawingAt(printer.shown)}
}

// reportRun runs the final checks and prints the report. Most sections need a replay, and are left out if their replay
// fails.
func (r *runner) reportRun(ctx context.Context, played *playedRun, sim *simulation, mon *monitor) runResult {
	verdict := sim.finalVerdict()
	rep := newReport(played, verdict, r.flags)

	needsClones := r.explain == explainAbout || (r.explain != explainNothing && len(verdict.Violations) > 0)
	if needsClones && !played.interrupted() {
		// The replays that follow report an interrupt or a lack of memory.
		lastEvent := played.session.Events()
		played.replayFault, _ = cli.AwaitGuarded(ctx, func(ctx context.Context) (string, error) {
			return findReplayFault(ctx, r.program.Code, r.scenario, lastEvent), nil
		})
		rep.ReplayFault = played.replayFault
	}

	var causesErr error
	if r.explain != explainNothing {
		causesErr = addCauses(ctx, played, sim.causes, rep.Verdict.Violations, verdict.Violations)
	}
	futures := futureChecker{current: played, monitor: mon, fixedLength: r.flags.given("for")}
	futuresErr := futures.check(ctx, &rep.outcomes)
	solutions, solutionsErr := r.checkSolutions(ctx, played)
	rep.addSolutions(solutions)
	replayErr := errors.Join(causesErr, futuresErr, solutionsErr)

	// The rest only replays the scenario, and each replay is as large as the session.
	drawing := r.drawingAt(played.session)
	played.session = nil
	sim.session = nil

	var explainErr error
	memoryIsFull := cli.OutOfMemory(played.interruption) || cli.OutOfMemory(replayErr)
	if r.explain == explainAbout && !memoryIsFull && played.replayFault == "" {
		rep.Story, explainErr = cli.AwaitGuarded(ctx, func(ctx context.Context) ([]explanationLine, error) {
			return explainSubject(ctx, r.program.Code, r.scenario, r.about.subject, drawing.Events)
		})
	}
	if explainErr == nil {
		explainErr = rep.addFailure(ctx, played, r.flags, r.streams)
	}

	printErr := r.printReport(ctx, played, rep)
	return runResult{status: rep.status(), replayErr: replayErr, outputErr: errors.Join(explainErr, printErr), drawing: drawing}
}

// checkSolutions checks the scenario's turn-based tasks, unless the run was interrupted.
func (r *runner) checkSolutions(ctx context.Context, played *playedRun) ([]tasks.SolutionJSON, error) {
	if played.interrupted() || !tasks.HasTask(r.withTasks) {
		return nil, nil
	}
	checker := tasks.Checker{Code: r.program.Code, Scenario: r.withTasks, Narrates: r.explain == explainRun, Style: r.narration.Style}
	if r.flags.solve {
		checker.Solver = &tasks.Solver{Code: r.program.Code, Scenario: r.withTasks, Streams: r.streams}
	}
	return checker.Check(ctx)
}

// printReport writes the report as JSON or text.
func (r *runner) printReport(ctx context.Context, played *playedRun, rep *report) error {
	out, style := r.streams.Out, r.streams.Style
	if r.flags.json {
		return cli.PrintJSON(out, rep)
	}
	if r.explain == explainFailedTest && !played.interrupted() {
		explanation, err := explainTestFailure(ctx, r.failedTest, played, rep.checked.Violations)
		if err == nil {
			_, err = fmt.Fprint(out, explanation.Format(style.Fitted(out)))
		}
		return err
	}
	explanationErr := printExplanation(out, cli.First(r.flags.about), rep.Story)
	reportErr := rep.print(out, style)
	testErr := printTestFailure(r.failedTest, r.flags, r.streams)
	return cmp.Or(explanationErr, reportErr, testErr)
}
