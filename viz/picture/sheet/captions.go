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

// This file writes the captions of the films in the book, which play a run from one stop to the next. Two
// words recur. A note (cluster.Note) is the record of one event, such as a vote. The voice (package voice)
// chooses the caption of the visualizer from the notes and the state.
//
// A film uses the voice, with these differences:
//
//   - Before a question, or while the lesson hides the terms, it only quotes the latest note.
//   - It says each sentence only once, because the reader cannot skip a repetition.
//   - It gives the reason for a refused vote or AppendEntries, which the visualizer shows in its logs.
//   - It says when an entry from an earlier term reaches a majority, which has no note.

// Captions returns a function that says what happens at the present instant of a run, in one sentence. It is the
// visualizer's caption, without its invitations to press a button and without the verdicts of the checkers.
//
// Call the function after each event of one session, which must narrate, and also when only time has passed.
// The options are those of the [Moment] to which the run leads. Before a question, or while a lesson hides the
// terms, the caption only names the latest event, so that it gives nothing away.
func Captions(o scene.Options) func(*cluster.Session) string {
	c := captioner{options: o, said: map[string]bool{}}
	return c.caption
}

// captioner has the state of the function that Captions returns.
type captioner struct {
	options scene.Options
	started bool   // false during the first call of caption
	text    string // the present caption

	voice    voice.Voice
	said     map[string]bool // the sentences that the voice has had, or that are to be skipped
	view     cluster.View
	notes    []cluster.Note // the latest ones that concern the reader
	nextNote int            // the number of the first unread note of the session

	// shownRefusal is the refusal that text quotes, or nil.
	shownRefusal *cluster.Note
	// minorityEntry is the index of the leader's last entry if that is from an earlier term and was on too few
	// servers at the last call. Otherwise it is 0. Only oldEntryOnAMajority uses it.
	minorityEntry raft.Index
	// overwriting is the server that has removed entries and is still writing their replacement, or None.
	// Only updateVoice uses it.
	overwriting raft.ID
}

// maxNotes is the number of notes that a captioner keeps at least.
const maxNotes = 1024

