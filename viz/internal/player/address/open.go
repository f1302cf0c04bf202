package address

import (
	"cmp"
	"fmt"
	"strings"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/history"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/rule"
	"raftarium/viz/internal/widget"
	"raftarium/web/link"
)

// Library finds a scenario by its name.
type Library interface {
	Find(name string) (*scenarios.Scenario, error)
}

// Target is the run that an address contains or names.
type Target struct {
	Name, Text string
	File       *scenarios.Scenario // of the library, or nil
	Modified   bool                // Text is not that of File
}

// Resolve returns the run to open for a link. A link may contain a scenario, name a file of the library, or both. Its own
// scenario has priority, and also opens if the library lacks the file.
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

// Bare returns the run of an address that names none, for an implementation with these rules. It has the seed 42, so
// that the address keeps leading to the same events. If the address names an instant, all rules are on, as in a file.
// Otherwise the extensions, such as pre-vote, are off, as in free play.
func Bare(l link.Start, rules []raft.Rule) *script.Scenario {
	sc := setup.Initial()
	if l.At == 0 && l.Events == 0 {
		sc.Config.Without = rule.Extensions(rules)
	}
	return sc
}

// Matches reports whether a view has the digest of a link, or the link has none. The digest is a hash of the run so far.
func Matches(l link.Start, v *cluster.View) bool { return l.Digest == "" || l.Digest == Digest(v) }

// digestBytes is the size limit of a link's digest in a message.
const digestBytes = 16

// Mismatch returns the message about a link whose run is not the one that this program computes.
func Mismatch(l link.Start, v *cluster.View) widget.Message {
	text := fmt.Sprintf("At %s, the link has the digest %s, but this program computes %s. "+
		"The link comes from another version or from other code, or it was edited.\n\n"+
		"The visualizer shows the run of this program, with the same actions and at the same time.",
		names.Clock(l.At), names.Printable(l.Digest, digestBytes), Digest(v))
	return widget.Message{Title: "The link describes a different run", Text: text}
}

// IsHistory reports whether a text is meant as a history of client operations, to check for linearizability. A scenario
// or a recording is none, whatever its notes contain.
func IsHistory(text string) bool {
	if recording.Is(text) || !history.Is(text) {
		return false
	}
	_, err := script.Parse(strings.NewReader(text), "")
	return err != nil
}
