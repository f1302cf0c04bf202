package cli

import (
	"fmt"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
)

// A stop is a note or a question, at which a lesson pauses. A task is a note with a "when" that waits for the
// student, and then shows the next stop. Both begin at the same time: for example, the note "Crash S1" at 1s, and
// a "when" at 1s that shows "Well done" once S1 is down.

// lessonSummary counts the stops of a file, and has remarks on its tasks for the author.
type lessonSummary struct {
	stops, questions, tasks uint64
	hints                   int
	remarks                 []string
	counted                 map[stopKey]bool // futures share the stops before their fork, which count once
}

// stopKey identifies a stop across futures.
type stopKey struct {
	content any // the result of [lecture.KeyOf]
	event   netsim.EventID
	// lastLine is the highest line in the file of the stops so far. If two futures have an equal note after their
	// fork, in the lines 8 and 12, these count twice. So do the stops that a "when" shows later, which have no line.
	lastLine int
}

// endsInStop reports whether the last action of a "when" is a note or a question.
func endsInStop(w script.When) bool {
	switch script.Final(w).(type) {
	case script.Note, script.Ask:
		return true
	}
	return false
}

// isPlainNote reports whether a stop is a note that no "when" has triggered.
func isPlainNote(stop cluster.Stop) bool { return stop.Ask == nil && !stop.Triggered }

// endsInTask reports whether the last stop of a finished session is a task. It follows [lecture.Stops], but needs
// no replay.
func endsInTask(s *cluster.Session) bool {
	stops := s.Stops()
	return len(stops) > 0 && isPlainNote(stops[len(stops)-1]) && slices.ContainsFunc(s.Waiting(), endsInStop)
}

// add counts the stops of a finished future, and remarks on its task.
func (l *lessonSummary) add(f playedFuture) {
	note := l.countNewStops(f)
	if note == nil {
		return
	}

	prefix := inFuture(f.number)
	if f.endsInTask {
		l.tasks++
		l.remarks = append(l.remarks, fmt.Sprintf("%sthe task at %s waits for the student: %s", prefix, note.At, note.Text))
	}
	if t := prematureTrigger(f.session, note.At); t != nil {
		l.remarks = append(l.remarks, fmt.Sprintf("note: %s`when %s` at %s holds %s, without the student: a task needs a fact that stays false",
			prefix, t.When.Fact, t.Since, ifElse(t.At == t.Since, "at once", "at "+t.At.String())))
	}
}

// countNewStops counts the stops that no earlier future had. It returns the last plain note among them, or nil.
func (l *lessonSummary) countNewStops(f playedFuture) (lastNote *cluster.Stop) {
	if l.counted == nil {
		l.counted = map[stopKey]bool{}
	}
	lastLine := 0
	for _, stop := range f.session.Stops() {
		lastLine = max(lastLine, f.lines[stop.Event])
		key := stopKey{content: lecture.KeyOf(stop), event: stop.Event, lastLine: lastLine}
		if l.counted[key] {
			continue
		}

		l.counted[key] = true
		l.stops++
		if stop.Ask != nil {
			l.questions++
		} else if isPlainNote(stop) {
			lastNote = &stop
		}
	}
	return lastNote
}

// prematureTrigger returns the first "when" that began at the time of a note and has shown its stop, or nil.
// No student acts in this run, so such a task solves itself.
func prematureTrigger(s *cluster.Session, noteAt netsim.Time) *cluster.Trigger {
	if !slices.ContainsFunc(s.Stops(), func(stop cluster.Stop) bool { return stop.Triggered && stop.At >= noteAt }) {
		return nil
	}
	for _, t := range s.Triggers() {
		belongsToTask := t.Since == noteAt && endsInStop(t.When)
		if triggered := t.Event != 0; triggered && belongsToTask {
			return &t
		}
	}
	return nil
}

// lines returns the remarks and the counts, or nothing for a file without stops.
func (l *lessonSummary) lines() []string {
	if l.stops == 0 {
		return nil
	}
	counts := fmt.Sprintf("%s, %s, %s, %s",
		count(l.stops, "stop"), count(l.questions, "question"), count(l.tasks, "task"), count(l.hints, "hint"))
	return append(slices.Clip(l.remarks), counts+ifElse(l.hints > 0 && l.tasks == 0, " (hints appear only at a task)", ""))
}
