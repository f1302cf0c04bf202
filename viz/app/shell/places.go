package shell

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/travel"
	"raftarium/web/link"
)

// places follows the browser's history. Back and Forward then move within the open run, and keep
// the actions and futures that an older address does not contain.
type places struct {
	list []place
	at   int         // index of the present entry
	kept *travel.Run // the host does not receive this run before an action in it
	told link.Start  // the last address that the host received
	// needsEntry reports that the user has opened the run, and that it has no entry yet.
	needsEntry bool
}

// place is a state of the interface that an address restores.
type place struct {
	future *travel.Future
	acts   int
	link   link.Start // without the scenario
}

// timeless returns the place without the parts that change as time passes.
func (p place) timeless() place {
	p.link.At = 0
	p.link.Events = 0
	p.link.Digest = ""
	p.link.Until = 0
	return p
}

// mostPlaces is the number of history entries that are kept. Browsers keep 50 to 100.
const mostPlaces = 200

// tellEvery is the interval between two updates of the address, in ticks.
const tellEvery = TicksPerSecond / 2

// here returns the present place.
func (m *model) here() place {
	if m.showsWritten() {
		return place{m.travel.Current(), m.acts, link.Start{History: m.charts.Written().Text}}
	}
	return m.inRun()
}

// inRun returns the present place in the run.
func (m *model) inRun() place {
	l := link.Start{
		At: min(m.view.Now.Duration(), link.MaxAt), Events: uint64(m.view.Events), Digest: m.shortDigest(),
		Select: m.inDetails().ID(), Play: m.player.Playing,
	}
	if m.travel.Past() {
		l.Until = min(m.travel.Current().Until().Duration(), link.MaxAt)
	}
	l.View = m.viewLink()
	if m.story.IsOpen() {
		l.About = m.story.About().String()
	}
	if m.name != freePlay {
		l.Name = m.name
	}
	l.Present = m.presenting && !m.embedded
	l.Embed = m.embedded
	if m.origin.listed {
		l.Open = m.origin.file.Name
	}
	if at := m.guide.Current(); m.guide.Pauses() {
		l.Step = at + 1
		restsAtStop := m.guide.At(at) && !m.player.Playing && m.guide.Future(at) == m.travel.Current()
		if m.byName() && restsAtStop {
			// The address of a step stays valid when the run of its scenario changes.
			l.At = 0
			l.Events = 0
			l.Digest = ""
			l.Until = 0
			l.Name = ""
		}
	}
	return place{m.travel.Current(), m.acts, l}
}

// byName reports whether a name of the library describes the run.
func (r *run) byName() bool { return r.origin.listed && !r.origin.modified && r.acts == 0 }

// withRun adds the run to a link, unless its name and step are enough.
func (m *model) withRun(l link.Start) (_ link.Start, err error) {
	switch current := m.travel.Current(); {
	case l.History != "":
	case m.byName() && l.Step > 0 && m.guide.Future(l.Step-1) == current:
	case m.byName() && l.Step == 0 && m.travel.Futures()[m.player.Base.Current] == current:
	default:
		l.Scenario, err = m.scenarioText()
	}
	return l, err
}

// shortDigest returns the part of the digest that a link contains.
func (r *run) shortDigest() string { return fmt.Sprintf("%08x", r.view.Digest>>32) }

// tell updates the address. During a jump the host keeps the old one, so that a reload repeats the
// jump of a link.
func (m *model) tell() {
	if m.hasAddress() && !m.browsing() {
		m.record(m.here(), false)
		m.nameEntry()
	}
}

// nameEntry gives the host the name of the run, or "" in free play. A browser applies a title to the
// present entry of its history, so the run must have its entry first.
func (m *model) nameEntry() {
	host, ok := m.host.(interface{ NameRun(string) })
	switch {
	case !ok:
	case m.name == freePlay:
		host.NameRun("")
	default:
		host.NameRun(m.name)
	}
}

// hasAddress reports whether the host may receive the present place.
func (m *model) hasAddress() bool {
	moving := m.player.Seeking() || m.player.Dragging
	withheld := m.places.kept == m.travel && m.acts == 0
	return !moving && !withheld
}

// leave pauses the run, and records the place to which Back returns.
func (m *model) leave() {
	m.player.Halt()
	m.tell()
}

// visited adds the present place to the history.
func (m *model) visited() { m.record(m.here(), true) }

func (m *model) record(here place, visit bool) {
	p := &m.places
	visit = (visit || p.needsEntry) && !m.embedded
	p.needsEntry = false
	playedOn := false
	switch {
	case len(p.list) == 0:
		p.list = []place{here}
	case p.list[p.at] == here:
		return
	case visit:
		p.list = append(p.list[max(p.at+2-mostPlaces, 0):p.at+1], here)
		p.at = len(p.list) - 1
	default:
		playedOn = here.link.Play && here.timeless() == p.list[p.at].timeless()
		p.list[p.at] = here
	}
	p.kept = nil
	host, ok := m.host.(Linker)
	l, err := m.withRun(here.link)
	if !ok || err != nil || m.player.Recording != nil { // a recording is too long for an address
		return
	}
	p.told = l
	if keeper, ok := host.(PositionKeeper); ok && playedOn {
		keeper.KeepPosition(l)
		return
	}
	host.SetAddress(l, visit)
}

// known returns the future of an address in the history, and makes it the present entry. It
// returns nil if the open run does not have this place.
func (m *model) known(l link.Start) *travel.Future {
	l.Scenario = ""
	for i, p := range slices.Backward(m.places.list) {
		if i != m.places.at && p.link == l && slices.Contains(m.travel.Futures(), p.future) {
			m.places.at = i
			return p.future
		}
	}
	return nil
}
