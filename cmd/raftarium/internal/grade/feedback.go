package grade

import (
	"cmp"
	_ "embed"
	"errors"
	"fmt"
	"html"
	"html/template"
	"io"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

//go:embed feedback.html
var feedbackSource string

var feedbackTemplate = template.Must(template.New("feedback").Parse(feedbackSource))

// feedbackPage has all that one student gets to see. The template gets no Submission, so that it cannot show a
// seed or a command for the grader's computer by mistake.
type feedbackPage struct {
	Name, Score string
	Grade       *platformGrade // nil unless the table of --gradebook has got it
	Unusable    string
	NotFinal    bool // some points could not be graded
	SecretSeeds bool // the points can differ from those of the student's check
	Exercises   []feedbackExercise
	Warnings    []string
}

// platformGrade is a student's grade on the scale of a course platform.
type platformGrade struct {
	Platform gradebook.Platform
	Grade    string // as in the table
	Maximum  float64
}

type feedbackExercise struct {
	Name, Score string
	Credit      string // explains the points for steps, or is ""
	// Reason is the common reason of all tests, which then have no entries. Command shows it, or is "".
	Reason, Command string
	Note            string        // on its commands, or ""
	FixFirst        *firstFailure // may be nil
	Failures        []feedbackGroup
	Passed          []feedbackTest
}

// feedbackGroup has the tests that have failed for one cause.
type feedbackGroup struct {
	First     feedbackTest
	AlsoFails string // the heading of Others
	Others    []feedbackTest
}

type feedbackTest struct {
	Name, Score, What, Section string
	NotGraded                  bool
	Reason                     string
	Report                     string // as `next` prints it, with the logs or the events. Unless it is "", it replaces Reason and Small
	Small                      string // the failure in the shortened run of the pictures, or ""
	Pictures                   []feedbackPicture
	Command, Folder            string // the student runs Command in Folder
	HasRun                     bool   // the output of Command offers a run to watch
	Note                       string // on the command, or on its absence
}

type feedbackPicture struct {
	Description string
	Source      template.URL
}

// WriteFeedback writes a self-contained page for each submission into a folder. A page has nothing about the
// other submissions, no path of this computer, and no secret seed.
func WriteFeedback(dir string, all []Submission) error {
	var unwritten []error
	for i, name := range feedbackNames(all) {
		err := writeFile(filepath.Join(dir, name), all[i].writeFeedback)
		if err != nil && len(unwritten) < mostNotes { // on a full disk, the errors are all alike
			unwritten = append(unwritten, err)
		}
	}
	return errors.Join(unwritten...)
}

func (s *Submission) writeFeedback(w io.Writer) error {
	return feedbackTemplate.Execute(w, s.feedback())
}

// longestStem leaves room for a number and the extension within the 255 bytes of a file's name.
const longestStem = 200

// feedbackNames returns a file name for each submission. The names differ also on a disk that ignores case,
// and have no character that a shell, a link or Windows treats specially, except for blanks.
func feedbackNames(all []Submission) (names []string) {
	taken := map[string]bool{}
	for i := range all {
		stem := strings.Map(func(r rune) rune {
			if unicode.In(r, unicode.L, unicode.M, unicode.N) || strings.ContainsRune(" .-", r) {
				return r
			}
			return '_'
		}, norm.NFC.String(all[i].Name))
		stem = strings.ToValidUTF8(stem[:min(len(stem), longestStem)], "")
		if stem == "" || strings.ContainsAny(stem[:1], " .-") {
			stem = "_" + stem
		}

		name := stem + ".html"
		for n := 2; taken[strings.ToLower(name)]; n++ {
			name = fmt.Sprintf("%s-%d.html", stem, n)
		}
		taken[strings.ToLower(name)] = true
		names = append(names, name)
	}
	return names
}

// graderFault replaces the reason of a test that this computer could not run.
const graderFault = "The computer that graded your submission had a problem. This is not your fault."

func (s *Submission) feedback() feedbackPage {
	s = s.forStudent()
	page := feedbackPage{
		Name:     cmp.Or(s.student.Name, s.Name),
		Score:    s.Score(),
		Grade:    s.grade,
		Unusable: s.Unusable,
		NotFinal: s.NotGraded > 0 || s.Unusable != "",
		Warnings: s.Warnings,
	}
	page.SecretSeeds = len(s.redactor.seeds) > 0 && s.Unusable == ""
	clean := s.redactor.redact()
	for i := range s.Exercises {
		page.Exercises = append(page.Exercises, exerciseFeedback(&s.Exercises[i], s.Tests, clean))
	}
	return page
}

// exerciseFeedback returns the part of a page about one exercise. all has the tests of the whole submission.
func exerciseFeedback(e *Exercise, all []Test, clean func(string) string) feedbackExercise {
	shown := feedbackExercise{Name: e.Name, Score: score(e.Points, e.Of, e.NotGraded), Credit: e.credit.String()}
	// The student sees the failures that the commands repeat, so the groups must come from those.
	var public []Test
	for _, t := range all {
		if t.Exercise != e.Name {
			continue
		}
		if t.repeat != nil {
			t.Reason = clean(t.repeat.Reason)
			t.Property = t.repeat.Property
			t.Directed = t.repeat.Directed
			t.Small = t.repeat.Small
			t.Pictures = t.repeat.Pictures
		}
		if t.Passed {
			shown.Passed = append(shown.Passed, t.feedback(clean))
		}
		public = append(public, t)
	}
	if e.Reason != "" {
		shown.Reason = public[0].Reason
		if e.NotGraded == 0 && isExercise(e.Name) {
			shown.Command = checkCommand(e.Name)
		}
		return shown
	}

	exam := cmp.Or(e.exam, new(lab.Exercise)) // a lab has no steps
	alike := sameCause
	isIndependent := hasKind(e.Name, syllabus.Bugs) // each test is about another bug
	if !isIndependent {
		alike = sameCauseOrHint
		slices.SortStableFunc(public, func(a, b Test) int {
			return cmp.Or(cmp.Compare(a.rank(e.undone), b.rank(e.undone)), exam.CompareFailures(&a.Result, &b.Result))
		})
	}
	for _, tests := range failuresOf(public, e.Name, alike) {
		group := feedbackGroup{First: tests[0].feedback(clean), AlsoFails: alsoFails(tests, "your code")}
		for _, t := range tests[1:] {
			group.Others = append(group.Others, t.feedback(clean))
		}
		shown.Failures = append(shown.Failures, group)
	}
	if !isIndependent {
		shown.FixFirst = fixFirst(shown.Failures, exam, e.undone, clean)
	}
	if len(shown.Failures) > 0 && hasKind(e.Name, syllabus.Service) {
		shown.Note = "If your service runs on the course's Raft, a command below can give another run, because the grader has a more complete Raft than your handout."
	}
	return shown
}

// hasKind reports whether a name is that of one of our exercises, of this kind.
func hasKind(name string, kind syllabus.Kind) bool {
	return isExercise(name) && syllabus.Named(name).Kind == kind
}

// publicReport cleans a report. It returns "" if a line break hides a part of a path or of a seed from clean.
func publicReport(report string, clean func(string) string) string {
	cleaned := clean(report)
	if oneLine(cleaned) != clean(oneLine(report)) {
		return ""
	}
	return cleaned
}

// svgText matches a text between two tags.
var svgText = regexp.MustCompile(`>[^<]+<`)

// publicPictures returns the pictures of a result, except those with a text that the student must not see.
func publicPictures(r *lab.Result, clean func(string) string) (pictures []feedbackPicture) {
	isPrivate := func(text string) bool {
		text = html.UnescapeString(text)
		return clean(text) != text
	}
	add := func(svg, description string) {
		if svg != "" && !slices.ContainsFunc(svgText.FindAllString(svg, -1), isPrivate) {
			pictures = append(pictures, feedbackPicture{Description: description, Source: imageURL(svg)})
		}
	}
	add(r.Pictures.SpaceTime, "The events that led to the violation")
	add(r.Pictures.Histories, "The operations that contradict each other")
	return pictures
}
