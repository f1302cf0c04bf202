package script

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
	"slices"
	"strings"

	"raftarium/raft"
)

// Scenario describes a run by its settings and its steps.
type Scenario struct {
	Config Config
	Steps  []Step
	// Futures lists the run's branches, parents first, if there is more than one. Current is the index of the branch
	// whose steps are in Steps. Use [Scenario.Branches] to read them.
	Futures []Future
	Current int
	// Set records which headers appeared in the file, so that flags can override the file and the file can override
	// defaults.
	Set map[string]bool
	// Source is the parsed file, kept for locating errors found later. It's empty if the scenario wasn't parsed.
	Source Source
	// AsWritten is nil unless this is a copy in which raftarium chose current terms. It's then the original.
	AsWritten *Scenario
}

// Branches returns the scenario's futures. There is always at least one, and the current one uses s.Steps.
func (s *Scenario) Branches() []Future {
	if s.Current < 0 || s.Current >= len(s.Futures) {
		return []Future{{Steps: s.Steps}}
	}
	all := slices.Clone(s.Futures)
	all[s.Current].Steps = s.Steps
	return all
}

// HasStep reports whether a step in any of the scenario's futures matches.
func (s *Scenario) HasStep(matches func(Step) bool) bool {
	return slices.ContainsFunc(s.Branches(), func(f Future) bool { return slices.ContainsFunc(f.Steps, matches) })
}

// HasNotes reports whether the scenario has a note or a question.
func (s *Scenario) HasNotes() bool {
	return s.HasStep(func(st Step) bool {
		switch Final(st.Action).(type) {
		case Note, Ask:
			return true
		}
		return false
	})
}

// WithoutNotes returns a copy of s without its notes, and without the questions, buttons and tasks that go with them.
// Use it after changing a setting, because the author wrote them about one particular run. Expectations stay, since
// they check themselves.
func (s *Scenario) WithoutNotes() *Scenario {
	withoutNotes := func(steps []Step) []Step {
		return slices.DeleteFunc(slices.Clone(steps), func(st Step) bool {
			action := Final(st.Action)
			_, isExpectation := action.(Expect)
			return Commentary(action) && !isExpectation
		})
	}

	out := *s
	out.Steps = withoutNotes(s.Steps)
	out.Futures = slices.Clone(s.Futures)
	for i := range out.Futures {
		out.Futures[i].Steps = withoutNotes(out.Futures[i].Steps)
	}
	return &out
}

// Check validates the scenario, reporting unknown servers, clients and rules, out-of-range settings, and decreasing
// times. If known is nil, rule and bug names aren't checked. Call it after applying any flags to Config. The error is
// an *[Errors], with lines and columns if the scenario came from a file.
func (s *Scenario) Check(known *Known) error {
	var errs Errors
	configErrors := s.Config.check(known)
	for _, err := range configErrors {
		s.Source.locateInHeader(err)
		s.Source.appendRowRemarks(err)
	}
	slices.SortStableFunc(configErrors, func(a, b *Error) int { return cmp.Compare(a.Line, b.Line) })
	for _, err := range configErrors {
		errs.add(err)
	}

	checkSteps := func(steps []Step) {
		c := stepChecker{source: s.Source, run: s.Config.limits(known), errs: &errs}
		c.checkAll(steps)
	}

	checkSteps(s.Steps)
	if err := checkTree(s.Futures, s.Current); err != nil {
		errs.add(err)
	}
	for i, f := range s.Futures {
		if i != s.Current && len(errs.List) == 0 { // futures share steps, so avoid repeating errors
			checkSteps(f.Steps)
		}
	}
	return errs.errOrNil()
}

// Misfits returns the indexes of the steps that [Scenario.Check] would reject for naming a server or client that
// doesn't exist at that point.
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

