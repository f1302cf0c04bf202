package job

import (
	"fmt"
	"strconv"

	"raftarium/netsim/cluster/recording/tape"
)

// Clerks is the number of clerks available to a service test's steps.
const Clerks = 5

// Keys that the service tests use.
const (
	Key      = "k"
	OtherKey = "other" // for operations that only make the log grow
)

// ClientSection is the paper section cited by findings about clerk operations.
const ClientSection = "§8"

// LockName is the name of the lock in our tests.
const LockName = "lock"

// The steps in a LockRemark. The first three mark the start of the named function.
const (
	MakeLock      = "MakeLock"
	AcquireLock   = "Acquire"
	ReleaseLock   = "Release"
	LockOperation = "operation" // the next Call belongs to this lock call
	LockReturns   = "returns"
	LockHangs     = "hangs"
)

// FirstServer formats the tester's name for a group's server 0, given the gid.
const FirstServer = "server-%d-0"

// GID extracts the group ID (gid) from a name in FirstServer format.
func GID(server string) (gid int, ok bool) {
	_, err := fmt.Sscanf(server, FirstServer, &gid)
	return gid, err == nil
}

// AfterStart labels a stall that holds a handler until its entry is applied.
const AfterStart = "wait for its entry"

// FieldSeparator separates the fields of a formatted request or reply.
const FieldSeparator = ", "

// Quote quotes a key or value. A long string keeps only its tail, where Appends differ.
func Quote(s string) string {
	const longest = 40
	if len(s) > longest {
		return "…" + strconv.Quote(s[len(s)-longest:])
	}
	return strconv.Quote(s)
}

// Describe formats a Call's operation, like `C1's Append("k", "x")`.
func Describe(o *tape.Operation) string {
	method, args := "Put", Quote(o.Key)+", "+Quote(o.Value)
	switch o.Method {
	case tape.Get:
		method, args = "Get", Quote(o.Key)
	case tape.Append:
		method = "Append"
	case tape.PutIf:
		args += fmt.Sprint(", version ", o.Version)
	}
	return fmt.Sprintf("C%d's %s(%s)", o.Client+1, method, args)
}
