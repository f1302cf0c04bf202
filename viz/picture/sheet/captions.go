package sheet

import (
	"fmt"
	"slices"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene"
)

// This file captions the book's films, which play a run from one stop to the next. Here a note (cluster.Note) is the
// record of one event, such as a vote, and the voice (package voice) is what chooses the visualizer's caption from the
// notes and the state.
//
// Films use the voice too, with these differences:
//
//   - Before a question, or while the lesson hides terms, they just quote the latest note.
//   - They use each sentence only once, because the reader can't skip repeats.
//   - They say why a vote or AppendEntries was refused, which the visualizer shows in its logs.
//   - They mention an entry from an earlier term reaching a majority, which has no note.

// Captions returns a function that describes a run's current position in one sentence. It gives the visualizer's
// caption, minus any button prompts and checker verdicts.
//
// Use the function with a single session that has narration enabled. Call it after each event, and also when time
// passes without one. o should come from the [Moment] that the run is heading for. Before a question, or while a lesson
// hides terms, the caption just names the latest event so as not to give anything away.
func Captions(o scene.Options) func(*cluster.Session) string {
	c := captioner{options: o, said: map[string]bool{}}
	return c.caption
}

// captioner holds the state behind the function that Captions returns.
type captioner struct {
	options scene.Options
	started bool   // false during the first call to caption
	text    string // the current caption

	voice    voice.Voice
	said     map[string]bool // sentences already used or to be skipped
	view     cluster.View
	notes    []cluster.Note // recent notes that are relevant to the reader
	nextNote int            // number of the session's first unread note

	// shownRefusal is the refusal that text quotes, or nil.
	shownRefusal *cluster.Note
	// minorityEntry is the index of the leader's last entry if oldEntryCaption last found it to be from an earlier term
	// and short of a majority. Otherwise it's 0.
	minorityEntry raft.Index
	// overwriting is the server that has removed entries and is still writing their replacement, or None.
	// Only updateVoice uses it.
	overwriting raft.ID
}

// keptNotes is the minimum number of notes that remain after trimming.
const keptNotes = 1024

// caption returns the caption for s's current position, repeating the last one if there's nothing new.
func (c *captioner) caption(s *cluster.Session) string {
	s.View(&c.view)
	c.view.Verdict.Violations = nil // or the first violation would be the caption from then on

	// On the first call, readNotes must run before either path below sets started.
	newNotes := c.readNotes(s)

	if c.options.Asking || c.options.Hidden.Has(script.PartTerms) {
		for i := range newNotes {
			if c.mayQuote(&newNotes[i]) {
				c.text = c.quote(&newNotes[i])
			}
		}
		c.started = true
		return c.text
	}

	// There are three candidates: a refusal, the voice's sentence and majorityText. oldEntryCaption is stateful, so
	// call it even if its text goes unused.
	before := c.voice.Caption().Text
	c.updateVoice(s, newNotes)
	refusal := slices.IndexFunc(newNotes, c.isRefusal)
	majorityText := c.oldEntryCaption()
	sentence := c.voice.Caption()

	// If we're quoting a refused vote but the election has moved on, go back to the voice's sentence even if that
	// hasn't changed.
	refusalIsOutdated := c.shownRefusal != nil && !c.isRefusal(*c.shownRefusal)

	switch {
	case refusal >= 0 && sentence.Tone != voice.Warning: // a warning, such as a split vote, says more
		// Quote only one of several simultaneous refusals.
		n := &newNotes[refusal]
		if c.shownRefusal == nil || n.At != c.shownRefusal.At {
			c.text = c.quote(n)
			c.shownRefusal = new(*n)
		}
	case sentence.Text != before || refusalIsOutdated:
		c.text = sentence.Text
		c.shownRefusal = nil
	case majorityText != "":
		c.text = majorityText
		c.shownRefusal = nil
	}
	return c.text
}

