package shell

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// run is a run of the cluster with its state in the interface.
type run struct {
	world *cluster.Session
	view  cluster.View
	name  string
	// base is the scenario that a restart opens: the run without the user's actions.
	base  *script.Scenario
	notes []cluster.Note // the newest sentences
	noted int            // number of notes that were read
	story *scene.Timeline
	seen  int // number of violations that were shown
	fired int // index of the violation that stopped the run last
	acts  int // number of the user's actions
	// lesson is the lesson that the run belongs to, or nil.
	lesson *ruleLesson
	// clue reports whether the card with the report of the run's bug is open.
	clue bool
	// toldFull reports whether the user was told about the end of the run: see checkFull.
	toldFull bool
}

// notesKept is the maximum number of sentences in the narration.
const notesKept = 500

// replace makes r the current run.
func (m *model) replace(r run) {
	m.run = r
	m.selection, m.seek, m.alarm, m.menu = selection{}, nil, false, nil
	m.stage, m.inspector, m.feed = stagePanel{}, inspectorPanel{}, feedPanel{}
	m.logs.at.Follow = true
	m.refresh()
}

// start opens sc as the current run. On an error the current run stays.
func (m *model) start(sc *script.Scenario, name string) error {
	o := cluster.Options{Narrate: true}
	if sc.Config.Bug != "" {
		o.Trace = bugTrace
	}
	w, err := cluster.Open(m.code, sc, o)
	if err != nil {
		return err
	}
	m.replace(run{world: w, name: name, base: sc, story: new(scene.Timeline), clue: m.noticed(sc.Config.Bug) != ""})
	return nil
}

// refresh updates the view from the world. It is called after time has passed or an action was
// performed.
func (m *model) refresh() {
	m.world.View(&m.view)
	fresh, next := m.world.Notes(m.noted)
	m.notes, m.noted = append(m.notes, fresh...), next
	for i := range fresh {
		m.story.Add(fresh[i])
	}
	m.story.Observe(&m.view)
	if extra := len(m.notes) - notesKept; extra > notesKept/4 {
		m.notes = slices.Delete(m.notes, 0, extra)
	}
	if n := len(m.view.Verdict.Violations); n > m.seen {
		m.fired, m.seen = m.seen, n
		m.playing, m.seek, m.alarm = false, nil, true
	}
	m.checkFull()
	m.forget()
}

func (r *run) server(id raft.ID) *cluster.ServerView {
	for i := range r.view.Servers { // servers that left may leave gaps in the IDs
		if r.view.Servers[i].ID == id {
			return &r.view.Servers[i]
		}
	}
	return nil
}

func (r *run) client(id kv.ClientID) *cluster.ClientView {
	for i := range r.view.Clients { // clients that left may leave gaps in the IDs
		if r.view.Clients[i].ID == id {
			return &r.view.Clients[i]
		}
	}
	return nil
}

// message returns a message in flight or lost, or nil if it is neither.
func (r *run) message(id netsim.EventID) *cluster.MessageView {
	for _, list := range [...][]cluster.MessageView{r.view.InFlight, r.view.Lost} {
		for i := range list {
			if list[i].ID == id {
				return &list[i]
			}
		}
	}
	return nil
}

// leader returns the running leader with the highest term, or None.
func (r *run) leader() raft.ID {
	if s := r.view.Leader(); s != nil {
		return s.ID
	}
	return raft.None
}
