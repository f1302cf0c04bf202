package turns

import "raftarium/netsim/cluster/lecture"

// The intents of a task in turns.
type (
	// Play plays a move.
	Play struct{ Move *lecture.Move }
	// FinishTurn plays the rest of the turn at once. If a replay waits at the moment of the rule, it continues
	// the replay.
	FinishTurn struct{}
	// SwitchPicture changes between the run with the rule and the run without it, at the moment in which they
	// first differ.
	SwitchPicture struct{}
	// StartAgain takes back all moves.
	StartAgain struct{}
	// Back goes to the stop before the task.
	Back struct{}
	// Hint shows one more hint.
	Hint struct{}
	// PlaySolution plays the author's moves.
	PlaySolution struct{}
	// ShowFollowUp shows the further writes that a finished puzzle offers.
	ShowFollowUp struct{}
	// PlayOnRealRaft plays the winning moves again, without the flaw.
	PlayOnRealRaft struct{}
)
