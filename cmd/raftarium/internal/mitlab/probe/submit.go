package probe

import (
	"fmt"
	"reflect"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Since 2025, Submit of the package rsm gives a command to Start, and waits for its result. A Submit that waits only for
// the index gets the result of another command if a later leader replaces the entry (§5.3). This file notices that.
// It decides nothing, because the caller may still check the result. The judge uses it to explain a failure.

// submission is a call of Submit. It is guarded by mu.
type submission struct {
	// These fields describe its last entry. leader is nil until Start has accepted one.
	leader    *incarnation
	index     int
	command   string // see commandIdentity
	startSite site
	replaced  bool // leader has applied the command of another submission at this index
}

// logPosition is an index in the log of a Raft group.
type logPosition struct{ group, index int }

// submissions has the calls of Submit to which Start has given each position. It is guarded by mu.
var submissions = map[logPosition][]*submission{}

// positionIn returns the position of an index in a server's log.
func positionIn(globalID, index int) logPosition {
	group, _ := splitGlobalID(globalID)
	return logPosition{group, index}
}

// Submit is the hook before the method Submit of rsm. Its results go to the returned function.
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
			flush() // the caller may panic at a result of the wrong type
		}
	}
}

// noteStart notes that a leader has accepted a command at an index. s is nil outside Submit.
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

// commandIdentity returns the text of a command with the types of the requests in it. The requests of the course's
// tests are empty structs, which differ only in their types.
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
