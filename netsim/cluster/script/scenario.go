package script

import (
	"bytes"
	"cmp"
	"errors"
	"fmt"
	"io"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/netsim/cluster/script/plain"
)

// This file reads a whole scenario file. It first undoes what editors, chats and spreadsheets have done
// to the text. Then it parses each line by itself, and checks it against the lines before: header lines
// come first and only once, and times never decrease.

// MaxFile is the size limit of a scenario file, in bytes. The address of a page has the
// same limit.
const MaxFile = 16 << 20

// Parse reads a scenario file: header lines, then steps. Omitted settings have the values of
// [DefaultConfig]. name is the file name for errors. Package plain lists the accepted encodings and
// line ends, and [ParseAction] the forms of a line.
//
// Parse returns an *[Errors] for invalid input, and wraps an error of r. It does not check that the
// named servers and rules exist, because flags may still change the configuration. [Scenario.Check]
// does that.
func Parse(r io.Reader, name string) (*Scenario, error) { return parseFile(r, name, nil) }

// largeFile is the size, in bytes, above which a file is checked before its steps are stored.
const largeFile = 1 << 20

func parseFile(r io.Reader, name string, early *earlyCheck) (*Scenario, error) {
	data, err := readAll(r)
	if err != nil {
		return nil, fmt.Errorf("%s: %w", cmp.Or(name, "scenario"), err)
	}
	if err := refuseNonScenario(data, name); err != nil {
		return nil, &Errors{List: []*Error{err}}
	}

	text := decodeWestern(plain.Text(data))
	text = keepCodeBlocks(text)
	text, lost := undoSpreadsheet(text)
	if lost != nil {
		lost.File = name
		return nil, &Errors{List: []*Error{lost}}
	}
	source := Source{Name: name, Text: text}
	if sc, err := source.readPicture(); sc != nil || err != nil {
		return sc, err
	}
	if len(text) > largeFile {
		if _, err := source.read(false, early); err != nil {
			return nil, err
		}
	}
	return source.read(true, nil)
}

// otherFormats are the beginnings of files that users mistake for a scenario.
var otherFormats = []struct{ prefix, found, want string }{
	{`{\rtf`, "rich text (RTF)", "a scenario is plain text: save it as .txt; in TextEdit, choose Format > Make Plain Text"},
	{"PK\x03\x04", "a ZIP archive or an office document", "a scenario is plain text: unpack it, or save it as .txt"},
	{"\x1f\x8b", "a gzip archive", "a scenario is plain text: unpack it"},
	{"%PDF-", "a PDF document", "a scenario is plain text: copy its lines into a .txt file"},
	{`{"`, "JSON", jsonIsOutput},
	{"{\n  \"", "JSON", jsonIsOutput},
	{"[InternetShortcut]", "a saved link", "a link is no file: open it in a browser, or give its address in double quotes"},
	{"raftarium recording ", "a recording", "only the visualizer plays it: open its file with `raftarium FILE`"},
}

const jsonIsOutput = "a scenario has lines like `at 1s crash leader`; reports and traces cannot be played"

// read reads the lines of a file. Without keep, it only finds errors. early may be nil.
func (s Source) read(keep bool, early *earlyCheck) (*Scenario, error) {
	f := file{
		Scenario: Scenario{Config: DefaultConfig(), Set: make(map[string]bool), Source: s},
		headerAt: make(map[string]int), keep: keep, early: early,
	}
	f.readLines(s.Text)
	f.endFutures()
	f.endRows()
	if err := f.errs.errOrNil(); err != nil {
		return nil, err
	}
	if early != nil {
		return nil, early.result(&f)
	}
	// Only comments may contain bytes that are not UTF-8.
	f.Source.Text = strings.ToValidUTF8(s.Text, "\ufffd")
	return &f.Scenario, nil
}

// readLines reads the lines until further errors would only repeat the last one.
func (f *file) readLines(text string) {
	for line := range strings.Lines(text) {
		f.line++
		if err := f.read(strings.TrimSuffix(line, "\n")); err != nil {
			err.File, err.Line = f.Source.Name, f.line
			f.errs.add(err)
			if f.errs.More == maxCounted || err.Want == wantUTF8 || f.cannotContinue {
				return
			}
		}
	}
}

