package cluster

import (
	"fmt"
	"strconv"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// messageVerbs are the actions that delay, drop and duplicate messages.
var messageVerbs = []verb{fault(planDrop), fault(planLatency), fault(planLoss), fault(planDuplicate), fault(planReorder)}

func planDrop(w *World, a script.Drop) (effect, error) {
	if !w.sim.InTransit(a.Message) {
		return nil, fmt.Errorf("there is no message %d in flight", a.Message)
	}
	return func() string {
		w.sim.Drop(a.Message)
		return "Message " + strconv.FormatUint(uint64(a.Message), 10) + " is dropped"
	}, nil
}

func planLatency(w *World, a script.Latency) (effect, error) {
	return func() string {
		if a.From == a.To {
			setNetwork(w, func(n *netsim.Network) { n.Latency = a.Range })
			return "Every link takes " + a.Range.String()
		}
		from, to := nodeOf(a.From), nodeOf(a.To)
		w.sim.SetLatency(from, to, a.Range)
		w.sim.SetLatency(to, from, a.Range)
		return fmt.Sprintf("On the %s messages take %v", linkText(a.From, a.To, false), a.Range)
	}, nil
}

func planLoss(w *World, a script.Loss) (effect, error) {
	return func() string {
		setNetwork(w, func(n *netsim.Network) { n.Loss = a.Ratio })
		return a.Ratio.String() + " of all messages are lost"
	}, nil
}

func planDuplicate(w *World, a script.Duplicate) (effect, error) {
	return func() string {
		setNetwork(w, func(n *netsim.Network) { n.Duplicate = a.Ratio })
		return a.Ratio.String() + " of all messages arrive twice"
	}, nil
}

func planReorder(w *World, a script.Reorder) (effect, error) {
	return func() string {
		setNetwork(w, func(n *netsim.Network) { n.Reorder, n.Detour = a.Ratio, a.Detour })
		text := a.Ratio.String() + " of all messages get an extra delay"
		if a.Detour != (netsim.Range{}) {
			text += " of " + a.Detour.String()
		}
		return text
	}, nil
}

// setNetwork changes the settings that all links and disks share.
func setNetwork(w *World, change func(*netsim.Network)) {
	n := w.sim.Network()
	change(&n)
	w.sim.SetNetwork(n)
}
