package lecture

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Task is a turn-based task. After each move the cluster runs for a fixed time, so the same moves always give the
// same result. Its fields are read-only.
type Task struct {
	Turn     time.Duration
	Solution []string // the names of the author's winning moves
	// Flaw describes the bug that disabling Rules introduces. It's zero unless the task is a puzzle.
	Flaw  script.Flaw
	Rules []string

	moves    moveSet
	goals    []script.Goal
	deadEnds []script.DeadEnd
	moment   script.Moment    // the author's text for the Moment, or zero
	note     cluster.Stop     // the instructions; the task starts right after it
	setup    *script.Scenario // the scenario up to the note
}

// newTask builds the task introduced by note from the performed steps, without validating it.
func newTask(config script.Config, steps []script.Step, note cluster.Stop) *Task {
	t := &Task{Turn: defaultTurn, note: note, setup: &script.Scenario{Config: config}}
	t.moves.byName = map[string]*Move{}
	for _, st := range steps {
		if isAtOrBefore(note, st) {
			t.setup.Steps = append(t.setup.Steps, st)
		}
		if inTaskPosition(note, st) {
			t.addLine(st.Action)
		}
	}
	t.Solution = splitSolution(t.moves.list, t.Solution)
	return t
}

func (t *Task) addLine(a script.Action) {
	switch a := a.(type) {
	case script.Move:
		t.moves.addMoves(a)
	case script.Turn:
		t.Turn = a.Length
	case script.Goal:
		t.goals = append(t.goals, a)
	case script.DeadEnd:
		t.deadEnds = append(t.deadEnds, a)
	case script.Solution:
		t.Solution = a.Moves
	case script.Flaw:
		t.Flaw = a
	case script.Moment:
		t.moment = a
	case script.Without:
		t.Rules = slices.Compact(slices.Sorted(slices.Values(slices.Concat(t.Rules, a.Rules))))
	}
}

// validate says what makes the task unplayable, as the end of a sentence starting "The task at 1s", or returns "".
func (t *Task) validate() string {
	at := "`at " + t.note.At.Duration().String()
	switch {
	case t.note.Ask != nil || t.note.Triggered:
		return "must end with a note, like " + at + " note Make S2 the leader.`"
	case len(t.moves.list) == 0:
		return "needs moves, like " + at + " move isolate timeout`"
	case len(t.goals) == 0:
		return "needs a goal, like " + at + " goal s2 leads \"S2 has won.\"`"
	case t.IsPuzzle() && len(t.Rules) == 0:
		return "has a flaw, so it must switch the rule off at that time, like " + at + " without session-table`"
	case t.moment != script.Moment{} && !t.IsPuzzle():
		return "has a moment, so it needs a flaw, like " + at + " flaw \"A server may vote twice.\" \"It votes once.\"`"
	case len(t.setup.Config.Faults) > 0:
		return "can't have random faults: write `faults none`"
	}
	return ""
}

// IsPuzzle reports whether the task is a puzzle, that is, whether it has a Flaw.
func (t *Task) IsPuzzle() bool { return t.Flaw != script.Flaw{} }

// Moves returns every move that the task could ever offer, for all possible servers, in definition order. The list
// is read-only.
func (t *Task) Moves() []*Move { return t.moves.list }

// Offered returns the moves that are possible in s after the played ones, in definition order.
func (t *Task) Offered(s *cluster.Session, played []*Move) (list []*Move) {
	if len(played) >= script.MaxMoves {
		return nil
	}
	refused := func(a script.Action) bool { return !s.Accepts(a) }
	for _, m := range t.moves.list {
		if m.serverStateAllows(s) && !m.isRedundant(s, played) && !slices.ContainsFunc(m.Actions, refused) {
			list = append(list, m)
		}
	}
	return list
}

