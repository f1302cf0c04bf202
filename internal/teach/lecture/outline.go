package lecture

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Outline computes a scenario's stops incrementally, so that a UI can keep up its frame rate.
//
// It plays each future in turn from the start of the run. Stops before a fork are listed only once, under the
// parent.
type Outline struct {
	Stops []Stop // from the futures finished so far
	Err   error  // set if the scenario can't be opened, or hits the memory limit before its last stop
	// Memory is the cluster.Options.Memory for each future. 0 means no limit.
	Memory int

	code     cluster.Code
	header   script.Scenario // the scenario's settings, without steps
	branches []script.Future
	// stopsByFuture holds each finished future's stops, including inherited ones. Its length is the index of the
	// next future.
	stopsByFuture [][]cluster.Stop

	playing *playback // the future in progress, or nil
}

// NewOutline returns an empty outline. Call Work to fill it in.
func NewOutline(code cluster.Code, sc *script.Scenario) *Outline {
	return &Outline{code: code, header: script.Scenario{Config: sc.Config, Set: sc.Set}, branches: sc.Branches()}
}

// Done reports whether the outline is complete.
func (o *Outline) Done() bool { return o.Err != nil || len(o.stopsByFuture) == len(o.branches) }

// Work simulates at most the given number of events, and reports whether the outline is complete.
func (o *Outline) Work(events int) (done bool) {
	for events > 0 && !o.Done() {
		if o.playing == nil {
			o.begin(o.nextBranch())
			continue
		}
		used, finished := o.playing.advance()
		events -= used
		if finished {
			o.Err = o.playing.err()
			o.Stops = append(o.Stops, o.nextBranch().ownStops(o.playing.session, o.header.Config)...)
			o.stopsByFuture = append(o.stopsByFuture, o.playing.session.Stops())
			o.playing = nil
		}
	}
	return o.Done()
}

// nextBranch returns the first unfinished future.
func (o *Outline) nextBranch() branch {
	index := len(o.stopsByFuture)
	b := branch{Future: o.branches[index], index: index}
	if index > 0 {
		b.sharedSteps = script.SharedSteps(b.Steps, o.branches[b.Parent].Steps)
		b.parentStops = o.stopsByFuture[b.Parent]
	}
	return b
}

// begin starts playing a future, or skips it if it can't add any stops.
func (o *Outline) begin(b branch) {
	if b.mayAddStops() {
		o.playing, o.Err = openPlayback(o.code, o.header, b.Future, o.Memory)
	} else {
		o.stopsByFuture = append(o.stopsByFuture, b.parentStops)
	}
}
