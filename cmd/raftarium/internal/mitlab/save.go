package mitlab

import (
	"cmp"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/recording/tape"
)

// outputPerMinute limits the student's output in a recording, in bytes. The last lines stay.
const outputPerMinute = 400 << 10

// save writes the recording of a run up to its failure. It returns "" if no server has started.
func (r *runner) save(o *outcome) (string, error) {
	shown := untilFailure(o)
	if !slices.ContainsFunc(shown, func(e tape.Event) bool { return e.Kind == tape.Boot }) {
		return "", nil
	}
	var events []tape.Event
	add := func(kind tape.Kind, texts ...string) {
		for _, text := range texts {
			events = append(events, tape.Event{Kind: kind, Server: tape.None, Text: text})
		}
	}
	add(tape.Remark, o.test)
	if r.single != "" {
		add(tape.Remark, "This lab has one server and no Raft, so the server has no log.")
	}
	if o.sharded {
		add(tape.Unordered, "This recording shows one group of a sharded service. The verdict covers all groups.")
	}
	add(tape.Seed, o.config.Value("seed"))
	add(tape.Judged, o.Judged...)
	add(tape.Unread, o.Unread...)
	clean := r.scrubber()
	room, from := outputPerMinute*int(max(shown[len(shown)-1].At/time.Minute, 1)), len(shown)
	for ; from > 0 && room > 0; from-- {
		if e := &shown[from-1]; e.Kind == tape.Print {
			room -= len(e.Text)
		}
	}
	if from > 0 {
		add(tape.Remark, fmt.Sprintf("Your output before %.1f s is left out, to keep the file small.", shown[from].At.Seconds()))
	}
	evidence := map[*tape.Event][]tape.Event{}
	if o.Failure != nil {
		for _, line := range o.Failure.Finding.Lines {
			if e := line.Event; e != nil {
				evidence[e] = append(evidence[e], tape.Event{Kind: tape.Evidence, At: e.At, Server: e.Server, Text: line.Untimed()})
			}
		}
	}
	operations := operationScrubber{clean, map[string]string{}, valuesKept, false}
	var sent []*tape.Message
	for i, e := range shown {
		if e.Kind == tape.Send {
			e.Message = new(*e.Message)
			sent = append(sent, e.Message)
		} else if e.Kind == tape.Deliver {
			sent[e.N].Latency = 0 // it is redundant, and does not compress
		}
		if e.Kind == tape.Print && i >= from {
			e.Text = clean.text(e.Text)
			events = append(events, e)
		} else if e.Op != nil {
			events = append(events, operations.event(e))
		} else if e.Kind < tape.Print {
			events = append(events, e)
		}
		events = append(events, evidence[&shown[i]]...)
	}
	if operations.changed {
		add(tape.Unordered, "Some keys or values are shortened, or have lost a path or an account name. The verdict covers the original ones.")
	}
	if f := o.Failure; f != nil {
		if rule := f.Finding.Rule; rule == judge.Linearizability || rule == judge.ExactlyOnce {
			key := keyOf(shown, o.events[o.EventsUntilFailure-1].Op)
			for _, call := range o.Operations {
				if call.Op.Key == key {
					events = append(events, tape.Event{Kind: tape.Contradicts, Server: tape.None, Op: call.Op})
				}
			}
		}
		events = append(events, tape.Event{Kind: tape.Found, At: f.At, Server: f.Server, Text: r.property(f.Finding), Finding: clean.finding(f.Finding.Format())})
	}
	name := r.fileName(o.spec, ".rec.txt")
	if err := cmp.Or(os.MkdirAll(r.Out, 0o777), os.WriteFile(name, recording.Encode(events), 0o666)); err != nil {
		return "", fmt.Errorf("cannot write the recording: %w", err)
	}
	return name, nil
}

// fileName returns the name for a file about a run. It includes the findings of --warn, because the
// student still needs the files of the failure that --warn goes past.
func (r *runner) fileName(s spec, ending string) string {
	const longestList = 60
	name := fmt.Sprintf("%s-%d", s.test, s.config.Seed)
	warned := strings.Join(slices.Sorted(slices.Values(warnNames(r.Warn))), "+")
	if len(warned) > longestList {
		warned = fmt.Sprintf("%08x", crc32.ChecksumIEEE([]byte(warned)))
	}
	if warned != "" {
		name += "-warn-" + warned
	}
	return filepath.Join(r.Out, name+ending)
}

// keyOf returns the key of the operation to which a result belongs.
func keyOf(events []tape.Event, result *tape.Operation) string {
	for _, e := range events {
		if e.Kind == tape.Call && result != nil && e.Op.Client == result.Client && e.Op.Seq == result.Seq {
			return e.Op.Key
		}
	}
	return ""
}

// valuesKept limits the bytes of whole values in a recording. Of later ones, it has only the end.
const valuesKept = 8 << 20

// operationScrubber prepares the events of clients for a recording.
type operationScrubber struct {
	scrubber
	known   map[string]string // most tries repeat their texts
	room    int
	changed bool // a key or a value
}

func (s *operationScrubber) event(e tape.Event) tape.Event {
	const end = 64
	o := *e.Op
	if s.room -= len(o.Value); s.room < 0 && len(o.Value) > end {
		o.Value = "…" + o.Value[len(o.Value)-end:]
	}
	o.Key, o.Value = s.cached(o.Key), s.cached(o.Value)
	e.Op, s.changed = &o, s.changed || o != *e.Op
	if e.Kind != tape.Propose { // its text must equal that of its entry
		e.Text = s.cached(strings.ReplaceAll(e.Text, job.FieldSeparator, ", "))
	}
	return e
}

func (s *operationScrubber) cached(text string) string {
	if _, ok := s.known[text]; !ok {
		s.known[text] = s.text(text)
	}
	return s.known[text]
}

// clientProgress is the stage's name for a call that does not return. The property "progress" would
// claim that the majority has committed nothing.
const clientProgress = "client progress"

// property returns the name of the violated property for the stage, or "" if the run was not judged.
func (r *runner) property(f *job.Finding) string {
	aboutClient := f.Section == job.ClientSection || r.single != ""
	switch {
	case status(f.Rule) == statusNotJudged:
		return ""
	case f.Rule == job.Progress && aboutClient:
		return clientProgress
	}
	return f.Rule
}

// untilFailure returns the events up to the failure, without the shutdown at the end of a test.
func untilFailure(o *outcome) []tape.Event {
	end := o.EventsUntilFailure
	for i := end - 1; i >= 0 && o.events[i].At >= o.virtual-2*time.Microsecond; i-- {
		if k := o.events[i].Kind; k == tape.Crash || k == tape.Links {
			end = i
		}
	}
	return o.events[:end]
}
