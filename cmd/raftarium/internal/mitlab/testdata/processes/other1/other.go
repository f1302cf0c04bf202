// Package other is a second program of the tester.
package other

import (
	"course/labrpc"
	tester "course/tester1"
)

// Limit is the value of --max-raft-state at its last start.
var Limit int

func Process(*tester.TesterClnt, []*labrpc.ClientEnd, tester.Tgid, int, *tester.Persister) []interface{} {
	Limit = tester.MaxRaftState
	return nil
}
