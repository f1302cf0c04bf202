package exam

import "raftarium/netsim/cluster/script"

// Intents produced by the exam panels.
type (
	// Ask pauses the run and answers a question about it.
	Ask struct {
		About  script.Fact
		Commit bool // ask whether About's entry can be committed
	}
	// ShowDemo starts a future that demonstrates the answer to an [Ask].
	ShowDemo struct{}
	// Close closes the answer panel.
	Close struct{}
	// NextQuestion opens the next [Practice] question.
	NextQuestion struct{}
	// OpenQuestionRun starts a run from the current [Practice] question's logs.
	OpenQuestionRun struct{}
)
