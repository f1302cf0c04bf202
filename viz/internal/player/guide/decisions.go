package guide

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/internal/player/playback"
)

// This file finds the decision that a stop of a lesson teaches, and gives the user time to follow the way there.

// decision names the decisions of a server that a stop teaches: those about the requests of one sender, or else its
// count for one entry.
type decision struct {
	server  raft.ID
	request raft.MessageKind
	from    raft.ID
	counted raft.Index
}

// TeachesDecisions reports whether any stop of the open lesson has a comparison.
func (g *Guide) TeachesDecisions() bool {
	style, _ := g.lessonStyle()
	return style.decisions != nil
}

// Taught is the decision that a lesson draws: one about a request, or else the count of a leader for an entry. The zero
// value is none.
type Taught struct {
	Request *cluster.RequestDecision // valid until the next event
	Leader  raft.ID
	Entry   raft.Index
}

// Taught returns the latest decision of the kind that the stop at the playhead teaches, or the stop ahead.
func (g *Guide) Taught() Taught {
	style, _ := g.lessonStyle()
	stop := g.picturedStop()
	taught, ok := style.decisions[stop+1] // its keys count the stops from 1
	if !ok || g.player.AtQuestion() {
		return Taught{}
	}

	if taught.counted > 0 {
		return Taught{Leader: taught.server, Entry: taught.counted}
	}
	return Taught{Request: taught.latestIn(&g.player.View, g.stops[max(stop-1, 0)].Event)}
}

// drawnFacts returns a text that changes with the drawn decision. It is "" if there is none.
func (g *Guide) drawnFacts() string {
	taught := g.Taught()
	if d := taught.Request; d != nil {
		return fmt.Sprint(d.Term, d.Index, d.Yes)
	}
	if count, ok := g.player.View.CountOf(taught.Leader, taught.Entry); ok {
		return fmt.Sprint(count)
	}
	return ""
}

// latestIn returns the latest such decision after an event, or an earlier refused check, which the leader has yet to
// repair. Of several accepted checks in a row, it returns the first, because that one ends the repair.
func (taught decision) latestIn(v *cluster.View, since netsim.EventID) (latest *cluster.RequestDecision) {
	isCheck := taught.request == raft.KindAppendEntries
	for d := range v.Decisions() {
		isTaught := d.Server == taught.server && d.From == taught.from && d.Kind == taught.request
		switch {
		case !isTaught || !d.Replied || d.Unmatched:
		case isCheck && !d.Yes:
			return cmp.Or(latest, d)
		case d.Event <= since:
			return latest
		case !isCheck:
			return d
		default:
			latest = d
		}
	}
	return latest
}

// showTicks is the least time that the speed Auto gives to a drawn decision, and to an action of a lesson.
const showTicks = playback.TicksPerSecond

// showTime has the ticks that remain of showTicks. Time stands still for a decision, because the next one may follow
// at any event. After an action it runs on, but so slowly that the next action waits.
type showTime struct {
	decision, action int
	drawn            string // the result of drawnFacts for the last decision that has got its time
}

// advanceSlowly advances the run for one tick, at most to a moment. It ends after an action or a drawn decision.
func (g *Guide) advanceSlowly(to travel.Moment) {
	p, left := g.player, &g.showing
	left.decision = max(left.decision-1, 0)
	left.action = max(left.action-1, 0)
	// The logs show an overwrite only when it is on the disk, so the receiver of a request may finish its write.
	request := g.Taught().Request
	isWriting := request != nil && p.View.Server(request.Server).Writing > 0
	if left.decision > 0 && !isWriting {
		return
	}
	if next := slices.IndexFunc(p.World.Ahead(), isVisible); next >= 0 && left.action > 0 {
		way := p.World.Ahead()[next].At - p.View.Now
		if way <= 0 {
			return
		}
		to.At = min(to.At, p.View.Now+way/netsim.Time(left.action+1))
	}

	for range p.Budget {
		event := p.View.Events + 1
		ahead := p.World.Ahead()
		p.Travel.AdvanceTo(travel.Moment{Events: event, At: to.At}, p.Budget)
		p.Refresh()

		if len(p.World.Ahead()) < len(ahead) && isVisible(ahead[0]) {
			left.action = showTicks
		}
		if now := g.drawnFacts(); now != left.drawn && now != "" {
			left.drawn = now
			left.decision = showTicks
		}
		showsNews := left.action == showTicks || left.decision == showTicks
		if showsNews || p.View.Events < event || event >= to.Events || !p.Playing {
			return
		}
	}
}

// isVisible reports whether a step of a scenario is an action that the user can watch, and no text or setting.
func isVisible(step script.Step) bool {
	switch action := script.Final(step.Action).(type) {
	case script.Latency, script.Clients, script.With, script.Without:
		return false
	default:
		return !script.Commentary(action)
	}
}
