package grade

import (
	"encoding/json"
	"fmt"
	"io"
	"strings"

	"raftarium/internal/host/outfile"
)

// gradescopeResults is a Gradescope autograder's results.json.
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

// plainFormat makes Gradescope show output verbatim rather than as HTML.
const plainFormat = "text"

// isGradescopeFile recognizes [WriteGradescope]'s output.
var isGradescopeFile = outfile.Header("{\n  \"score\": ", `"output": `)

// WriteGradescope writes one submission's results for Gradescope. Students read them, so they are redacted like a
// feedback page. The format can't leave a score blank, so ungraded points are flagged in the text.
func WriteGradescope(w io.Writer, all []Submission) error {
	if len(all) != 1 {
		return fmt.Errorf("found %d submissions, but the file can hold the results of only one", len(all))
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
