package entrytext_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/caption/voice"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// position identifies an entry.
type position struct {
	index raft.Index
	term  raft.Term
}

func (p position) isAfter(q position) bool {
	return p.term > q.term || (p.term == q.term && p.index > q.index)
}

func has(s *cluster.ServerView, entry position) bool {
	e := s.Raft.Entry(entry.index)
	return e != nil && e.Term == entry.term
}

// witness follows a run event by event. It reads the cards, the rows and the captions as a user does, and checks their
// predictions against all later events.
type witness struct {
	t    *testing.T
	rng  *rand.Rand
	run  *cluster.Session
	view cluster.View
	// unsound reports that a rule has been switched off, or that a disk was lost.
	unsound bool
	counts  map[string]int // of the sentences, by their pattern, and of other things that the test reports
	exams   int            // the number of exam answers that the run may still ask for

	// The predictions since the last fault that excuses them.
	safe, doomed map[position]promise
	overwrites   map[cell]promise

	// The facts that the witness collects by itself, from the logs and the states of the clients.
	committed map[raft.Index]raft.Entry
	pending   map[raft.ID][]raft.Entry // beyond the commit index, at the last event
	retried   map[request]bool
	invoked   map[request]netsim.Time
	tries     map[request]uint32
	redirects map[netsim.EventID]bool // the replies in flight that name a leader

	scratch scene.Scratch
}

type request struct {
	client kv.ClientID
	seq    uint64
}

// promise is the first prediction about an entry.
type promise struct {
	source string    // the place on the screen, with the event
	term   raft.Term // the latest one at that time
}

type cell struct {
	server raft.ID
	entry  position
}

func newWitness(t *testing.T, seed uint64, counts map[string]int) *witness {
	return &witness{
		t: t, rng: rand.New(rand.NewPCG(seed, 1)), counts: counts, exams: 4,
		safe: map[position]promise{}, doomed: map[position]promise{}, overwrites: map[cell]promise{},
		committed: map[raft.Index]raft.Entry{}, retried: map[request]bool{}, invoked: map[request]netsim.Time{},
		pending: map[raft.ID][]raft.Entry{}, tries: map[request]uint32{}, redirects: map[netsim.EventID]bool{},
	}
}

func (w *witness) open(text string) {
	run, err := cluster.Open(builtin.Code(), widgettest.Parse(w.t, text), cluster.Options{Narrate: true})
	if err != nil {
		w.t.Fatalf("opening the scenario %q: %v", text, err)
	}
	w.run = run
	w.counts["runs"]++
	w.observe()
}

func (w *witness) fail(format string, args ...any) {
	w.t.Helper()
	w.t.Fatalf("event %d: %s", w.view.Events, fmt.Sprintf(format, args...))
}

// pass lets time pass, and reads the screen at some of its events.
func (w *witness) pass(d time.Duration, oneIn int) {
	for end := w.run.Now().Add(d); w.run.World.Step(end); {
		w.observe()
		if w.rng.IntN(oneIn) == 0 {
			w.readScreen()
		}
	}
}

// do performs actions. It skips those that do not fit the state of the run, and returns their errors.
func (w *witness) do(lines string) (refusals []error) {
	for line := range strings.SplitSeq(lines, ";") {
		a, err := script.ParseAction(line)
		if err != nil {
			w.t.Fatalf("parsing the action %q: %v", line, err)
		}
		_, err = w.run.Act(a)
		if err != nil {
			refusals = append(refusals, err)
		} else if slices.Contains([]string{"without", "wipe", "forget"}, a.Verb()) {
			w.unsound = true
			clear(w.safe)
			clear(w.doomed)
			clear(w.overwrites)
		}
		w.observe()
	}
	return refusals
}

// mustDo is like do, but stops the test if the run refuses an action.
func (w *witness) mustDo(lines string) {
	w.t.Helper()
	if refusals := w.do(lines); len(refusals) > 0 {
		w.fail("the actions %q give the errors %q, want all accepted", lines, refusals)
	}
}

