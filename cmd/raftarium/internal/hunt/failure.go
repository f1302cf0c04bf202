package hunt

import (
	"bytes"
	"context"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
)

// huntFailure describes the failing run that a hunt reports.
type huntFailure struct {
	Seed       uint64           `json:"seed"`
	Property   check.Property   `json:"property"` // the first violated property
	Properties []check.Property `json:"properties"`
	Seconds    float64          `json:"at_seconds"`
	Event      uint64           `json:"event"`
	Text       string           `json:"text"`
	Replay     string           `json:"replay"`
	Short      bool             `json:"short,omitempty"` // a short run failed, not the long one
	// Minimisation results: the step counts before and after, and the number of runs it took.
	Steps     int                  `json:"steps"`
	StepsLeft int                  `json:"steps_left"`
	Tried     int                  `json:"runs"`
	Exhausted bool                 `json:"exhausted"` // the search ended early, so a smaller scenario may exist
	Scenario  string               `json:"scenario"`
	File      string               `json:"file"` // where Scenario was saved, or "" if saving failed
	Causes    []findings.ChainLine `json:"causes"`
	// Against is the event that the violation contradicts, or nil.
	Against *findings.AgainstJSON `json:"against,omitempty"`
	Open    string                `json:"open"` // the command that opens the run in the visualizer
	// Link opens the run in a browser. It is omitted if it would be too long.
	Link string `json:"link,omitempty"`
	// Pictures names the SVG files that show the violation.
	Pictures []string `json:"pictures,omitempty"`
	// Caveats lists what may explain the failure apart from a bug: the features that the run assumes, the requests that
	// the code ignored in it, and the fields that the code left empty.
	Caveats []string `json:"caveats,omitempty"`
	// LikelyCause is the old-term commit that the violation is blamed on, or nil.
	LikelyCause *findings.OldTermCommitJSON `json:"likely_cause,omitempty"`

	first       check.Violation
	evidence    failure.Evidence
	program     string
	interrupted bool // the analysis was cut short, so there is no link, causal chain or evidence

	assumed          []string // see findings.AssumptionsOf
	omissionMayCause bool     // one of the Caveats could explain this violation
	followsTest      bool     // the hunt has printed a failed test, and this report has no likely cause

	// These errors are reported after the failure, so that they don't hide it.
	fileErr  error // why File is ""
	abortErr error // the analysis was interrupted or ran out of memory
}

// print writes the failure as text. It does nothing if f is nil.
func (f *huntFailure) print(b *strings.Builder, without []string, style failure.Style) {
	if f == nil {
		return
	}
	printLine := func(format string, args ...any) { fmt.Fprintln(b, failure.Sanitize(fmt.Sprintf(format, args...))) }
	for _, caveat := range f.Caveats {
		printLine("%s", caveat)
	}
	printLine("seed %d violates %s", f.Seed, f.Property.InSentence())
	if f.Short {
		printLine("found by one of the seed's short runs")
	}
	for _, rule := range without {
		printLine("rule off: %s", rule)
	}
	if others := slices.DeleteFunc(slices.Clone(f.Properties), func(p check.Property) bool { return p == f.Property }); len(others) > 0 {
		words := make([]string, len(others))
		for i, p := range others {
			words[i] = p.InSentence()
		}
		later := "later on, the original run also violates " + strings.Join(words, ", ") + "\n"
		if style.Terminal {
			later = cli.WrapLines(later, failure.Columns)
		}
		b.WriteString(later)
	}
	printLine("")
	printLine("%s", f.scenarioHeading())
	for line := range strings.Lines(f.Scenario) {
		printLine("    %s", strings.TrimRight(line, "\n"))
	}
	for _, file := range f.Pictures {
		printLine("picture: %s", file)
	}
	b.WriteString(f.report().Format(style) + "\n")
}

