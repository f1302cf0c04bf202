package stepsolution_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/exercises/catalog"
	"raftarium/tests/exercises/course"
	"raftarium/tests/exercises/internal/ladder"
	"raftarium/tests/exercises/internal/stepsolution"
	"raftarium/tests/exercises/lab"
)

// failedChecks returns the names of the checks without points that a step has of its own, and that the code fails.
func failedChecks(l *ladder.Ladder, step int, code cluster.Code) (names []string) {
	e := l.Exercise()
	for _, rung := range l.Rungs {
		isOwnCheck := rung.Step.Number == step && rung.Origin == rung.Step && rung.Test.Points == 0
		if isOwnCheck && e.RunOnce(course.Complete(code), lab.Once{Test: rung.Test.Name, Seed: 1}) != nil {
			names = append(names, rung.Test.Name)
		}
	}
	return names
}

// slippingNode changes the effects of each step.
type slippingNode struct {
	raft.Machine
	slip func(raft.Event, *raft.Effects)
}

func (n slippingNode) Step(ev raft.Event, out *raft.Effects) {
	n.Machine.Step(ev, out)
	n.slip(ev, out)
}

func (n slippingNode) Clone() raft.Machine { return slippingNode{n.Machine.Clone(), n.slip} }

func failedChecksWithSlip(exercise, step int, slip func(raft.Event, *raft.Effects)) []string {
	code := stepsolution.After(exercise, step)
	newNode := code.Raft.New
	code.Raft.New = func() raft.Machine { return slippingNode{newNode(), slip} }
	return failedChecks(ladder.Of(&catalog.All()[exercise]), step, code)
}

// raise adds 1 to a field of each message, answer and Save of a type.
func raise(typeName, field string) func(raft.Event, *raft.Effects) {
	return func(_ raft.Event, out *raft.Effects) {
		var effects []any
		for i := range out.Sends {
			effects = append(effects, &out.Sends[i], out.Sends[i].Msg)
		}
		for i := range out.Answers {
			effects = append(effects, &out.Answers[i])
		}
		for i := range out.Saves {
			effects = append(effects, &out.Saves[i])
		}

		for _, effect := range effects {
			if value := reflect.ValueOf(effect).Elem(); value.Type().Name() == typeName {
				number := value.FieldByName(field)
				number.SetUint(number.Uint() + 1)
			}
		}
	}
}

func TestAStepChecksEachFieldThatItPrescribes(t *testing.T) {
	for _, c := range []struct {
		exercise, step int
		typeName       string
		fields         string
	}{
		{1, 3, "RequestVote", "Term"},
		{1, 4, "RequestVoteReply", "Term"},
		{1, 7, "AppendEntries", "Term"},
		{1, 7, "AppendEntriesReply", "Term"},
		{2, 2, "Answer", "Handle Index Term Leader"},
		{2, 4, "AppendEntries", "Term PrevIndex PrevTerm Commit"},
		{2, 5, "AppendEntriesReply", "Term Index"},
		{2, 10, "RequestVote", "LastIndex"},
		{2, 11, "RequestVote", "LastTerm"},
		{3, 1, "Save", "Seq"},
		{3, 2, "Send", "After"},
		{3, 3, "Save", "From"},
		{4, 1, "AppendEntriesReply", "Index ConflictTerm ConflictIndex"},
		{5, 5, "InstallSnapshot", "Term LastIndex LastTerm Size"},
		{5, 6, "AppendEntriesReply", "Term Index"},
		{8, 1, "Answer", "Handle Index"},
		{8, 4, "AppendEntriesReply", "Round"},
		{9, 2, "Answer", "Handle Index Term"},
	} {
		for field := range strings.FieldsSeq(c.fields) {
			t.Run(fmt.Sprintf("exercise %d step %d %s.%s", c.exercise, c.step, c.typeName, field), func(t *testing.T) {
				if len(failedChecksWithSlip(c.exercise, c.step, raise(c.typeName, field))) == 0 {
					t.Errorf("the step's checks pass a node that adds 1 to each %s.%s, want a failure", c.typeName, field)
				}
			})
		}
	}
}

