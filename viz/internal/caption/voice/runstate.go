package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
)

// RunState is the input of a Voice: the state of a run at the playhead, and that of the interface around it. A Voice does
// not keep it. The functions that word a caption get only its Run, and any further field as an argument.
type RunState struct {
	diagnosis.Run
	Notes    []cluster.Note // the newest notes up to the playhead, oldest first
	History  History
	Controls Controls

	// ProposesSteps means that the caption may end with a proposal for the user's next action.
	ProposesSteps bool
	// NoStepsAhead means that no step of a scenario is ahead. The user then waits for the result of an action.
	NoStepsAhead bool
	// WaitsAfterPartition means that the speed Auto holds time after a partition, until the user acts or presses Play.
	WaitsAfterPartition bool
	// AwaitsPlay means that the user has acted in a pause, and sees no effect before time runs.
	AwaitsPlay bool
	// LosesReply means that the network will lose the next reply to a client.
	LosesReply bool
	// CaptionCovered means that a card covers the caption, so Auto need not wait for a reader.
	CaptionCovered bool
	// OmitsOldEntries leaves out the wait of old entries (§5.4.2), which the reader of a figure may not know yet.
	// Unlike the other fields, it must not change between two calls of Arrive.
	OmitsOldEntries bool
}

// userClient returns the client that has just begun a single operation for the user, or nil. While a scenario has
// steps ahead, no operation counts as the user's.
func (in *RunState) userClient() *cluster.ClientView {
	i := slices.IndexFunc(in.Clients, func(c cluster.ClientView) bool {
		return query.HasJustBegun(&in.Run, c) && in.History.singleOps.has(c.ID, c.Op)
	})
	if i < 0 || !in.NoStepsAhead {
		return nil
	}
	return &in.Clients[i]
}

// awaitedTimeout returns the best server to time out if only the user can start the election that the cluster needs, or nil.
func (in *RunState) awaitedTimeout() *cluster.ServerView {
	if !in.NoStepsAhead { // a later step of the scenario may start it
		return nil
	}
	return bestToTimeOut(&in.Run)
}

func (in *RunState) proposalWriter() proposalWriter {
	return proposalWriter{
		run:                 &in.Run,
		controls:            &in.Controls,
		proposesSteps:       in.ProposesSteps,
		waitsAfterPartition: in.WaitsAfterPartition,
		hasUsedAClient:      len(in.History.singleOps) > 0,
	}
}