// readAll reads at most MaxFile+1 bytes, enough to detect a file that is too large.
func readAll(r io.Reader) ([]byte, error) {
	r = io.LimitReader(r, MaxFile+1)
	head, err := io.ReadAll(io.LimitReader(r, 1<<20))
	if err != nil || len(head) < 1<<20 {
		return head, err
	}
	data := make([]byte, MaxFile+1) // growing step by step would take twice the memory
	n := copy(data, head)
	more, err := io.ReadFull(r, data[n:])
	if errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		err = nil
	}
	return data[:n+more], err
}

// refuseNonScenario returns an error for a file that is too large, empty or of another format.
func refuseNonScenario(data []byte, name string) *Error {
	if len(data) > MaxFile {
		return &Error{File: name, Want: fmt.Sprintf("a scenario file has at most %d MB, and this one is longer", MaxFile>>20)}
	}
	if len(data) < 1<<10 && strings.TrimFunc(plain.Text(data), isGap) == "" {
		return &Error{File: name, Line: 1, Column: 1, Found: "an empty file",
			Want: "a scenario has lines like `servers 5` and `at 1s crash leader`"}
	}
	head := plain.Text(data[:min(len(data), 64)])
	for _, other := range otherFormats {
		if strings.HasPrefix(head, other.prefix) || bytes.HasPrefix(data, []byte(other.prefix)) {
			return &Error{File: name, Line: 1, Column: 1, Found: other.found, Want: other.want}
		}
	}
	return nil
}

// file is a scenario that is being read.
type file struct {
	Scenario
	errs      Errors
	line      int            // number of the current line
	reading   reading        // of the current line, reused to save memory
	keep      bool           // the steps are kept
	early     *earlyCheck    // nil if only the syntax is checked
	form      standardizer   // of the current line, reused like reading
	headerAt  map[string]int // line number of each header line, by name and subject
	rows      string         // the lines like "S1: 1 1", at their line numbers; they also give the number of servers
	stepsAt   int            // line number of the first step, 0 before it
	lastAt    Step           // the last step with a valid time
	wentBack  Step           // the last step whose time was too early
	lastEvent Step           // the last step with an event number
	branching
}

// reading is the result of parsing one line, before it is checked against earlier lines.
type reading struct {
	parser
	first  token
	name   string // of a header line, "" for a step
	config Config // after the header line
	step   Step
	timed  bool // the step's time is valid
}

// read reads a line: as it is or, if that fails, in its standard form.
func (f *file) read(line string) *Error {
	if line == "" {
		return nil
	}
	if err := tooLong(line); err != nil {
		return err
	}
	if handled, err := f.readBranching(line); handled {
		return err
	}
	// Texts of errors are slow to compute. They are not needed for a line with a valid standard
	// form, or once the error list is full.
	r := &f.reading
	err := f.parseLine(line, true)
	if err != nil && f.stepsAt == 0 && len(f.errs.List) < maxErrors {
		if row, rowErr := logLine(line); rowErr != nil {
			f.cannotContinue = rowErr.Want == logrows.ErrLabel.Error()
			return rowErr
		} else if row != "" {
			if encodingErr := checkEncoding(strings.Split(line, "#")[0]); encodingErr != nil {
				return encodingErr
			}
			return f.readRow(line, row)
		}
	}
	r.noErrorText = len(f.errs.List) == maxErrors
	// Bytes of an unknown encoding do no harm in a comment.
	encodingErr := checkEncoding(line)
	if err == nil && r.comment != 0 && encodingErr != nil && encodingErr.Column >= column(line, r.comment-1) {
		encodingErr = nil
	}
	if err != nil && !r.noErrorText {
		form, ambiguous := f.form.rewrite(line, inFile)
		if ambiguous != nil {
			return ambiguous
		}
		if form.changed() && (encodingErr == nil || checkEncoding(string(form.text)) == nil) {
			return f.readForm(form)
		}
		err = f.parseLine(line, false)
	}
	if encodingErr != nil {
		return encodingErr
	}
	if orderErr := f.addLine(r); orderErr != nil {
		return orderErr
	}
	return err
}

