package stage

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/viewtext"
)

// messageWords says what a message contains, for its label and for a screen reader. It draws nothing, and uses the
// canvas only to build texts and to decode entries.
type messageWords struct {
	*canvas.Canvas
	view *cluster.View
	in   *In
}

// shownLabel returns the label of a message, or "". It is that of viewtext.MessageLabel, or a simpler one if a lesson
// hides terms, roles or logs.
func (w messageWords) shownLabel(m *cluster.MessageView) (text string, priority viewtext.Priority) {
	text, priority = viewtext.MessageLabel(&w.Texts, &w.Entries, w.view, m.Payload)
	switch payload := m.Payload.(type) {
	case *raft.RequestVote:
		if w.in.Hidden.Terms() {
			text = "vote for me?"
		}
	case *raft.PreVote:
		if w.in.Hidden.Terms() {
			text = "pre-vote?"
		}
	case *raft.AppendEntries:
		// The usual label stays, unless a lesson hides something or this is a heartbeat that the lesson talks about.
		if !w.in.isSimplified() && !w.in.isMentionedHeartbeat(m) {
			break
		}
		e := w.firstOperation(payload)
		switch {
		case e != nil:
			text = w.Texts.Begin().Str("copy of ").Str(w.Entries.Text(e)).End()
		case len(payload.Entries) == 0:
			text, priority = "heartbeat", viewtext.Minor
		case w.in.Hidden.Logs(): // the entries are Raft's own, such as a no-op, and the user has not seen a log yet
			text = ""
		}
	case *raft.AppendEntriesReply:
		// A successful reply usually has no label. In such a lesson it gets one, unless it tells the leader nothing
		// new.
		if w.in.isSimplified() && payload.Success && !isRoutine(w.view, m) {
			text, priority = "stored", viewtext.Notable
		}
	}
	return text, priority
}

// markedLabel returns the label of a message that a figure marks. usual is the label that it would otherwise have.
// A heartbeat is called "heartbeat". If the term of a heartbeat or of an AppendEntries reply differs from the
// receiver's, the label adds it, because the receiver will react to that term.
func (w messageWords) markedLabel(m *cluster.MessageView, usual string) string {
	_, isReply := m.Payload.(*raft.AppendEntriesReply)
	if isHeartbeat(m) {
		usual = "heartbeat"
	} else if !isReply {
		return usual
	}

	term := m.Payload.(raft.Message).MessageTerm()
	if to := w.view.Server(m.To.Server); to == nil || to.Raft.Term == term {
		return usual
	}
	return w.Texts.Begin().Str(usual).Str(", term ").Num(uint64(term)).End()
}

// firstOperation returns the first entry of a request that has a client's operation, or nil.
func (w messageWords) firstOperation(payload *raft.AppendEntries) *raft.Entry {
	for i := range payload.Entries {
		if e := &payload.Entries[i]; w.Entries.Decode(e).ID.Client != 0 {
			return e
		}
	}
	return nil
}

// withOperation adds the operation to the label of a reply to a client: "x+=A: ok". It returns the label unchanged for
// any other message, and for a late reply whose client has gone on to another operation.
func (w messageWords) withOperation(m *cluster.MessageView, label string) string {
	if r, ok := m.Payload.(*kv.Reply); ok && w.view.Client(r.Client) != nil {
		if id, op := facts.OperationOf(w.view.Client(r.Client)); op != nil && id.Seq == r.Seq {
			return w.Texts.Begin().ShortOp(op).Str(": ").Str(label).End()
		}
	}
	return label
}

// simpleNodeTexts returns the name and the contents of a message for a screen reader, while a lesson hides the
// roles, the terms or the logs. They depend on the lesson, so they are not cached.
func (w messageWords) simpleNodeTexts(m *cluster.MessageView) (name, contents string) {
	contents, _ = w.shownLabel(m)
	if m.Lost {
		contents = w.Texts.Begin().Str(contents).Str(" (lost: ").Str(viewtext.LossReason(m)).Str(")").End()
	}
	return w.Texts.Begin().Str("Message from ").Endpoint(m.From).Str(" to ").Endpoint(m.To).End(), contents
}
