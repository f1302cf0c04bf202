package run

import (
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/teach/lecture"
	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// A stop is a note or question where a lesson pauses. A task is a note paired with a "when" that starts at the same
// time, waits for the student, and then shows the next stop. For example, the note "Crash S1" at 1s might be paired
// with a "when" at 1s that shows "Well done" once S1 is down.

// lessonSummary counts a lesson's stops, and collects remarks on its tasks for the author.
type lessonSummary struct {
	stops, questions, tasks uint64
	hints                   int
	remarks                 []string
	counted                 map[stopKey]bool // deduplicates the stops that futures share before their fork
}

// stopKey identifies a stop across futures.
type stopKey struct {
	content any // the result of [lecture.KeyOf]
	event   netsim.EventID
	// lastLine is the highest line number of any stop so far. It distinguishes identical notes that two futures show
	// after their fork, say on lines 8 and 12. It does the same for later stops triggered by a "when", which have no
	// line number.
	lastLine int
}

// endsInStop reports whether w's final action is a note or a question.
func endsInStop(w script.When) bool { return lecture.IsStop(script.Final(w)) }

// isPlainNote reports whether stop is a note that wasn't triggered by a "when".
func isPlainNote(stop cluster.Stop) bool { return stop.Ask == nil && !stop.Triggered }

// endsInTask reports whether a finished session's last stop is a task. It mirrors the logic of [lecture.Stops], but
// avoids a replay.
func endsInTask(s *cluster.Session) bool {
	stops := s.Stops()
	return len(stops) > 0 && isPlainNote(stops[len(stops)-1]) && slices.ContainsFunc(s.Waiting(), endsInStop)
}

// add counts a finished future's stops and records any remarks about its task.
func (l *lessonSummary) add(f playedFuture) {
	note := l.countNewStops(f)
	if note == nil {
		return
	}

	prefix := findings.FuturePrefix(f.number)
	if f.endsInTask {
		l.tasks++
		l.remarks = append(l.remarks, fmt.Sprintf("%sthe task at %s waits for the student: %s", prefix, note.At, note.Text))
	}
	if t := prematureTrigger(f.session, note.At); t != nil {
		l.remarks = append(l.remarks, fmt.Sprintf("note: %s`when %s` at %s holds %s, before the student does anything. In a task, the fact must stay false until the student acts",
			prefix, t.When.Fact, t.Since, words.Either(t.At == t.Since, "at once", "at "+t.At.String())))
	}
}

// countNewStops counts the stops not seen in an earlier future. It returns the last plain note among them, or nil.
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

// prematureTrigger returns the first "when" that started at noteAt and has already shown its stop, or nil. There is no
// student in this run, so such a task has solved itself.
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

// lines formats the remarks and counts. It returns nil if there are no stops.
func (l *lessonSummary) lines() []string {
	if l.stops == 0 {
		return nil
	}
	counts := fmt.Sprintf("%s, %s, %s, %s",
		words.Count(l.stops, "stop"), words.Count(l.questions, "question"), words.Count(l.tasks, "task"), words.Count(l.hints, "hint"))
	return append(slices.Clip(l.remarks), counts+words.Either(l.hints > 0 && l.tasks == 0, " (hints appear only at a task)", ""))
}
