package script

import (
	"errors"
	"io"
)

// A file may have 16 MB of steps that all name a server which does not exist. Storing them only to refuse
// them would waste memory. So a large file is read twice, and the first pass checks each step without
// keeping it.

// ParseFor is like [Parse], for a caller that will change the configuration with adjust and then
// call [Scenario.Check] with known. adjust may be nil. For a large file, ParseFor already returns
// the errors of that check, so that an invalid file does not fill the memory with its steps. The
// configuration of the result is not adjusted.
func ParseFor(r io.Reader, name string, known *Known, adjust func(*Config) error) (*Scenario, error) {
	return parseFile(r, name, func(source Source) error {
		early := earlyCheck{source: source, known: known, adjust: adjust}
		return early.findErrors()
	})
}

// earlyCheck does the work of Scenario.Check while the steps are read.
type earlyCheck struct {
	source Source
	known  *Known
	adjust func(*Config) error

	steps  *stepCheck // nil until begin
	errs   Errors
	failed error // of adjust
}

// findErrors reads the file without storing its steps.
func (c *earlyCheck) findErrors() error {
	sc, err := readLines(c.source, c.step)
	if err != nil {
		return err
	}
	if c.steps == nil {
		c.begin(sc)
	}
	if c.failed != nil {
		return c.failed
	}

	return c.errs.errOrNil()
}

// begin checks the header, and the steps that the file has stored. It adjusts sc.Config.
func (c *earlyCheck) begin(sc *Scenario) {
	if c.adjust != nil {
		c.failed = c.adjust(&sc.Config)
	}
	if errs, ok := errors.AsType[*Errors](sc.Check(c.known)); ok {
		c.errs = *errs
	}
	c.steps = &stepCheck{source: c.source, run: sc.Config.limits(c.known), errs: &c.errs}
}

// step checks a step that the file does not store.
func (c *earlyCheck) step(config *Config, s Step) {
	if c.steps == nil {
		c.begin(&Scenario{Source: c.source, Config: *config})
	}
	c.steps.check(s)
}
