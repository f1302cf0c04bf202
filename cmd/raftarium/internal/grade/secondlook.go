package grade

import (
	"cmp"
	"fmt"
	"io"
	"maps"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim/cluster/script/plain"
)

// secondLook makes the last lines of the output. They list every grade that may be wrong.
type secondLook struct {
	all        []Submission
	args       []string // the submissions as the user has named them
	requested  []string // the exercises of --exercise
	roster     *roster  // nil without --gradebook
	hasArchive bool     // --feedback names a zip file
	hasTable   bool     // --csv or --gradebook is given
}

// write writes the lists, from the least urgent to the most urgent, so that a long list of harmless
// cases pushes nothing important off the screen.
func (l secondLook) write(w io.Writer) {
	absent, missing := l.withoutSubmission()
	blank, kept := l.byCell(absent)
	writeList(w, "no submission found, so the cell stays blank", l.blankAdvice(), joinToFit(blank))
	writeList(w, "no submission found, so the cell is unchanged", "Do nothing, unless you expected a new submission", kept)
	writeList(w, "excused, not assigned or locked, so the cell is unchanged", "Leave these cells as they are", l.protected())
	if l.roster != nil {
		writeList(w, "an earlier grade is replaced", "To keep it, put it back in the new table before you upload", l.roster.replaced)
	}

	writeList(w, "the name has several pairs of numbers", "Check the user, or add --gradebook", l.guessed())
	writeList(w, "points lost, and grade has not read the student's online text",
		"Read it, because it may say that they uploaded the wrong file", l.unreadTexts())
	writeList(w, "grade cannot read these statuses", "Check them for drafts and late work", l.unknownStatuses())
	writeList(w, "late, but nothing is deducted", "Apply your own rule for late work", l.late())
	writeList(w, "a draft or not submitted, but graded like the others",
		"Decide whether drafts count. If the table shows no submission, download it again, because it may be out of date", l.drafts())
	writeList(w, "equal code, apart from comments and layout", "Read the code, because a match alone doesn't prove copying", l.equalCode())
	writeList(w, "only free points, which our solution of the preceding exercise gets too",
		"Decide whether these points count", l.onlyFreePoints())
	writeList(w, "points lost for a reason that you should check",
		"If the student isn't at fault, remove the cause and grade again", l.lostPoints())
	writeList(w, "submitted according to the table, but not among the given submissions",
		"Unless you left them out on purpose, download their work again and grade it. Don't enter 0", missing)
	writeList(w, "no grade, so look at these yourself", "Remove the cause and grade again, or enter the grade by hand", l.withoutGrade())
	problem, advice := l.doubtHeading()
	writeList(w, problem, advice, l.doubtful())

	for _, warning := range l.warnings() {
		fmt.Fprintln(w)
		writeWrapped(w, "", "warning: "+warning)
	}
}

// match returns the match of a submission. Without a table, it has no students.
func (l secondLook) match(i int) gradebook.Match {
	if l.roster != nil {
		return l.roster.matches[i]
	}

	switch owner := l.all[i].student; {
	case owner.Platform == gradebook.Canvas && owner.Doubt != "":
		return gradebook.Match{Doubt: owner.Doubt + ": add --gradebook, so that the table decides"}
	case owner.Platform != gradebook.Canvas && l.hasArchive:
		return gradebook.Match{Doubt: cmp.Or(owner.Doubt, "its name is not from Canvas")}
	}
	return gradebook.Match{}
}

// students returns the certain or the probable students of a submission.
func (l secondLook) students(i int) []*gradebook.Student {
	m := l.match(i)
	return slices.Concat(m.Students, m.Candidates)
}

// label names the students of a submission if they are certain, and otherwise the submission.
func (l secondLook) label(i int) string {
	switch m := l.match(i); {
	case m.IsByGroup:
		return fmt.Sprintf("%s of the group %q", studentList(m.Students), l.all[i].student.Name)
	case len(m.Students) > 0:
		return studentList(m.Students)
	}
	return fmt.Sprintf("%q", l.all[i].Name)
}

func studentList(students []*gradebook.Student) string {
	var names []string
	for _, s := range students {
		names = append(names, s.String())
	}
	return strings.Join(names, ", ")
}

// withoutSubmission returns the students to whom no submission belongs. missing has those who have one
// according to the table, and absent the others. Neither includes protected students.
func (l secondLook) withoutSubmission() (absent []*gradebook.Student, missing []string) {
	if l.roster == nil {
		return nil, nil
	}
	hasSubmission := map[*gradebook.Student]bool{}
	for i := range l.all {
		for _, s := range l.students(i) {
			hasSubmission[s] = true
		}
	}

	var hidden []string
	for _, s := range l.roster.book.Students {
		switch {
		case hasSubmission[s], l.isProtected(s):
		case s.Status.State != gradebook.Submitted && s.Status.State != gradebook.Draft:
			absent = append(absent, s)
		case strings.HasPrefix(s.Name, "."):
			hidden = append(hidden, fmt.Sprintf("%v: the shell hides this folder, so add download/.[!.]*", s))
		default:
			missing = append(missing, s.String())
		}
	}
	return absent, append(joinToFit(missing), hidden...)
}

