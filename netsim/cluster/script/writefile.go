package script

import (
	"bytes"
	"cmp"
	"fmt"
	"io"
)

// This file writes a scenario as text. The language has grown over several numbered formats. A file names
// the oldest format that has all of its lines, so that older programs can read it if possible.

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
		if value := s.Config.written(h.Name); value != "" {
			fmt.Fprintf(b, "%s %s\n", h.Name, value)
		}
	}
	b.WriteString(s.Config.Given.String())
	if len(s.Futures) > 1 {
		s.writeFutures(b)
	} else if len(s.Steps) > 0 {
		b.WriteByte('\n')
		writeSteps(b, s.Steps)
	}
	return b.WriteTo(w)
}

// written returns the value of a header line in a saved file, or "" if the file has no such line.
func (c *Config) written(name string) string {
	return cmp.Or(c.Value(name), settingFields[name].omitted)
}

// The versions of the file format, each named after one of its additions. docs/reference/scenarios.md lists them all.
const (
	firstFormat      = 1
	formatWithFacts  = 3
	formatWithLogs   = 4
	formatWithCAS    = 5
	formatWithResend = 6
	formatWithHide   = 7
	formatWithTasks  = 8
	formatWithMoment = 9
)

// newestFormat is the newest file format that this version reads.
const newestFormat = 9

// versioned is implemented by actions that format 1 does not have, or not in all their forms.
type versioned interface {
	// format returns the oldest file format that has the action's line.
	format() int
}

func formatOf(a Action) int {
	if a, ok := a.(versioned); ok {
		return a.format()
	}
	return firstFormat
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

func writeSteps(b *bytes.Buffer, steps []Step) {
	for _, step := range steps {
		b.WriteString(step.String())
		b.WriteByte('\n')
	}
}

func (s *Scenario) writable() error {
	if err := s.Config.Check(nil); err != nil {
		return err
	}
	if err := s.checkTree(); err != nil {
		return err
	}
	for _, f := range s.Branches() {
		if err := writableSteps(f.Steps); err != nil {
			return err
		}
	}
	return nil
}

func writableSteps(steps []Step) error {
	var lastAt, lastEvent Step
	for i, step := range steps {
		var why string
		switch err := check(step.Action, anyRun); {
		case err != nil:
			why = err.Error()
		case step.At < lastAt.At || step.At < 0 || step.At.Duration() > MaxDuration:
			why = fmt.Sprintf("it is at %s, after a step at %s", durationString(step.At.Duration()), durationString(lastAt.At.Duration()))
		case step.Event != 0 && step.At == lastEvent.At && step.Event < lastEvent.Event:
			why = fmt.Sprintf("it is at event %d, after a step at event %d", step.Event, lastEvent.Event)
		case len(step.String()) > maxLine:
			why = fmt.Sprintf("its line is longer than %d bytes", maxLine)
		}
		if why != "" {
			return fmt.Errorf("step %d: %s", i+1, why)
		}
		lastAt = step
		if step.Event != 0 {
			lastEvent = step
		}
	}
	return nil
}
