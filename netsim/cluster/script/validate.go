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

// This file range-checks individual values. The checks are shared by [Config] settings and the actions that change them
// during a run, such as "loss 5%".

// FirstServers returns IDs 1 to n, the initial members of an n-server cluster.
func FirstServers(n int) []raft.ID {
	ids := make([]raft.ID, max(n, 0))
	for i := range ids {
		ids[i] = raft.ID(i + 1)
	}
	return ids
}

func checkCount(what string, n, lo, hi int) *Error {
	if n < lo || n > hi {
		return errorAt(fmt.Sprint(n), "a run must have %d to %d %s", lo, hi, what)
	}
	return nil
}

func checkRatio(r netsim.Ratio) *Error {
	if r > netsim.Always {
		return errorAt(r.String(), "a percentage can be at most 100%%")
	}
	return nil
}

// minLatency stops messages from bouncing back and forth forever without time advancing.
const minLatency = time.Microsecond

func checkLatency(r netsim.Range) *Error {
	if err := checkRange(r, 0); err != nil {
		return err
	}
	if r.Max < minLatency {
		return errorAt(rangeString(r), "the latency must be at least %s", durationString(minLatency))
	}
	return nil
}

func checkRange(r netsim.Range, least time.Duration) *Error {
	if r.Max < r.Min {
		return errorAt(rangeString(r), "the shorter duration must come first")
	}
	return cmp.Or(checkDuration(r.Min, least), checkDuration(r.Max, least))
}

func checkDuration(d, least time.Duration) *Error {
	if d < least || d > MaxDuration {
		return errorAt(durationString(d), "it must be from %s to %s", durationString(least), durationString(MaxDuration))
	}
	return nil
}

// Known lists the rule and bug names that an implementation supports.
type Known struct {
	Rules []string // all rule names
	Bugs  []string // seeded bug names, if any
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
	case !isRuleName(name):
		return errorAt(name, "expected a bug's name, like `perch`")
	case known == nil || slices.Contains(known.Bugs, name):
		return nil
	case len(known.Bugs) == 0:
		return errorAt(name, "this program has no seeded bugs: only raftarium's own Raft has them")
	}
	if m := Nearest(name, known.Bugs); m != "" {
		return errorAt(name, "no seeded bug has that name; did you mean `%s`?", m)
	}
	return errorAt(name, "no seeded bug has that name; the bugs are %s", words.Join(known.Bugs, "and"))
}

// minTimer stops servers from spending all their time handling timers.
const minTimer = 100 * time.Microsecond

func checkFaults(list []Fault) *Error {
	for i, f := range list {
		if !slices.Contains(FaultNames, string(f)) {
			return errorAt(string(f), "a random fault is %s", QuoteNames(FaultNames, "or"))
		}
		if slices.Contains(list[:i], f) {
			return errorAtSecond(string(f), "that fault is already listed")
		}
	}
	return nil
}