// observe checks the predictions against the present state. It asks each server, because the ledger knows only the
// first commit of an index.
func (w *witness) observe() {
	w.run.View(&w.view)
	w.observeClients()
	for i := range w.view.Servers {
		s := &w.view.Servers[i]
		if !s.Up {
			continue
		}
		w.observeLog(s)
		for entry, p := range w.doomed {
			if has(s, entry) && s.Raft.Commit >= entry.index {
				w.fail("S%d has committed entry %d of term %d, which %s called lost, want it never committed", s.ID, entry.index, entry.term, p.source)
			}
		}
		for entry, p := range w.safe {
			leadsLaterTerm := s.Raft.Role == raft.Leader && s.Raft.Term > p.term
			mustHaveIt := leadsLaterTerm || s.Raft.Commit >= entry.index
			if mustHaveIt && !has(s, entry) && s.Raft.Snapshot.Index < entry.index {
				w.fail("S%d (%v in term %d, commit index %d) lacks entry %d of term %d, which %s called safe, want it on each later leader and each server that commits its index",
					s.ID, s.Raft.Role, s.Raft.Term, s.Raft.Commit, entry.index, entry.term, p.source)
			}
		}
	}
}

// observeLog records the entries that a server commits. It may compact them in the same event.
func (w *witness) observeLog(s *cluster.ServerView) {
	for _, e := range w.pending[s.ID] {
		if e.Index <= s.Raft.Commit && e.Term == w.view.Ledger.CommittedTerm(e.Index) {
			w.committed[e.Index] = e
		}
	}
	w.pending[s.ID] = w.pending[s.ID][:0]
	for index := s.Raft.Last(); s.Raft.Entry(index) != nil && w.committed[index].Term == 0; index-- {
		e := *s.Raft.Entry(index)
		if index <= s.Raft.Commit {
			w.committed[index] = e
		} else {
			w.pending[s.ID] = append(w.pending[s.ID], e)
		}
	}
}

// observeClients records a retry if a client begins a further try in an event that delivers no redirect.
func (w *witness) observeClients() {
	redirected := false
	for id := range w.redirects {
		redirected = redirected || w.view.Message(id) == nil
	}
	clear(w.redirects)
	for _, m := range w.view.InFlight {
		if reply, ok := m.Payload.(*kv.Reply); ok && reply.Status == kv.NotLeader && reply.Leader != raft.None {
			w.redirects[m.ID] = true
		}
	}

	for _, c := range w.view.Clients {
		for _, call := range append([]kv.Outstanding{c.Registration}, c.Outstanding...) {
			r := request{c.ID, call.Seq}
			if call.Try > max(w.tries[r], 1) && !redirected {
				w.retried[r] = true
			}
			w.tries[r] = call.Try
			w.invoked[r] = c.Since
		}
	}
}

// finish repairs all faults, and checks that the predicted overwrites then happen.
func (w *witness) finish() {
	w.do("heal; restart all; resume all; loss 0%; put c1 z last")
	w.pass(3*time.Second, 300)
	for c, p := range w.overwrites {
		s := w.view.Server(c.server)
		if s != nil && s.Standing != cluster.Outside && w.view.Leader() != nil && has(s, c.entry) {
			w.fail("3 s after all faults were repaired, S%d still has entry %d of term %d, want it overwritten, as %s predicted", s.ID, c.entry.index, c.entry.term, p.source)
		}
	}
}

func (w *witness) promise(kind, source string) promise {
	w.counts[fmt.Sprintf("predictions: %s, by a %s", kind, source)]++
	p := promise{source: fmt.Sprintf("a %s at event %d", source, w.view.Events)}
	for i := range w.view.Servers {
		p.term = max(p.term, w.view.Servers[i].Raft.Term)
	}
	return p
}

// promiseSafety records that an entry was called safe. It reports whether that agrees with the earlier predictions.
func (w *witness) promiseSafety(entry position, source string) bool {
	p := w.promise("safe", source)
	if _, known := w.safe[entry]; !known {
		w.safe[entry] = p
	}
	_, contradicts := w.doomed[entry]
	return !contradicts
}

