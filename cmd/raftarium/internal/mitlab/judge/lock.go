package judge

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// MutualExclusion is the property of the lock.
const MutualExclusion = "mutual exclusion"

// The causes of a lock's failure.
const (
	NotAcquired = "Acquire returned, but none of its Puts took effect"
	NotReleased = "Release returned, but none of its Puts took effect"
	Overwritten = "a Put replaced the value of the holder"
	StillWaits  = "a call still waits, although its Put took effect"
)

// lockCall is a call of MakeLock, Acquire or Release.
type lockCall struct {
	method, name string
	begin, end   *tape.Event // end is nil until it returns
	operations   []*operation
	client       *int // of its Lock; None until an operation shows it
}

// lockHistory has the calls of the student's Locks.
type lockHistory struct {
	*history
	calls                []*lockCall
	holder, secondHolder *lockCall // the first two Acquires that exclude each other
	hanging              *lockCall
	eventsUntilViolation int // the number of events up to the return of rival
}

// readLockHistory reads the calls up to the first violation.
func readLockHistory(events []tape.Event, h *history) *lockHistory {
	k := &lockHistory{history: h}
	latest, holders := map[int]*lockCall{}, map[string]*lockCall{} // by Lock, and by name
	next := 0                                                      // in h.operations
	for i := range events {
		e := &events[i]
		if e.Kind == tape.Call {
			next++
		}
		text, ok := strings.CutPrefix(e.Text, job.LockRemark)
		if e.Kind != tape.Remark || !ok {
			continue
		}
		switch step, name, _ := strings.Cut(text, " "); step {
		case job.LockOperation:
			if c := latest[e.N]; next < len(h.operations) {
				op := h.operations[next]
				op.lockSite = name // this step has a site in the place of the name
				c.operations = append(c.operations, op)
				*c.client = op.call.Op.Client
			}
		case job.LockHangs:
			k.hanging = latest[e.N]
		case job.LockReturns:
			c := latest[e.N]
			c.end = e
			if c.method != job.AcquireLock {
				continue
			}
			if old := holders[name]; old != nil && old.begin.N != e.N {
				k.holder, k.secondHolder, k.eventsUntilViolation = old, c, i+1
				return k
			}
			holders[name] = c
		default:
			c := &lockCall{method: step, name: name, begin: e, client: new(tape.None)}
			if old := latest[e.N]; old != nil {
				c.client = old.client
			}
			if old := holders[name]; step == job.ReleaseLock && old != nil && old.begin.N == e.N {
				delete(holders, name)
			}
			k.calls, latest[e.N] = append(k.calls, c), c
		}
	}
	return k
}

func (c *lockCall) owner() string {
	if *c.client == tape.None {
		return fmt.Sprint("Lock ", c.begin.N+1)
	}
	return fmt.Sprint("C", *c.client+1)
}

func (c *lockCall) String() string {
	return fmt.Sprintf("%s's %s(%s)", c.owner(), c.method, job.Quote(c.name))
}

// checkLocks adds the verdict on the lock. The results of the server in h are correct.
func (v *Verdict) checkLocks(events []tape.Event, h *history) {
	k := readLockHistory(events[:v.EventsUntilFailure], h)
	if slices.ContainsFunc(k.calls, func(c *lockCall) bool { return c.method == job.AcquireLock }) {
		v.Judged = append(v.Judged, MutualExclusion)
	}
	switch {
	case k.secondHolder != nil:
		end := k.eventsUntilViolation
		k = readLockHistory(events[:end], readHistory(events[:end]))
		e := k.explainSecondHolder()
		f := &job.Finding{Rule: MutualExclusion, Text: fmt.Sprintf("%v returns, but %s holds this lock.", k.secondHolder, k.holder.owner()), Lines: e.lines()}
		if v.tolerate(f) {
			return
		}
		v.EventsUntilFailure = end
		v.Failure = &Failure{At: k.secondHolder.end.At, Server: tape.None, Finding: f}
		v.adoptCause(e)
	case k.hanging != nil && v.Failure != nil:
		v.Failure.Finding.Text = k.hanging.owner() + "'s " + v.Failure.Finding.Text
		v.addExplanation(k.explainHang())
	}
}

// effectivePuts returns the Puts of the calls on a lock that have taken effect, in their order.
func (k *lockHistory) effectivePuts(name string) (puts []*operation) {
	var tries []*try
	owners := map[*try]*operation{}
	for _, c := range k.calls {
		for _, op := range c.operations {
			for _, t := range k.committedTries(op) {
				if c.name == name && op.writes() {
					tries, owners[t] = append(tries, t), op
				}
			}
		}
	}
	slices.SortFunc(tries, func(a, b *try) int { return a.index() - b.index() })
	versions := map[string]int{}
	for _, t := range tries {
		if call := owners[t].call.Op; call.Version == versions[call.Key] {
			versions[call.Key]++
			puts = append(puts, owners[t])
		}
	}
	return puts
}

func (k *lockHistory) callOf(op *operation) *lockCall {
	return k.calls[slices.IndexFunc(k.calls, func(c *lockCall) bool { return slices.Contains(c.operations, op) })]
}

// addLockCall adds a call with its last result and one Put: the last of effects, or else its last one.
// It reports whether the call has one of effects.
func (e *explanation) addLockCall(c *lockCall, effects []*operation) (effective bool) {
	var put, last *operation
	for _, op := range c.operations {
		if took := slices.Contains(effects, op); took || op.writes() && !effective {
			put, effective = op, took
		}
		if op.result != nil {
			last = op
		}
	}
	e.add(c.begin, "", "%v begins", c)
	if put != nil && len(put.tries) > 1 {
		e.addOperation(put)
	} else if put != nil {
		e.addResult(put)
	}
	if last != nil {
		e.addResult(last)
	}
	if c.end != nil {
		e.add(c.end, "", "%v returns", c)
	}
	return effective
}

// explainSecondHolder explains an Acquire that returns while another client holds the lock.
func (k *lockHistory) explainSecondHolder() *explanation {
	e, effects := &explanation{history: k.history, layer: LockLayer}, k.effectivePuts(k.secondHolder.name)
	holderWrote := e.addLockCall(k.holder, effects)
	for i, op := range slices.Backward(effects) {
		if k.callOf(op) == k.holder {
			if i+1 < len(effects) {
				e.cause = Overwritten
				e.add(k.committedTries(effects[i+1])[0].reply, "", "%v takes effect, in %v", effects[i+1], k.callOf(effects[i+1]))
				e.addLockCall(k.callOf(effects[i+1]), effects)
			}
			break
		}
	}
	if !e.addLockCall(k.secondHolder, effects) || !holderWrote {
		e.cause = NotAcquired
	}
	return e
}

// explainHang explains a call that does not return by the last Put that has changed the lock.
func (k *lockHistory) explainHang() *explanation {
	e, effects := &explanation{history: k.history, layer: LockLayer}, k.effectivePuts(k.hanging.name)
	if len(effects) > 0 {
		last := k.callOf(effects[len(effects)-1])
		e.addLockCall(last, effects)
		if last.end == nil {
			e.cause = StillWaits
		}
		for _, c := range k.calls[slices.Index(k.calls, last)+1:] {
			if last.method == job.AcquireLock && c.method == job.ReleaseLock && c.begin.N == last.begin.N && c.end != nil {
				e.cause = NotReleased
				e.addLockCall(c, effects)
				break
			}
		}
	}
	e.addLockCall(k.hanging, effects)
	return e
}
