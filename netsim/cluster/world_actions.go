package cluster

import (
	"errors"
	"fmt"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file carries out actions, whose checks are in actions_SUBJECT.go. It also has the changes of the world that
// only actions cause.

// Act carries out an action now, and returns a sentence that describes it. If the action does
// not fit the run, for example because its server does not exist, Act changes nothing and
// returns an error that names the valid input.
func (w *World) Act(a script.Action) (string, error) {
	if err := w.Full(); err != nil {
		return "", err
	}

	// The messages in flight must not depend on the steps in which time advanced.
	w.sim.AdvanceTo(w.sim.Now())
	v := verbOf(a)
	carryOut, err := planAction(&w.system, v, a)
	if isRefusal(err) {
		return "", err
	}

	a = unpinned(a)
	violationsBefore := len(w.judge.Violations())
	w.beginEvent(&netsim.Event{Kind: KindAction, Digest: netsim.Digest([]byte(a.String()))})
	w.obs.acting(a, w.scriptState.cause)
	text := carryOut(w)
	w.obs.acted(text, v.disturbs)

	if v.disturbs {
		w.progress.disturb(&w.system, v.disturbance)
	} else {
		w.progress.update(&w.system)
	}
	w.operator.finishChanges(&w.system, &w.obs)
	if w.hasUnseenConfig() {
		w.handleNewConfig()
	} else {
		w.removeFormerMembers()
	}
	w.announceViolations()

	// The action may have made the fact of a waiting "when" true.
	_, isTrigger := a.(script.When)
	changesWorld := !isTrigger && !script.Commentary(a)
	if changesWorld || len(w.judge.Violations()) > violationsBefore {
		w.scriptState.checkTriggers(&w.system, &w.facts)
	}
	return text, nil
}

// Accepts reports whether an action fits the run now. It has no effect on the run.
func (w *World) Accepts(a script.Action) bool {
	_, err := planAction(&w.system, verbOf(a), a)
	return !isRefusal(err) && w.Full() == nil
}

// Ignores reports whether an action would find no server or link to act on now, such as "heal"
// without a cut. [World.Act] takes such an action. Ignores has no effect on the run.
func (w *World) Ignores(a script.Action) bool {
	_, err := planAction(&w.system, verbOf(a), a)
	return errors.Is(err, errNoEffect)
}

// Pin returns an action as a journal records it now: a [script.Drop] gets its checksum.
func (w *World) Pin(a script.Action) script.Action {
	if drop, ok := a.(script.Drop); ok && drop.Checksum == 0 {
		drop.Checksum = messageChecksum(w.sim, drop.Message)
		return drop
	}
	return a
}

// Triggering reports whether the next event is the action of a "when". The clock stands still
// until then.
func (w *World) Triggering() bool { return len(w.scriptState.ready) > 0 && !w.memory.exhausted }

// runTrigger performs the next triggered action. A refusal is an event too, so that Triggering
// always announces one.
func (w *World) runTrigger() {
	t := w.scriptState.beginTrigger()
	_, t.Err = w.Act(t.When.Action)
	if t.Err != nil {
		w.beginEvent(&netsim.Event{Kind: KindAction})
		w.obs.acting(t.When, t.cause)
		w.obs.acted(fmt.Sprintf("`%v` is skipped: %v", script.Concealed(t.When.Action), t.Err), false)
		w.announceViolations()
	}

	t.Event = w.event
	t.At = w.Now()
	w.scriptState.endTrigger(t)
}

// each calls do for each server of the current action, and names these servers in its note.
func (w *World) each(ids []raft.ID, do func(*server)) {
	w.obs.actsOn(ids)
	for _, id := range ids {
		do(&w.servers[id-1])
	}
}

// loseData stops a server whose disk has lost data, and informs the judge.
func (w *World) loseData(s *server, event string) {
	if s.up {
		w.crash(s)
	}
	s.statusFromDisk()
	w.obs.assumptionBroken()
	w.obs.logLost(s)
	w.judge.LostData(s.id, s.disk.state, s.disk.last(), event)
}

// tearWrite crashes a server during a write. It returns the number of records in the write, and the
// number that became durable.
func (w *World) tearWrite(s *server) (asked, written int) {
	seq, busy := w.sim.Writing(s.node)
	for busy && asked < len(s.saves) && uint64(s.saves[asked].Seq) <= seq {
		asked++
	}
	if asked > 0 {
		s.tornWrites++
		draw := netsim.Draw(w.cfg.Seed, domainTear, uint64(s.id), s.tornWrites, 0)
		written = intactRecords(s.saves[:asked], draw)
	}
	for i := range s.saves[:written] {
		w.store(s, &s.saves[i])
	}
	w.crash(s)
	return asked, written
}

// setRules switches rules off or on, and tells all running machines.
func (w *World) setRules(rules []string, off bool) {
	w.rules.set(&w.code, rules, off)
	allOff := w.rules.allOff()
	w.judge.Patient(w.code.allowsSlowRepair(allOff))
	for i := range w.servers {
		s := &w.servers[i]
		if s.up {
			w.runRaft(s, &raft.SetRules{Without: allOff})
		}
		if s.up { // the step of its node may have stopped it
			w.runService(s, &kv.SetRules{Without: allOff})
		}
	}
	for i := range w.clients {
		w.runClient(&w.clients[i], &kv.SetRules{Without: allOff})
	}
}

// setReads sets the read method for servers that start later, and informs the judge.
func (w *World) setReads(by kv.Reads) {
	w.reads = by
	if by != kv.ReadsByLog {
		w.judge.ReadsWithoutLog()
	}
}
