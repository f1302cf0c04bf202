package recording

import (
	"errors"
	"fmt"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
)

// Recording is a run that can be played back, but not changed.
type Recording struct {
	// Code and Scenario open the run. The scenario's source is the text of the file.
	Code     cluster.Code
	Scenario *script.Scenario
	End      travel.Moment // for travel.Options.Recording
	Title    string
	Remarks  []string
	// Failure is the reason why the run ends, or nil.
	Failure *tape.Finding
}

// Read reads the text of a file for which Is reports true.
func Read(text, name string) (*Recording, error) {
	var rec *Recording
	text = unwrap(text)
	data, err := unpack(text)
	if err == nil {
		rec, err = build(data, script.Source{Name: name, Text: text})
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read the recording: %w; `raftarium lab` or `raftarium replay` writes a new one", err)
	}
	return rec, nil
}

// build reads a tape.
func build(data []byte, source script.Source) (*Recording, error) {
	b := newBuilder()
	if versionOf(source.Text) != "1" { // version 1 has no operations of clients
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
	b.links.relink() // the tape may end with a change of links, which has no action yet
	end := b.timeline.stepTime
	b.track.addStep(end) // the effects of a step end where the next one begins, so the last needs a successor

	rec := b.description.result // a copy, because neither it nor its machines may keep the builder in memory
	rec.Scenario = &script.Scenario{Config: b.config(), Steps: b.timeline.actions, Set: map[string]bool{}, Source: source}
	rec.Code = b.code()
	rec.End = travel.Moment{Events: 1 << 40, At: end} // more events than any recording has, so the time decides
	return &rec, nil
}

// Limits of a file. A few bytes of tape can repeat a long text, or cause a copy of a long log.
const (
	// maxWork limits the entries that the reader copies, invents or compares. A text counts as one
	// entry for each textPerEntry bytes.
	maxWork      = 8 << 20
	textPerEntry = 32
	// operationWork is the work for an event of an operation, without its texts.
	operationWork = 4
	// maxAnnotations limits the events that describe the run and its failure.
	maxAnnotations = 4096
)

var errTooLarge = errors.New("it is too large")

// budget counts the cost of reading a file.
type budget struct {
	work        int64 // see maxWork
	annotations int   // see maxAnnotations
}

func (b *budget) spend(work int) { b.work += int64(work) }

func textWork(bytes int) int { return bytes / textPerEntry }

// exhausted reports whether the file is too large. It is then refused, so the rest of the current event may be skipped.
func (b *budget) exhausted() bool { return b.work > maxWork || b.annotations > maxAnnotations }

// visible escapes a text, and counts the work. Above the limit, it returns "".
func (b *budget) visible(text string) string {
	b.spend(1 + textWork(len(text)))
	if b.exhausted() {
		return ""
	}
	return script.Visible(text)
}
