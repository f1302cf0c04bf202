package shell

import (
	"strconv"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
)

// Slider is a control over a list of stops. Its position is the number of the stop, so that steps
// are even on any scale. A typed action can set a value between two stops; the slider then shows
// that value between them.
type Slider struct {
	ID    string // the ID of its node is "slider/" + ID
	Label string
	Help  string
	stops []int64
	now   func(m *model) int64
	text  func(v int64) string
	set   func(m *model, v int64) intent
	// late delays the change until the release, because it starts a new run.
	late bool
	node string
}

const (
	us = int64(time.Microsecond)
	ms = int64(time.Millisecond)
)

func times(unit int64, list ...int64) []int64 {
	for i := range list {
		list[i] *= unit
	}
	return list
}

func upTo(from, to int64) []int64 {
	var out []int64
	for v := from; v <= to; v++ {
		out = append(out, v)
	}
	return out
}

var percents = times(int64(netsim.Percent(1)), 0, 1, 2, 3, 5, 7, 10, 15, 20, 25, 30, 40, 50, 60, 70, 80, 90, 100)

// sliders are in the order of the panels.
var sliders = []Slider{
	{
		ID: "latency", Label: "Latency", Help: "the delay of a message",
		stops: times(us, 100, 500, 1000, 2000, 3000, 4000, 5000, 6000, 8000, 10_000, 12_000, 15_000, 20_000, 25_000, 30_000, 40_000, 50_000, 60_000, 80_000, 100_000, 150_000, 200_000),
		now:   func(m *model) int64 { l, _ := middle(m.view.Network.Latency); return l },
		text:  milliseconds,
		set: func(m *model, v int64) intent {
			_, j := middle(m.view.Network.Latency)
			return setLatency(v, min(j, v))
		},
	},
	{
		ID: "jitter", Label: "Jitter", Help: "the variation of the latency",
		stops: times(us, 0, 500, 1000, 2000, 3000, 4000, 5000, 6000, 8000, 10_000, 15_000, 20_000, 30_000, 40_000, 50_000, 80_000, 100_000),
		now:   func(m *model) int64 { _, j := middle(m.view.Network.Latency); return j },
		text:  func(v int64) string { return "\u00b1" + milliseconds(v) },
		set: func(m *model, v int64) intent {
			l, _ := middle(m.view.Network.Latency)
			return setLatency(max(l, v), v)
		},
	},
	ratio("loss", "Loss", "the share of messages that is lost",
		func(m *model) netsim.Ratio { return m.view.Network.Loss },
		func(r netsim.Ratio) script.Action { return script.Loss{Ratio: r} }),
	ratio("duplicate", "Duplicate", "the share of messages that arrives twice",
		func(m *model) netsim.Ratio { return m.view.Network.Duplicate },
		func(r netsim.Ratio) script.Action { return script.Duplicate{Ratio: r} }),
	ratio("reorder", "Reorder", "the share of messages that others overtake",
		func(m *model) netsim.Ratio { return m.view.Network.Reorder },
		func(r netsim.Ratio) script.Action { return script.Reorder{Ratio: r} }),
	{
		ID: "disk", Label: "Disk", Help: "the time of a durable write",
		stops: times(us, 0, 100, 200, 500, 1000, 2000, 5000, 10_000, 20_000, 50_000, 100_000),
		now:   func(m *model) int64 { return int64(m.view.Network.Disk) },
		text:  milliseconds,
		set:   func(m *model, v int64) intent { return act{script.Disk{Write: time.Duration(v)}, "disk"} },
	},
	{
		ID: "servers", Label: "Servers", Help: "their number; starts a new run",
		stops: append(upTo(1, 9), 15, script.MaxServers),
		now:   func(m *model) int64 { return int64(len(m.view.Servers)) },
		text:  number,
		set:   func(m *model, v int64) intent { return SetServers{int(v)} },
		late:  true,
	},
	{
		ID: "election", Label: "Timeout", Help: "the shortest election timeout; starts a new run", late: true,
		stops: times(ms, 30, 60, 100, 150, 200, 300, 500, 1000, 2000, 5000),
		now:   func(m *model) int64 { least, _ := m.election(); return least },
		text:  timeoutText,
		set:   func(m *model, v int64) intent { _, spread := m.election(); return setElection{v, spread} },
	},
	{
		ID: "spread", Label: "Random", Help: "the most that chance adds to an election timeout; starts a new run", late: true,
		stops: times(ms, 0, 1, 5, 25, 50, 100, 150, 300, 500, 1000, 5000),
		now:   func(m *model) int64 { _, spread := m.election(); return spread },
		text:  func(v int64) string { return "+" + timeoutText(v) },
		set:   func(m *model, v int64) intent { least, _ := m.election(); return setElection{least, v} },
	},
	header("snapshot", "Snapshot", "the log size at which a server compacts; starts a new run",
		[]int64{0, 200, 500, 1000, 2000, 5000, 10_000, 50_000}, "never",
		func(c *script.Config) *int { return &c.Snapshot },
		func(v int64) string { return "at " + byteText(v) }),
	header("sessions", "Sessions", "the number of client sessions that a server keeps; starts a new run",
		[]int64{0, 1, 2, 3, 4, 5, 6, 8, 12, script.DefaultSessions, 100}, "implicit",
		func(c *script.Config) *int { return &c.Sessions }, number),
	header("window", "In flight", "the operations that a client has in flight; starts a new run",
		[]int64{1, 2, 3, 4, 6, 8, 12, script.MaxWindow}, "",
		func(c *script.Config) *int { return &c.Window }, number),
	header("uncommitted", "Backlog", "the uncommitted bytes that a leader accepts; starts a new run",
		[]int64{0, 50, 100, 200, 500, 1000, 5000, 50_000}, "default",
		func(c *script.Config) *int { return &c.Uncommitted }, byteText),
	{
		ID: "clients", Label: "Clients", Help: "the number of clients",
		stops: upTo(0, 9),
		now:   func(m *model) int64 { return int64(m.view.Active) },
		text:  number,
		set:   func(m *model, v int64) intent { return act{script.Clients{N: int(v)}, "clients"} },
	},
	{
		ID: "fire", Label: "Per click", Help: "Appends per click",
		stops: upTo(1, 9),
		now:   func(m *model) int64 { return int64(m.fireN) },
		text:  number,
		set:   func(m *model, v int64) intent { return setFire{int(v)} },
	},
}

