package cli

import (
	"bytes"
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"sync"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

// huntFailure describes the failing run that a hunt shows.
type huntFailure struct {
	Seed       uint64           `json:"seed"`
	Property   check.Property   `json:"property"` // the first violated property
	Properties []check.Property `json:"properties"`
	Seconds    float64          `json:"at_seconds"`
	Event      uint64           `json:"event"`
	Text       string           `json:"text"`
	Replay     string           `json:"replay"`
	Short      bool             `json:"short,omitempty"` // a short run failed, not the long one
	// The result of making the scenario smaller: the number of its steps, of the remaining steps,
	// and of the runs that this took.
	Steps     int         `json:"steps"`
	StepsLeft int         `json:"steps_left"`
	Tried     int         `json:"runs"`
	Exhausted bool        `json:"exhausted"` // the search ended early, so a smaller scenario may exist
	Scenario  string      `json:"scenario"`
	File      string      `json:"file"` // the file with the scenario, "" if none could be written
	Causes    []chainLine `json:"causes"`
	// Against is the event that the violation contradicts, or nil.
	Against *againstJSON `json:"against,omitempty"`
	Open    string       `json:"open"` // the command that shows it in the visualizer
	// Link opens it in a browser. It is "" if it would be too long.
	Link string `json:"link,omitempty"`
	// Pictures names the SVG files that show the violation.
	Pictures []string `json:"pictures,omitempty"`

	first       check.Violation
	evidence    postmortem.Evidence
	name        string // the name of the program
	interrupted bool   // the link, the causes and the evidence are missing
}

// explain makes the scenario of the lowest failing seed smaller, writes it to a file, and finds the
// causes of its violation.
func (t *tracker) explain(ctx context.Context, p Program) error {
	r := t.lowest
	first, _ := r.First()
	sc := r.Scenario
	f := &huntFailure{
		Seed: r.Seed, Property: first.Property, Properties: r.Properties(), Text: first.Text, Replay: seedCommand(t.command, r.Seed),
		Steps: len(sc.Steps), Short: r.Short, name: t.name,
	}
	small := hunt.Minimal{Scenario: sc, First: first, Runs: 1}
	if t.o.minimise {
		var err error
		if small, err = t.minimize(ctx, p.Code, small); err != nil {
			return err
		}
	}
	f.first = small.First
	f.Seconds, f.Event, f.Text = small.First.At.Duration().Seconds(), uint64(small.First.Event), small.First.Text
	f.StepsLeft, f.Tried, f.Exhausted = len(small.Scenario.Steps), small.Runs, small.Exhausted
	var text bytes.Buffer
	if _, err := small.Scenario.WriteTo(&text); err != nil {
		return err
	}
	f.Scenario = text.String()
	f.File, t.unwritten = keepScenario(t.o.out, r.Seed, text.Bytes())
	if f.File != "" {
		f.Open = openCommand(t.name, f.File, 1)
	}
	t.failure, t.summary.Failure = f, f
	found, err := guarded(ctx, func(ctx context.Context) (diagnosis, error) { return diagnose(ctx, p.Code, small, t.o.json) })
	if err == nil && !t.o.json {
		f.evidence, err = examine(ctx, t.s, postmortem.Subject{Code: p.Code, Scenario: small.Scenario, Violation: small.First})
	}
	if outOfMemory(err) {
		t.interrupted = cmp.Or(t.interrupted, fmt.Errorf("stopped the analysis of seed %d: %w", r.Seed, err))
	}
	if err == errInterrupted || outOfMemory(err) {
		found, err = diagnosis{causes: []chainLine{}, against: newAgainst(&small.First.Against)}, nil
		f.interrupted = true
	}
	f.Link, f.Causes, f.Against = found.link, found.causes, found.against
	if found.pictureErr == nil && f.File != "" {
		f.Pictures, found.pictureErr = found.pictures.Keep(f.File)
	}
	if ctx.Err() != nil {
		t.interrupted = cmp.Or(t.interrupted, fmt.Errorf("interrupted during the analysis of seed %d", r.Seed))
	} else if found.pictureErr != nil { // the finding is still valid
		fmt.Fprintf(t.s.Err, "note: %v\n", found.pictureErr)
	}
	return err
}

// minimize reduces a failing run and shows its progress. After an interrupt, it returns the smallest
// run so far.
func (t *tracker) minimize(ctx context.Context, code cluster.Code, whole hunt.Minimal) (hunt.Minimal, error) {
	var mu sync.Mutex // guards best and the progress line
	best, sc, property := whole, whole.Scenario, whole.First.Property
	t.shown = time.Now()
	small, err := guarded(ctx, func(ctx context.Context) (hunt.Minimal, error) {
		return hunt.Minimize(code, sc, property, hunt.DefaultEffort, func(m hunt.Minimal) bool {
			mu.Lock()
			defer mu.Unlock()
			if ctx.Err() != nil {
				return false
			}
			best = m
			t.show(time.Now(), fmt.Sprintf("seed %d violates %s; making it small: %d of %s left after %s",
				t.lowest.Seed, property, len(m.Scenario.Steps), count(uint64(len(sc.Steps)), "step"), count(uint64(m.Runs), "run")))
			return true
		})
	})
	mu.Lock()
	defer mu.Unlock()
	t.clear()
	if err == errInterrupted || outOfMemory(err) {
		best.Exhausted = true
		return best, nil
	}
	return small, err
}

// diagnosis contains the parts of a huntFailure that need replays of its run.
type diagnosis struct {
	link       string
	causes     []chainLine
	against    *againstJSON
	pictures   failure.Pictures
	pictureErr error
}

// diagnose replays a failing run. Only JSON has the chains of causes, because a person gets them from
// `run --explain`.
func diagnose(ctx context.Context, code cluster.Code, m hunt.Minimal, causes bool) (d diagnosis, err error) {
	start, n := failure.First(code, m.Scenario, m.First.Property)
	if n > 0 {
		d.link = failure.Link(start)
		d.pictures, d.pictureErr = failure.Draw(ctx, code, m.Scenario, n, start.Until)
	}
	if causes || n == 0 { // causesOf reports a run that does not fail again
		d.causes, d.against, err = causesOf(code, m.Scenario)
	}
	return d, err
}

// keepScenario writes the scenario of a seed to a file and returns the file's name. The file is
// out, or else a new temporary file: it never overwrites the scenario of an earlier hunt. It
// returns "" if no file can be written.
func keepScenario(out string, seed uint64, text []byte) (string, error) {
	if out != "" {
		if err := os.WriteFile(out, text, 0o666); err != nil {
			return "", fmt.Errorf("--out: %w", err)
		}
		return out, nil
	}
	file, err := keepTemporary("hunt", seed, text)
	if err != nil {
		return "", fmt.Errorf("cannot write the scenario (choose a file with --out): %w", err)
	}
	return file, nil
}

// keepTemporary writes a scenario to a temporary file that is named after a command and a seed.
func keepTemporary(command string, seed uint64, text []byte) (string, error) {
	base := fmt.Sprintf("%s-%d", command, seed)
	file := temporaryScenario(base, text)
	err := os.WriteFile(file, text, 0o666)
	if err == nil {
		return file, nil
	}
	own, fail := os.CreateTemp("", base+"-*.raft")
	if fail != nil {
		return "", err
	}
	_, err = own.Write(text)
	if err = errors.Join(err, own.Close()); err != nil {
		return "", errors.Join(err, os.Remove(own.Name()))
	}
	return own.Name(), nil
}

// temporaryScenario returns the name of a temporary file that does not exist or has this text.
func temporaryScenario(base string, text []byte) string {
	name := filepath.Join(os.TempDir(), base)
	for n := 1; ; n++ {
		file := name + ".raft"
		if n > 1 {
			file = fmt.Sprintf("%s-%d.raft", name, n)
		}
		if old, err := os.ReadFile(file); err != nil || bytes.Equal(old, text) || n == 100 {
			return file
		}
	}
}

// causesOf repeats a run up to its first violation. It returns the causes of the violation and the
// event that it contradicts.
func causesOf(code cluster.Code, sc *script.Scenario) ([]chainLine, *againstJSON, error) {
	s, err := cluster.Open(code, sc, cluster.Options{})
	if err != nil {
		return nil, nil, err
	}
	// Some violations appear only in the final verdict.
	s.AdvanceTo(netsim.Time(sc.Config.For))
	list := s.Final().Violations
	if len(list) == 0 {
		return nil, nil, errors.New("the run does not fail again: something in it is not deterministic")
	}
	against := newAgainst(&list[0].Against)
	chain, other := s.Causes(list[0].Event, story.ChainReach), s.Causes(list[0].Against.Event, story.ChainReach)
	m := marksOf(code, sc, chain, other)
	causes, others := chainLines(chain, m), chainLines(other, m)
	if against != nil {
		against.Causes = others
	}
	if !marked(causes, others) {
		causes = withSuspects(causes, code, sc, &list[0])
	}
	return causes, against, nil
}

// finish ends the hunt with its summary.
func (t *tracker) finish() error {
	sum := &t.summary
	sum.WallSeconds = time.Since(t.begun).Seconds()
	sum.settleStatus()
	if t.o.json {
		return t.line(sum)
	}
	var b strings.Builder
	t.failure.print(&b, t.without(), t.s.Style)
	sum.print(&b, t.h.For)
	_, err := io.WriteString(t.s.Out, b.String())
	return err
}

// without returns the disabled rules, each with the property that it defends.
func (t *tracker) without() (list []string) {
	for _, name := range t.h.Without {
		for _, r := range t.rules {
			if r.Name == name {
				name += ", which defends " + r.Defends
				break
			}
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
	runs := count(uint64(f.Tried), "run")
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
	if f.File != "" && !f.interrupted || f.Link != "" {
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
