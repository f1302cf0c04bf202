package promise

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/conformance/describe"
	"raftarium/internal/words"
	"raftarium/raft"
)

// diary records the steps of all servers during the replay of a failure.
type diary struct {
	narrators [clusterSize + 1]*describe.Narrator // by server; nil until it starts
	turns     []turn
}

// turn is one event and the server's reaction.
type turn struct {
	server raft.ID
	event  string
	// brief lists the changes of state and the replies to the event's sender. full has all other effects too, except
	// timers, which no promise is about.
	brief, full []string
}

// add records the step that s has just taken. before is its earlier status.
func (d *diary) add(s *server, ev raft.Event, before *raft.Status) {
	prefix := ""
	if _, isStart := ev.(*raft.Start); isStart {
		if d.narrators[s.id] != nil {
			prefix = "a crash, and then "
		}
		d.narrators[s.id] = describe.NewNarrator()
	}
	narrator := d.narrators[s.id]
	event := prefix + narrator.Event(ev)
	changes := describe.Changes(ev, &s.out, before, &s.status)

	effects := raft.Effects{Saves: s.out.Saves, Applies: s.out.Applies, Answers: s.out.Answers, Sends: s.out.Sends}
	var replies raft.Effects
	if delivery, ok := ev.(*raft.Deliver); ok {
		replies.Sends = slices.DeleteFunc(slices.Clone(s.out.Sends), func(send raft.Send) bool {
			return send.To != delivery.From || isLeaderRequest(send.Msg)
		})
	}
	t := turn{
		server: s.id, event: event,
		brief: slices.Concat(changes, narrator.Effects(&replies)),
		full:  slices.Concat(changes, narrator.Effects(&effects)),
	}

	// Most writes finish at once, and most nodes don't react.
	_, isSaved := ev.(*raft.Saved)
	hasOnlyNoted := len(changes) == len(t.full) && s.status.Role == before.Role && s.status.Commit == before.Commit
	if !isSaved || !hasOnlyNoted || s.hasPanicked {
		d.turns = append(d.turns, t)
	}
}

// ofTrial returns the situation of a failure with scripted peers: all of S1's events.
func (d *diary) ofTrial(f *Failure) []Line {
	lines := []Line{{Text: fmt.Sprintf("Your Raft is S1, and the test plays the other %d servers. S1 got these events:", clusterSize-1)}}
	lines = append(lines, linesOf(d.turns)...)
	if len(f.unfinished) > 0 {
		lines = append(lines, Line{Text: fmt.Sprintf("At this point, the disk hadn't finished Save %d.", f.unfinished[0])})
	}
	return lines
}

// ofNetwork returns the situation of a failure in a network. Such a run has hundreds of events, so the lines summarize
// its stages, and list only the last events of the server that failed.
func (d *diary) ofNetwork(f *Failure) (lines []Line) {
	const lastEvents = 3
	for i, phrase := range f.story {
		if i == 0 {
			lines = append(lines, Line{Text: "The test ran your Raft in " + phrase + ". Then:"})
		} else {
			lines = append(lines, Line{Numbered: true, Text: strings.TrimPrefix(phrase, "then ")})
		}
	}

	own := slices.DeleteFunc(slices.Clone(d.turns), func(t turn) bool { return t.server != f.server })
	lines = append(lines, Line{Text: words.Name(f.server) + "'s last events were:"})
	return append(lines, linesOf(own[max(len(own)-lastEvents, 0):])...)
}

// linesOf returns a line for each turn. Only the last has the full reaction.
func linesOf(turns []turn) (lines []Line) {
	for i, t := range turns {
		line := Line{Numbered: true, Text: t.event, Did: t.brief}
		if i == len(turns)-1 {
			line.Did = t.full
		}
		lines = append(lines, line)
	}
	return lines
}