// Impossible returns a sentence explaining why the named move isn't offered in s, for a replay that skips it.
func (t *Task) Impossible(s *cluster.Session, name string) string {
	switch m := Find(t.moves.list, name); {
	case m == nil || m.serverStateAllows(s): // the server's state isn't the reason
	case m.precondition == leading:
		return "Skipped: " + words.Name(m.Place.Server) + " isn't a leader."
	case m.precondition == notLeading && s.Glance(m.Place.Server).Role == raft.Leader:
		return "Skipped: " + words.Name(m.Place.Server) + " is already a leader."
	}
	return "Skipped: this move is no longer possible."
}

// DescribeMoves returns one phrase per kind of move, such as "Time out S1, S2 or S3", for output without buttons. v
// is the view at the start of the task. Moves that only become possible later are included.
func (t *Task) DescribeMoves(v *cluster.View) (phrases []string) {
	var labels []string
	byLabel := map[string][]*Move{}
	for _, m := range t.moves.list {
		if m.Place.Server != raft.None && v.Server(m.Place.Server) == nil {
			continue
		}
		if !slices.Contains(labels, m.Label) {
			labels = append(labels, m.Label)
		}
		byLabel[m.Label] = append(byLabel[m.Label], m)
	}

	for _, label := range labels {
		phrases = append(phrases, describeGroup(byLabel[label]))
	}
	return phrases
}

// Start returns a new session at the start of the task, on real Raft if real is set.
func (t *Task) Start(code cluster.Code, opt cluster.Options, real bool) (*cluster.Session, error) {
	s, err := cluster.Open(code, t.setup, opt)
	if err != nil {
		return nil, err
	}
	for s.Events() < t.note.Event {
		if more := s.Step(); !more {
			break
		}
	}
	if real {
		_, err = s.Act(script.With{Rules: t.Rules})
	}
	return s, err
}

// Won returns the first goal that s satisfies, or nil.
func (t *Task) Won(s *cluster.Session) *script.Goal {
	for i := range t.goals {
		if allHold(s, t.goals[i].Facts) {
			return &t.goals[i]
		}
	}
	return nil
}

// Missing explains why the first goal isn't met, by naming its first false fact and the actual state. It returns ""
// if the goal is met.
func (t *Task) Missing(s *cluster.Session) string {
	for _, f := range t.goals[0].Facts {
		if holds, actual := s.Holds(f); !holds {
			return "`" + f.String() + "`, but " + actual
		}
	}
	return ""
}

// DeadEnd returns the text of the first dead end whose facts hold, or "". Goals take precedence, so call Won first.
func (t *Task) DeadEnd(s *cluster.Session) string {
	for _, end := range t.deadEnds {
		if allHold(s, end.Facts) {
			return script.Caption(end.Text)
		}
	}
	return ""
}

func allHold(s *cluster.Session, facts []script.Fact) bool {
	for _, f := range facts {
		if holds, _ := s.Holds(f); !holds {
			return false
		}
	}
	return true
}

// Play performs a move and runs s to the end of the turn, without stopping at violations.
func (t *Task) Play(s *cluster.Session, m *Move) error { return playUntil(s, m, s.Now().Add(t.Turn)) }

// Narrate is like Play, but also summarizes the turn in a few sentences. s must have narration enabled.
func (t *Task) Narrate(s *cluster.Session, m *Move) (effect string, err error) {
	played, err := playTurn(s, m, t.Turn)
	if err != nil {
		return "", err
	}
	played.unfinished = describeUnfinished(s, &played.views.end, t.Turn, t.moves.byName[waitMove] != nil)
	return played.effect(), nil
}

func playUntil(s *cluster.Session, m *Move, end netsim.Time) error {
	for _, a := range m.Actions {
		if _, err := s.Act(a); err != nil {
			return err
		}
	}
	for reached := false; !reached; {
		reached = s.AdvanceTo(end) // returns early at each violation
	}
	return s.Full()
}

