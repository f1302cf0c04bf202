package playback

import (
	"fmt"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/names"
)

// This file tells the user why the run does not go on as asked: a question of a lesson is open, the run has used up its
// memory, or a step of the scenario has no effect.

// ChooseFirst is the answer to a control that would pass an open question.
const ChooseFirst = "Choose an answer first."

// endedHelp names the controls that help after the end of a run.
const endedHelp = "Save keeps this run as a file, and New seed (N) starts another one. Its log stays short if you set the slider Snapshot, under More."

// Ended is the answer to a control that lets time pass after the end of a run.
const Ended = "The run has ended at its limit of memory. Start a new one."

// Refuses reports whether time cannot pass, because a question is open or the run is full, which means that it has
// reached its limit of memory. It is no pure query: it tells the user the reason, and halts a full run.
func (p *Player) Refuses() bool {
	switch {
	case p.AtQuestion():
		p.owner.Say(ChooseFirst, false)
	case p.Full():
		p.Halt()
		p.owner.Say(Ended, true)
	default:
		return false
	}
	return true
}

// checkFull stops time at the end of the run, and explains the end once.
func (p *Player) checkFull() {
	if !p.Full() {
		return
	}
	p.Playing = false
	if p.toldFull {
		return
	}
	p.toldFull = true

	p.owner.ShowError("The run has ended", "The run has ended: "+p.World.FullReason()+".\n\n"+endedHelp)
}

// reportTrouble tells the user of each new problem that time travel has with the code of the servers, such as a wrong
// Clone method.
func (p *Player) reportTrouble() {
	trouble := p.Travel.Trouble()
	if trouble == p.trouble {
		return
	}
	p.trouble = trouble
	if trouble != "" {
		p.owner.ShowError("Time travel has a problem with this code", trouble)
	}
}

// reportSkippedDrops tells the user when the playhead passes a "drop" that has no effect in this run.
func (p *Player) reportSkippedDrops() {
	// p.skipped is the count at the last call. After a jump back, it may exceed the present count.
	all := p.World.Skipped()
	for _, skipped := range all[min(p.skipped, len(all)):] {
		if _, ok := skipped.Step.Action.(script.Drop); ok {
			p.owner.Say("The drop at "+names.Clock(skipped.Step.At.Duration())+" is skipped: "+skipped.Err.Error()+".", true)
		}
	}
	p.skipped = len(all)
}

// Unreached returns the text for a run that reached MaxEvents before a time.
func Unreached(to, now netsim.Time) string {
	return fmt.Sprintf("Too much happens on the way to %v for once: it came to %v.", to.Duration(), now.Duration())
}
