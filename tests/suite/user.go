package suite

import (
	"bytes"
	"fmt"
	"strconv"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// opTimeout is the default time limit for a single operation.
const opTimeout = 30 * time.Second

// user sends operations through a client and knows their expected results.
type user struct {
	run        *run
	id         kv.ClientID
	number     int // index within its group
	busy       bool
	op         kv.Op      // the outstanding operation, or the last one
	got        []byte     // the result of the last Get
	index      raft.Index // the log index of the last completed operation
	done       completion // of the last completed operation
	attachedTo raft.ID    // the disconnected server it is attached to, nowhere, or None; see attachUsers
	written    []byte     // all values that startAppend appended
	// next, if set, is called after each completed operation and may start another one.
	next func(*user)

	key       string
	appends   int
	randomOps uint64 // number of random operations so far
	stop      bool   // start no more operations

	replacedAppends int // Appends started before the key's last Put was applied
}

// begin starts an operation.
func (u *user) begin(kind kv.Kind, key, value string) {
	u.busy, u.op = true, kv.Op{Kind: kind, Key: key, Value: value}
	u.run.do(script.Do{Client: u.id, Op: u.op})
}

// startAppend starts appending the user's next value, followed by padding.
func (u *user) startAppend(padding string) {
	value := appendValue(u.number, u.appends) + padding
	u.appends++
	u.written = append(u.written, value...)
	u.begin(kv.Append, u.key, value)
}

// put performs a Put and waits for it to complete.
func (u *user) put(key, value string) {
	u.begin(kv.Put, key, value)
	u.run.await(opTimeout, u)
}

// get performs a Get and waits for its result.
func (u *user) get(key string) []byte {
	u.begin(kv.Get, key, "")
	u.run.await(opTimeout, u)
	return u.got
}

// expect reads key and checks its value.
func (u *user) expect(key, want string) {
	if got := u.get(key); string(got) != want && !u.run.isRepeatedPut(key, got) {
		u.done.failResult("%s read %q from the key %s, but the test expects %q", u.id, shorten(got), key, want)
	}
}

// nextMixedOp generates the generic test's workload: equally likely Appends and Gets on a key that only this user
// writes. Each Get must return everything written so far.
func (u *user) nextMixedOp() {
	if u.op.Kind == kv.Get && !bytes.Equal(u.got, u.written) {
		u.failAppends(u.got, "%s read %q from the key %s, but its own writes should give %q", u.id, shorten(u.got), u.key, shorten(u.written))
	}
	if u.stop {
		return
	}
	u.randomOps++
	if netsim.Draw(u.run.s.Config().Seed, domainMix, uint64(u.id), u.randomOps, 0)>>63 == 0 {
		u.begin(kv.Get, u.key, "")
		return
	}
	u.startAppend("")
}

// appendValue returns the j-th value that client number i appends.
func appendValue(i, j int) string {
	b := append(make([]byte, 0, 24), "x "...)
	b = strconv.AppendInt(b, int64(i), 10)
	b = append(b, ' ')
	b = strconv.AppendInt(b, int64(j), 10)
	return string(append(b, " y"...))
}

// checkAppends checks that the value contains each of the client's appends exactly once and in
// order.
func checkAppends(value []byte, i, appends int) error {
	at := 0
	for j := range appends {
		want := []byte(appendValue(i, j))
		k := bytes.Index(value[at:], want)
		switch {
		case k < 0 && bytes.Contains(value, want):
			return fmt.Errorf("%q is out of order in %q", want, shorten(value))
		case k < 0:
			return fmt.Errorf("%q is missing from %q", want, shorten(value))
		case bytes.Contains(value[at+k+1:], want):
			return fmt.Errorf("%q appears twice in %q", want, shorten(value))
		}
		at += k + len(want)
	}
	return nil
}

// shorten elides the middle of a long value.
func shorten(v []byte) string {
	const end = 60
	if len(v) <= 2*end+20 {
		return string(v)
	}
	return fmt.Sprintf("%s...(%d bytes)...%s", v[:end], len(v)-2*end, v[len(v)-end:])
}

// failAppends fails the test because value, the result of the run's last Get, doesn't contain exactly the user's Appends.
// After a repeated write, it fails only if an Append is missing or out of order.
func (u *user) failAppends(value []byte, format string, args ...any) {
	if !u.run.hasRepeatedWrite() {
		u.run.lastGet.failResult(format, args...)
	}
	rest := value
	for j := u.replacedAppends; j < u.appends; j++ {
		want := appendValue(u.number, j)
		var found bool
		if _, rest, found = bytes.Cut(rest, []byte(want)); !found {
			u.run.lastGet.failResult("%s appended %q to %s, but a later Get returned %q; here a write may take effect twice, but each client's writes must all take effect, in order",
				u.id, want, u.key, shorten(value))
		}
	}
}