// ReplayActions returns the actions that start a replay of moves, on real Raft if real is set.
func (t *Task) ReplayActions(moves []string, real bool) []script.Action {
	if real {
		return []script.Action{script.With{Rules: t.Rules}, script.Solution{Moves: moves}}
	}
	return []script.Action{script.Solution{Moves: moves}}
}

// Attempt reconstructs the attempt from a session that has passed the task's note. It returns nil if the session
// performed anything but moves, or didn't keep to the turn times.
func (t *Task) Attempt(s *cluster.Session) *Attempt {
	a := readAttempt(t, stepsAfter(t.note, s))
	if a == nil || s.Now() > a.End {
		return nil
	}
	if len(a.Moves) > 0 {
		next, pending := s.NextAt()
		hasEventsLeft := pending && next <= a.End // a turn includes all events at its end time
		a.InTurn = s.Now() < a.End || hasEventsLeft
		if a.InTurn {
			return a
		}
		a.Goal = t.Won(s)
	}

	switch {
	case a.Goal != nil: // the attempt is over
	case a.Replay == nil:
		a.Offered = t.Offered(s, a.Moves)
		a.DeadEnd = t.DeadEnd(s)
	case a.replayIndex() < len(a.Replay):
		a.findNext(s, a.replayIndex())
	}
	return a
}

// Moment plays the named moves with and without the puzzle's rule, and returns where the runs diverge, or nil if
// their narration never differs.
//
// It prefers the first divergence that changes a turn's result, falling back to the first harmless one. For
// example, a leader that replies too early does no harm if the entry commits right afterwards.
func (t *Task) Moment(code cluster.Code, names []string) (*Moment, error) {
	runs, err := t.startBoth(code)
	if err != nil {
		return nil, err
	}

	var firstHarmless *Moment // the fallback
	var played []*Move
	for i, name := range names {
		move := Find(t.Offered(runs.with, played), name)
		if move == nil || !slices.Contains(t.Offered(runs.without, played), move) {
			break
		}
		played = append(played, move)

		start := runPair{runs.without.Clone(), runs.with.Clone()}
		m, harmless, err := runs.play(move, t.Turn)
		if err != nil {
			return nil, err
		}
		if m == nil || (harmless && firstHarmless != nil) {
			continue
		}
		m.Move = i
		if err := t.fillOutcomes(m, code, start, move); err != nil {
			return nil, err
		}
		if !harmless {
			return m, nil
		}
		firstHarmless = m
	}
	return firstHarmless, nil
}

func (t *Task) startBoth(code cluster.Code) (runs runPair, err error) {
	options := cluster.Options{Trace: -1, Narrate: true}
	runs.without, err = t.Start(code, options, false)
	if err != nil {
		return runs, err
	}
	runs.with, err = t.Start(code, options, true)
	return runs, err
}

// fillOutcomes sets m.Without and m.With. It advances start from the beginning of the move's turn to m.At.
func (t *Task) fillOutcomes(m *Moment, code cluster.Code, start runPair, move *Move) error {
	sentences := script.Moment{Without: t.Flaw.Text, With: t.ruleSummary(code)}
	if t.moment != (script.Moment{}) && m.Server != raft.None {
		sentences = t.moment.About(m.Server)
	}
	m.Without.Text = script.Caption(sentences.Without)
	m.With.Text = script.Caption(sentences.With)

	if err := m.Without.capture(start.without, move, m.At); err != nil {
		return err
	}
	return m.With.capture(start.with, move, m.At)
}

// ruleSummary joins the summaries that code declares for the puzzle's rules, falling back to Flaw.Rule.
func (t *Task) ruleSummary(code cluster.Code) string {
	var summaries []string
	for _, rule := range code.Rules() {
		if slices.Contains(t.Rules, rule.Name) {
			summaries = append(summaries, rule.Summary)
		}
	}
	return cmp.Or(strings.Join(summaries, " "), t.Flaw.Rule)
}
