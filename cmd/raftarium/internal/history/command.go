// Package history implements `raftarium history`, which checks whether a handwritten history is linearizable.
package history

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strconv"

	"github.com/spf13/cobra"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/tty"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/cmd/raftarium/internal/output"
	"raftarium/internal/format/link"
	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/history"
	"raftarium/internal/teach/textkind"
	"raftarium/netsim/cluster/check"
)

type historyOptions struct {
	file    string
	json    bool
	picture output.PictureFlags
}

// Command returns the `history` command.
func Command(p cli.Program, s cli.Streams) *cobra.Command {
	var o historyOptions
	cmd := &cobra.Command{
		Use:   "history FILE",
		Short: "Check whether a handwritten history is linearizable",
		Long: `history reads a list of client operations and decides whether some order of them
explains all the results. It prints that order, or else the results that contradict
each other. FILE can also be a link, or - for standard input.

Each line has a client, a start time, an end time and an operation. Times can
be in any unit, including Unix times:

  initial x 0                     otherwise a key starts empty
  c1  0  4  put x 1
  c2  1  -  append x 2            no reply: it takes effect later or never
  c3  5  6  get x -> ?            asks for all possible results
  c1  7  8  cas x 12 3 -> ok      sets x to 3 if it is 12; or -> fail
  c3  7  9  put y a v0 -> OK      or ErrVersion, ErrNoKey, ErrMaybe
  c1 10 11  get y -> a v1         the value a, with version 1

Or draw a diagram, with time running to the right. Wx1 writes 1 to x, Rx2 reads
2 from x, and Ax3 appends 3:

  C1: |-Wx1-|  |--Rx2--|
  C2:    |-Wx2-|

Begin a comment with #. If any other text is left unread, there is no answer.`,
		Example: `  raftarium history exam.txt
  raftarium history exam.txt --picture exam.svg`,
		Args: func(cmd *cobra.Command, args []string) error {
			if len(args) != 1 || args[0] == "" {
				return cli.Misusef(`%s takes the name of one file, or "-" for standard input`, cmd.CommandPath())
			}
			return nil
		},
		RunE: func(cmd *cobra.Command, args []string) error {
			o.file = args[0]
			if o.picture.File == "" && cmd.Flags().Changed("theme") {
				return cli.Misusef("--theme applies to a picture: add its file, like --picture h.svg")
			}
			return o.run(cmd.Context(), p, s)
		},
	}
	cli.ListStatuses(cmd, `  0 linearizable                     4 not linearizable
  2 a mistake or an unread line      6 the search could not decide`)
	f := cmd.Flags()
	f.BoolVar(&o.json, "json", false, "print one JSON object instead of text")
	f.StringVar(&o.picture.File, "picture", "", "draw the history and the answer in this SVG or PNG `file`")
	o.picture.AddThemeFlag(cmd)
	return cmd
}

func (o *historyOptions) run(ctx context.Context, p cli.Program, s cli.Streams) error {
	o.picture.View = cli.First(p.Pictures.Views)
	if err := o.picture.Check(p.Pictures, func(string) bool { return false }); err != nil {
		return err
	}
	if err := output.Check(o.picture.Outputs(), o.file, s.Out); err != nil {
		return err
	}
	h, name, err := o.read(ctx, s)
	if err != nil {
		return err
	}
	a, err := cli.Await(ctx, func() (*history.Answer, error) { return h.Check(), nil })
	if err != nil {
		return err
	}
	if o.json {
		err = cli.PrintJSON(s.Out, describeHistory(a))
	}
	if a.Refused {
		return errors.Join(err, cli.Misusef("%s: %s %s", name, a.Verdict(), a.Reason))
	}
	if !o.json {
		_, err = io.WriteString(s.Out, cli.WrapLines(exam.HistoryText(a), tty.SizeOf(s.Out).Columns))
	}
	if o.picture.File != "" {
		err = errors.Join(err, o.draw(ctx, p, s, a))
	}
	switch {
	case a.Linearizable == check.No:
		return errors.Join(err, cli.Status(cli.StatusNotLinear))
	case !a.Decided():
		return errors.Join(err, cli.Status(cli.StatusLinearUnsure))
	}
	return err
}

