package cli

import (
	"fmt"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
)

// lessonSummary counts the stops of a file, and has remarks on its tasks for the author.
type lessonSummary struct {
	stops, questions, tasks uint64
	hints                   int
	remarks                 []string
}

// endsInStop reports whether the last action of a "when" is a note or a question.
func endsInStop(w script.When) bool {
	switch script.Final(w).(type) {
	case script.Note, script.Ask:
		return true
	}
	return false
}

// addStops counts the stops of a finished future, and reports whether the last one is a task. It
// follows [lecture.Stops], but does not play the future again. lines has the line of each step.
func (o *outcomes) addStops(s *cluster.Session, future int, lines map[netsim.EventID]int) (task bool) {
	l, stops := &o.lesson, s.Stops()
	var note *cluster.Stop // the last plain note, unless an earlier future had it
	line := 0              // of the latest stop that has one: two futures can have equal stops after their fork
	for i, stop := range stops {
		line = max(line, lines[stop.Event])
		task = stop.Ask == nil && !stop.Triggered
		if !o.isNew([2]any{lecture.KeyOf(stop), line}, stop.Event) {
			continue
		}
		if l.stops++; stop.Ask != nil {
			l.questions++
		} else if task {
			note = &stops[i]
		}
	}
	task = task && slices.ContainsFunc(s.Waiting(), endsInStop)
	if note == nil {
		return task
	}
	if task {
		l.tasks++
		l.remarks = append(l.remarks, fmt.Sprintf("%sthe task at %s waits for the student: %s", inFuture(future), note.At, note.Text))
	}
	if !slices.ContainsFunc(stops, func(praise cluster.Stop) bool { return praise.Triggered && praise.At >= note.At }) {
		return task
	}
	for _, t := range s.Triggers() {
		if t.Event != 0 && t.Since == note.At && endsInStop(t.When) {
			l.remarks = append(l.remarks, fmt.Sprintf("note: %s`when %s` at %s holds %s, without the student: a task needs a fact that stays false",
				inFuture(future), t.When.Fact, t.Since, words(t.At == t.Since, "at once", "at "+t.At.String())))
			break
		}
	}
	return task
}

// lines returns the remarks and the counts, or nothing for a file without stops.
func (l *lessonSummary) lines() []string {
	if l.stops == 0 {
		return nil
	}
	counts := fmt.Sprintf("%s, %s, %s, %s", count(l.stops, "stop"), count(l.questions, "question"), count(l.tasks, "task"), count(uint64(l.hints), "hint"))
	return append(slices.Clip(l.remarks), counts+words(l.hints > 0 && l.tasks == 0, " (hints appear only at a task)", ""))
}
