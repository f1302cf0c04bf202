package figures

import (
	"fmt"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/figures/rows"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// frame holds the data for one image.
type frame struct {
	view  cluster.View
	table *rows.Table // set if the figure uses package rows

	// What to highlight. A teacher's note sets the subject, while the book uses marks.
	subject       scene.Subject
	marked, wrong []scene.Thing
	notes         []article.Mark // the marks that have labels

	// targets, if not nil, collects the servers' click targets as the frame is drawn.
	targets *targets
}

func (f *frame) marksMessages() bool {
	return slices.ContainsFunc(f.marked, func(t scene.Thing) bool { return t.Kind == scene.Message })
}

func (f *frame) markNodes(m article.Mark) {
	if m.Wrong {
		f.wrong = append(f.wrong, thingsOf(m.Nodes)...)
	} else {
		f.marked = append(f.marked, thingsOf(m.Nodes)...)
	}
	if m.Label != "" {
		f.notes = append(f.notes, m)
	}
}

func thingsOf(nodes []article.Node) (things []scene.Thing) {
	for _, n := range nodes {
		if n.IsClient {
			things = append(things, scene.ThingClient(kv.ClientID(n.ID)))
		} else {
			things = append(things, scene.ThingServer(raft.ID(n.ID)))
		}
	}
	return things
}

// visibleMessages returns the messages that are in flight or have just been lost.
func (f *frame) visibleMessages() []cluster.MessageView {
	return slices.DeleteFunc(slices.Concat(f.view.Lost, f.view.InFlight), func(m cluster.MessageView) bool {
		return m.Lost && f.view.Now.Sub(m.LostAt) > lossTime
	})
}

// markMessages marks the latest message from sender to each receiver, which must be in flight or just lost.
func (f *frame) markMessages(sender article.Node, receivers []article.Node) error {
	visible := f.visibleMessages()
	for _, receiver := range receivers {
		from := rows.Endpoint(sender)
		to := rows.Endpoint(receiver)
		var latest *cluster.MessageView
		for i := range visible {
			if m := &visible[i]; m.From == from && m.To == to && (latest == nil || m.ID > latest.ID) {
				latest = m
			}
		}
		if latest == nil {
			return fmt.Errorf("no message from %v to %v is in flight or has just been lost", from, to)
		}
		if !latest.Lost && f.view.IsCut(from, to) { // a full arrow would suggest that it arrives
			return fmt.Errorf("the message from %v to %v is on a cut link: choose the instant of its loss", from, to)
		}
		f.marked = append(f.marked, scene.ThingMessage(latest.ID))
	}
	return nil
}

// omitHeartbeats removes unmarked heartbeats and their replies from a beat's frame, so the reader doesn't wonder how
// they relate to the caption.
func (f *frame) omitHeartbeats() {
	f.view.OmitMessages(func(m cluster.MessageView) bool {
		if slices.Contains(f.marked, scene.ThingMessage(m.ID)) {
			return false
		}
		switch payload := m.Payload.(type) {
		case *raft.AppendEntries:
			return len(payload.Entries) == 0
		case *raft.AppendEntriesReply:
			return !affectsReceiver(&f.view, &m)
		}
		return false
	})
}
