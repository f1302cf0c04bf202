package spy

import (
	"fmt"

	"raftarium/internal/conformance/promise"
	"raftarium/raft"
)

// ExpectPromises plays one of package promise's tables, and aborts the test at the first broken promise.
func ExpectPromises(code raft.Implementation, table promise.Table) {
	f := table.First(withoutJournal(code)).Failure
	if f == nil {
		return
	}
	m := Mismatch{
		Mistake: f.Mistake, Had: f.Had, Got: f.Got, Expected: f.Expected, Found: f.Found,
		Rule: f.Rule, Exercise: f.Exercise, Step: f.Step,
	}
	if f.Step != 0 {
		m.Rule += fmt.Sprintf(" Step %d of exercise %d teaches this.", f.Step, f.Exercise)
	}
	if f.Note != "" {
		m.Rule += " " + f.Note
	}
	Fail(m)
}

// withoutJournal prepares code for package promise. Recording every combination would take seconds, so only the replay
// of a failure writes to the test's [Journal].
func withoutJournal(code raft.Implementation) (raft.Implementation, promise.Hooks) {
	hooks := promise.Hooks{
		NewForReplay: code.New,
		OnStep:       func(id raft.ID) func() { return labelStep(id, true) },
	}
	code.New = func() raft.Machine { return unrecorded(hooks.NewForReplay()) }
	return code, hooks
}