// caption returns the caption for the present instant of s. It stays the same until there is a new one.
func (c *captioner) caption(s *cluster.Session) string {
	s.View(&c.view)
	c.view.Verdict.Violations = nil // the first one would be the caption for the rest of the run

	// readNotes must run while started is still false at the first call. Both ways below then set it.
	news := c.readNotes(s)

	if c.options.Asking || c.options.Hidden.Has(script.PartTerms) {
		for i := range news {
			if c.mayQuote(&news[i]) {
				c.text = c.quote(&news[i])
			}
		}
		c.started = true
		return c.text
	}

	// There are three candidates for the caption: a refusal, the sentence of the voice, and majorityText.
	// oldEntryOnAMajority compares with its previous call, so it must run even if its text is not used.
	before := c.voice.Sentence().Text
	c.updateVoice(s, news)
	refusal := slices.IndexFunc(news, c.isRefusal)
	majorityText := c.oldEntryOnAMajority()
	sentence := c.voice.Sentence()

	// The caption quotes a refused vote, but the election has moved on. The sentence of the voice then returns, even
	// if it has not changed.
	refusalIsOutdated := c.shownRefusal != nil && !c.isRefusal(*c.shownRefusal)

	switch {
	case refusal >= 0 && sentence.Tone != voice.Warning: // a warning, such as that of a split vote, says more
		// One refusal stands for all those of the same instant.
		n := &news[refusal]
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

// updateVoice brings the voice to the present. news has the notes since the last call. The sentence stays
// for as long as it is true, unless an event or a warning brings one that has not been said yet.
func (c *captioner) updateVoice(s *cluster.Session, news []cluster.Note) {
	in := &voice.RunState{Notes: c.notes, History: voice.Summarise(s.Performed()), OmitsOldEntries: c.options.Omit.Remarks}
	in.Run = diagnosis.Run{View: &c.view, LastActionAt: diagnosis.LastActionAt(s.Performed())}

	// The voice can name an overwritten entry only when the disk has written its replacement.
	for _, n := range news {
		if n.Says == cluster.SaysEntriesRemoved {
			c.overwriting = n.Server
		}
	}

	// isEvent means that the voice may choose a new sentence about the notes. During an overwrite, all notes wait, and
	// the end of the write is the event. Writing counts the server's writes that are not on disk yet.
	isEvent := len(news) > 0 || !c.started
	if c.overwriting != raft.None {
		server := c.view.Server(c.overwriting)
		isEvent = server == nil || server.Writing == 0
	}
	c.started = true

	// Try a new sentence on a second voice, so that the first keeps its own if the new one was said before.
	var next voice.Voice
	if isEvent {
		c.overwriting = raft.None
		next.Arrive(in) // as after a step to this event in the visualizer
	}
	if c.repeatsAPut(news) {
		// Skip the beginning of this Put. The sentence about its result names the value, and two sentences
		// for each Put would double the length of a film.
		c.said[next.Sentence().Text] = true
	}
	isNew := isEvent && !c.said[next.Sentence().Text]
	if !isNew {
		// Look for a warning about the state alone, which has no event: a leader cannot commit, for example.
		state := *in
		state.Notes = nil
		next.Arrive(&state)
		isNew = next.Sentence().Tone == voice.Warning && !c.said[next.Sentence().Text]
	}

	if isNew {
		c.voice = next
	} else {
		c.voice.Play(in, 0) // let it replace a sentence that is no longer true; 0 is the real time that has passed
	}
	c.said[c.voice.Sentence().Text] = true
}

// repeatsAPut reports whether the news begins a Put, and its client has begun one on the same key before.
func (c *captioner) repeatsAPut(news []cluster.Note) bool {
	beginsPut := func(n cluster.Note) bool { return n.Says == cluster.SaysOperationBegins && n.Op.Kind == kv.Put }
	i := slices.IndexFunc(news, beginsPut)
	if i < 0 {
		return false
	}
	// In such a note, Named has the clients that begin the operation. ID is the number of its event.
	put := &news[i]
	return slices.ContainsFunc(c.notes, func(n cluster.Note) bool {
		return beginsPut(n) && n.ID < put.ID && n.Named == put.Named && n.Op.Key == put.Op.Key
	})
}

// oldEntryOnAMajority returns a sentence if the leader's last entry is from an earlier term, and has just reached a
// majority. Otherwise it returns "". No note tells of that, because nothing commits (§5.4.2).
func (c *captioner) oldEntryOnAMajority() string {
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

	copies := 0
	for i := range c.view.Servers {
		if e := c.view.Servers[i].Raft.Entry(last.Index); e != nil && e.Term == last.Term {
			copies++
		}
	}
	if copies < raft.Quorum(len(c.view.Servers)) {
		c.minorityEntry = last.Index
		return ""
	}
	// The entry is on a majority. That is news only if the previous call found it on a minority.
	if before != last.Index {
		return ""
	}
	return fmt.Sprintf("Entry %d, from term %d, is now on %d of %d servers.", last.Index, last.Term, copies, len(c.view.Servers))
}

// readNotes stores the notes since the last call that concern the reader, and returns them. At the first
// call it returns none, because those events precede the film.
func (c *captioner) readNotes(s *cluster.Session) (news []cluster.Note) {
	var fresh []cluster.Note
	fresh, c.nextNote = s.Notes(c.nextNote)
	if len(c.notes) > 2*maxNotes {
		c.notes = slices.Delete(c.notes, 0, maxNotes)
	}

	known := len(c.notes)
	for _, n := range fresh {
		if c.concernsTheReader(&n) {
			c.notes = append(c.notes, n)
		}
	}
	if !c.started {
		return nil
	}
	return c.notes[known:]
}

// concernsTheReader reports whether a reader should learn of a note. An author arranges a run by switching rules (With
// and Without), by setting the number of clients, by forcing timeouts, and with clients that try only one server and
// then give up. The reader sees only the effects of that.
//
// A note has three classifications. Kind is its broad class, Says is its exact statement, and Action is the verb of
// the scenario's line if the note is about an action.
func (c *captioner) concernsTheReader(n *cluster.Note) bool {
	if !c.started { // the voice recognizes a retry by the earlier tries and their refusals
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
		return c.options.Hidden.Has(script.PartTerms) // the introduction is about such a refusal
	case cluster.SaysCommit: // without the logs, nothing shows a no-op
		return !c.options.Hidden.Has(script.PartLogs) || !c.commitsANoOp(n)
	case cluster.SaysAppendRefused:
		return !c.options.Omit.Refusals
	}
	return n.Kind != cluster.NoteViolation
}

// commitsANoOp reports whether the entry that a note of a commit names is a no-op.
func (c *captioner) commitsANoOp(n *cluster.Note) bool {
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

// mayQuote reports whether a note is worth a caption, and names no part that the lesson hides.
func (c *captioner) mayQuote(n *cluster.Note) bool {
	if n.Kind == cluster.NoteAction || n.Kind == cluster.NoteClient {
		return n.Says != cluster.SaysRequest || n.Try > 1 // the first try follows its action at once
	}
	// While the terms are hidden, only a commit may be quoted, and quote then uses its brief text.
	if hidden := c.options.Hidden; hidden.Has(script.PartTerms) {
		return n.Kind == cluster.NoteCommit && !hidden.Has(script.PartLogs)
	}
	return n.Kind != cluster.NoteOther || c.isRefusal(*n)
}

// quote returns a caption that only names the event of a note.
func (c *captioner) quote(n *cluster.Note) string {
	// A quotation may be 16 characters longer than the longest sentence of the voice. n.Brief is the text of the note
	// without its reason or details, or "" if it has no such form.
	const longest = voice.Longest + 16
	namesTerms := n.Kind == cluster.NoteCommit && c.options.Hidden.Has(script.PartTerms)
	if n.Brief != "" && (namesTerms || utf8.RuneCountInString(n.Text) > longest) {
		return n.Brief + "."
	}
	return voice.Retell(n, diagnosis.Run{View: &c.view})
}
