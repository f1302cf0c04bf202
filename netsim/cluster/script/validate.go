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

// This file checks that single values are within their limits. The settings of a [Config] share these checks with
// the actions that set the same values during a run, such as "loss 5%".

// FirstServers lists s1 to sN: the servers with which a run of n starts.
func FirstServers(n int) []raft.ID {
	ids := make([]raft.ID, max(n, 0))
	for i := range ids {
		ids[i] = raft.ID(i + 1)
	}
	return ids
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

// rules returns the names of all rules, or nil if names are not checked.
func (k *Known) rules() []string {
	if k == nil {
		return nil
	}
	if k.Rules == nil {
		return []string{}
	}
	return k.Rules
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
