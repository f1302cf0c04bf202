package grade

import (
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/script/plain"
)

// roster is the table of --gradebook, with the students of each submission.
type roster struct {
	book    *gradebook.Book
	matches []gradebook.Match // in the order of the submissions
}

// readRoster reads a platform's table, and matches the submissions with it.
func readRoster(name string, columns gradebook.Columns, owners []gradebook.Owner) (*roster, error) {
	f, err := os.Open(name)
	if err != nil {
		return nil, err
	}
	defer f.Close()

	r := new(roster)
	if r.book, err = gradebook.Read(f, columns); err == nil {
		r.matches, err = r.book.Match(owners)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", script.Visible(name), err)
	}
	return r, nil
}

// gradedName returns the name of the filled table: sheet-graded.csv for sheet.csv.
func gradedName(table string) string {
	return strings.TrimSuffix(table, filepath.Ext(table)) + "-graded.csv"
}

// filling describes the changes of a table.
type filling struct {
	grades   int      // the number of filled cells
	replaced []string // the students who had a grade before, each with both grades
	possible int      // the points that give the maximum grade
	skipped  []string // the submissions and students without a grade, each with the reason
}

// fill enters the grades into the table. requested has the exercises of --exercise.
func (r *roster) fill(all []Submission, requested []string) (filling, error) {
	var f filling
	for i, match := range r.matches {
		s := &all[i]
		if match.Doubt != "" {
			f.skipped = append(f.skipped, fmt.Sprintf("%q, %s: %s", s.Name, s.Score(), match.Doubt))
			continue
		}
		if reason := s.whyNoGrade(requested); reason != "" {
			for _, student := range match.Students {
				f.skipped = append(f.skipped, fmt.Sprintf("%v: %s", student, script.Visible(reason)))
			}
			continue
		}

		// With a scale for each submission, a student who has solved less could get the same grade.
		if f.possible != 0 && s.Of != f.possible {
			return f, fmt.Errorf("found submissions with %d and with %d possible points, but the table needs one scale: select the exercises with --exercise", f.possible, s.Of)
		}
		f.possible = s.Of
		for _, student := range match.Students {
			r.enter(student, s, &f)
		}
	}
	return f, nil
}

func (r *roster) enter(student *gradebook.Student, s *Submission, f *filling) {
	before := r.book.Grade(student)
	if r.book.IsExempt(student) {
		f.skipped = append(f.skipped, fmt.Sprintf("%v, %s: the cell says %q", student, s.Score(), before))
		return
	}
	if student.IsLocked {
		f.skipped = append(f.skipped, fmt.Sprintf("%v, %s: the table says that the grade cannot be changed", student, s.Score()))
		return
	}

	r.book.SetGrade(student, s.Points, s.Of)
	f.grades++
	if before != "" {
		f.replaced = append(f.replaced, fmt.Sprintf("%v: %s becomes %s", student, script.Visible(before), r.book.Grade(student)))
	}
}

// whyNoGrade returns the reason why the points of a submission are no final grade, or "".
func (s *Submission) whyNoGrade(requested []string) string {
	if reason := s.whyNotGraded(); reason != "" {
		return reason
	}
	// An MIT lab is graded as such, whatever --exercise says.
	isOther := func(e Exercise) bool { return len(requested) > 0 && !slices.Contains(requested, e.Name) }
	if s.Of == 0 || slices.ContainsFunc(s.Exercises, isOther) {
		return "The submission is for other exercises than those of --exercise"
	}
	return ""
}

// save fills the table and writes it to a file. It then lists the students who have got no grade.
func (r *roster) save(name string, all []Submission, requested []string, diag io.Writer) error {
	f, err := r.fill(all, requested)
	if err == nil {
		err = keepEarlierTable(name, diag)
	}
	if err == nil {
		err = writeFile(name, r.book.Write)
	}
	if err != nil {
		return fmt.Errorf("--gradebook: %w", err)
	}

	fmt.Fprintf(diag, "wrote %s for %s to %s, in the column %q\n", plain.Plural(f.grades, "grade", "grades"), r.book.Platform, name, r.book.Column)
	if f.grades > 0 && float64(f.possible) != r.book.Maximum {
		fmt.Fprintf(diag, "the grades are scaled: %s give the table's maximum of %v\n", inPoints(f.possible), r.book.Maximum)
	}
	writeList(diag, "these already had a grade, which is replaced:", f.replaced)
	writeList(diag, "these got no grade in the table, so look at them yourself:", f.skipped)
	writeList(diag, "these students have no submission, or only a doubtful one, so their cells are unchanged:", r.withoutSubmission())
	return nil
}

// keepEarlierTable gives the table of an earlier grading a free name, because the teacher may have entered grades
// into it by hand.
func keepEarlierTable(name string, diag io.Writer) error {
	if _, err := os.Stat(name); errors.Is(err, fs.ErrNotExist) {
		return nil
	}
	for number := 1; ; number++ {
		kept := fmt.Sprintf("%s-old-%d.csv", strings.TrimSuffix(name, ".csv"), number)
		if _, err := os.Lstat(kept); err == nil {
			continue
		}
		if err := os.Rename(name, kept); err != nil {
			return err
		}
		fmt.Fprintf(diag, "renamed the earlier %s to %s\n", name, kept)
		return nil
	}
}

// withoutSubmission returns the students who are in no match.
func (r *roster) withoutSubmission() (students []string) {
	for _, student := range r.book.Students {
		if !slices.ContainsFunc(r.matches, func(m gradebook.Match) bool { return slices.Contains(m.Students, student) }) {
			students = append(students, student.String())
		}
	}
	return students
}

func writeList(w io.Writer, heading string, items []string) {
	if len(items) > 0 {
		fmt.Fprintf(w, "%s\n  %s\n", heading, strings.Join(items, "\n  "))
	}
}

// prepareUpload reads the table of --gradebook, and checks that the archive of --feedback can be
// written. It runs before the grading, because a class takes long.
func (o *commandOptions) prepareUpload() error {
	paths, _, _ := submissionsOf(o.Dirs) // checkSubmissions has reported the error
	var owners []gradebook.Owner
	for _, path := range paths {
		owners = append(owners, identify(path))
	}

	if o.gradebook != "" {
		var err error
		if o.roster, err = readRoster(o.gradebook, o.columns, owners); err != nil {
			return fmt.Errorf("--gradebook: %w", err)
		}
		return nil
	}
	if o.columns != (gradebook.Columns{}) {
		return errors.New("--grade-column and --group-column need the table, as in --gradebook sheet.csv")
	}

	isFrom := func(p gradebook.Platform) bool {
		return slices.ContainsFunc(owners, func(owner gradebook.Owner) bool { return owner.Platform == p })
	}
	switch {
	case !isZip(o.feedback) || isFrom(gradebook.Canvas):
		return nil
	case isFrom(gradebook.Moodle):
		return errors.New("--feedback: an archive for Moodle needs the grading worksheet, which shows whose number a submission has: add --gradebook sheet.csv")
	}
	return fmt.Errorf("--feedback: found the archive %q, but no submission has a name from Moodle or Canvas: name a folder, like --feedback feedback", o.feedback)
}
