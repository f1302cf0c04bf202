package turns

import "raftarium/netsim/cluster/lecture"

// The intents of a task in turns.
type (
	// Play plays a move.
	Play struct{ Move *lecture.Move }
	// FinishTurn plays the rest of the turn at once, or continues from the moment.
	FinishTurn struct{}
	// SwitchPicture shows the moment in the other run.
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
