package figures

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// emphasis decides which of the ring's messages stand out during one transition, so that the reader knows where to
// look. The others are faint dots without labels.
type emphasis struct {
	named     []scene.Thing // the messages that the beats at both ends mark
	isCrowded bool          // at some point, there are too many messages to follow
}

// apply marks the messages in f. While a named message is visible, it has its arrow and all others are faint. At other
// times, messages look as they do in the visualizer, unless there are too many or they're all bookkeeping.
func (e emphasis) apply(f *frame) {
	visible := f.visibleMessages()
	isNamed := func(m cluster.MessageView) bool { return slices.Contains(e.named, scene.ThingMessage(m.ID)) }
	tellsStory := func(m cluster.MessageView) bool { return !isBookkeeping(&f.view, &m) }
	if e.isCrowded || slices.ContainsFunc(visible, isNamed) || !slices.ContainsFunc(visible, tellsStory) {
		noMessage := scene.ThingMessage(0) // the ring fades the unmarked messages only if some message is marked
		f.marked = append(slices.Clone(e.named), noMessage)
	}
}

// isCrowded reports whether v has more news in flight than one broadcast in a cluster of five.
func isCrowded(v *cluster.View) bool {
	const broadcast = 4
	news := 0
	for i := range v.InFlight {
		if isNews(v, &v.InFlight[i]) {
			news++
		}
	}
	return news > broadcast
}

// isNews reports whether m is worth following even if no beat marks it.
func isNews(v *cluster.View, m *cluster.MessageView) bool {
	return affectsReceiver(v, m) && !isBookkeeping(v, m)
}

// isBookkeeping reports whether m is replication traffic that neither carries nor confirms a client's command: a
// heartbeat, a no-op, a refusal, or a reply to one of those.
func isBookkeeping(v *cluster.View, m *cluster.MessageView) bool {
	isCommand := func(e raft.Entry) bool { return e.Kind == raft.EntryCommand }
	switch payload := m.Payload.(type) {
	case *raft.AppendEntries:
		return !slices.ContainsFunc(payload.Entries, isCommand)
	case *raft.AppendEntriesReply:
		leader := v.Server(m.To.Server)
		if !payload.Success || leader == nil {
			return true
		}
		confirmed := leader.Raft.Entry(payload.Index)
		return confirmed == nil || confirmed.Index <= leader.Raft.Commit || !isCommand(*confirmed)
	}
	return false
}