// byCell divides students without a submission into those whose cell is blank, and the others.
func (l secondLook) byCell(absent []*gradebook.Student) (blank, kept []string) {
	for _, s := range absent {
		if grade := l.roster.book.Grade(s); grade != "" {
			kept = append(kept, fmt.Sprintf("%v keeps %q", s, grade))
		} else {
			blank = append(blank, s.String())
		}
	}
	return blank, kept
}

func (l secondLook) blankAdvice() string {
	if l.roster != nil && l.roster.book.Platform == gradebook.Canvas {
		return "Canvas leaves a blank out of the student's total, so enter 0 if the assignment must count"
	}
	return "Enter 0 if the assignment must count"
}

func (l secondLook) isProtected(s *gradebook.Student) bool { return l.roster.protection(s) != "" }

// needsGrade reports false if a submission certainly belongs only to students whose cells must not change.
func (l secondLook) needsGrade(i int) bool {
	students := l.match(i).Students
	return len(students) == 0 || slices.ContainsFunc(students, func(s *gradebook.Student) bool { return !l.isProtected(s) })
}

// protected returns the students whose cells must not change, with the score of any submission that is certainly theirs.
func (l secondLook) protected() (items []string) {
	if l.roster == nil {
		return nil
	}
	scores := map[*gradebook.Student]string{}
	for i := range l.all {
		for _, s := range l.match(i).Students {
			scores[s] = ", " + l.all[i].Score()
		}
	}
	for _, s := range l.roster.book.Students {
		if reason := l.roster.protection(s); reason != "" {
			items = append(items, fmt.Sprintf("%v%s: %s", s, scores[s], reason))
		}
	}
	return items
}

// guessed returns the submissions whose user of Canvas is only probable. With a table, they are doubtful.
func (l secondLook) guessed() (items []string) {
	for i := range l.all {
		if owner := l.all[i].student; owner.IsGuess && l.roster == nil {
			items = append(items, fmt.Sprintf("%s: taken for the user %s", l.label(i), owner.ID))
		}
	}
	return items
}

// unreadTexts returns the students who have lost points, and whose online text may say why.
func (l secondLook) unreadTexts() (items []string) {
	for i := range l.all {
		if s := &l.all[i]; s.hasOnlineText && s.hasLostPoints() {
			items = append(items, l.label(i))
		}
	}
	return joinToFit(items)
}

// unknownStatuses returns the statuses that are not in English, with the most frequent one first.
func (l secondLook) unknownStatuses() (items []string) {
	const mostNames = 3 // a rarer status gets the names of its students
	if l.roster == nil {
		return nil
	}
	students := map[string][]*gradebook.Student{}
	for _, s := range l.roster.book.Students {
		if s.Status.IsForeign {
			students[s.Status.Text] = append(students[s.Status.Text], s)
		}
	}

	byFrequency := func(a, b string) int {
		return cmp.Or(cmp.Compare(len(students[b]), len(students[a])), cmp.Compare(a, b))
	}
	for _, status := range slices.SortedFunc(maps.Keys(students), byFrequency) {
		item := fmt.Sprintf("%q: %s", status, plain.Plural(len(students[status]), "student", "students"))
		if len(students[status]) <= mostNames {
			item += ", " + studentList(students[status])
		}
		items = append(items, item)
	}
	return items
}

func (l secondLook) late() (items []string) {
	for i := range l.all {
		if l.all[i].student.IsLate && l.needsGrade(i) {
			items = append(items, l.label(i))
		}
	}
	return append(joinToFit(items), l.statuses(func(s gradebook.Status) string { return s.Lateness })...)
}

// drafts also returns the students who have a submission although the table denies it. The table is then
// out of date, or the submission belongs to somebody else.
func (l secondLook) drafts() []string {
	return l.statuses(func(s gradebook.Status) string {
		if s.State != gradebook.Draft && s.State != gradebook.NotSubmitted {
			return ""
		}
		return cmp.Or(s.Text, "the table has no time of submission")
	})
}

// statuses returns an item for each student with a submission for whose status describe returns a text.
func (l secondLook) statuses(describe func(gradebook.Status) string) (items []string) {
	isListed := map[*gradebook.Student]bool{}
	for i := range l.all {
		for _, s := range l.students(i) {
			if text := describe(s.Status); text != "" && !isListed[s] && !l.isProtected(s) {
				isListed[s] = true
				items = append(items, fmt.Sprintf("%v: %s", s, oneLine(text)))
			}
		}
	}
	return items
}

