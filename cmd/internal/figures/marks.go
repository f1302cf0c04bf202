package figures

import (
	"errors"
	"fmt"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// mark adds a mark of a beat to a frame that shows some parts. The error says why the mark is not true of the
// picture, and continues the sentence "the beat marks this, but".
func (f *frame) mark(m article.Mark, parts article.View) error {
	for _, n := range m.Nodes {
		if err := f.checkNode(n, m.Role, parts); err != nil {
			return err
		}
	}

	switch m.Kind {
	case article.MarkNodes:
		f.marked = append(f.marked, thingsOf(m.Nodes)...)
		return nil
	case article.MarkWrong:
		return f.markWrong(m.Nodes)
	case article.MarkMessages:
		if !parts.Cluster {
			return errors.New("the figure does not show the cluster")
		}
		return f.markMessages(m.Nodes[0], m.Nodes[1:])
	}

	if !parts.Logs {
		return errors.New("the figure does not show the logs")
	}
	switch m.Kind {
	case article.MarkColumn:
		return f.markColumn(raft.Index(m.First))
	case article.MarkCopies:
		return f.markCopies(raft.ID(m.Nodes[0].ID), raft.Index(m.First))
	case article.MarkCells:
		return f.markCells(m)
	default:
		return f.markComparisons(m)
	}
}

// checkNode returns an error unless the picture has a node, in a role if that is not "".
func (f *frame) checkNode(n article.Node, role string, parts article.View) error {
	if n.IsClient {
		if !parts.Cluster || f.view.Client(kv.ClientID(n.ID)) == nil {
			return fmt.Errorf("the picture does not show C%d", n.ID)
		}
		return nil
	}

	s := f.view.Server(raft.ID(n.ID))
	if s == nil {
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

func endpointOf(n article.Node) script.Endpoint {
	if n.IsClient {
		return script.Endpoint{Client: kv.ClientID(n.ID)}
	}
	return script.Endpoint{Server: raft.ID(n.ID)}
}

func (f *frame) markWrong(nodes []article.Node) error {
	if len(f.view.Verdict.Violations) == 0 {
		return errors.New("the checkers have found no violation so far")
	}
	f.wrong = append(f.wrong, thingsOf(nodes)...)
	return nil
}

// markMessages marks the latest message from a sender to each receiver. It is in flight, or has just been lost.
func (f *frame) markMessages(sender article.Node, receivers []article.Node) error {
	visible := slices.DeleteFunc(slices.Concat(f.view.Lost, f.view.InFlight), func(m cluster.MessageView) bool {
		return m.Lost && f.view.Now.Sub(m.LostAt) > lossTime
	})
	for _, receiver := range receivers {
		from := endpointOf(sender)
		to := endpointOf(receiver)
		var latest *cluster.MessageView
		for i := range visible {
			if m := &visible[i]; m.From == from && m.To == to && (latest == nil || m.ID > latest.ID) {
				latest = m
			}
		}
		if latest == nil {
			return fmt.Errorf("no message from %v to %v is in flight or has just been lost", from, to)
		}
		f.marked = append(f.marked, scene.ThingMessage(latest.ID))
	}
	return nil
}

func (f *frame) markColumn(i raft.Index) error {
	hasEntry := func(s cluster.ServerView) bool { return s.Raft.Entry(i) != nil }
	if !slices.ContainsFunc(f.view.Servers, hasEntry) {
		return fmt.Errorf("no log has an entry %d", i)
	}
	f.subject.Index = i
	return nil
}

// markCopies frames the column of a server's entry, and marks and counts the copies of that entry on the voters.
func (f *frame) markCopies(id raft.ID, i raft.Index) error {
	e, err := f.entry(id, i)
	if err != nil {
		return err
	}
	voters := f.view.Config.Voters
	f.subject = scene.Subject{Server: id, Index: i, Voters: len(voters)}
	for _, voter := range voters {
		if own, err := f.entry(voter, i); err == nil && own.Term == e.Term {
			f.subject.Copies++
			f.marked = append(f.marked, scene.ThingCell(voter, i))
		}
	}
	return nil
}

func (f *frame) markCells(m article.Mark) error {
	for _, n := range m.Nodes {
		for i := raft.Index(m.First); i <= raft.Index(m.Last); i++ {
			if _, err := f.entry(raft.ID(n.ID), i); err != nil {
				return err
			}
			f.marked = append(f.marked, scene.ThingCell(raft.ID(n.ID), i))
		}
	}
	return nil
}

func (f *frame) markComparisons(m article.Mark) error {
	i := raft.Index(m.First)
	leader := raft.ID(m.Nodes[0].ID)
	named, err := f.entry(leader, i)
	if err != nil {
		return err
	}

	for _, n := range m.Nodes[1:] {
		follower := raft.ID(n.ID)
		own := f.view.Server(follower).Raft.Entry(i)
		equal := own != nil && own.Term == named.Term
		if equal && m.Kind == article.MarkDifferent {
			return fmt.Errorf("the log of S%d has the same entry", follower)
		}
		if !equal && m.Kind == article.MarkEqual {
			return fmt.Errorf("the log of S%d does not have the same entry", follower)
		}
		f.comparisons = append(f.comparisons, scene.Comparison{Index: i, Leader: leader, Follower: follower})
	}
	return nil
}

func (f *frame) entry(id raft.ID, i raft.Index) (*raft.Entry, error) {
	if s := f.view.Server(id); s != nil && s.Raft.Entry(i) != nil {
		return s.Raft.Entry(i), nil
	}
	return nil, fmt.Errorf("the log of S%d has no entry %d", id, i)
}
