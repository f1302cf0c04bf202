package cluster

import (
	"fmt"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// messageVerbs are the actions that delay, drop and duplicate messages.
var messageVerbs = []verb{
	fault(planDrop), fault(planLoseReply), fault(planResend), fault(planLatency), fault(planLoss), fault(planDuplicate), fault(planReorder),
}

func planDrop(sys *system, a script.Drop) (actionFunc, error) {
	f, inTransit := sys.sim.InTransit(a.Message)
	if !inTransit {
		return nil, fmt.Errorf("there is no message %d in flight", a.Message)
	}
	if a.Checksum != 0 && a.Checksum != messageChecksum(f) {
		return nil, fmt.Errorf("message %d is not the one that was dropped when the run was saved", a.Message)
	}
	return func(w *World) string {
		w.sim.Drop(a.Message)
		return messageName(f) + " is dropped"
	}, nil
}

// messageName identifies an in-flight message for a reader, as in "Message 15 (AppendEntries from S1 to S2)".
func messageName(f netsim.Flight) string {
	kind := "reply"
	switch m := f.Payload.(type) {
	case raft.Message:
		kind = m.Kind().String()
	case *kv.Request:
		kind = "request"
	}
	return fmt.Sprintf("Message %d (%s from %s to %s)", f.Number, kind, words.Upper(script.EndpointAt(f.From)), words.Upper(script.EndpointAt(f.To)))
}

// messageChecksum returns a checksum that identifies an in-flight message across runs. The message number alone isn't
// enough: with different code or earlier actions, a saved "drop" would hit another message with that number. The
// checksum has at most five digits, to keep URLs short.
func messageChecksum(f netsim.Flight) uint32 {
	h := netsim.Mix(uint64(f.From)<<8|uint64(f.To), uint64(f.Sent))
	return 1 + uint32(netsim.Mix(h, new(digester).of(f.Payload))%99_999)
}

// unpinned undoes Pin, because pinning must not change a run's digest or trace.
func unpinned(a script.Action) script.Action {
	if drop, ok := a.(script.Drop); ok {
		return script.Drop{Message: drop.Message}
	}
	return a
}

func planLatency(_ *system, a script.Latency) (actionFunc, error) {
	return func(w *World) string {
		allLinks := a.From == a.To // the action names no link
		if allLinks {
			if a.Range != w.sim.Network().Latency { // otherwise the links keep their own latencies
				w.obs.latencySet(false)
			}
			setNetwork(w.sim, func(n *netsim.Network) { n.Latency = a.Range })
			if w.obs.unevenLatency {
				return fmt.Sprintf("Messages still take %v, except on links that have their own latency", a.Range)
			}
			return "On every link, messages take " + a.Range.String()
		}
		from, to := nodeOf(a.From), nodeOf(a.To)
		w.obs.latencySet(true)
		w.sim.SetLatency(from, to, a.Range)
		w.sim.SetLatency(to, from, a.Range)
		return fmt.Sprintf("On the %s, messages take %v", linkText(a.From, a.To, false), a.Range)
	}, nil
}

func planLoss(_ *system, a script.Loss) (actionFunc, error) {
	return func(w *World) string {
		setNetwork(w.sim, func(n *netsim.Network) { n.Loss = a.Ratio })
		return a.Ratio.String() + " of all messages are lost"
	}, nil
}

func planDuplicate(_ *system, a script.Duplicate) (actionFunc, error) {
	return func(w *World) string {
		setNetwork(w.sim, func(n *netsim.Network) { n.Duplicate = a.Ratio })
		return a.Ratio.String() + " of all messages arrive twice"
	}, nil
}

func planReorder(_ *system, a script.Reorder) (actionFunc, error) {
	return func(w *World) string {
		setNetwork(w.sim, func(n *netsim.Network) { n.Reorder, n.Detour = a.Ratio, a.Detour })
		text := a.Ratio.String() + " of all messages get an extra delay"
		if a.Detour != (netsim.Range{}) {
			text += " of " + a.Detour.String()
		}
		return text
	}, nil
}

// setNetwork changes the settings that all links and disks share.
func setNetwork(sim *netsim.Sim, change func(*netsim.Network)) {
	n := sim.Network()
	change(&n)
	sim.SetNetwork(n)
}