// read loads and parses the history. It also returns the source's name, and stops waiting for input if ctx is cancelled.
func (o *historyOptions) read(ctx context.Context, s cli.Streams) (*history.History, string, error) {
	var text, name string
	err := cli.AwaitInput(ctx, "history", func() (err error) {
		text, name, err = opening.ReadHistory(o.file, s)
		return err
	})
	if err != nil {
		return nil, "", err
	}
	if kind := textkind.Of(text); kind != textkind.History && kind != textkind.Unknown {
		return nil, "", cli.Misusef("%s is %s, but a history lists client operations, like `c1 0 4 put x 1`", name, kind)
	}
	h, err := history.ReadLong(text)
	if err == nil && o.picture.File != "" {
		if h, err = history.Read(text); err != nil {
			name += " with --picture"
		}
	}
	if err != nil {
		return nil, "", cli.Misusef("%s: %w", name, err)
	}
	return h, name, nil
}

func (o *historyOptions) draw(ctx context.Context, p cli.Program, s cli.Streams, a *history.Answer) error {
	name := o.picture.File
	image, warning, err := output.Render(ctx, p.Pictures.Picture, cli.Drawing{History: a, Dark: o.picture.Theme == output.DarkTheme, PNG: output.Extension(name) == ".png"})
	if err == nil {
		err = output.SaveImage(name, image, s.Err)
	}
	if err != nil {
		return fmt.Errorf("--picture: %w", err)
	}
	if warning != "" {
		fmt.Fprintf(s.Err, "note: %s: %s\n", name, warning)
	}
	return nil
}

// historyJSON is the output of `history --json`. Order and Contradiction hold indexes into Operations.
type historyJSON struct {
	Linearizable  check.Answer           `json:"linearizable"`
	Reason        string                 `json:"reason"`
	Premises      string                 `json:"premises"`
	Unread        []unreadLineJSON       `json:"unread"`
	Operations    []historyOperationJSON `json:"operations"`
	Order         []int                  `json:"order"`
	Contradiction []int                  `json:"contradiction"`
	Minimal       bool                   `json:"minimal"`
	Final         map[string]*valuesJSON `json:"final"`
	Notes         []string               `json:"notes"`
	Link          string                 `json:"link"`
}

// unreadLineJSON is a line, or a remark in it, that is neither notation nor a comment.
type unreadLineJSON struct {
	Line int    `json:"line"`
	Text string `json:"text"`
}

type historyOperationJSON struct {
	Line      int          `json:"line"`
	Client    string       `json:"client"`
	Start     json.Number  `json:"start"`
	End       *json.Number `json:"end"` // null if there was no reply
	Operation string       `json:"operation"`
	Point     json.Number  `json:"point,omitempty"`
	Results   *valuesJSON  `json:"results,omitempty"` // the possible results of a "?"
}

// valuesJSON lists possible values. For a versioned key, each includes its version, as in "a v1".
type valuesJSON struct {
	Values   []string `json:"values"`
	Complete bool     `json:"complete"`
}

func describeValues(o history.Outcomes) *valuesJSON {
	v := &valuesJSON{Values: []string{}, Complete: o.Complete}
	for _, text := range o.Values {
		if quoted, err := strconv.QuotedPrefix(text); err == nil {
			value, _ := strconv.Unquote(quoted) // QuotedPrefix has validated it
			text = value + text[len(quoted):]
		}
		v.Values = append(v.Values, text)
	}
	slices.Sort(v.Values)
	return v
}

func describeHistory(a *history.Answer) *historyJSON {
	j := &historyJSON{
		Linearizable: a.Linearizable, Reason: a.Reason, Order: []int{}, Contradiction: append([]int{}, a.Proof...), Minimal: a.Minimal,
		Final: map[string]*valuesJSON{}, Notes: append([]string{}, a.Notes...), Link: link.DefaultPage + "#" + link.Start{History: a.Text}.Encode(),
		Premises: a.Premises(), Unread: []unreadLineJSON{},
	}
	for _, u := range a.Unread {
		j.Unread = append(j.Unread, unreadLineJSON{u.Line, u.Text})
	}
	for _, o := range a.Ops {
		op := historyOperationJSON{Line: o.Line, Client: o.Client, Start: json.Number(a.FormatTime(o.Start)), Operation: o.String()}
		if !o.Pending() {
			op.End = new(json.Number(a.FormatTime(o.End)))
		}
		j.Operations = append(j.Operations, op)
	}
	for _, s := range a.Order {
		j.Order, j.Operations[s.Op].Point = append(j.Order, s.Op), json.Number(a.FormatTime(s.Point))
	}
	for _, o := range a.Results {
		j.Operations[o.Op].Results = describeValues(o)
	}
	for _, o := range a.Finals {
		j.Final[o.Key] = describeValues(o)
	}
	return j
}
