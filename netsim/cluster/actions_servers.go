package cluster

import (
	"cmp"
	"fmt"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// serverVerbs are the actions on the servers' processes, timers and clocks.
var serverVerbs = []verb{
	degradation(planCrash), fault(planRestart).withFormerMembers(), fault(planPause), fault(planResume),
	fault(planTimeout), fault(planTransfer), fault(planClock),
}

func planCrash(sys *system, a script.Crash) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, mustBeUp)
	return func(w *World) string {
		w.forEachTarget(ids, w.crash)
		if p := w.code.Playback; p.Real() && len(ids) == 1 {
			return words.Names(ids) + " " + p.Transition(ids[0], w.Now(), false)
		}
		return actionText("%s crashes", "%s crash", ids, "Every server is already down")
	}, err
}

func mustBeUp(s *server) string { return reasonUnless(s.up, "is already down: restart it first") }

func planRestart(sys *system, a script.Restart) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, func(s *server) string { return reasonUnless(!s.up, "is already up: crash it first") })
	return func(w *World) string {
		anyRejoins := false
		w.forEachTarget(ids, func(s *server) {
			anyRejoins = anyRejoins || s.offNetwork
			s.offNetwork = false
			w.obs.restarting(s)
			w.start(s)
		})
		if anyRejoins {
			w.announceServers()
		}
		if p := w.code.Playback; p.Real() && len(ids) == 1 {
			return words.Names(ids) + " " + p.Transition(ids[0], w.Now(), true)
		}
		return actionText("%s restarts", "%s restart", ids, "Every server is already up")
	}, err
}

func planPause(sys *system, a script.Pause) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, func(s *server) string {
		return cmp.Or(
			reasonUnless(s.up, "is down: a crashed server cannot be paused"),
			reasonUnless(!sys.sim.Paused(s.node), "is already paused: resume it first"))
	})
	return func(w *World) string {
		w.forEachTarget(ids, func(s *server) { w.sim.Pause(s.node) })
		return actionText("%s is paused", "%s are paused", ids, "Every server is already down or paused")
	}, err
}

func planResume(sys *system, a script.Resume) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, func(s *server) string { return reasonUnless(sys.sim.Paused(s.node), "is not paused") })
	return func(w *World) string {
		w.forEachTarget(ids, func(s *server) {
			defer w.recoverServer(s)
			w.sim.Resume(s.node)
			if s.reportedSave < s.durable { // the disk kept writing during the pause
				w.reportSaved(s)
			}
		})
		return actionText("%s resumes", "%s resume", ids, "No server is paused")
	}, err
}

func planTimeout(sys *system, a script.Timeout) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, func(s *server) string {
		_, _, running := sys.sim.TimerLeft(s.node, int(raft.TimerElection))
		return reasonUnless(running && !sys.sim.Paused(s.node), "has no running election timer: name a follower or candidate that is up and not paused")
	})
	return func(w *World) string {
		w.forEachTarget(ids, func(s *server) { w.sim.Expire(s.node, int(raft.TimerElection)) })
		return actionText("%s is forced to time out", "%s are forced to time out", ids, "No server has a running election timer")
	}, err
}

func planTransfer(sys *system, a script.Transfer) (actionFunc, error) {
	return func(w *World) string {
		leader := w.servers.leader()
		w.obs.actsOn([]raft.ID{leader.id})
		leader.transferTarget = a.To
		leader.transferTerm = leader.status.Term
		w.askRaft(leader, nodeTransfer, &raft.TransferLeadership{Handle: transferHandle, To: a.To})
		return words.Name(leader.id) + " is asked to transfer leadership to " + words.Name(a.To)
	}, checkTransfer(sys, a.To)
}

// checkTransfer returns an error if leadership can't be transferred to the given server now. An unreachable target is
// allowed; the leader will abort the transfer.
func checkTransfer(sys *system, to raft.ID) error {
	leader := sys.servers.leader()
	target := &sys.servers[to-1]
	switch {
	case leader == nil:
		return fmt.Errorf("there is no leader at %v: wait for an election", sys.sim.Now())
	case leader == target:
		return fmt.Errorf("%s is already the leader: name another server", to)
	case standing(sys.config(), to) != Voter:
		return fmt.Errorf("%s is not a voter, so it cannot lead: name a voter", to)
	case !target.up:
		return fmt.Errorf("%s is down: restart it first", to)
	case sys.sim.Paused(target.node):
		return fmt.Errorf("%s is paused: resume it first", to)
	case sys.sim.Paused(leader.node):
		return fmt.Errorf("the leader %s is paused: resume it first", leader.id)
	case leader.status.Transferee != raft.None:
		return fmt.Errorf("%s is transferring leadership to %s: wait until the transfer completes or times out", leader.id, leader.status.Transferee)
	}
	return nil
}

func planClock(sys *system, a script.Clock) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, anyServer)
	return func(w *World) string {
		w.forEachTarget(ids, func(s *server) { w.sim.SetClock(s.node, a.Drift) })
		clocks := words.ByCount(len(ids), "The clock of ", "The clocks of ") + words.Names(ids) + words.ByCount(len(ids), " runs", " run")
		switch {
		case a.Drift == 0:
			return clocks + " at normal speed"
		case a.Drift < 0:
			return fmt.Sprintf("%s %v slow", clocks, netsim.Ratio(-a.Drift))
		}
		return fmt.Sprintf("%s %v fast", clocks, netsim.Ratio(a.Drift))
	}, err
}
