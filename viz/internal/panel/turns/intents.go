package turns

import "raftarium/internal/teach/lecture"

// Intents produced by a turn-based task.
type (
	// Play plays a move.
	Play struct{ Move *lecture.Move }
	// FinishTurn skips to the end of the turn, or resumes a replay that is paused at the decisive moment.
	FinishTurn struct{}
	// SwitchRun toggles between the runs with and without the rule, at the decisive moment.
	SwitchRun struct{}
	// StartAgain undoes all moves.
	StartAgain struct{}
	// Back goes to the stop before the task.
	Back struct{}
	// Hint shows one more hint.
	Hint struct{}
	// PlaySolution plays the author's moves.
	PlaySolution struct{}
	// ShowFollowUp shows a finished puzzle's follow-up.
	ShowFollowUp struct{}
	// PlayOnRealRaft plays the winning moves again, without the flaw.
	PlayOnRealRaft struct{}
)