// header returns a slider for a header line that no action can change. A change starts a new run.
// none is the text for 0.
func header(id, label, help string, stops []int64, none string, field func(*script.Config) *int, text func(int64) string) Slider {
	return Slider{
		ID: id, Label: label, Help: help, stops: stops, late: true,
		now: func(m *model) int64 {
			c := m.player.World.Config()
			return max(int64(*field(&c)), stops[0])
		},
		text: func(v int64) string {
			if v == 0 {
				return none
			}
			return text(v)
		},
		set: func(_ *model, v int64) intent { return setHeader{id, int(v), field} },
	}
}

func ratio(id, label, help string, now func(*model) netsim.Ratio, action func(netsim.Ratio) script.Action) Slider {
	return Slider{
		ID: id, Label: label, Help: help, stops: percents,
		now:  func(m *model) int64 { return int64(now(m)) },
		text: func(v int64) string { return percentText(netsim.Ratio(v)) },
		set:  func(m *model, v int64) intent { return act{action(netsim.Ratio(v)), id} },
	}
}

// slider returns the slider with the given ID, or nil.
func slider(id string) *Slider {
	for i := range sliders {
		if sliders[i].ID == id {
			return &sliders[i]
		}
	}
	return nil
}

// place returns the position of v as the number of a stop, with a fraction if v is between two
// stops.
func (s *Slider) place(v int64) float64 {
	last := len(s.stops) - 1
	for i, stop := range s.stops {
		switch {
		case v == stop || v < stop && i == 0:
			return float64(i)
		case v < stop:
			before := s.stops[i-1]
			return float64(i-1) + float64(v-before)/float64(stop-before)
		}
	}
	return float64(last)
}

// at returns the stop that is nearest to a position.
func (s *Slider) at(place float64) int64 {
	i := int(place + 0.5)
	return s.stops[min(max(i, 0), len(s.stops)-1)]
}

// step returns the stop that is by steps after v.
func (s *Slider) step(v int64, by int) int64 {
	p := s.place(v)
	i := int(p)
	if by > 0 {
		i += by
	} else if float64(i) == p {
		i += by
	} else {
		i += by + 1
	}
	return s.stops[min(max(i, 0), len(s.stops)-1)]
}

// middle returns the middle of a range and the distance from there to its ends.
func middle(r netsim.Range) (mid, reach int64) {
	return int64(r.Min+r.Max) / 2, int64(r.Max-r.Min) / 2
}

func setLatency(mid, reach int64) intent {
	return act{script.Latency{Range: netsim.Range{Min: time.Duration(mid - reach), Max: time.Duration(mid + reach)}}, "latency"}
}

// milliseconds formats a duration in nanoseconds for the panel.
func milliseconds(v int64) string {
	s := strconv.FormatFloat(float64(v)/float64(ms), 'f', -1, 64)
	if i := len(s); i > 5 {
		s = strconv.FormatFloat(float64(v)/float64(ms), 'f', 1, 64)
	}
	return s + " ms"
}

// byteText formats a size: "500 B" or "2 kB".
func byteText(v int64) string {
	if v < 1000 {
		return number(v) + " B"
	}
	return strconv.FormatFloat(float64(v)/1000, 'f', -1, 64) + " kB"
}

func number(v int64) string { return strconv.FormatInt(v, 10) }

// percentText formats a ratio: "5 %".
func percentText(r netsim.Ratio) string {
	s := r.String()
	return s[:len(s)-1] + " %"
}