// updateVoice brings the voice up to date, given the notes since the last call. The voice keeps its sentence while that
// remains true, unless an event or warning produces one that hasn't been used yet.
func (c *captioner) updateVoice(s *cluster.Session, newNotes []cluster.Note) {
	in := &voice.RunState{Notes: c.notes, History: voice.Summarise(s.Performed()), OmitsOldEntries: c.options.Omit.Remarks}
	in.Run = diagnosis.Run{View: &c.view, LastActionAt: diagnosis.LastActionAt(s.Performed())}

	// The voice can't name an overwritten entry until its replacement is on disk.
	for _, n := range newNotes {
		if n.Says == cluster.SaysEntriesRemoved {
			c.overwriting = n.Server
		}
	}

	// isEvent means that the voice may pick a new sentence based on the notes. During an overwrite, hold that back
	// until the server has no pending disk writes.
	isEvent := len(newNotes) > 0 || !c.started
	if c.overwriting != raft.None {
		server := c.view.Server(c.overwriting)
		isEvent = server == nil || server.Writing == 0
	}
	c.started = true

	// Use a scratch voice, so that c.voice keeps its sentence if the new one is a repeat.
	var next voice.Voice
	if isEvent {
		c.overwriting = raft.None
		next.Arrive(in) // as if the user had stepped to this event
	}
	if c.repeatsPut(newNotes) {
		// Skip the start of this Put. Its result's sentence names the value anyway, and two sentences per Put would
		// double the film's length.
		c.said[next.Caption().Text] = true
	}
	isNew := isEvent && !c.said[next.Caption().Text]
	if !isNew {
		// Look for a warning based on the state alone, such as a leader being unable to commit.
		state := *in
		state.Notes = nil
		next.Arrive(&state)
		isNew = next.Caption().Tone == voice.Warning && !c.said[next.Caption().Text]
	}

	if isNew {
		c.voice = next
	} else {
		c.voice.Play(in, 0) // replace the sentence if it's no longer true; 0 is the elapsed real time
	}
	c.said[c.voice.Caption().Text] = true
}

// repeatsPut reports whether newNotes starts a Put whose client has already started one on the same key.
func (c *captioner) repeatsPut(newNotes []cluster.Note) bool {
	beginsPut := func(n cluster.Note) bool { return n.Says == cluster.SaysOperationBegins && n.Op.Kind == kv.Put }
	i := slices.IndexFunc(newNotes, beginsPut)
	if i < 0 {
		return false
	}
	// In these notes, Named is the set of clients starting the operation, and ID is the event number.
	put := &newNotes[i]
	return slices.ContainsFunc(c.notes, func(n cluster.Note) bool {
		return beginsPut(n) && n.ID < put.ID && n.Named == put.Named && n.Op.Key == put.Op.Key
	})
}

// oldEntryCaption returns a caption if the leader's last entry is from an earlier term and has just reached a majority,
// and "" otherwise. There's no note for this, because nothing commits (§5.4.2).
func (c *captioner) oldEntryCaption() string {
	before := c.minorityEntry
	c.minorityEntry = 0
	leader := c.view.Leader()
	if leader == nil {
		return ""
	}
	last := leader.Raft.Entry(leader.Raft.Last())
	if last == nil || last.Term == leader.Raft.Term {
		return ""
	}

	copies := len(c.view.ServersWhere(func(s *cluster.ServerView) bool { return facts.Stores(s, last) }))
	if copies < raft.Quorum(len(c.view.Servers)) {
		c.minorityEntry = last.Index
		return ""
	}
	// Only report the majority if the previous call saw a minority.
	if before != last.Index {
		return ""
	}
	return fmt.Sprintf("Entry %d, from term %d, is now on %d of %d servers.", last.Index, last.Term, copies, len(c.view.Servers))
}

