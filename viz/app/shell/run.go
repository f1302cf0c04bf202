package shell

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// run is a run of the cluster with all its futures, and its state in the interface.
type run struct {
	travel *travel.Run
	// world and view show the run at the playhead. Only travel moves the world.
	world  *cluster.Session
	view   cluster.View
	lanes  *lanes
	final  final
	heard  heard
	name   string
	origin origin
	talk   talk
	tips   tips
	// base is the scenario that a restart opens: the run without the user's actions.
	base  *script.Scenario
	seen  int // number of violations up to the playhead
	fired int // index of the violation that stopped the run last
	acts  int // number of the user's changes to actions and futures
	// skipped is the number of skipped steps up to the playhead.
	skipped int
	// recording is the recording that the run plays back, or nil.
	recording *recording.Recording
	// lesson is the lesson that the run belongs to, or nil.
	lesson *ruleLesson
	// clue reports whether the card with the report of the run's bug is open.
	clue bool
	// toldFull reports whether the user was told about the end of the run: see checkFull.
	toldFull bool
	// trouble is the last problem with the machines that the user was told about.
	trouble string
}

// replace makes r the current run.
func (m *model) replace(r run) {
	m.shelve()
	m.run, m.places = r, places{}
	m.selection, m.seek, m.alarm, m.menu = selection{}, nil, false, nil
	m.stage, m.inspector, m.feed, m.story = stagePanel{}, inspectorPanel{}, feedPanel{}, storyPanel{}
	m.logs.at.Follow, m.charts = true, charts{}
	m.refresh()
}

// start opens sc as the current run. On an error the current run stays.
func (m *model) start(sc *script.Scenario, name string) error {
	if recording.Is(sc.Source.Text) {
		return m.restartRecording(sc)
	}
	o := cluster.Options{}
	if sc.Config.Bug != "" {
		o.Trace = bugTrace
	}
	return m.startWith(sc, name, o)
}

func (m *model) startWith(sc *script.Scenario, name string, o cluster.Options) error {
	l := &lanes{of: map[*travel.Future]*scene.Timeline{}}
	t, err := travel.Open(m.code, sc, travel.Options{Cluster: o, Observe: l.observe, Clock: m.realTime})
	if err != nil {
		return err
	}
	m.replace(run{travel: t, lanes: l, name: name, base: sc, clue: m.noticed(sc.Config.Bug) != ""})
	if m.beginTalk(); m.talk.on() {
		m.drawer = noDrawer // the stops need the logs
	}
	return nil
}

// previewFor is the longest part of a scenario that is computed ahead of the playhead.
const previewFor = 10 * time.Minute

// preview lets the timeline show a scenario with a length as a whole, before it is played.
func (r *run) preview() {
	if r.base.Set["for"] {
		r.travel.Preview(netsim.Time(min(r.base.Config.For, previewFor)))
	}
}

// refresh updates the view after the playhead has moved or an action was performed. It stops time
// at a new violation, unless a jump only passes it.
func (m *model) refresh() {
	m.world = m.travel.Session()
	m.world.View(&m.view)
	m.showLate()
	n := len(m.view.Verdict.Violations)
	if n > m.seen && (m.seek == nil || m.seek.goes) && !m.explainsViolations() {
		m.fired = m.seen
		m.playing, m.seek, m.alarm = false, nil, true
	}
	m.seen, m.playing = n, m.playing && !m.asking()
	if m.lesson != nil && m.view.Now < m.lesson.end {
		m.lesson.found = nil
	}
	m.alarm = m.alarm && m.broken() != nil
	if t := m.travel.Trouble(); t != m.trouble {
		if m.trouble = t; t != "" {
			m.showError("Time travel has a problem with this code", t)
		}
	}
	m.checkFull()
	m.reportSkippedDrop()
	if m.seek == nil {
		m.forget()
	}
}

func (r *run) server(id raft.ID) *cluster.ServerView { return r.view.Server(id) }

func (r *run) client(id kv.ClientID) *cluster.ClientView { return r.view.Client(id) }

func (r *run) message(id netsim.EventID) *cluster.MessageView { return r.view.Message(id) }

// leader returns the running leader with the highest term, or None.
func (r *run) leader() raft.ID {
	if s := r.view.Leader(); s != nil {
		return s.ID
	}
	return raft.None
}

// heard caches the notes around the playhead.
type heard struct {
	notes       []cluster.Note
	next        int // notes[next:] are after the playhead
	future      *travel.Future
	events, end netsim.EventID
	pending     bool // some notes are not computed yet
}

// notes returns the notes up to the playhead and after it, oldest first.
func (m *model) notes() (past, ahead []cluster.Note) {
	if m.timeline.held { // a frame of a drag has no time to compute older notes
		past, _ = m.world.Notes(0)
		return past[max(len(past)-notesKept, 0):], nil
	}
	r := &m.run
	h, t := &r.heard, r.travel
	if h.future != t.Current() || h.events != r.view.Events || h.end != t.End().Events {
		notes, next := t.NotesInto(h.notes, notesKept, notesAhead)
		*h = heard{notes, next, t.Current(), r.view.Events, t.End().Events, t.NotesPending()}
	}
	if r.secret() {
		return h.notes[:h.next], nil
	}
	return h.notes[:h.next], h.notes[h.next:]
}