// Origin determines whether Raft, as in Figure 2 of the paper, can produce the initial logs with fixed membership and
// intact disks. Without `term` lines, any current terms are allowed. It works even for logs that [Scenario.Check]
// rejects as impossible, but returns an *[Errors] if they exceed the limits, and an *[Error] if the answer would rest on
// a guess.
func (s *Scenario) Origin() (Origin, error) {
	g, n := s.Config.Given, s.Config.Servers
	if !g.fits(n) {
		return Origin{}, s.Check(nil)
	}
	if err := s.Premises().Check(AboutOrigin); err != nil {
		return Origin{}, err
	}
	search, extras := originSearch{g, n}, readRowExtras(s.Source, g)
	answer := search.answer(extras)
	if id := search.decisiveUnstatedTerm(extras, answer); id != raft.None && s.Source.Text != "" {
		return Origin{}, &Error{File: s.Source.Name,
			Want: fmt.Sprintf("the answer depends on the terms that aren't stated: state every server's term, in lines like `term %v 3`", id)}
	}
	return answer, nil
}

// Premises returns what the scenario's text says about its initial logs beyond Config.Given, and what is unread.
func (s *Scenario) Premises() Premises {
	g, n := s.Config.Given, s.Config.Servers
	if s.Source.Text == "" || g.IsZero() || !g.fits(n) {
		return Premises{}
	}
	p := newPremises(s.Source, g, n, readRowExtras(s.Source, g))
	p.readSteps(s.Steps)
	p.refuse(AboutAll, sizeAdvice(s))
	return p
}

// Rewrite returns a scenario with the logs g and the premises p, whose text is a table in plain notation. That text has
// the labels, commands and comments of s, which must have the same entries and no unread lines. If a label contradicts
// p, as "Leader" may, all labels become comments.
func (s *Scenario) Rewrite(g Given, p Premises) (*Scenario, error) {
	n := s.Config.Servers
	if !s.Config.Given.fits(n) {
		return nil, s.Check(nil)
	}
	table := newPlainTable(g, n, p)
	want := table.String()
	table.keepWording(s.Source.Text, readRowExtras(s.Source, s.Config.Given))

	labelled, err := Parse(strings.NewReader(table.String()), "")
	if err == nil {
		read := labelled.Premises()
		if read.Unread == nil && read.Table(labelled.Config.Given, labelled.Config.Servers) == want {
			return labelled, nil
		}
	}
	table.numberRows()
	return Parse(strings.NewReader(table.String()), "")
}

// Figure returns a row for each server, to print the initial logs in an exam. It returns an *[Error] if the scenario
// says more than these rows and Given.Committed can show.
func (s *Scenario) Figure() ([]FigureRow, error) {
	if !s.Config.Given.fits(s.Config.Servers) {
		return nil, s.Check(nil)
	}
	return newFigure(s)
}

// Warnings describes likely mistakes that [Scenario.Check] accepts: initial logs that Raft can't produce or that the
// run won't use exactly as written, and task lines that override earlier ones.
func (s *Scenario) Warnings() []string {
	var runRemarks []string
	if !s.Config.Given.IsZero() { // otherwise there are no rows, and the file may be huge
		runRemarks = readRowExtras(s.Source, s.Config.Given).runRemarks
	}
	return slices.Concat(s.LogWarnings(), runRemarks, replacedLines(s.Branches()))
}

// LogWarnings returns those of [Scenario.Warnings] that are about the initial logs themselves, and not about a run.
func (s *Scenario) LogWarnings() []string {
	return logWarnings(s.Source, s.Config.Given, s.Config.Servers)
}

// Remarks explains how the initial logs were interpreted, such as which server the label "Leader" became and what text
// was ignored. [Scenario.LogWarnings] includes these remarks.
func (s *Scenario) Remarks() []string { return readRowExtras(s.Source, s.Config.Given).remarks }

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

// WriteTo writes the scenario as a file. [Parse] will read back the same Config and Steps, apart from line numbers. All
// of Config is written, so that the file doesn't depend on defaults. If a value is out of range or a time decreases,
// WriteTo returns an error and writes nothing.
func (s *Scenario) WriteTo(w io.Writer) (int64, error) {
	if err := s.writable(); err != nil {
		return 0, fmt.Errorf("scenario cannot be written: %w", err)
	}
	b := new(bytes.Buffer)
	if format := s.Format(); format > 1 {
		fmt.Fprintf(b, "\"%s%d\"\n", formatPrefix, format)
	}
	for _, h := range settings {
		if value := h.field.savedValue(&s.Config); value != "" {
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