// readNotes stores and returns the relevant notes since the last call. The first call returns none, because those
// events precede the film.
func (c *captioner) readNotes(s *cluster.Session) (newNotes []cluster.Note) {
	var fresh []cluster.Note
	fresh, c.nextNote = s.Notes(c.nextNote)
	if len(c.notes) > 2*keptNotes {
		c.notes = slices.Delete(c.notes, 0, keptNotes)
	}

	known := len(c.notes)
	for _, n := range fresh {
		if c.isRelevant(&n) {
			c.notes = append(c.notes, n)
		}
	}
	if !c.started {
		return nil
	}
	return c.notes[known:]
}

// isRelevant reports whether the reader should hear about n. Authors stage a run by switching rules (With and Without),
// setting the client count, forcing timeouts, and using clients that give up after one server. The reader should only
// see the effects.
//
// Notes are classified in three ways: Kind is the broad class, Says is the exact statement, and Action is the scenario
// verb if the note is about an action.
func (c *captioner) isRelevant(n *cluster.Note) bool {
	if !c.started { // the voice needs earlier attempts and refusals to recognize a retry
		return n.Says == cluster.SaysRequest || n.Says == cluster.SaysRedirect || n.Says == cluster.SaysRequestRefused
	}
	switch n.Action {
	case script.With{}.Verb(), script.Without{}.Verb(), script.Clients{}.Verb(), script.Timeout{}.Verb():
		return false
	}
	switch n.Says {
	case cluster.SaysCommentary:
		return false
	case cluster.SaysGivenUp:
		return c.options.Hidden.Has(script.PartTerms) // the introductory lesson is about such a refusal
	case cluster.SaysCommit: // a no-op is invisible while the logs are hidden
		return !c.options.Hidden.Has(script.PartLogs) || !c.commitsNoOp(n)
	case cluster.SaysAppendRefused:
		return !c.options.Omit.Refusals
	}
	return n.Kind != cluster.NoteViolation
}

// commitsNoOp reports whether commit note n refers to a no-op entry.
func (c *captioner) commitsNoOp(n *cluster.Note) bool {
	e := facts.EntryAt(&c.view, n.Server, n.Index) // the leader may have committed its own removal
	return e != nil && e.Kind == raft.EntryNoOp
}

// isRefusal reports whether a note is about a refused AppendEntries, or about a refused vote that still
// matters. A vote no longer matters once the candidate has won or has moved to another term.
func (c *captioner) isRefusal(n cluster.Note) bool {
	if n.Says == cluster.SaysVoteRefused {
		candidate := c.view.Server(n.Server)
		return candidate != nil && candidate.Raft.Term == n.Term && candidate.Raft.Role != raft.Leader
	}
	return n.Says == cluster.SaysAppendRefused
}

// mayQuote reports whether n deserves a caption and mentions nothing that the lesson is hiding.
func (c *captioner) mayQuote(n *cluster.Note) bool {
	if n.Kind == cluster.NoteAction || n.Kind == cluster.NoteClient {
		return n.Says != cluster.SaysRequest || n.Attempt > 1 // the first attempt immediately follows its action
	}
	// Of the remaining notes, only commits may be quoted while terms are hidden, using their brief text.
	if hidden := c.options.Hidden; hidden.Has(script.PartTerms) {
		return n.Kind == cluster.NoteCommit && !hidden.Has(script.PartLogs)
	}
	return n.Kind != cluster.NoteOther || c.isRefusal(*n)
}

// quote returns a caption that just states n's event.
func (c *captioner) quote(n *cluster.Note) string {
	// Allow 16 characters more than the voice's longest sentence. n.Brief is the note's text without reasons or
	// details, or "" if there's no short form.
	const maxRunes = voice.MaxCaptionLength + 16
	namesTerms := n.Kind == cluster.NoteCommit && c.options.Hidden.Has(script.PartTerms)
	if n.Brief != "" && (namesTerms || utf8.RuneCountInString(n.Text) > maxRunes) {
		return n.Brief + "."
	}
	return voice.Retell(n, diagnosis.Run{View: &c.view})
}
