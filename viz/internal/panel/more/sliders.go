package more

import (
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/player/setup"
	"raftarium/viz/internal/widget"
)

// This file defines the sliders. To add one, add an entry here and list its ID in a section in rows.go. All values are
// int64: nanoseconds for durations, a [netsim.Ratio] for percentages, and otherwise a count or a size in bytes.
//
// stops must be in ascending order. apply defaults to applyWhenStill.

const (
	us = int64(time.Microsecond)
	ms = int64(time.Millisecond)
)

// percents lists the stops for the percentage sliders.
var percents = times(int64(netsim.Percent(1)), 0, 1, 2, 3, 5, 7, 10, 15, 20, 25, 30, 40, 50, 60, 70, 80, 90, 100)

// Sliders is the table of all sliders.
var Sliders = []*Slider{
	{
		ID: "latency", Label: "Latency", Help: "how long a message takes to arrive, on average",
		stops: times(us, 100, 500, 1000, 2000, 3000, 4000, 5000, 6000, 8000, 10_000, 12_000, 15_000, 20_000,
			25_000, 30_000, 40_000, 50_000, 60_000, 80_000, 100_000, 150_000, 200_000),
		value:  latency,
		format: formatMillis,
		change: func(r Run, v int64) widget.Intent { return setLatency(v, min(jitter(r), v)) },
	},
	{
		ID: "jitter", Label: "Jitter", Help: "how much the latency varies",
		stops:  times(us, 0, 500, 1000, 2000, 3000, 4000, 5000, 6000, 8000, 10_000, 15_000, 20_000, 30_000, 40_000, 50_000, 80_000, 100_000),
		value:  jitter,
		format: func(v int64) string { return "\u00b1" + formatMillis(v) },
		change: func(r Run, v int64) widget.Intent { return setLatency(max(latency(r), v), v) },
	},
	{
		ID: "loss", Label: "Loss", Help: "the percentage of messages that are lost",
		stops:  percents,
		value:  func(r Run) int64 { return int64(r.View.Network.Loss) },
		format: formatPercent,
		change: func(_ Run, v int64) widget.Intent { return set("loss", script.Loss{Ratio: netsim.Ratio(v)}) },
	},
	{
		ID: "duplicate", Label: "Duplicate", Help: "the percentage of messages that arrive twice",
		stops:  percents,
		value:  func(r Run) int64 { return int64(r.View.Network.Duplicate) },
		format: formatPercent,
		change: func(_ Run, v int64) widget.Intent { return set("duplicate", script.Duplicate{Ratio: netsim.Ratio(v)}) },
	},
	{
		ID: "reorder", Label: "Reorder", Help: "the percentage of messages that are delayed, so that later ones can overtake them",
		stops:  percents,
		value:  func(r Run) int64 { return int64(r.View.Network.Reorder) },
		format: formatPercent,
		change: func(_ Run, v int64) widget.Intent { return set("reorder", script.Reorder{Ratio: netsim.Ratio(v)}) },
	},
	{
		ID: "disk", Label: "Disk", Help: "how long a write to disk takes",
		stops:  times(us, 0, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000),
		value:  func(r Run) int64 { return int64(r.View.Network.Disk) },
		format: formatMillis,
		change: func(_ Run, v int64) widget.Intent { return set("disk", script.Disk{Write: time.Duration(v)}) },
	},
	{
		ID: "servers", Label: "Servers", Help: "the size of the cluster; starts a new run",
		stops:  append(upTo(1, 9), 15, script.MaxServers),
		value:  func(r Run) int64 { return int64(len(r.View.Servers)) },
		format: formatInt,
		change: func(r Run, v int64) widget.Intent { return r.WithServers(int(v)) },
		apply:  applyOnRelease,
	},
	{
		ID: "election", Label: "Timeout", Help: "the shortest election timeout; starts a new run",
		stops:  times(ms, 30, 60, 100, 150, 200, 300, 500, 1000, 2000, 5000),
		value:  shortestTimeout,
		format: formatTimeout,
		change: func(r Run, v int64) widget.Intent { return setElection(r, v, timeoutSpread(r)) },
		apply:  applyOnRelease,
	},
	{
		ID: "spread", Label: "Random", Help: "the longest random time that is added to an election timeout; starts a new run",
		stops:  times(ms, 0, 1, 5, 25, 50, 100, 150, 300, 500, 1000, 5000),
		value:  timeoutSpread,
		format: func(v int64) string { return "+" + formatTimeout(v) },
		change: func(r Run, v int64) widget.Intent { return setElection(r, shortestTimeout(r), v) },
		apply:  applyOnRelease,
	},
	forHeader(setup.Snapshot, Slider{
		Label: "Snapshot", Help: "the log size at which a server takes a snapshot; starts a new run",
		stops:  []int64{0, 200, 500, 1000, 2000, 5000, 10_000, 50_000},
		format: withZero("never", func(v int64) string { return "at " + formatBytes(v) }),
	}),
	forHeader(setup.Sessions, Slider{
		Label: "Sessions", Help: "the number of client sessions that a server keeps; starts a new run",
		stops:  []int64{0, 1, 2, 3, 4, 5, 6, 8, 12, script.DefaultSessions, 100},
		format: withZero("implicit", formatInt),
	}),
	forHeader(setup.Window, Slider{
		Label: "In flight", Help: "how many operations a client may have in flight at once; starts a new run",
		stops:  []int64{1, 2, 3, 4, 6, 8, 12, script.MaxWindow},
		format: formatInt,
	}),
	forHeader(setup.Uncommitted, Slider{
		Label: "Backlog", Help: "how many bytes of uncommitted commands a leader accepts; starts a new run",
		stops:  []int64{0, 50, 100, 200, 500, 1000, 5000, 50_000},
		format: withZero("default", formatBytes),
	}),
	{
		ID: "clients", Label: "Clients", Help: "the number of clients",
		stops:  upTo(0, 9),
		value:  func(r Run) int64 { return int64(r.View.Active) },
		format: formatInt,
		change: func(_ Run, v int64) widget.Intent { return set("clients", script.Clients{N: int(v)}) },
	},
	{
		ID: "fire", Label: "Per click", Help: "Appends per click",
		stops:  upTo(1, 9),
		value:  func(r Run) int64 { return int64(r.Appends) },
		format: formatInt,
		change: func(_ Run, v int64) widget.Intent { return SetAppends(v) },
		apply:  applyImmediately,
	},
}

