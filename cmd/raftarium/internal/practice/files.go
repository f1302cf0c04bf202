package practice

import (
	"context"
	"fmt"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/internal/plaintext"
	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster/script"
)

// maxOwnQuestions limits the questions from a teacher's files, and so the number of files too.
const maxOwnQuestions = 100

// readOwnQuestions returns the questions in the named files, in order.
func readOwnQuestions(ctx context.Context, p cli.Program, s cli.Streams, names []string) (questions []exam.SheetQuestion, err error) {
	if len(names) > maxOwnQuestions {
		return nil, cli.Misusef("found %d files, but a sheet can have at most %d", len(names), maxOwnQuestions)
	}
	for _, name := range names {
		text, name, err := opening.ReadHistory(name, s)
		if err != nil {
			return nil, err
		}
		file := exam.NewFile(name, plaintext.Text([]byte(text)))
		if len(text) > history.MaxText {
			return nil, cli.Misuse(file.ErrorAt(0, "the file is too large: a question can have at most %d KB", history.MaxText>>10))
		}
		if len(questions)+file.Count() > maxOwnQuestions {
			return nil, cli.Misuse(file.ErrorAt(0, "a sheet can have at most %d questions from files", maxOwnQuestions))
		}

		more, err := file.Questions(ctx, p.Code)
		if ctx.Err() != nil {
			return nil, fmt.Errorf("interrupted in %s", script.Visible(name))
		}
		if err != nil {
			return nil, cli.Misuse(err)
		}
		questions = append(questions, more...)
	}
	return questions, nil
}
