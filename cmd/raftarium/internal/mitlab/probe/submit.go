package probe

import (
	"fmt"
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// From 2025 on, rsm's Submit passes a command to Start and waits for the result. A Submit that waits only for the index
// gets another command's result if a later leader replaces the entry (§5.3). This file detects that. It isn't a failure
// in itself, because the caller may still check the result, but the checkers use it to explain one.

// submission is a call to Submit. It is guarded by mu.
type submission struct {
	// These fields describe its last entry. leader is nil until Start has accepted one.
	leader    *incarnation
	index     int
	command   string // see commandIdentity
	startSite site
	replaced  bool // leader applied another submission's command at this index
}

// logPosition is an index in a Raft group's log.
type logPosition struct{ group, index int }

// submissions lists the Submit calls that Start assigned to each position. It is guarded by mu.
var submissions = map[logPosition][]*submission{}

func positionIn(globalID, index int) logPosition {
	group, _ := splitGlobalID(globalID)
	return logPosition{group, index}
}

// Submit is the hook before rsm's Submit. The returned callback takes its results.
func Submit(_, _ any) func(err, result any) {
	if raceDetectorOn {
		return func(_, _ any) {}
	}
	s := new(submission)
	owner := *currentOwner()
	owner.submission = s
	restoreOwner := owner.adoptGoroutine()

	return func(err, _ any) {
		restoreOwner()
		mu.Lock()
		defer mu.Unlock()
		if s.replaced && s.leader.isRecorded() && fmt.Sprint(err) == "OK" {
			emit(tape.Event{Kind: tape.Remark, Server: s.leader.globalID, N: s.index, Text: job.ReplacedRemark + s.startSite.String()})
			flush() // a result of the wrong type may make the caller panic
		}
	}
}

// noteStart notes that leader accepted command at index. s is nil outside Submit.
func (s *submission) noteStart(leader *incarnation, command reflect.Value, index int, at site) {
	if s == nil {
		return
	}
	mu.Lock()
	defer mu.Unlock()
	*s = submission{leader: leader, index: index, command: commandIdentity(command), startSite: at}
	position := positionIn(leader.globalID, index)
	submissions[position] = append(submissions[position], s)
}

// commandIdentity formats command together with the types of the requests inside it, because the course tests' requests
// are empty structs that differ only in type.
func commandIdentity(command reflect.Value) string {
	identity := commandText(command)
	if command = deref(command); command.Kind() != reflect.Struct {
		return identity
	}
	for f, field := range command.Fields() {
		request := deref(field)
		if f.IsExported() && field.Kind() == reflect.Interface && request.IsValid() {
			identity += " " + request.Type().String()
		}
	}
	return identity
}
