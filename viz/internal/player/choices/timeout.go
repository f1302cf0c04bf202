package choices

import (
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/widget"
)

// Timeout returns the intent that lets the election timer of one server run out.
func (in In) Timeout() widget.Intent {
	s := in.timeoutSubject()
	switch {
	case s == nil:
		return widget.Say{Text: "No server has a running election timer."}
	case !s.Up || s.Paused:
		return widget.Say{Text: words.Name(s.ID) + " does not run, so it cannot time out. Select a running follower."}
	case s.Raft.Role == raft.Leader:
		return widget.Say{Text: words.Name(s.ID) + " leads, so it has no election timer. Select a follower."}
	default:
		return script.Timeout{Servers: Only(s.ID)}
	}
}

// TimeoutLabel returns the label of the button for [In.Timeout].
func (in In) TimeoutLabel() string {
	if s := in.timeoutSubject(); s != nil {
		return "Time out " + words.Name(s.ID)
	}
	return "Time out"
}

// timeoutSubject returns the server that the user points at, or else the first voter that can
// time out. It returns nil if there is none.
func (in In) timeoutSubject() *cluster.ServerView {
	if id := in.pointedServer(); id != raft.None {
		return in.View.Server(id)
	}
	for i := range in.View.Servers {
		if s := &in.View.Servers[i]; s.Election.Running && !s.Paused && s.Standing == cluster.Voter {
			return s
		}
	}
	return nil
}
