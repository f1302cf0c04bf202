package grade

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"
)

// gradescopeResults is the file results.json of a Gradescope autograder.
type gradescopeResults struct {
	Score        int              `json:"score"`
	Output       string           `json:"output"`
	OutputFormat string           `json:"output_format"`
	Tests        []gradescopeTest `json:"tests"`
}

type gradescopeTest struct {
	Name         string `json:"name"`
	Score        int    `json:"score"`
	MaxScore     int    `json:"max_score"`
	Status       string `json:"status"`
	Output       string `json:"output"`
	OutputFormat string `json:"output_format"`
}

// plainFormat makes Gradescope show a text as it is written, and not as HTML.
const plainFormat = "text"

// WriteGradescope writes the results of one submission for Gradescope. Students read them, so they
// hide the same things as a page of feedback. The format has no empty score, so the text marks the
// points that could not be graded.
func WriteGradescope(w io.Writer, all []Submission) error {
	if len(all) != 1 {
		return fmt.Errorf("found %d submissions, but the file has the results of one", len(all))
	}
	s := all[0].forStudent()
	lines := []string{s.Score()}
	if reason := s.whyNotGraded(); reason != "" {
		lines = []string{"This score is not final. " + reason, "Correct the submission and upload it again, or tell your teacher."}
	}
	lines = append(lines, s.Credits()...)
	for _, warning := range s.Warnings {
		lines = append(lines, "Warning: "+warning)
	}
	results := gradescopeResults{Score: s.Points, Output: strings.Join(lines, "\n"), OutputFormat: plainFormat, Tests: []gradescopeTest{}}
	for i := range s.Tests {
		results.Tests = append(results.Tests, s.Tests[i].forGradescope())
	}
	enc := json.NewEncoder(w)
	enc.SetIndent("", "  ")
	return enc.Encode(results)
}