// scenarioHeading describes how far the scenario was minimised.
func (f *huntFailure) scenarioHeading() string {
	runs := words.Count(f.Tried, "run")
	switch {
	case f.Tried <= 1:
		return "the whole scenario, not minimised:"
	case f.StepsLeft == 0:
		return fmt.Sprintf("minimised: these settings alone make it fail, with no steps (tried %s)", runs)
	case f.StepsLeft == 1 && f.Steps == 1:
		return "minimised: the scenario's only step could not be removed (tried " + runs + ")"
	}
	return fmt.Sprintf("minimised from %d steps to %d (tried %s)", f.Steps, f.StepsLeft, runs)
}

// report returns the failure report for the minimised run.
func (f *huntFailure) report() failure.Report {
	r := failure.NewReport(&f.first)
	r.Evidence = f.evidence
	r.Closing = 2 // lines taken by the hunt's summary
	if (f.File != "" && !f.interrupted) || f.Link != "" {
		r.Captured = append(r.Captured, failure.Offer(f.program, f.Link))
	}
	r.Captured = append(r.Captured, "run it again: "+f.Replay)
	if f.omissionMayCause {
		r.Fields = append(r.Fields, findings.OmissionNote)
	}
	if f.followsTest {
		r.Fields = append(r.Fields, failure.Field{Label: "also", Text: "a failed test at the start of this output may name the mistake"})
	}
	if f.File == "" {
		r.Fields = append(r.Fields, failure.Field{Label: "no file", Text: "the scenario could not be saved: copy it from this output"})
		return r
	}
	r.Fields = append(r.Fields,
		failure.Command("open", f.Open),
		failure.Command("explain", fmt.Sprintf("%s run %s --explain", f.program, cli.Quote(f.File))),
	)
	return r
}

// explain minimises a failed trial's scenario if requested, saves it, and analyses its violation.
func (hr *huntRunner) explain(ctx context.Context, code cluster.Code, trial *hunt.Trial) (f *huntFailure, err error) {
	first, _ := trial.First()
	small := hunt.Minimal{Scenario: trial.Scenario, First: first, Runs: 1}
	if hr.flags.minimise {
		small, err = hr.minimize(ctx, code, trial.Seed, small)
		if err != nil {
			return nil, err
		}
	}
	var text bytes.Buffer
	if _, err := small.Scenario.WriteTo(&text); err != nil {
		return nil, err
	}

	f = &huntFailure{
		Seed: trial.Seed, Short: trial.Short, Replay: seedCommand(hr.command, trial.Seed),
		Property: first.Property, Properties: trial.Properties(),
		Seconds: small.First.At.Duration().Seconds(), Event: uint64(small.First.Event), Text: small.First.Text,
		Scenario: text.String(), Steps: len(trial.Scenario.Steps), StepsLeft: len(small.Scenario.Steps),
		Tried: small.Runs, Exhausted: small.Exhausted,
		first: small.First, program: hr.program, assumed: findings.AssumptionsOf(code, small.Scenario),
	}
	for _, assumption := range f.assumed {
		f.Caveats = append(f.Caveats, "assumed: "+assumption)
	}
	f.File, f.fileErr = saveScenario(hr.flags.out, f.Seed, text.Bytes(), hr.streams.Err)

	switch err := hr.analyze(ctx, code, small, f); {
	case cli.OutOfMemory(err):
		f.abortErr = fmt.Errorf("stopped the analysis of seed %d: %w", f.Seed, err)
	case err != nil && err != cli.ErrInterrupted:
		return nil, err
	case ctx.Err() != nil:
		f.abortErr = fmt.Errorf("interrupted during the analysis of seed %d", f.Seed)
	}
	return f, nil
}

