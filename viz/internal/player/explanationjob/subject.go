package explanationjob

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/scene"
)

// SubjectOf returns what to explain for t: a cell's entry, a client's latest operation, or the election for a server's
// term. It returns the zero value if there is nothing.
func SubjectOf(v *cluster.View, t scene.Thing) story.Subject {
	s, c := v.Server(t.Server), v.Client(t.Client)
	switch {
	case t.Kind == scene.Cell && s != nil && s.Raft.Entry(t.Index) != nil:
		return story.Subject{Index: t.Index, Term: s.Raft.Entry(t.Index).Term}
	case t.Kind == scene.Server && s != nil:
		return story.Subject{Elected: s.Raft.Term}
	case t.Kind == scene.Client && c != nil && c.Seq > 0:
		return story.Subject{Client: c.ID, Seq: c.Seq}
	}
	return story.Subject{}
}

// OperationIn returns the subject for the client operation in e, or the zero value if there is none.
func OperationIn(e *raft.Entry) story.Subject {
	c := facts.CommandOf(e)
	if !facts.IsFromClient(&c) || c.Seq == 0 {
		return story.Subject{}
	}
	return story.Subject{Client: c.Client, Seq: c.Seq}
}
