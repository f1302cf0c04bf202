package script

import (
	"cmp"
	"fmt"
	"slices"
	"time"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/raft"
)

// This file checks that the values of a [Config] are within their limits. Actions that set the same
// values during a run, such as "loss 5%", share these checks.

var (
	workloads = []Workload{NoWorkload, Appends, Mixed}
	faults    = []Fault{FaultCrash, FaultPartition, FaultPause, FaultDisk, FaultClock}
)

// FirstServers lists s1 to sN: the servers with which a run of n starts.
func FirstServers(n int) []raft.ID {
	ids := make([]raft.ID, max(n, 0))
	for i := range ids {
		ids[i] = raft.ID(i + 1)
	}
	return ids
}

// errorAt returns an error about a word in the action's line.
func errorAt(word, format string, args ...any) *Error {
	return &Error{Found: quoteShort(word), Want: fmt.Sprintf(format, args...), word: word, nth: 1}
}

// errorAtSecond returns an error about the second occurrence of a word.
func errorAtSecond(word, want string) *Error {
	return &Error{Found: quoteShort(word), Want: want, word: word, nth: 2}
}

func checkCount(what string, n, lo, hi int) *Error {
	if n < lo || n > hi {
		return errorAt(fmt.Sprint(n), "a run has %d to %d %s", lo, hi, what)
	}
	return nil
}

func checkRatio(r netsim.Ratio) *Error {
	if r > netsim.Always {
		return errorAt(r.String(), "no percentage here is more than 100%%")
	}
	return nil
}

// minLatency prevents endless exchanges of messages at one instant.
const minLatency = time.Microsecond

func checkLatency(r netsim.Range) *Error {
	if err := checkRange(r, 0); err != nil {
		return err
	}
	if r.Max < minLatency {
		return errorAt(rangeString(r), "a message takes some time: at least %s", durationString(minLatency))
	}
	return nil
}

func checkRange(r netsim.Range, least time.Duration) *Error {
	if r.Max < r.Min {
		return errorAt(rangeString(r), "the shorter duration comes first")
	}
	return cmp.Or(checkDuration(r.Min, least), checkDuration(r.Max, least))
}

func checkDuration(d, least time.Duration) *Error {
	if d < least || d > MaxDuration {
		return errorAt(durationString(d), "it must be from %s to %s", durationString(least), durationString(MaxDuration))
	}
	return nil
}

// Known has the names of rules and bugs that an implementation offers to scenarios.
type Known struct {
	Rules []string // of all rules
	Bugs  []string // of the seeded bugs, if it has some
}

// Check validates a configuration. If known is nil, it does not check the names of rules and
// bugs. The error is an *[Errors] whose elements name their header lines.
func (c *Config) Check(known *Known) error {
	var errs Errors
	for _, err := range c.check(known) {
		errs.add(err)
	}
	return errs.errOrNil()
}

// check returns the errors with header set.
func (c *Config) check(known *Known) []*Error {
	errs := c.checkSettings(known)
	errs.add(c.Given.check(c.Servers))
	return errs
}

// checkSettings checks the values that do not depend on other header lines.
func (c *Config) checkSettings(known *Known) errorList {
	var errs errorList
	errs.add("servers", checkCount("servers", c.Servers, 1, MaxServers))
	errs.add("clients", checkCount("clients", c.Clients, 0, MaxClients))
	errs.add("latency", checkLatency(c.Latency))
	errs.add("loss", checkRatio(c.Loss))
	errs.add("duplicate", checkRatio(c.Duplicate))
	errs.add("reorder", checkRatio(c.Reorder))
	if b := c.Bandwidth; b != 0 && (b < netsim.MinBandwidth || b > netsim.MaxBandwidth) {
		errs.add("bandwidth", errorAt(b.String(), "a link carries %s", validBandwidths))
	}
	errs.add("disk", checkDuration(c.Disk, 0))
	errs.add("for", checkDuration(c.For, 0))
	if len(c.Without) > 0 {
		errs.add("without", checkRules(c.Without, known.rules(), false))
	}
	if c.Bug != "" {
		errs.add("bug", checkBug(c.Bug, known))
	}
	if !slices.Contains(workloads, c.Workload) {
		errs.add("workload", errorAt(string(c.Workload), "a workload is `append`, `mixed` or `none`"))
	}
	errs.add("keys", checkCount("keys", c.Keys, 1, MaxKeys))
	errs.add("faults", checkFaults(c.Faults))
	errs.add("heartbeat", checkDuration(c.Timing.Heartbeat, minTimer))
	errs.add("election", checkRange(netsim.Range{Min: c.Timing.ElectionMin, Max: c.Timing.ElectionMax}, minTimer))
	if n := c.Snapshot; n != 0 && (n < MinSnapshot || n > MaxSnapshot) {
		errs.add("snapshot", errorAt(fmt.Sprint(n), "a log is compacted at %d to %d bytes, or never (0)", MinSnapshot, MaxSnapshot))
	}
	errs.add("reads", checkReads(c.Reads))
	errs.add("sessions", checkCount("sessions", c.Sessions, 0, MaxSessions))
	errs.add("window", checkCount("window", max(c.Window, 1), 1, MaxWindow))
	errs.add("uncommitted", checkCount("bytes", c.Uncommitted, 0, MaxUncommitted))
	return errs
}

// errorList collects the errors of a configuration.
type errorList []*Error

// add adds an error for a header line, unless it is nil. Inlining it would make check large and
// slow to compile for WebAssembly engines.
//
//go:noinline
func (l *errorList) add(header string, err *Error) {
	if err != nil {
		err.header = header
		*l = append(*l, err)
	}
}

func checkBug(name string, known *Known) *Error {
	switch {
	case !isRule(name):
		return errorAt(name, "a bug has a name like perch")
	case known == nil || slices.Contains(known.Bugs, name):
		return nil
	case len(known.Bugs) == 0:
		return errorAt(name, "this program has no seeded bugs: they are in the code of raftarium itself")
	}
	if m := Nearest(name, known.Bugs); m != "" {
		return errorAt(name, "no seeded bug has that name; did you mean `%s`?", m)
	}
	return errorAt(name, "no seeded bug has that name; there are %s", words.Join(known.Bugs, "and"))
}

// minTimer keeps servers from doing nothing but run their timers.
const minTimer = 100 * time.Microsecond

func checkFaults(list []Fault) *Error {
	for i, f := range list {
		if !slices.Contains(faults, f) {
			return errorAt(string(f), "a random fault is `crash`, `partition`, `pause`, `disk` or `clock`")
		}
		if slices.Contains(list[:i], f) {
			return errorAtSecond(string(f), "that fault is named already")
		}
	}
	return nil
}