// readForm reads the standard form of a line in place of the line, which is invalid as typed.
func (f *file) readForm(form *form) *Error {
	stepsAt, lastAt := f.stepsAt, f.lastAt
	formErr := f.parseLine(string(form.text), false)
	if orderErr := f.addLine(&f.reading); orderErr != nil {
		formErr = orderErr
	}
	if formErr == nil {
		return nil
	}
	formErr.Column = form.column(formErr.Column)
	before := file{Scenario: f.Scenario, stepsAt: stepsAt, lastAt: lastAt}
	return rightmostError(before.parseLine(form.typed, false), formErr)
}

// parseLine parses a line into f.reading. With noErrorText, an error may be empty.
func (f *file) parseLine(line string, noErrorText bool) *Error {
	r := &f.reading
	r.parser = parser{}
	r.name = ""
	r.timed = false
	r.line, r.noErrorText = line, noErrorText
	return f.parse(r)
}

// parse reads a line without regard to those before it, except that no header line
// follows a step.
func (f *file) parse(r *reading) (err *Error) {
	if r.first = r.next(); r.first.kind == tokEnd && r.err == nil {
		return nil
	}
	word := r.first.lower()
	switch {
	case word == "at":
		if r.step, err = r.timing(); err != nil {
			return err
		}
		r.timed = true
		r.step.Line = f.line
		r.step.Action, err = r.action()
		return err
	case f.stepsAt != 0 && r.noErrorText:
		return new(Error)
	case f.stepsAt != 0:
		return r.fail(r.first, f.misplaced(word, r.line))
	}
	r.pos, r.config = r.first.off, f.Config
	r.name, err = r.header(&r.config)
	return err
}

// addLine adds a line to the scenario. It checks the order of lines even if the line has another
// error, so that one mistake does not hide another. It compares a step only with the previous one,
// so that one mistyped time gives one error.
func (f *file) addLine(r *reading) *Error {
	switch {
	case f.stepsAt == 0 && r.first.lower() == "at":
		f.stepsAt = f.line
	case r.name != "":
		key := r.name + " " + r.subject.String()
		if before := f.headerAt[key]; before != 0 {
			return r.fail(r.first, fmt.Sprintf("line %d says that already", before))
		}
		f.headerAt[key] = f.line
		f.Set[r.name] = true
		f.Config = r.config
		if f.rows != "" && !f.Set["servers"] {
			f.Config.Servers = len(f.Config.Given.Logs)
		}
	}
	if !r.timed {
		return nil
	}
	s := r.step
	if err := f.checkStepLimit(&r.parser, r.first, 1); err != nil {
		return err
	}
	before := f.lastAt
	if f.wentBack.Line > before.Line {
		before = f.wentBack
	}
	if s.At < before.At {
		f.wentBack = s
		return r.fail(r.timeAt, fmt.Sprintf("line %d is at %s already, and times never go back",
			before.Line, durationString(before.At.Duration())))
	}
	f.lastAt = s
	if s.Event != 0 {
		before = f.lastEvent
		f.lastEvent = s
		if s.At == before.At && s.Event < before.Event {
			return r.fail(r.eventAt, fmt.Sprintf("line %d is at event %d already, and events never go back",
				before.Line, before.Event))
		}
	}
	if s.Action != nil && (f.keep || f.format2) {
		f.Steps = append(f.Steps, s)
	} else if s.Action != nil && f.early != nil {
		f.early.step(f, s)
	}
	return nil
}

// misplaced returns the error for a line among the steps that does not start with "at".
func (f *file) misplaced(word, line string) string {
	now := durationString(f.lastAt.At.Duration())
	switch {
	case lookup(verbs, word) != nil:
		return "an action needs its time: write `at " + now + " " + shorten(line) + "`"
	case lookup(headers, word) != nil:
		return fmt.Sprintf("that says what a run is: it belongs above line %d, where the steps begin", f.stepsAt)
	}
	if isTime(word) {
		return "a step starts with `at`: write `at " + shorten(line) + "`"
	}
	if m := suggestName(word, verbs); m != "" {
		return "a step starts with its time; did you mean `at " + now + " " + m + " ...`?"
	}
	return "a step starts with its time, like `at " + now + " crash s1`"
}

// isTime reports whether a word is a time, which suggests a missing "at".
func isTime(word string) bool {
	_, err := netsim.ParseDuration(word)
	return err == nil && word != "0"
}
