package figures

import (
	"errors"
	"fmt"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/figures/rows"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// mark checks a mark of a beat, and adds it to the ring of its frame. The error says why the mark is not true of the
// picture, and continues the sentence "the beat marks this, but".
func (b *storyboard) mark(f *frame, m article.Mark, beat int) error {
	if m.Kind == article.MarkMajority && b.history != nil { // it may name a server that has left
		return b.history.CheckMajority(m)
	}
	for _, n := range m.Nodes {
		if err := b.checkNode(&f.view, n, m.Role); err != nil {
			return err
		}
	}
	if m.Wrong && !b.showsHarm {
		return errors.New("the run has all rules, and the checkers have found no violation by the last beat")
	}

	switch {
	case m.Kind == article.MarkNodes:
		f.markNodes(m)
		return nil
	case m.Kind == article.MarkMessages && b.view.Cluster:
		return f.markMessages(m.Nodes[0], m.Nodes[1:])
	case m.Kind == article.MarkMessages && b.hasOnlyRows():
		_, err := b.arrowsOf(m, beat)
		return err
	case m.Kind == article.MarkMessages:
		return errors.New("the figure shows neither the cluster nor rows")
	case m.Kind == article.MarkPart:
		return b.checkPart(&f.view, m)
	case !b.view.Logs:
		return errors.New("the figure does not show the logs")
	case m.First < b.direction.From:
		return fmt.Errorf("the figure shows the logs from entry %d on", b.direction.From)
	}
	return checkEntries(&f.view, m)
}

// checkNode returns an error unless the picture has a node, in a role if that is not "".
func (b *storyboard) checkNode(v *cluster.View, n article.Node, role string) error {
	lacksRow := b.hasOnlyRows() && !b.history.Shows(rows.Endpoint(n))
	if n.IsClient {
		showsClients := b.view.Cluster || b.hasOnlyRows() || b.operations != nil
		if !showsClients || lacksRow || v.Client(kv.ClientID(n.ID)) == nil {
			return fmt.Errorf("the picture does not show C%d", n.ID)
		}
		return nil
	}

	s := v.Server(raft.ID(n.ID))
	if s == nil || lacksRow {
		return fmt.Errorf("the picture does not show S%d", n.ID)
	}
	actual := "crashed"
	if s.Up {
		actual = s.Raft.Role.String()
	}
	if role != "" && role != actual {
		return fmt.Errorf("the state of S%d is %q", n.ID, actual)
	}
	return nil
}

func (f *frame) markNodes(m article.Mark) {
	if m.Wrong {
		f.wrong = append(f.wrong, thingsOf(m.Nodes)...)
	} else {
		f.marked = append(f.marked, thingsOf(m.Nodes)...)
	}
	if m.Words != "" {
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

// markMessages marks the latest message from a sender to each receiver. It is in flight, or has just been lost.
func (f *frame) markMessages(sender article.Node, receivers []article.Node) error {
	visible := slices.DeleteFunc(slices.Concat(f.view.Lost, f.view.InFlight), func(m cluster.MessageView) bool {
		return m.Lost && f.view.Now.Sub(m.LostAt) > lossTime
	})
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
		if !latest.Lost && f.view.IsCut(from, to) { // its whole arrow would say that it arrives
			return fmt.Errorf("the message from %v to %v is on a cut link: choose the instant of its loss", from, to)
		}
		f.marked = append(f.marked, scene.ThingMessage(latest.ID))
	}
	return nil
}

// checkPart returns an error unless the rows of a mark's servers have the part that it names.
func (b *storyboard) checkPart(v *cluster.View, m article.Mark) error {
	d := b.direction
	hasMemory := d.Vote || b.view.Commit || b.view.Values || b.view.Sessions
	shows := map[article.Part]bool{
		article.PartDisk:     d.Disk,
		article.PartMemory:   d.Disk && hasMemory,
		article.PartCommit:   b.view.Commit,
		article.PartValue:    b.view.Values,
		article.PartTable:    b.view.Sessions,
		article.PartSnapshot: b.view.Logs || d.Snapshots,
		article.PartNext:     d.Next,
		article.PartMatch:    d.Match,
	}
	if b.history == nil || !shows[m.Part] {
		return fmt.Errorf("the figure shows no %s", m.Part)
	}

	for _, n := range m.Nodes {
		s := v.Server(raft.ID(n.ID))
		isOfLeader := m.Part == article.PartNext || m.Part == article.PartMatch
		if isOfLeader && (v.Leader() == nil || v.Leader() == s) {
			return fmt.Errorf("no leader has a %s for S%d", m.Part, n.ID)
		}
		if m.Part == article.PartSnapshot && s.Raft.Snapshot.Index == 0 {
			return fmt.Errorf("the disk of S%d has no snapshot", n.ID)
		}
	}
	return nil
}

// checkEntries returns an error unless the logs have the entries that a mark names.
func checkEntries(v *cluster.View, m article.Mark) error {
	first := raft.Index(m.First)
	switch m.Kind {
	case article.MarkColumn:
		if !slices.ContainsFunc(v.Servers, func(s cluster.ServerView) bool { return s.Raft.Entry(first) != nil }) {
			return fmt.Errorf("no log has an entry %d", first)
		}
		return nil
	case article.MarkEqual, article.MarkDifferent:
		return checkComparisons(v, m)
	}

	for _, n := range m.Nodes {
		for i := first; i <= max(first, raft.Index(m.Last)); i++ {
			if _, err := entryOf(v, n, i); err != nil {
				return err
			}
		}
	}
	return nil
}

func checkComparisons(v *cluster.View, m article.Mark) error {
	i := raft.Index(m.First)
	named, err := entryOf(v, m.Nodes[0], i)
	if err != nil {
		return err
	}

	for _, follower := range m.Nodes[1:] {
		own, err := entryOf(v, follower, i)
		equal := err == nil && own.Term == named.Term
		if equal && m.Kind == article.MarkDifferent {
			return fmt.Errorf("the log of S%d has the same entry", follower.ID)
		}
		if !equal && m.Kind == article.MarkEqual {
			return fmt.Errorf("the log of S%d does not have the same entry", follower.ID)
		}
	}
	return nil
}

// entryOf returns an entry of a server that the view has.
func entryOf(v *cluster.View, server article.Node, i raft.Index) (*raft.Entry, error) {
	if e := v.Server(raft.ID(server.ID)).Raft.Entry(i); e != nil {
		return e, nil
	}
	return nil, fmt.Errorf("the log of S%d has no entry %d", server.ID, i)
}
