// Package practice implements `raftarium practice`, which prints exam questions and their key, as text (sheet.go) or for
// paper (html.go). Package exam words and answers the questions.
package practice

import (
	"context"
	"fmt"
	"io"
	"slices"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/output"
	"raftarium/internal/host/outfile"
	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/history"
	"raftarium/internal/teach/practice"
	"raftarium/internal/words"
)

// maxPracticeQuestions limits the questions on all sheets together. Each seed owns that many question numbers, so
// changing it changes the questions of every seed but 1.
const maxPracticeQuestions = 5000

type practiceOptions struct {
	seed                uint32
	questions, students int
	histories           int
	sheet, title        string
	files               []string // the teacher's own questions
}

// Command returns the `practice` command.
func Command(p cli.Program, s cli.Streams) *cobra.Command {
	var o practiceOptions
	cmd := &cobra.Command{
		Use:   "practice [FILE...]",
		Short: "Print generated exam questions or your own, with answers",
		Long: `practice prints exam questions about logs: can Raft produce these logs, can this
server be the next leader, can this entry still be lost? --histories adds questions
about linearizability. The answers come at the end, each with its reason.

With --students, each student gets a different worksheet. Worksheets differ in
difficulty, so give everyone the same one in a graded exam. Choose another
--seed for each exam.

To print your own questions, name their files. A file is one question: a history, or
logs with a comment for each part, which takes the values of "run --about":

  # text: The leader of term 3 has just crashed.
  # part: Could B take over? (2 points)
  # about: electable:b
  # about: safe
  A (crashed): 1 1 3
  B:           1 1
  C:           1

A "# part:" line replaces raftarium's wording of the next "# about:". The students
see the "# text:" and "# part:" comments, and no others. The key never reads them,
so state each premise in the logs too.`,
		Example: `  raftarium practice
  raftarium practice --seed 7041 --students 30 --sheet class.html
  raftarium practice --questions 3 --histories 3
  raftarium practice --title Midterm --sheet exam.html q1.txt q2.txt
  raftarium run practice:1 --explain`,
		RunE: func(cmd *cobra.Command, files []string) error {
			o.files = files
			if len(files) > 0 && !cmd.Flags().Changed("questions") {
				o.questions = 0
			}
			return o.run(cmd.Context(), p, s)
		},
	}
	f := cmd.Flags()
	f.SortFlags = false
	f.Uint32Var(&o.seed, "seed", 1, "the `number` that selects the questions")
	f.IntVar(&o.questions, "questions", 6, "the `number` of generated log questions per worksheet; 0 if you name files")
	f.IntVar(&o.histories, "histories", 0, "the `number` of generated history questions per worksheet")
	f.IntVar(&o.students, "students", 1, "the `number` of different worksheets")
	f.StringVar(&o.sheet, "sheet", "", "write the worksheets and answers to this printable HTML `file`")
	f.StringVar(&o.title, "title", "", "the worksheet's `name`, in place of \"Raft practice\"")
	return cmd
}

// questionNumber returns the number of the seed's question i, counted from 0. Seed 1 starts at question 1, and seed 0
// wraps around to the last range.
func (o *practiceOptions) questionNumber(i int) uint64 {
	return uint64(o.seed-1)*maxPracticeQuestions + uint64(i) + 1
}

// checkCounts validates the numbers of sheets and questions. own counts the questions from files.
func (o *practiceOptions) checkCounts(own int) error {
	found := fmt.Sprintf("found --students %d, --questions %d and --histories %d", o.students, o.questions, o.histories)
	perSheet := own + min(o.questions, maxPracticeQuestions+1) + min(o.histories, maxPracticeQuestions+1) // can't overflow
	switch {
	case o.questions < 0 || o.histories < 0:
		return cli.Misusef("%s, but a number of questions must be 0 or more", found)
	case o.students < 1 || perSheet < 1:
		return cli.Misusef("%s, but expected at least 1 sheet with at least 1 question", found)
	case perSheet > maxPracticeQuestions/o.students:
		return cli.Misusef("%s, but all sheets together can have at most %d questions", found, maxPracticeQuestions)
	}
	return nil
}

func (o *practiceOptions) run(ctx context.Context, p cli.Program, s cli.Streams) error {
	if err := output.CheckSheetName(o.sheet); err != nil {
		return err
	}
	if err := output.CheckOut("--sheet", o.sheet, "the questions"); err != nil {
		return err
	}
	own, err := readOwnQuestions(ctx, p, s, o.files)
	if err != nil {
		return err
	}
	if err := o.checkCounts(len(own)); err != nil {
		return err
	}

	sheets := make([]practiceSheet, o.students)
	for n := range sheets {
		sheets[n] = practiceSheet{title: o.title, number: n + 1, isOnly: o.students == 1, questions: slices.Clone(own)}
		generated, err := o.generate(ctx, p, n)
		if err != nil {
			return err
		}
		sheets[n].questions = append(sheets[n].questions, generated...)
	}
	if o.sheet == "" {
		_, err := io.WriteString(s.Out, practiceText(sheets))
		return err
	}
	document, err := cli.Await(ctx, func() (string, error) { return practiceHTML(ctx, p, sheets) })
	if err != nil {
		return fmt.Errorf("--sheet: %w", err)
	}
	if err := practiceSheetChecksum.Write(o.sheet, document, s.Err); err != nil {
		return fmt.Errorf("--sheet: %w", err)
	}
	_, err = fmt.Fprintf(s.Out, "%swrote %s and the answer key to %s\n", premisesReport(own, p.Pictures.Sheet != nil), words.Count(uint64(o.students), "sheet"), o.sheet)
	return err
}

// generate returns the generated questions of sheet n, counted from 0. The log questions come first.
func (o *practiceOptions) generate(ctx context.Context, p cli.Program, n int) (questions []exam.SheetQuestion, err error) {
	for i := range o.questions + o.histories {
		if ctx.Err() != nil {
			return nil, fmt.Errorf("interrupted after %s", words.Count(uint64(n*(o.questions+o.histories)+i), "question"))
		}
		if i >= o.questions {
			number := o.questionNumber(n*o.histories + i - o.questions)
			questions = append(questions, exam.HistoryQuestion(history.Generate(number)))
			continue
		}
		q, err := practice.New(p.Code, o.questionNumber(n*o.questions+i))
		if err != nil {
			return nil, err
		}
		questions = append(questions, exam.GeneratedLogQuestion(q, p.CommandName()))
	}
	return questions, nil
}

// practiceSheetChecksum marks a `practice --sheet` file.
var practiceSheetChecksum = outfile.Markup("practice sheet")
