package recording

import (
	"errors"
	"fmt"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
)

// Recording is a run that can be played back, but not changed.
type Recording struct {
	// Code and Scenario are used to open the run. The scenario's source is the recording's text.
	Code     cluster.Code
	Scenario *script.Scenario
	End      travel.Moment // for travel.Options.Recording
	Title    string
	Remarks  []string
	// Failure is the failure that ended the run, or nil.
	Failure *tape.Finding
	// FirstLeader is the time at which a run of real processes first has a leader. It's 0 for a lab, or if no server leads.
	FirstLeader netsim.Time
}

// Read parses a recording. Call [Is] first to check that text is one.
func Read(text, name string) (*Recording, error) {
	var rec *Recording
	text = unwrap(text)
	data, err := unpack(text)
	if err == nil {
		rec, err = build(data, script.Source{Name: name, Text: text})
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read the recording: %w; make a new one with `raftarium lab` or `raftarium replay`", err)
	}
	return rec, nil
}

// build converts a tape into a Recording.
func build(data []byte, source script.Source) (*Recording, error) {
	b := newBuilder()
	if versionOf(source.Text) != "1" { // version 1 has no client operations
		if err := b.commands.findProposals(data); err != nil {
			return nil, err
		}
	}
	if err := tape.Scan(data, b.add); err != nil {
		return nil, err
	}
	if b.servers == nil {
		return nil, tape.ErrDamaged
	}
	b.links.flush() // the tape may end with a pending link change
	end := b.timeline.stepTime
	b.track.addStep(end) // a sentinel that marks where the last step's effects end

	rec := b.description.result // copied so that the result doesn't keep the builder alive
	rec.Scenario = &script.Scenario{Config: b.config(), Steps: b.timeline.actions, Set: map[string]bool{}, Source: source}
	rec.Code = b.code()
	if b.playback.Real() {
		b.playback.Passed = b.description.passed()
	}
	rec.End = travel.Moment{Events: 1 << 40, At: end} // more events than any recording has, so only At matters
	return &rec, nil
}

// Limits on the cost of reading a file. A few bytes of tape can repeat a long string or force a long log to be copied.
const (
	// maxWork limits how many entries the builder copies, synthesizes or compares. Every textPerEntry bytes of text
	// count as one entry.
	maxWork      = 8 << 20
	textPerEntry = 32
	// operationWork is the cost of an operation event, excluding its strings.
	operationWork = 4
	// maxAnnotations limits the events that describe the run and its failure.
	maxAnnotations = 4096
)

var errTooLarge = errors.New("it is too large")

// budget tracks the cost of reading a file.
type budget struct {
	work        int64 // see maxWork
	annotations int   // see maxAnnotations
}

func (b *budget) spend(work int) { b.work += int64(work) }

func textWork(bytes int) int { return bytes / textPerEntry }

// exhausted reports whether a limit has been exceeded. The file will then be rejected, so callers may skip the rest of
// the current event.
func (b *budget) exhausted() bool { return b.work > maxWork || b.annotations > maxAnnotations }

// escape escapes text for display and charges for the work. It returns "" once the budget is exhausted.
func (b *budget) escape(text string) string {
	b.spend(1 + textWork(len(text)))
	if b.exhausted() {
		return ""
	}
	return script.Visible(text)
}
