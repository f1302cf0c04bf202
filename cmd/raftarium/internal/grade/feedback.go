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
	"raftarium/internal/host/outfile"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/syllabus"
)

//go:embed feedback.html
var feedbackSource string

var feedbackTemplate = template.Must(template.New("feedback").Parse(feedbackSource))

// feedbackPage holds everything that a student gets to see. The template has no access to the Submission, so it can't
// accidentally reveal a seed or a command meant for the grader's computer.
type feedbackPage struct {
	Name, Score string
	Grade       *platformGrade // nil unless saved in the gradebook
	Unusable    string
	NotFinal    bool // some points could not be graded
	SecretSeeds bool // the score may differ from the student's own check
	Exercises   []feedbackExercise
	Warnings    []string
}

// platformGrade is a student's grade on the platform's scale.
type platformGrade struct {
	Platform gradebook.Platform
	Grade    string // as written in the gradebook
	Maximum  float64
}

type feedbackExercise struct {
	Name, Score string
	Credit      string // explains any credit for completed steps
	// Reason is set if all tests failed the same way, in which case they aren't listed. Command, if set, reproduces it.
	Reason, Command string
	Note            string     // optional caveat about the commands
	FixFirst        *fixAdvice // may be nil
	Failures        []feedbackGroup
	Passed          []feedbackTest
}

// feedbackGroup holds tests that failed for the same reason.
type feedbackGroup struct {
	First     feedbackTest
	AlsoFails string // heading for Others
	Others    []feedbackTest
}

type feedbackTest struct {
	Name, Score, What, Section string
	NotGraded                  bool
	Reason                     string
	// Report is the failure as `next` prints it, with logs or events. If set, it replaces Reason and Small.
	Report          string
	Small           string // the failure in the minimized run that Pictures shows, if any
	Pictures        []feedbackPicture
	Command, Folder string // the student runs Command in Folder
	HasRun          bool   // Command prints how to watch the failing run
	Note            string // a caveat about Command, or why there is none

	// Graded holds the seed and the teacher's commands. It's set only in the class report.
	Graded *lab.Result
}

type feedbackPicture struct {
	Description string
	Source      template.URL
}

var feedbackChecksum = outfile.Markup("feedback page")

// WriteFeedback writes a self-contained page for each submission into dir. The pages reveal nothing about other
// submissions, local paths or secret seeds.
func WriteFeedback(dir string, all []Submission, diag io.Writer) error {
	var errs []error
	for i, name := range feedbackNames(all) {
		err := replaceFile(filepath.Join(dir, name), all[i].writeFeedback, feedbackChecksum.IsIntact, diag)
		if err != nil && len(errs) < maxNotes { // on a full disk, the errors are all alike
			errs = append(errs, err)
		}
	}
	return errors.Join(errs...)
}

func (s *Submission) writeFeedback(w io.Writer) error {
	return writePage(w, feedbackTemplate, s.feedback(), feedbackChecksum)
}

// writePage executes a template, and appends the checksum that shows whether the teacher has edited the page.
func writePage(w io.Writer, t *template.Template, data any, checksum outfile.Checksum) error {
	var page strings.Builder
	if err := t.Execute(&page, data); err != nil {
		return err
	}
	_, err := io.WriteString(w, checksum.Append(page.String()))
	return err
}

// maxStem leaves space for a number and an extension within a 255-byte file name.
const maxStem = 200

// feedbackNames returns a file name for each submission. The names are unique even on case-insensitive file systems.
// Apart from spaces, they avoid characters that are special to shells, URLs or Windows.
func feedbackNames(all []Submission) (names []string) {
	taken := map[string]bool{}
	for i := range all {
		stem := strings.Map(func(r rune) rune {
			if unicode.In(r, unicode.L, unicode.M, unicode.N) || strings.ContainsRune(" .-", r) {
				return r
			}
			return '_'
		}, norm.NFC.String(all[i].Name))
		stem = strings.ToValidUTF8(stem[:min(len(stem), maxStem)], "")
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

// graderFault is the reason that students see when this computer couldn't run a test.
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
	clean := s.redactor.compile()
	for i := range s.Exercises {
		page.Exercises = append(page.Exercises, exerciseFeedback(&s.Exercises[i], s.Tests, clean))
	}
	return page
}

// exerciseFeedback builds the page's section for one exercise. all holds the whole submission's tests.
func exerciseFeedback(e *Exercise, all []Test, clean func(string) string) feedbackExercise {
	shown := feedbackExercise{Name: e.Name, Score: score(e.Points, e.Of, e.NotGraded), Credit: e.credit.String()}
	tests, first := orderTests(e, all)

	// The student sees the reproduced failures, so group by those.
	var public []Test
	for _, t := range tests {
		if t.repro != nil {
			t.Reason = clean(t.repro.Reason)
			t.Property = t.repro.Property
			t.Small = t.repro.Small
			t.Pictures = t.repro.Pictures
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

	forStudent := func(t *Test) feedbackTest { return t.feedback(clean) }
	shown.Failures = feedbackGroups(groupFailures(public, likenessOnPages(e.Name)), "your code", forStudent)
	shown.FixFirst = newFixAdvice(e.Name, first, shown.Failures, clean)
	if len(shown.Failures) > 0 && hasKind(e.Name, syllabus.Service) {
		shown.Note = "If your service runs on the course's Raft, the commands below may give a different run, because the grader's Raft is more complete than your handout's."
	}
	return shown
}

// feedbackGroups applies show to the results of groupFailures. code is passed to alsoFails.
func feedbackGroups(groups [][]*Test, code string, show func(*Test) feedbackTest) (shown []feedbackGroup) {
	for _, tests := range groups {
		group := feedbackGroup{First: show(tests[0]), AlsoFails: alsoFails(tests, code)}
		for _, t := range tests[1:] {
			group.Others = append(group.Others, show(t))
		}
		shown = append(shown, group)
	}
	return shown
}

// hasKind reports whether name is one of our exercises and has the given kind.
func hasKind(name string, kind syllabus.Kind) bool {
	return isExercise(name) && syllabus.Named(name).Kind == kind
}

// publicReport redacts a report. It returns "" if a line break hides part of a path or seed from clean.
func publicReport(report string, clean func(string) string) string {
	cleaned := clean(report)
	if oneLine(cleaned) != clean(oneLine(report)) {
		return ""
	}
	return cleaned
}

// svgText matches the text between two tags.
var svgText = regexp.MustCompile(`>[^<]+<`)

// publicPictures returns a result's figures, omitting any whose text would need redacting.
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