// analyze replays the minimised run to fill in the rest of f, and saves the images next to f.File. If it's interrupted
// or runs out of memory, it returns the error but leaves f printable.
func (hr *huntRunner) analyze(ctx context.Context, code cluster.Code, small hunt.Minimal, f *huntFailure) error {
	d, err := cli.AwaitGuarded(ctx, func(ctx context.Context) (diagnosis, error) { return diagnose(ctx, code, small, hr.flags.json) })
	if err == nil && !hr.flags.json {
		f.evidence, err = findings.GatherEvidence(ctx, hr.streams, failure.Subject{Code: code, Scenario: small.Scenario, Violation: small.First})
	}
	if err == cli.ErrInterrupted || cli.OutOfMemory(err) {
		f.interrupted = true
		d = diagnosis{number: d.number, causes: []findings.ChainLine{}, against: findings.NewAgainst(&small.First.Against)} // encode as [], not null
	}
	if f.File != "" {
		f.Open = findings.OpenCommand(hr.program, f.File, max(d.number, 1))
	}
	f.Caveats = append(f.Caveats, d.verdict.Caveats()...)
	f.omissionMayCause = findings.OmissionMayCause(small.First.Property, &d.verdict, f.assumed)
	f.LikelyCause = d.likelyCause
	f.followsTest = len(hr.summary.testFailures()) > 0 && f.LikelyCause == nil
	f.Link = d.link
	f.Causes = d.causes
	f.Against = d.against

	if d.pictureErr == nil && f.File != "" {
		f.Pictures, d.pictureErr = d.pictures.Keep(f.File)
	}
	if d.pictureErr != nil && ctx.Err() == nil { // the images are optional
		fmt.Fprintf(hr.streams.Err, "note: %v\n", d.pictureErr)
	}
	return err
}

// minimize shrinks a failing run, showing progress as it goes. If it's interrupted or runs out of memory, it returns
// the smallest run so far.
func (hr *huntRunner) minimize(ctx context.Context, code cluster.Code, seed uint64, original hunt.Minimal) (hunt.Minimal, error) {
	// mu guards best and the progress line. The search runs in its own goroutine, and cli.AwaitGuarded may cancel it and
	// return while the callback is still running.
	var mu sync.Mutex
	best := original
	sc, property := original.Scenario, original.First.Property
	hr.lastProgress = time.Now()
	small, err := cli.AwaitGuarded(ctx, func(ctx context.Context) (hunt.Minimal, error) {
		return hunt.Minimize(code, sc, property, hunt.DefaultEffort, func(m hunt.Minimal) bool {
			mu.Lock()
			defer mu.Unlock()
			if ctx.Err() != nil {
				return false
			}
			best = m
			hr.showProgress(time.Now(), fmt.Sprintf("seed %d violates %s; minimising: %d of %s left after %s",
				seed, property, len(m.Scenario.Steps), words.Count(len(sc.Steps), "step"), words.Count(m.Runs, "run")))
			return true
		})
	})
	mu.Lock()
	defer mu.Unlock()
	hr.clearProgress()
	if err == cli.ErrInterrupted || cli.OutOfMemory(err) {
		best.Exhausted = true
		return best, nil
	}
	return small, err
}

// diagnosis holds the parts of a huntFailure that require a replay.
type diagnosis struct {
	number     int // the violation's number in the saved run, or 0 if the replay didn't find it
	link       string
	causes     []findings.ChainLine
	against    *findings.AgainstJSON
	pictures   failure.Pictures
	pictureErr error

	verdict     check.Verdict
	likelyCause *findings.OldTermCommitJSON
}

// diagnose replays a failing run. Only JSON output needs withCauses, because the text refers the user to `run
// --explain` for the causal chains.
func diagnose(ctx context.Context, code cluster.Code, m hunt.Minimal, withCauses bool) (d diagnosis, err error) {
	start, number := failure.First(code, m.Scenario, m.First.Property)
	d.number = number
	failsAgain := number > 0
	if failsAgain {
		d.link = failure.Link(start)
		d.pictures, d.pictureErr = failure.Draw(ctx, code, m.Scenario, number, start.Until)
	}
	if result, err := hunt.Run(code, m.Scenario); err == nil {
		d.verdict = result.Verdict
		d.likelyCause = findings.LikelyCauseOf(result.OldTermCommits, &m.First)
	}
	if withCauses || !failsAgain { // findings.CausesOf returns an error if the run no longer fails
		d.causes, d.against, err = findings.CausesOf(code, m.Scenario)
	}
	return d, err
}
