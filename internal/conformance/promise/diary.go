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
	// The phrases for the reaction. effects leaves out timers, which no promise is about.
	changes, effects []string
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
	changes := describe.Changes(ev, &s.out, essentials(before), essentials(&s.status))
	effects := narrator.Effects(&raft.Effects{Saves: s.out.Saves, Applies: s.out.Applies, Answers: s.out.Answers, Sends: s.out.Sends})

	// Most writes finish at once, and most nodes don't react.
	_, isSaved := ev.(*raft.Saved)
	if isSaved && len(changes) == 0 && len(effects) == 0 && !s.hasPanicked {
		return
	}
	d.turns = append(d.turns, turn{server: s.id, event: event, changes: changes, effects: effects})
}

// essentials returns the state of Figure 2, and the snapshot. Other fields would crowd a report.
func essentials(st *raft.Status) *raft.Status {
	kept := &raft.Status{ID: st.ID, Role: st.Role, Term: st.Term, Vote: st.Vote, Snapshot: st.Snapshot, Log: st.Log, Commit: st.Commit}
	for _, peer := range st.Peers {
		kept.Peers = append(kept.Peers, raft.PeerStatus{ID: peer.ID, Match: peer.Match, Next: peer.Next})
	}
	return kept
}

// ofTrial returns the situation of a failure with scripted peers: all of S1's events.
func (d *diary) ofTrial(f *Failure) []Line {
	lines := []Line{{Text: fmt.Sprintf("Your Raft is S1, and the test plays the other %d servers. S1 got these events:", clusterSize-1)}}
	lines = append(lines, linesOf(d.turns)...)
	for _, save := range describe.Effects(&raft.Effects{Saves: f.unfinished}) {
		lines = append(lines, Line{Text: "The disk hadn't finished " + save + "."})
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

// linesOf returns a line for each turn. Only the last lists its effects.
func linesOf(turns []turn) (lines []Line) {
	for i, t := range turns {
		line := Line{Numbered: true, Text: t.event}
		if len(t.changes) > 0 {
			line.Did = []string{strings.Join(t.changes, "; ")}
		}
		if i == len(turns)-1 {
			line.Did = append(line.Did, t.effects...)
		}
		lines = append(lines, line)
	}
	return lines
}
