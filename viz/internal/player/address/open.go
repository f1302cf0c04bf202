package address

import (
	"cmp"
	"fmt"
	"reflect"
	"strings"

	"raftarium/internal/format/link"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
)

// Library finds a scenario by its name.
type Library interface {
	Find(name string) (*scenarios.Scenario, error)
}

// Target is the run that a link contains or names.
type Target struct {
	Name, Text string
	File       *scenarios.Scenario // the library file, or nil
	Modified   bool                // Text came from the link rather than File
}

// Resolve returns the run to open for l. A link may contain a scenario, name a library file, or both. A contained
// scenario takes priority, and opens even if the file is missing.
func Resolve(l link.Start, library Library) (Target, error) {
	own := Target{Name: names.Printable(l.Name, widget.FieldBytes), Text: l.Scenario}
	if l.Open == "" {
		return own, nil
	}
	file, err := library.Find(l.Open)
	switch {
	case err == nil:
		return Target{Name: file.Heading(), Text: cmp.Or(l.Scenario, file.Text), File: file, Modified: l.Scenario != ""}, nil
	case l.Scenario == "":
		return Target{}, err
	}
	return own, nil
}

// Base returns the scenario from which the user made run, the scenario in l. It returns nil if l doesn't say, as in a
// shared link, or if someone has edited the run's settings in the address. If that scenario is a table whose faults
// last, run gets its text, because a run's own text can't say so.
func Base(l link.Start, run *script.Scenario) *script.Scenario {
	text := l.Reload.Base
	if text == "" || l.Scenario == "" {
		return nil
	}
	base, err := script.Parse(strings.NewReader(text), run.Source.Name)
	if err != nil || !reflect.DeepEqual(base.Config, run.Config) {
		return nil
	}
	if base.Premises().Lasting {
		run.Source = base.Source
	}
	base.Source = run.Source // its comments hold the title, the hints and any test failure
	return base
}

// FollowsFile reports whether base is still the scenario in file, and run still has all of its futures. Only then do
// the run's stops have the same numbers as the file's, on which a lesson's drawings depend.
func FollowsFile(run, base *script.Scenario, file *scenarios.Scenario) bool {
	if base == nil {
		return false
	}
	current, err := script.Parse(strings.NewReader(file.Text), file.Name)
	if err != nil {
		return false
	}
	currentText, _ := write(current)
	if baseText, err := write(base); err != nil || baseText != currentText {
		return false
	}

	futures := run.Branches()
	for i, f := range base.Branches() {
		if i == len(futures) || script.SharedSteps(f.Steps, futures[i].Steps) < len(f.Steps) {
			return false
		}
	}
	return true
}

// DefaultScenario returns the default run for a link that names none, given the implementation's rules. The seed is always 42, so
// that the link keeps producing the same events. If l specifies a position, all rules are on, as in a file. Otherwise
// extensions such as pre-vote are off, as in free play.
func DefaultScenario(l link.Start, rules []raft.Rule) *script.Scenario {
	sc := setup.Initial()
	if l.At == 0 && l.Events == 0 {
		sc.Config.Without = rule.Extensions(rules)
	}
	return sc
}

// Matches reports whether v's [Digest] matches the link's. A link without a digest matches anything.
func Matches(l link.Start, v *cluster.View) bool { return l.Digest == "" || l.Digest == Digest(v) }

// digestBytes limits how much of a link's digest is quoted in a message.
const digestBytes = 16

// Mismatch returns the message to show when this program computes a different run from the link's.
func Mismatch(l link.Start, v *cluster.View) widget.Message {
	text := fmt.Sprintf("At %s, the link expects the run's digest (a checksum) to be %s, but this program computes %s. "+
		"The link was edited, or it comes from a different version or different code.\n\n"+
		"This program has replayed the link's actions up to that moment, so you may not see what the link's author saw.",
		names.Clock(l.At), names.Printable(l.Digest, digestBytes), Digest(v))
	return widget.Message{Title: "The link describes a different run", Text: text}
}