func TestAStepNoticesAnAnswerThatComesTwice(t *testing.T) {
	for _, c := range []struct {
		exercise, step int
		outcome        raft.Outcome
	}{
		{2, 2, raft.NotLeader}, {2, 2, raft.Accepted}, {2, 12, raft.Lost},
		{8, 1, raft.NotLeader}, {8, 1, raft.Done}, {8, 2, raft.Done}, {8, 3, raft.Lost},
		{9, 2, raft.NotLeader}, {9, 2, raft.Accepted}, {9, 3, raft.Done}, {9, 3, raft.Lost},
		{9, 5, raft.Invalid}, {9, 6, raft.Busy}, {9, 7, raft.Invalid}, {9, 7, raft.Busy},
	} {
		t.Run(fmt.Sprintf("exercise %d step %d %v", c.exercise, c.step, c.outcome), func(t *testing.T) {
			repeat := func(_ raft.Event, out *raft.Effects) {
				for _, a := range out.Answers {
					if a.Outcome == c.outcome {
						out.Answers = append(out.Answers, a)
					}
				}
			}
			if len(failedChecksWithSlip(c.exercise, c.step, repeat)) == 0 {
				t.Errorf("the step's checks pass a node that gives each %q answer twice, want a failure", c.outcome)
			}
		})
	}
}

func TestAStepNoticesASaveAfterEachSaved(t *testing.T) {
	saveAgain := func(ev raft.Event, out *raft.Effects) {
		if saved, ok := ev.(*raft.Saved); ok && len(out.Saves) == 0 {
			out.Saves = append(out.Saves, raft.Save{Seq: saved.Seq + 1})
		}
	}
	if failed := failedChecksWithSlip(3, 1, saveAgain); !slices.Contains(failed, "rests") {
		t.Errorf(`exercise 3, step 1: a node that saves again after each Saved event fails the checks %q, want "rests" among them`, failed)
	}
}

// These machines have an AppendState without any field.
type (
	forgetfulNode   struct{ raft.Machine }
	forgetfulServer struct{ kv.Server }
	forgetfulClient struct{ kv.Client }
)

func (forgetfulNode) AppendState(b []byte) []byte   { return b }
func (forgetfulServer) AppendState(b []byte) []byte { return b }
func (forgetfulClient) AppendState(b []byte) []byte { return b }

// A check of AppendState passes if its two machines behave alike, so it could be disarmed without notice.
func TestEachCheckOfAppendStateFailsWithoutFields(t *testing.T) {
	checks := 0
	for _, e := range catalog.All() {
		l := ladder.Of(&e)
		for _, rung := range l.Rungs {
			if !strings.HasPrefix(rung.Test.Name, "state-") {
				continue
			}
			checks++
			t.Run(fmt.Sprintf("%s/%s", e.Name, rung.Test.Name), func(t *testing.T) {
				right := course.Complete(stepsolution.After(e.Number, rung.Step.Number))
				code := right
				code.Raft.New = func() raft.Machine { return forgetfulNode{right.Raft.New()} }
				code.Server.New = func() kv.Server { return forgetfulServer{right.Server.New()} }
				code.Client.New = func() kv.Client { return forgetfulClient{right.Client.New()} }

				err := l.Exercise().RunOnce(code, lab.Once{Test: rung.Test.Name, Seed: 1})
				if want := "same bytes for two different states"; err == nil || !strings.Contains(err.Error(), want) {
					t.Errorf("with an AppendState that writes nothing, the check returns %v, want a failure with %q", err, want)
				}
			})
		}
	}
	if checks == 0 {
		t.Error("no check's name starts with state-, want at least one check of AppendState")
	}
}
