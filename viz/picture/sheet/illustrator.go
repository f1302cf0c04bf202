package sheet

import (
	"html/template"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/teach/lecture"
	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/player/guide"
)

// figure holds the facts about a panel's picture that the page layout needs.
type figure struct {
	height float32 // in millimetres
	// state and messages are fingerprints of the cluster, and of the messages that matter to the stop.
	state, messages string
	// optional means that the lesson can be followed without this figure if its page is full.
	optional bool
}

// covers reports whether f shows everything that earlier does.
func (f figure) covers(earlier figure) bool {
	hasMessages := earlier.messages == "" || earlier.messages == f.messages
	return f.state != "" && f.state == earlier.state && hasMessages
}

// illustrator draws a scenario's stops for paper. Like the visualizer, it omits details only from built-in scenarios,
// because we can't tell what another author's text relies on.
type illustrator struct {
	stops   []lecture.Stop
	builtIn string // the scenario's name, or "" if it isn't built in
	servers int    // the cluster's initial size

	states []string // the figure.state of each stop that has been drawn
}

func newIllustrator(file scenarios.Scenario, sc *script.Scenario, stops []lecture.Stop) *illustrator {
	il := &illustrator{stops: stops, servers: sc.Config.Servers, states: make([]string, len(stops))}
	if original, ok := scenarios.Find(file.Name); ok && original.Text == file.Text {
		il.builtIn = original.Name
	}
	return il
}

// recapPanel is like panel, but omits the remarks that could answer a question on the same page.
func (il *illustrator) recapPanel(m *Moment, stop int) Panel {
	ahead := il.stops[stop:]
	next := slices.IndexFunc(ahead, awaitsStudent)
	masked := *m
	masked.Options.Asking = next >= 0 && ahead[next].Ask != nil
	return il.panel(&masked, stop)
}

// panel draws the stop with the given index, with alt text for screen readers. Call it for the stops in order.
func (il *illustrator) panel(original *Moment, stop int) Panel {
	il.states[stop] = strings.Join(original.describeState(), "\n")
	hasLeaseBars := original.Options.Leases && len(original.View.Leases) > 0
	if hasLeaseBars { // they change as time passes
		il.states[stop] += original.At.Duration().String()
	}
	still := guide.Still{Lesson: il.builtIn, Servers: il.servers, Stop: stop, InCase: original.inCase, Text: original.Text, View: original.View}
	focus := still.Focus()

	m := *original
	m.Options.Leases = hasLeaseBars
	m.Options.Omit = still.Omitted()
	m.Options.Omit.Remarks = m.Options.Omit.Remarks || original.Options.Omit.Remarks
	if il.builtIn != "" {
		m.View = il.simplify(*m.View, stop, focus.Heartbeats)
		// Unless the text explains it, an index's tick seems to belong to the top cell, which may not be committed.
		m.Options.Omit.Ticks = m.Options.Omit.Ticks || !slices.ContainsFunc(il.stops, explainsTicks)
	}

	drawing := drawForPaper(&m, focus)
	label := template.HTMLEscapeString(m.Description())
	return Panel{
		Stop:        m.Stop,
		Picture:     template.HTML(drawing.Inline(`role="img" aria-label="` + label + `"`)),
		rewinds:     stop > 0 && il.stops[stop-1].Future != m.Future,
		caseHeading: m.caseHeading,
		figure: figure{
			height:   drawing.Height * pageWidth / figureWidth,
			state:    il.states[stop],
			messages: notableMessages(*m.View),
			optional: il.builtIn != "",
		},
	}
}

// simplify returns v without the heartbeats, clients and old overwrites that the stop doesn't need.
func (il *illustrator) simplify(v cluster.View, stop int, keepHeartbeats bool) *cluster.View {
	if !keepHeartbeats {
		v.OmitMessages(guide.IsRoutine)
	}
	if !slices.ContainsFunc(il.stops, needsClients) {
		v.Clients = nil
		v.OmitMessages(involvesClient)
	}

	// Stops with the same state share a figure, so an overwrite is old only if a stop before all of them has shown it.
	previous := stop - 1
	for previous >= 0 && il.states[previous] == il.states[stop] {
		previous--
	}
	if previous >= 0 && il.stops[previous].Future == il.stops[stop].Future {
		v.Servers = slices.Clone(v.Servers)
		for i := range v.Servers {
			if s := &v.Servers[i]; s.LastOverwrite.Event <= il.stops[previous].Event {
				s.Overwritten = nil
			}
		}
	}
	return &v
}

func explainsTicks(stop lecture.Stop) bool { return strings.Contains(stop.Text, " tick") }

var clientName = regexp.MustCompile(`\bC\d`)

// needsClients reports whether a stop names a client, or is for beginners, who get a scenario with hidden parts.
func needsClients(stop lecture.Stop) bool {
	return stop.Hidden != 0 || clientName.MatchString(stop.Text)
}

// notableMessages describes the messages that deserve a figure even if nothing else has changed.
func notableMessages(v cluster.View) string {
	v.OmitMessages(func(m cluster.MessageView) bool {
		if m.Lost {
			return !involvesClient(m) || (v.Now-m.LostAt).Duration() > lossTime
		}
		return guide.IsRoutine(m)
	})
	return formatList("", slices.Concat(v.InFlight, v.Lost), describeMessage)
}

func involvesClient(m cluster.MessageView) bool {
	return m.From.Server == raft.None || m.To.Server == raft.None
}
