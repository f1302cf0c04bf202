package practice

import (
	"context"
	"errors"
	"fmt"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/plaintext"
	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster/script"
)

// maxOwnQuestions limits the teacher's files. Each is one question, however many parts it has.
const maxOwnQuestions = 100

// readOwnQuestions returns the questions in the named files, in order, and warns about each skipped title. Its error
// covers all faulty files.
func readOwnQuestions(ctx context.Context, p cli.Program, s cli.Streams, names []string) (questions []exam.SheetQuestion, err error) {
	if len(names) > maxOwnQuestions {
		return nil, cli.Misusef("found %d files, but a sheet can have at most %d", len(names), maxOwnQuestions)
	}
	var mistakes []error
	for _, name := range names {
		text, name, err := opening.ReadHistory(name, s)
		if err != nil {
			mistakes = append(mistakes, err)
			continue
		}
		file := exam.NewFile(name, plaintext.Text([]byte(text)))
		if len(text) > history.MaxText {
			mistakes = append(mistakes, cli.Misuse(file.ErrorAt(0, "the file is too large: a question can have at most %d KB", history.MaxText>>10)))
			continue
		}

		q, err := file.Question(ctx, p.Code)
		if ctx.Err() != nil {
			return nil, fmt.Errorf("interrupted in %s", script.Visible(name))
		}
		if err != nil {
			mistakes = append(mistakes, cli.Misuse(err))
			continue
		}
		if q.SkippedTitle != "" {
			fmt.Fprintf(s.Err, "warning: %s: %.80q is skipped as a title, so it states no premise. To print it, begin it with `# text:`.\n",
				script.Visible(name), q.SkippedTitle)
		}
		questions = append(questions, q)
	}
	return questions, errors.Join(mistakes...)
}

// premisesReport tells the teacher what the key assumes for each file, because it never reads the "# text:" and
// "# part:" lines.
func premisesReport(questions []exam.SheetQuestion, hasBars bool) string {
	if len(questions) == 0 {
		return ""
	}
	report := "The key doesn't read your text. Check that it agrees with each figure and these premises:\n"
	for n := range questions {
		q := &questions[n]
		report += fmt.Sprintf("%d. %s\n", n+1, q.Premises(hasBars))
		for i, part := range q.Parts {
			if part.Wording != "" {
				report += fmt.Sprintf("   %sFor “%s”, the key answers: %s\n", q.PartLabel(i), part.Wording, part.Question)
			}
			if premises := q.PremisesOfPart(i); premises != "" {
				report += "   " + q.PartLabel(i) + premises + "\n"
			}
		}
	}
	return report
}
