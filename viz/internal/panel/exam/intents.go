package exam

import (
	"fmt"
	"strings"

	"raftarium/netsim/cluster/script"
)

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

// String returns the question as a value of `run --about`, such as "electable:s3" or "safe:4:2".
func (a Ask) String() string {
	switch {
	case a.About.Kind == script.FactElectable:
		return fmt.Sprintf("electable:s%d", a.About.Server)
	case a.Commit:
		return fmt.Sprintf("committable:%d:%d", a.About.N, a.About.Term)
	}
	return fmt.Sprintf("safe:%d:%d", a.About.N, a.About.Term)
}

// ParseAsk is the inverse of [Ask.String], for links and saved files.
func ParseAsk(text string) (a Ask, ok bool) {
	kind, subject, _ := strings.Cut(text, ":")
	var err error
	if kind == string(script.FactElectable) {
		a.About.Kind = script.FactElectable
		_, err = fmt.Sscanf(subject, "s%d", &a.About.Server)
	} else {
		a.About.Kind = script.FactSafe
		a.Commit = kind == "committable"
		_, err = fmt.Sscanf(subject, "%d:%d", &a.About.N, &a.About.Term)
	}
	return a, err == nil && a.String() == text
}
