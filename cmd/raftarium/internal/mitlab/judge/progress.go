package judge

import (
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/recording/tape"
)

// progress explains why a connected majority made no progress. The probe detects that, and lists the locks and
// goroutines. This type adds the servers' last states, and names the first of these stages that fails:
//
//  1. A server campaigns.                              stuckElection
//  2. A majority votes for it.                         stuckElection
//  3. The leader sends heartbeats and the new entry.   stuckLeader
//  4. The followers accept the entry.                  stuckLeader
//  5. The leader commits it.                           stuckLeader
//  6. Each server applies it.                          stuckLeader
//
// Only the second half of the wait is examined, because the first may still show the effects of earlier faults.
type progress struct {
	cluster   *cluster
	applies   *applies
	campaigns *campaigns
	wait      *job.FailedWait // nil unless the run ends in a wait that can be examined

	leaderships *leaderships
	started     []job.AcceptedCommand // the commands that Start accepted during the wait
	// unknownMessage is the last Send within the majority that the probe couldn't interpret, or nil.
	unknownMessage *tape.Event
}

// shortestWait is the least time without faults that can show a stage to fail rather than to be slow.
const shortestWait = 8 * time.Second

// newProgress takes the failure that the probe reported, which may be nil.
func newProgress(c *cluster, cs *campaigns, a *applies, reported *job.Finding) *progress {
	p := &progress{cluster: c, applies: a, campaigns: cs}
	if reported != nil && reported.Wait != nil {
		p.wait = reported.Wait
		p.leaderships = &leaderships{cluster: c}
		p.started = slices.Clone(p.wait.Started)
	}
	return p
}

// onEvent handles any event.
func (p *progress) onEvent(e *tape.Event) {
	if p.wait == nil || e.Server == tape.None {
		return
	}
	majority := serverSet(p.wait.Majority)
	if !majority.has(e.Server) {
		return
	}
	p.leaderships.onEvent(e)

	switch {
	case e.Kind == tape.Propose && e.At >= p.wait.Since:
		p.started = append(p.started, job.AcceptedCommand{At: e.At, Server: e.Server, Index: e.Op.Index})
	case e.Kind == tape.Send && e.Message.RPC == tape.Other && majority.has(e.Message.To):
		p.unknownMessage = e
	}
}

// explain completes f, a lack of progress that the probe found at the given time.
func (p *progress) explain(f *job.Finding, end time.Duration) {
	var evidence []job.Line
	suspect := tape.None
	if stage := p.firstFailedStage(end); stage != nil {
		sortFacts(stage.facts)
		evidence = stage.facts
		suspect = stage.culprit
		if f.Stuck == nil {
			f.Text = words.JoinNonEmpty(" ", f.Text, stage.text, stage.rule)
			f.Culprit = &stage.culprit
		} else { // the service may be at fault, and then explainWait removes the lines about Raft
			evidence = append(evidence, note("", "%s", stage.text))
		}
		evidence = append(evidence, stage.notes...)
	}
	evidence = append(evidence, p.lastStates()...)

	// A held lock or a blocked call is the likely cause, and stays first. Without one, the states come first, because
	// they say more than a list of goroutines.
	showsBlockage := func(l job.Line) bool { return l.Kind == job.HeldLock || l.Kind == job.OpenCall }
	if slices.ContainsFunc(f.Lines, showsBlockage) {
		f.Lines = append(f.Lines, evidence...)
	} else {
		f.Lines = append(evidence, f.Lines...)
	}

	if p.wait != nil {
		if suspect == tape.None {
			suspect = p.firstWaiting()
		}
		f.Lines = append(f.Lines, p.wait.Goroutines[suspect]...)
	}
}

// firstWaiting returns the first server that has failed to apply a command, or else the first of the majority.
func (p *progress) firstWaiting() int {
	return slices.Concat(serverSet(p.wait.Lagging).members(), serverSet(p.wait.Majority).members())[0]
}

