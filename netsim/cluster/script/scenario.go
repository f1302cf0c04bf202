package script

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"

	"raftarium/internal/words"
)

// Scenario describes a run by its settings and its steps.
type Scenario struct {
	Config Config
	Steps  []Step
	// Futures has all branches of a run with more than one, each after its parent. Current is
	// the index of the branch whose steps are in Steps. Use [Scenario.Branches] to read them.
	Futures []Future
	Current int
	// Set tells which header lines the file had, by their first word, so that
	// flags can win over the file and the file over defaults.
	Set map[string]bool
	// Source is the file that was parsed, for errors that are noticed later; empty
	// if the scenario comes from elsewhere.
	Source Source
}

// Branches returns the futures of the scenario, at least one. The current one has s.Steps.
func (s *Scenario) Branches() []Future {
	if s.Current < 0 || s.Current >= len(s.Futures) {
		return []Future{{Steps: s.Steps}}
	}
	all := slices.Clone(s.Futures)
	all[s.Current].Steps = s.Steps
	return all
}

// Check validates the scenario. It reports unknown servers, clients and rules, values of Config
// that are out of range, and decreasing times. Without known, it does not check the names of rules
// and bugs. Call it after flags have changed Config. The error is an *[Errors], with lines and
// columns if the scenario was parsed from a file.
func (s *Scenario) Check(known *Known) error {
	var errs Errors
	configErrors := s.Config.check(known)
	for _, err := range configErrors {
		s.Source.placeInHeader(err)
		s.Source.addReading(err)
	}
	slices.SortStableFunc(configErrors, func(a, b *Error) int { return cmp.Compare(a.Line, b.Line) })
	for _, err := range configErrors {
		errs.add(err)
	}

	checkSteps := func(steps []Step) {
		c := stepCheck{source: s.Source, run: s.Config.limits(known), errs: &errs}
		c.checkAll(steps)
	}

	checkSteps(s.Steps)
	if err := checkTree(s.Futures, s.Current); err != nil {
		errs.add(err)
	}
	for i, f := range s.Futures {
		if i != s.Current && len(errs.List) == 0 { // futures share steps, and so their errors
			checkSteps(f.Steps)
		}
	}
	return errs.errOrNil()
}

// Misfits returns the indices of the steps that [Scenario.Check] refuses because they name a
// server or a client that the run does not have at their time.
func (s *Scenario) Misfits() (list []int) {
	run := s.Config.limits(nil)
	run.noErrorText = true
	for i, step := range s.Steps {
		if check(step.Action, run) != nil {
			list = append(list, i)
		} else if a, ok := step.Action.(resizing); ok {
			a.resize(&run)
		}
	}
	return list
}

// Origin answers whether Figure 2 of the paper can produce the given logs, with fixed membership
// and intact disks. Without `term` lines, any current terms count. It also answers for logs that
// [Scenario.Check] refuses as impossible. The error is an *[Errors], for logs beyond their limits.
func (s *Scenario) Origin() (Origin, error) {
	g, n := s.Config.Given, s.Config.Servers
	if !g.fits(n) {
		return Origin{}, s.Check(nil)
	}
	return originSearch{g, n}.answer(readRowFacts(s.Source, g)), nil
}

// Warnings returns sentences on likely mistakes that [Scenario.Check] accepts: given logs that Raft cannot
// produce, or that the file states otherwise than the run has them, and lines of a task that replace others.
func (s *Scenario) Warnings() []string {
	return append(logWarnings(s.Source, s.Config.Given, s.Config.Servers), replacedLines(s.Branches())...)
}

// Remarks returns sentences on the reading of the given logs: the servers of labels such as "Leader",
// and ignored text. [Scenario.Warnings] includes them.
func (s *Scenario) Remarks() []string { return readRowFacts(s.Source, s.Config.Given).remarks }

// AddedServers returns a sentence if the default number of servers adds some to the given logs,
// or "". They change the majority, and so the answers.
func (s *Scenario) AddedServers() string {
	rows, n := len(s.Config.Given.Logs), s.Config.Servers
	for id := range s.Config.Given.Terms {
		rows = max(rows, int(id))
	}
	if s.Set["servers"] || len(s.Config.Given.Logs) == 0 || rows >= n {
		return ""
	}
	added := FirstServers(n)[rows:]
	effect := words.ByCount(len(added), "starts with an empty log, and votes", "start with empty logs, and vote")
	return fmt.Sprintf("The cluster has %d servers: %s %s. For a cluster of %d, write the line `servers %d`.",
		n, words.Names(added), effect, rows, rows)
}

// Format returns the oldest file format that can hold the scenario. docs/reference/scenarios.md lists the syntax that
// each format adds.
func (s *Scenario) Format() int {
	all := s.Branches()
	format := min(len(all), 2)
	if !s.Config.Given.IsZero() {
		format = formatWithLogs
	}
	if s.Config.Bandwidth != 0 {
		format = formatWithCAS // which also added the bandwidth
	}
	for _, f := range all {
		for _, step := range f.Steps {
			format = max(format, formatOf(step.Action))
		}
	}
	return format
}

// WriteTo writes the scenario as a file from which [Parse] reads the same Config and Steps, apart
// from their Line. It writes all of Config, so that the file does not depend on defaults. If a
// value is out of range or a time decreases, it returns an error and writes nothing.
func (s *Scenario) WriteTo(w io.Writer) (int64, error) {
	if err := s.writable(); err != nil {
		return 0, fmt.Errorf("scenario cannot be written: %w", err)
	}
	b := new(bytes.Buffer)
	if format := s.Format(); format > 1 {
		fmt.Fprintf(b, "\"%s%d\"\n", formatWords, format)
	}
	for _, h := range settings {
		if value := h.field.written(&s.Config); value != "" {
			fmt.Fprintf(b, "%s %s\n", h.Name, value)
		}
	}
	b.WriteString(s.Config.Given.String())
	if len(s.Futures) > 1 {
		writeFutures(b, s.Branches(), s.Current)
	} else if len(s.Steps) > 0 {
		b.WriteByte('\n')
		writeSteps(b, s.Steps)
	}
	return b.WriteTo(w)
}

func (s *Scenario) writable() error {
	if err := s.Config.Check(nil); err != nil {
		return err
	}
	if err := checkTree(s.Futures, s.Current); err != nil {
		return err
	}
	for _, f := range s.Branches() {
		if err := writableSteps(f.Steps); err != nil {
			return err
		}
	}
	return nil
}
