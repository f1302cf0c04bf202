package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
)

// RunState is a Voice's input: the run at the playhead and the relevant interface state. A Voice doesn't retain it. The
// wording functions only receive Run, and take any other fields they need as arguments.
type RunState struct {
	diagnosis.Run
	Notes    []cluster.Note // the newest notes up to the playhead, oldest first
	History  History
	Controls Controls

	// ProposesSteps lets the caption end by suggesting the user's next action.
	ProposesSteps bool
	// TestedRule is the only safety rule that is off in free play, or "" if there is none or something is damaged. The
	// proposed steps then help to break the cluster; see recipes.go.
	TestedRule string
	// IsDecided means that the user is rewatching the past, or that scripted actions are still to come. The caption then
	// proposes no step, or it would say "Press Heal" just before the run heals by itself.
	IsDecided bool
	// NoStepsAhead means that the scenario has no steps left, so the user is waiting on their own actions.
	NoStepsAhead bool
	// WaitsAfterPartition means that Auto has paused after a partition, until the user acts or presses Play.
	WaitsAfterPartition bool
	// AwaitsPlay means that the user acted while paused, and won't see the effect until playback resumes.
	AwaitsPlay bool
	// Stepped means that a single step has arrived here, so the user has already read about the earlier events.
	Stepped bool
	// LosesReply means that the network will lose the next reply to a client.
	LosesReply bool
	// CaptionCovered means that a card covers the caption, so Auto needn't allow time to read it.
	CaptionCovered bool
	// AwaitsRetry means that this card is following a client whose reply was lost. FollowsRetry means that its retry is
	// under way, so Auto must show each of its messages.
	AwaitsRetry, FollowsRetry bool
	// OmitsOldEntries suppresses the caption about entries from earlier terms waiting to commit (§5.4.2), a rule that a
	// figure's reader may not know yet. Unlike the other fields, it must not change between calls to Arrive.
	OmitsOldEntries bool
}

// userClient returns the client that has just started a single operation for the user, or nil. While the scenario has
// steps left, no operation counts as the user's.
func (in *RunState) userClient() *cluster.ClientView {
	i := slices.IndexFunc(in.Clients, func(c cluster.ClientView) bool {
		return query.HasJustBegun(&in.Run, c) && in.History.singleOps.has(c.ID, c.Op)
	})
	if i < 0 || !in.NoStepsAhead {
		return nil
	}
	return &in.Clients[i]
}

// awaitedTimeout returns the best server to time out if the cluster needs an election that only the user can start, or
// nil.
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
