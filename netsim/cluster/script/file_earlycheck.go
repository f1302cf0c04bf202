package script

import (
	"errors"
	"io"
)

// A file could contain 16 MB of steps that all name a nonexistent server. To avoid storing them only to reject them, we
// read a large file twice, and the first pass checks each step without keeping it.

// ParseFor is like [Parse], for callers that will go on to apply adjust to the configuration and call [Scenario.Check]
// with known. For a large file it reports that check's errors early, so that invalid steps don't fill up memory. adjust
// may be nil, and isn't applied to the returned scenario.
func ParseFor(r io.Reader, name string, known *Known, adjust func(*Config) error) (*Scenario, error) {
	return parseFile(r, name, func(source Source) error {
		early := earlyCheck{source: source, known: known, adjust: adjust}
		return early.findErrors()
	})
}

// earlyCheck is a streaming version of Scenario.Check.
type earlyCheck struct {
	source Source
	known  *Known
	adjust func(*Config) error

	steps     *stepChecker // nil until begin
	errs      Errors
	adjustErr error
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
	if c.adjustErr != nil {
		return c.adjustErr
	}

	return c.errs.errOrNil()
}

// begin adjusts sc.Config, then checks the header and any stored steps.
func (c *earlyCheck) begin(sc *Scenario) {
	if c.adjust != nil {
		c.adjustErr = c.adjust(&sc.Config)
	}
	if errs, ok := errors.AsType[*Errors](sc.Check(c.known)); ok {
		c.errs = *errs
	}
	c.steps = &stepChecker{source: c.source, run: sc.Config.limits(c.known), errs: &c.errs}
}

// step checks a step that won't be stored.
func (c *earlyCheck) step(config *Config, s Step) {
	if c.steps == nil {
		c.begin(&Scenario{Source: c.source, Config: *config})
	}
	c.steps.check(s)
}
