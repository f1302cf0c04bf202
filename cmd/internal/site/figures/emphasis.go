package figures

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// maxFollowed is the most messages that a reader can follow at once: one broadcast in a cluster of five.
const maxFollowed = 4

// emphasis decides which of the ring's messages stand out during one transition, so that the reader knows where to
// look. The others are faint dots without labels.
type emphasis struct {
	named     []scene.Thing // the messages that the beats at both ends mark
	isCrowded bool          // at some point, the news exceeds maxFollowed
}

// apply marks the messages that stand out in f. These are the named ones while any of them is visible. At other times,
// they are the news, unless there is too much of it.
func (e emphasis) apply(f *frame) {
	noMessage := scene.ThingMessage(0) // the ring fades the unmarked messages only if some message is marked
	f.marked = append([]scene.Thing{noMessage}, e.named...)

	isNamed := func(m cluster.MessageView) bool { return slices.Contains(e.named, scene.ThingMessage(m.ID)) }
	if !e.isCrowded && !slices.ContainsFunc(f.visibleMessages(), isNamed) {
		f.marked = append(f.marked, newsIn(&f.view)...)
	}
}

// newsIn returns the messages in flight that are worth following, but only one from each sender to each receiver.
func newsIn(v *cluster.View) (news []scene.Thing) {
	taken := map[[2]script.Endpoint]bool{}
	for i := range v.InFlight {
		m := &v.InFlight[i]
		if link := [2]script.Endpoint{m.From, m.To}; isNews(v, m) && !taken[link] {
			taken[link] = true
			news = append(news, scene.ThingMessage(m.ID))
		}
	}
	return news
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