// promiseLoss is like promiseSafety, for an entry that is never committed.
func (w *witness) promiseLoss(entry position, source string) bool {
	w.doomed[entry] = w.promise("never committed", source)
	_, contradicts := w.safe[entry]
	return !contradicts
}

func (w *witness) promiseOverwrite(s *cluster.ServerView, entry position, source string) bool {
	agrees := w.promiseLoss(entry, source)
	w.overwrites[cell{s.ID, entry}] = w.doomed[entry]
	return agrees && has(s, entry)
}

// readScreen checks all that the screen says about entries.
func (w *witness) readScreen() {
	frame := scene.Frame{View: &w.view, List: new(draw.List), Tree: new(ui.Tree), Scratch: &w.scratch}
	w.scratch.Begin()
	frame.Logs(draw.Rect{W: 500, H: 400}, scene.LogScroll{Follow: true})
	for i := range w.view.Servers {
		s := &w.view.Servers[i]
		w.readRow(s, frame.Tree.Find(fmt.Sprintf("log/%d", s.ID)).Value)
		w.readCards(s)
	}
	w.readCaption()
}

func (w *witness) cardOf(s *cluster.ServerView, e *raft.Entry) card {
	subject := entrytext.Subject{Server: s.ID, Index: e.Index, Term: e.Term}
	notes, _ := w.run.Notes(0)
	return card{w, s, position{e.Index, e.Term}, e, entrytext.Describe(entrytext.In{View: &w.view, Notes: notes}, subject)}
}

// readRow records the prediction in the words of a row. They are about its last entry at least, so the card of that
// entry must have the same verdict.
func (w *witness) readRow(s *cluster.ServerView, words string) {
	last := s.Raft.Entry(s.Raft.Last())
	if last == nil {
		return
	}
	c := w.cardOf(s, last)
	switch {
	case strings.Contains(words, "will be overwritten"):
		w.promiseOverwrite(s, c.entry, "row")
	case strings.Contains(words, "can never be committed"):
		w.promiseLoss(c.entry, "row")
	}

	w.counts["rows"]++
	for _, verdict := range []string{"will be overwritten", "can never be committed", "conflicts with a commit"} {
		if strings.Contains(words, verdict) != strings.Contains(c.text.Verdict, verdict) {
			w.fail("S%d's row in the log view says %q, but the card of its last entry says %q, want %q in both or in neither", s.ID, words, c.text, verdict)
		}
	}
}

// readCards checks the cards of the last entries of a row, and those of its overwritten ones. Of the many entries
// that a server knows to be committed, it takes a sample.
func (w *witness) readCards(s *cluster.ServerView) {
	for _, e := range slices.Concat(s.Raft.Log[max(len(s.Raft.Log)-8, 0):], s.Overwritten) {
		isCommon := e.Index <= s.Raft.Commit && w.view.Playback == nil
		if isCommon && w.rng.IntN(8) > 0 {
			continue
		}
		if c := w.cardOf(s, &e); c.text.Title != "" {
			w.counts["cards"]++
			c.check()
		}
	}
}

// readCaption records the prediction of the caption, and compares it with the card of its entry.
func (w *witness) readCaption() {
	var v voice.Voice
	v.Arrive(&voice.RunState{Run: diagnosis.Run{View: &w.view}})
	caption := v.Caption()
	neverCommits := strings.Contains(caption.Text, "can never commit")
	mayCommit := strings.Contains(caption.Text, "To commit it")
	if !neverCommits && !mayCommit {
		return
	}

	s := w.view.Server(caption.Subject.Server)
	c := w.cardOf(s, s.Raft.Entry(caption.Subject.Index))
	if neverCommits {
		w.promiseLoss(c.entry, "caption")
	}
	isDoomed := strings.Contains(c.text.Verdict, "will be overwritten") || strings.Contains(c.text.Verdict, "never")
	if isDoomed != neverCommits {
		w.fail("the caption says %q, but the card of S%d's entry %d says %q, want them to agree on whether the entry can commit", caption.Text, s.ID, c.entry.index, c.text)
	}
}
