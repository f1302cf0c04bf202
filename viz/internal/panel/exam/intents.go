package exam

import "raftarium/netsim/cluster/script"

// The intents of the exam questions.
type (
	// Ask pauses the run and answers a question about it.
	Ask struct {
		About  script.Fact
		Commit bool // ask whether the entry of the fact can be committed
	}
	// ShowDemo starts the future that shows the answer of the [Outlook].
	ShowDemo struct{}
	// Close closes the [Outlook].
	Close struct{}
	// NextQuestion opens the next question of the [Practice].
	NextQuestion struct{}
	// StageQuestion opens the run of the present question of the [Practice].
	StageQuestion struct{}
)