// firstFailedStage returns nil if Raft seems to work, or if the tape shows too little. On an unreliable network, a
// correct Raft can fail at any stage for a while.
func (p *progress) firstFailedStage(end time.Duration) *failedStage {
	if p.wait == nil || p.wait.Unreliable || end-p.wait.Since < shortestWait {
		return nil
	}
	length := ((end - p.wait.Since) / 2).Round(time.Second)
	period := period{FailedWait: p.wait, cluster: p.cluster, from: end - length, end: end}
	if e := p.unknownMessage; e != nil && e.At >= period.from {
		period.unknownMessage = e
	}

	terms := p.leaderships.lastingPast(period.from)
	if len(terms) == 0 {
		return stuckElection{period: period, campaigns: p.campaigns}.diagnose()
	}
	s := stuckLeader{period: period, campaigns: p.campaigns, started: p.started, applies: p.applies}
	return s.diagnose(terms)
}

// lastStates describes each running server.
func (p *progress) lastStates() (lines []job.Line) {
	for id := range min(p.cluster.size, tape.MaxServers) {
		s := &p.cluster.servers[id]
		if s.down {
			continue
		}
		name := job.Name(id)
		switch {
		case p.wait == nil || serverSet(p.wait.Majority).has(id):
		case serverSet(p.wait.CutOff).has(id):
			name += " (cut off)"
		default:
			name += " (paused)"
		}
		fields := append(s.readableFields(), fmt.Sprint("applied ", p.applies.channels[id].appliedUpTo))
		text := fmt.Sprintf("last state of %s: %s%s", name, strings.Join(fields, ", "), s.lockNote())
		lines = append(lines, job.Line{Text: text, NamesServer: true})
	}
	return lines
}

// failedStage describes the stage at which a cluster is stuck.
type failedStage struct {
	text    string     // what the servers did, in whole sentences
	rule    string     // what Raft requires instead, or ""
	culprit int        // the server whose code to read first, or tape.None
	facts   []job.Line // in any order
	notes   []job.Line // evidence without a time
}

// period is the examined part of a wait.
type period struct {
	*job.FailedWait
	cluster   *cluster
	from, end time.Duration
	// unknownMessage is the last Send in the period that the probe couldn't interpret, or nil. If there is one, no
	// sentence may claim that a request or a reply is missing.
	unknownMessage *tape.Event
}

// String formats p like "the last 5s".
func (p period) String() string { return fmt.Sprint("the last ", p.end-p.from) }

func (p period) majority() serverSet { return serverSet(p.Majority) }

// handlerSite returns the site of an RPC's handler, or "".
func (p period) handlerSite(rpc tape.RPC) string { return p.Handlers[rpc].String() }

// seconds formats a duration like "0.35s".
func seconds(d time.Duration) string { return fmt.Sprintf("%.2fs", d.Seconds()) }

// note returns a line of evidence without a time. site may be "".
func note(site, format string, args ...any) job.Line {
	return job.Line{Text: fmt.Sprintf(format, args...), Site: job.DecodeSite(site), NamesServer: true}
}

// serialRequestFacts detects a server that sends its requests one at a time, and so has to wait for a server outside
// the majority. round holds its first request to each peer in one term, in time order.
func (p period) serialRequestFacts(round []*tape.Event) []job.Line {
	for i := 1; i < len(round); i++ {
		if round[i].At == round[i-1].At || round[i].Site != round[0].Site {
			return nil
		}
	}
	i := slices.IndexFunc(round, func(e *tape.Event) bool { return !p.majority().has(e.Message.To) })
	if i < 0 || len(round) < 2 {
		return nil
	}

	lost := round[i]
	condition := "is paused"
	switch {
	case serverSet(p.CutOff).has(lost.Message.To):
		condition = "is cut off"
	case p.cluster.servers[lost.Message.To].down:
		condition = "is down"
	}
	fact := serverFact(lost, lost.Site, "sends %s to %s, which %s. %s sends these requests one at a time",
		describeRequest(lost.Message), job.Name(lost.Message.To), condition, NameOf(lost))
	if i+1 < len(round) {
		fact.Text += fmt.Sprintf(", and the next follows only %s later", seconds(round[i+1].At-lost.At))
	}
	fact.Text += ". A goroutine that waits for this Call can do nothing else until it fails"
	return []job.Line{fact}
}

// addToRound appends a request to round, unless round already has a request to that peer.
func addToRound(round []*tape.Event, request *tape.Event) []*tape.Event {
	if slices.ContainsFunc(round, func(e *tape.Event) bool { return e.Message.To == request.Message.To }) {
		return round
	}
	return append(round, request)
}