// forHeader fills in a slider for a scenario header setting. These settings are fixed for a whole run, so changing one
// starts a new run. The slider's ID is the header keyword, such as "snapshot". Values below the first stop are shown as
// that stop.
func forHeader(h setup.Header, s Slider) *Slider {
	s.ID = h.Word
	s.value = func(r Run) int64 { return max(int64(h.In(r.World.Config())), s.stops[0]) }
	s.change = func(r Run, v int64) widget.Intent { return r.WithHeader(h, int(v)) }
	s.apply = applyOnRelease
	return &s
}

func set(undoGroup string, a script.Action) Set { return Set{Action: a, Group: undoGroup} }

// times multiplies list by unit, in place.
func times(unit int64, list ...int64) []int64 {
	for i := range list {
		list[i] *= unit
	}
	return list
}

// upTo returns the integers in [from, to].
func upTo(from, to int64) (list []int64) {
	for v := from; v <= to; v++ {
		list = append(list, v)
	}
	return list
}

// latency returns the midpoint of the latency range.
func latency(r Run) int64 {
	l := r.View.Network.Latency
	return int64(l.Min+l.Max) / 2
}

// jitter returns half the width of the latency range.
func jitter(r Run) int64 {
	l := r.View.Network.Latency
	return int64(l.Max-l.Min) / 2
}

// setLatency returns an intent that sets the latency to middle ± jitter. jitter must not exceed middle, because latency
// can't be negative.
func setLatency(middle, jitter int64) Set {
	span := netsim.Range{Min: time.Duration(middle - jitter), Max: time.Duration(middle + jitter)}
	return set("latency", script.Latency{Range: span})
}

func shortestTimeout(r Run) int64 {
	shortest, _ := r.Election()
	return int64(shortest)
}

func timeoutSpread(r Run) int64 {
	_, spread := r.Election()
	return int64(spread)
}

func setElection(r Run, shortest, spread int64) widget.Intent {
	return r.WithElection(time.Duration(shortest), time.Duration(spread))
}
