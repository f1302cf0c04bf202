package exam

import "raftarium/netsim/cluster/script"

// The intents of the exam questions.
type (
	// Ask pauses the run and answers a question about it.
	Ask struct {
		About  script.Fact
		Commit bool // ask whether the entry of the fact can be committed
	}
	// ShowDemo starts a future that demonstrates the answer to an [Ask].
	ShowDemo struct{}
	// Close closes the panel with that answer.
	Close struct{}
	// NextQuestion opens the next question of the [Practice].
	NextQuestion struct{}
	// OpenQuestionRun opens a run that starts from the logs of the present question of the [Practice].
	OpenQuestionRun struct{}
)
