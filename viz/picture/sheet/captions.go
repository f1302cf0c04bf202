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

// Captions returns a function that says what happens at the present instant of a run, in one sentence. It is the
// visualizer's caption, without its invitations to press a button and without the verdicts of the checkers.
//
// Call the function after each event of one session, which must narrate, and also when only time has passed.
// The options are those of the [Moment] to which the run leads. Before a question, or while a lesson hides the
// terms, the caption only names the latest event, so that it gives nothing away.
func Captions(o scene.Options) func(*cluster.Session) string {
	c := captioner{options: o, told: map[string]bool{}}
	return c.caption
}

// captioner has the state of the function that Captions returns.
type captioner struct {
	options scene.Options
	started bool
	text    string

	voice voice.Voice
	told  map[string]bool // the sentences of the voice so far
	view  cluster.View
	notes []cluster.Note // the latest ones that belong to the story
	next  int            // the number of the first unread note

	quoted      *cluster.Note // the refusal that text tells, or nil
	fewCopies   raft.Index    // the entry of oldEntryOnAMajority while it is on too few servers, or 0
	overwriting raft.ID       // the server whose overwrite has not been told yet, or None
}

// maxNotes is the number of notes that a captioner keeps at least.
const maxNotes = 1024

func (c *captioner) caption(s *cluster.Session) string {
	s.View(&c.view)
	c.view.Verdict.Violations = nil // the first one would be the caption for the rest of the run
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

	before := c.voice.Sentence().Text
	c.speak(s, news)
	refusal := slices.IndexFunc(news, c.isRefusal)
	copies := c.oldEntryOnAMajority()
	switch sentence := c.voice.Sentence(); {
	case refusal >= 0 && sentence.Tone != voice.Warning: // a warning, such as that of a split vote, says more
		if n := &news[refusal]; c.quoted == nil || n.At != c.quoted.At { // one refusal stands for those of the same instant
			c.text = c.quote(n)
			c.quoted = new(*n)
		}
	case sentence.Text != before, c.quoted != nil && !c.isRefusal(*c.quoted):
		c.text = sentence.Text
		c.quoted = nil
	case copies != "":
		c.text = copies
		c.quoted = nil
	}
	return c.text
}

// speak brings the voice to the present. Its sentence stays for as long as it is true, unless an event brings a new one.
func (c *captioner) speak(s *cluster.Session, news []cluster.Note) {
	in := &voice.Instant{Notes: c.notes, History: voice.Summarise(s.Performed()), Elementary: c.options.Omit.Remarks}
	in.Run = diagnosis.Run{View: &c.view, LastActionAt: diagnosis.LastActionAt(s.Performed())}

	// The voice can name an overwritten entry only when the disk has written its replacement.
	for _, n := range news {
		if n.Says == cluster.SaysEntriesRemoved {
			c.overwriting = n.Server
		}
	}
	isEvent := len(news) > 0 || !c.started
	if c.overwriting != raft.None {
		server := c.view.Server(c.overwriting)
		isEvent = server == nil || server.Writing == 0
	}
	c.started = true

	var next voice.Voice
	if isEvent {
		c.overwriting = raft.None
		next.Arrive(in) // as after a step to this event in the visualizer
	}
	if c.repeatsAPut(news) { // its result has the value, and two sentences for each Put would double a film
		c.told[next.Sentence().Text] = true
	}
	isNew := isEvent && !c.told[next.Sentence().Text]
	if !isNew { // a warning about the state has no event, as when a leader cannot commit
		state := *in
		state.Notes = nil
		next.Arrive(&state)
		isNew = next.Sentence().Tone == voice.Warning && !c.told[next.Sentence().Text]
	}

	if isNew {
		c.voice = next
	} else {
		c.voice.Play(in, 0)
	}
	c.told[c.voice.Sentence().Text] = true
}

// repeatsAPut reports whether the news begins a Put, and its client has begun one on the same key before.
func (c *captioner) repeatsAPut(news []cluster.Note) bool {
	beginsPut := func(n cluster.Note) bool { return n.Says == cluster.SaysOperationBegins && n.Op.Kind == kv.Put }
	i := slices.IndexFunc(news, beginsPut)
	if i < 0 {
		return false
	}
	put := &news[i]
	return slices.ContainsFunc(c.notes, func(n cluster.Note) bool {
		return beginsPut(n) && n.ID < put.ID && n.Named == put.Named && n.Op.Key == put.Op.Key
	})
}

// oldEntryOnAMajority returns a sentence if the leader's last entry is from an earlier term, and has just reached a
// majority. Otherwise it returns "". No note tells of that, because nothing commits (§5.4.2).
func (c *captioner) oldEntryOnAMajority() string {
	before := c.fewCopies
	c.fewCopies = 0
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
		c.fewCopies = last.Index
		return ""
	}
	if before != last.Index {
		return ""
	}
	return fmt.Sprintf("Entry %d, from term %d, is now on %d of %d servers.", last.Index, last.Term, copies, len(c.view.Servers))
}

// readNotes remembers the notes since the last call, and returns them. Those from before the first call are no news.
func (c *captioner) readNotes(s *cluster.Session) (news []cluster.Note) {
	var fresh []cluster.Note
	fresh, c.next = s.Notes(c.next)
	if len(c.notes) > 2*maxNotes {
		c.notes = slices.Delete(c.notes, 0, maxNotes)
	}

	known := len(c.notes)
	for _, n := range fresh {
		if c.belongsToTheStory(&n) {
			c.notes = append(c.notes, n)
		}
	}
	if !c.started {
		return nil
	}
	return c.notes[known:]
}

// belongsToTheStory reports whether a reader should learn of a note. An author arranges a run by switching rules,
// by forcing timeouts, and with clients that try only one server. The reader sees the effects of that.
func (c *captioner) belongsToTheStory(n *cluster.Note) bool {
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

func (c *captioner) commitsANoOp(n *cluster.Note) bool {
	e := facts.EntryAt(&c.view, n.Server, n.Index) // the leader may have committed its own removal
	return e != nil && e.Kind == raft.EntryNoOp
}

// isRefusal reports whether a note is about a refusal that still matters. It has the reason, which the visualizer shows in the logs
// and so leaves out of its caption.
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
	if hidden := c.options.Hidden; hidden.Has(script.PartTerms) {
		return n.Kind == cluster.NoteCommit && !hidden.Has(script.PartLogs)
	}
	return n.Kind != cluster.NoteOther || c.isRefusal(*n)
}

// quote returns a caption that only names the event of a note.
func (c *captioner) quote(n *cluster.Note) string {
	const longest = voice.Longest + 16
	namesTerms := n.Kind == cluster.NoteCommit && c.options.Hidden.Has(script.PartTerms)
	if n.Brief != "" && (namesTerms || utf8.RuneCountInString(n.Text) > longest) {
		return n.Brief + "."
	}
	return voice.Retell(n, diagnosis.Run{View: &c.view})
}