func (l secondLook) lostPoints() (items []string) {
	for i := range l.all {
		s := &l.all[i]
		if reasons := s.doubtfulLosses(); len(reasons) > 0 && s.whyNoGrade(l.requested) == "" {
			items = append(items, fmt.Sprintf("%s, %s:\n%s", l.label(i), s.Score(), strings.Join(reasons, "\n")))
		}
	}
	return items
}

func (l secondLook) withoutGrade() (items []string) {
	for i := range l.all {
		s := &l.all[i]
		switch reason := s.whyNoGrade(l.requested); {
		case s.student.IsGroup: // it has a page, unlike the other doubtful submissions
			items = append(items, l.describeDoubt(i))
		case reason != "" && l.match(i).Doubt == "" && l.needsGrade(i):
			items = append(items, l.label(i)+":\n"+oneLine(reason)+l.keptGrades(i))
		}
	}
	return items
}

// keptGrades returns a further line for each student of a submission whose cell is protected or has an earlier grade.
func (l secondLook) keptGrades(i int) (lines string) {
	for _, s := range l.students(i) {
		if reason := l.roster.protection(s); reason != "" {
			lines += fmt.Sprintf("\nEnter no grade for %v: %s.", s, reason)
		} else if grade := l.roster.book.Grade(s); grade != "" {
			lines += fmt.Sprintf("\n%v keeps the earlier grade %q.", s, grade)
		}
	}
	return lines
}

func (l secondLook) doubtHeading() (problem, advice string) {
	const (
		uncertain = "the student is not certain"
		identify  = "Find out whose work it is"
		enter     = ", and enter the grade by hand"
		page      = ". To get its page, use --feedback with a folder"
	)
	switch {
	case l.roster != nil && l.hasArchive:
		return uncertain + ", so no grade and no page", identify + enter + page
	case l.roster != nil:
		return uncertain + ", so no grade", identify + enter
	case l.hasArchive:
		return uncertain + ", so no page", identify + page
	}
	return uncertain, identify
}

func (l secondLook) doubtful() (items []string) {
	for i := range l.all {
		if l.match(i).Doubt != "" && !l.all[i].student.IsGroup {
			items = append(items, l.describeDoubt(i))
		}
	}
	return items
}

// describeDoubt returns all that the teacher needs to enter the grade of a submission by hand.
func (l secondLook) describeDoubt(i int) string {
	s := &l.all[i]
	m := l.match(i)
	lines := []string{fmt.Sprintf("%s, %s:", l.label(i), s.Score()), m.Doubt + "."}
	if len(m.Candidates) > 0 {
		lines = append(lines, "This concerns "+studentList(m.Candidates)+".")
	}
	if reason := s.whyNoGrade(l.requested); reason != "" {
		lines = append(lines, oneLine(reason))
	}
	return strings.Join(lines, "\n") + l.keptGrades(i)
}

// warnings returns the problems of the whole class.
func (l secondLook) warnings() (warnings []string) {
	if note := differentExercises(l.all); note != "" {
		warnings = append(warnings, note)
	}
	if l.roster != nil {
		warnings = append(warnings, l.roster.warnings...)
	}
	if note := exercisesNotBegun(l.all); note != "" && l.hasTable {
		warnings = append(warnings, note)
	}
	// A student's own files can have names like those of Canvas, but hardly those of two students.
	if advice := wholeDownloadAdvice(l.args, 2); advice != "" {
		warnings = append(warnings, advice)
	}
	return warnings
}

// exercisesNotBegun returns a warning that names each exercise which counts although no submission has begun
// it, or "" if there is none.
func exercisesNotBegun(all []Submission) string {
	isBegun := map[string]bool{}
	for i := range all {
		for _, e := range all[i].Exercises {
			// An exercise without any grade shows nothing: one misplaced file can put all exercises in doubt.
			if e.NotGraded < e.Of {
				isBegun[e.Name] = isBegun[e.Name] || !e.isUntouched
			}
		}
	}

	var begun, notBegun []string
	for _, name := range slices.Sorted(maps.Keys(isBegun)) {
		if isBegun[name] {
			begun = append(begun, name)
		} else {
			notBegun = append(notBegun, name)
		}
	}
	if len(notBegun) == 0 {
		return ""
	}

	advice := "Name the exercises of this assignment with --exercise, and grade again."
	if len(begun) > 0 {
		advice += " To count only the others, write:\n--exercise " + strings.Join(begun, ",")
	}
	return fmt.Sprintf("the grades count %s that no submission has begun: %s.\n%s",
		plain.Plural(len(notBegun), "exercise", "exercises"), strings.Join(notBegun, ", "), advice)
}

func oneLine(text string) string { return strings.Join(strings.Fields(text), " ") }

// shortened returns the beginning of a reason that the output above has in full.
func shortened(reason string) string {
	const mostColumns = 120
	return postmortem.Shorten(oneLine(reason), mostColumns)
}
