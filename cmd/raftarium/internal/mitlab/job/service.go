package job

import (
	"fmt"
	"strconv"

	"raftarium/netsim/cluster/recording/tape"
)

// Clerks is the number of clerks that the steps of a service test can name.
const Clerks = 5

// Keys of the service tests.
const (
	Key      = "k"
	OtherKey = "other" // for operations that only make the log grow
)

// ClientSection is the section of the paper for findings about the operations of clerks.
const ClientSection = "§8"

// LockName is the name of the lock in our tests.
const LockName = "lock"

// The steps of a Lock. The first three begin a call of the function with this name.
const (
	MakeLock      = "MakeLock"
	AcquireLock   = "Acquire"
	ReleaseLock   = "Release"
	LockOperation = "operation" // the next Call is a part of this call
	LockReturns   = "returns"
	LockHangs     = "hangs"
)

// FirstServer is the format of the tester's name for server 0 of the group with a gid.
const FirstServer = "server-%d-0"

// GID returns the gid in such a name, and reports whether it has one.
func GID(server string) (gid int, ok bool) {
	_, err := fmt.Sscanf(server, FirstServer, &gid)
	return gid, err == nil
}

// AfterStart is the text of a stall that lets the apply of an entry overtake its handler.
const AfterStart = "wait for its entry"

// FieldSeparator separates the fields in the text of a request or a reply.
const FieldSeparator = ", "

// Quote quotes a key or a value. Of a long one it keeps the end, where Appends differ.
func Quote(s string) string {
	const longest = 40
	if len(s) > longest {
		return "…" + strconv.Quote(s[len(s)-longest:])
	}
	return strconv.Quote(s)
}

// Describe returns a text like `C1's Append("k", "x")` for the data of a Call.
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
