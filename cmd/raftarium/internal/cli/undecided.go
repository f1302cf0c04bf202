package cli

import (
	"bytes"
	"fmt"
)

// undecidedLine names a seed whose linearizability is unknown, with the command that tries it again.
func undecidedLine(seed uint64, replay string) string {
	return fmt.Sprintf("seed %d leaves linearizability undecided: %s\n", seed, replay)
}

// keepUndecided writes the run of the lowest undecided seed to a file, because the view Histories can
// often decide it.
func (t *tracker) keepUndecided() error {
	var text bytes.Buffer
	if _, err := t.undecided.Scenario.WriteTo(&text); err != nil {
		return err
	}
	file, err := keepScenario(t.o.out, t.undecided.Seed, text.Bytes())
	if err != nil || t.o.json {
		return err
	}
	_, err = fmt.Fprintf(t.s.Out, "look at seed %d in the view Histories: %s %s --at %v\n", t.undecided.Seed, t.name, Quote(file), t.undecided.Scenario.Config.For)
	return err
}
