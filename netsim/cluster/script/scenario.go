package script

import (
	"bufio"
	"cmp"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/plain"
)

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
	if err := refuse(data, name); err != nil {
		return nil, &Errors{List: []*Error{err}}
	}
	text, lost := rejoined(unfenced(plain.Text(data)))
	if lost != nil {
		lost.File = name
		return nil, &Errors{List: []*Error{lost}}
	}
	source := Source{Name: name, Text: text}
	if len(text) > largeFile {
		if _, err := source.read(false, early); err != nil {
			return nil, err
		}
	}
	return source.read(true, nil)
}

// read reads the lines of a file. Without keep, it only finds errors. early may be nil.
func (s Source) read(keep bool, early *earlyCheck) (*Scenario, error) {
	f := file{
		Scenario: Scenario{Config: DefaultConfig(), Set: make(map[string]bool), Source: s},
		headerAt: make(map[string]int), keep: keep, early: early,
	}
	f.readLines(s.Text)
	f.endFutures()
	if err := f.errs.or(); err != nil {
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
			if f.errs.add(err); f.errs.More == maxCounted || err.Want == plainOnly || f.hopeless {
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

// refuse returns an error for a file that is too large or empty.
func refuse(data []byte, name string) *Error {
	if len(data) > MaxFile {
		return &Error{File: name, Want: fmt.Sprintf("a scenario file has at most %d MB, and this one is longer", MaxFile>>20)}
	}
	if len(data) < 1<<10 && strings.TrimFunc(plain.Text(data), isGap) == "" {
		return &Error{File: name, Line: 1, Column: 1, Found: "an empty file",
			Want: "a scenario has lines like `servers 5` and `at 1s crash leader`"}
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
	headerAt  map[string]int // line number of each header line, by name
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
	if is, err := f.readBranching(line); is {
		return err
	}
	// Texts of errors are slow to compute. They are not needed for a line with a valid standard
	// form, or once the error list is full.
	r := &f.reading
	err := f.parseLine(line, true)
	r.full = len(f.errs.List) == maxErrors
	// Bytes of an unknown encoding do no harm in a comment.
	unknown := notText(line)
	if err == nil && r.comment != 0 && unknown != nil && unknown.Column >= column(line, r.comment-1) {
		unknown = nil
	}
	if err != nil && !r.full {
		form, ambiguous := f.form.rewrite(line, inFile)
		if ambiguous != nil {
			return ambiguous
		}
		if form.changed() && (unknown == nil || notText(string(form.text)) == nil) {
			return f.readForm(form)
		}
		err = f.parseLine(line, false)
	}
	if unknown != nil {
		return unknown
	}
	if early := f.take(r); early != nil {
		return early
	}
	return err
}

// readForm reads the standard form of a line in place of the line, which is invalid as typed.
func (f *file) readForm(form *form) *Error {
	stepsAt, lastAt := f.stepsAt, f.lastAt
	again := f.parseLine(string(form.text), false)
	if early := f.take(&f.reading); early != nil {
		again = early
	}
	if again == nil {
		return nil
	}
	again.Column = form.column(again.Column)
	before := file{Scenario: f.Scenario, stepsAt: stepsAt, lastAt: lastAt}
	return later(before.parseLine(form.typed, false), again)
}

// parseLine parses a line into f.reading. With full, an error has no text.
func (f *file) parseLine(line string, full bool) *Error {
	r := &f.reading
	r.parser, r.name, r.timed = parser{}, "", false
	r.line, r.full = line, full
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
	case f.stepsAt != 0 && r.full:
		return new(Error)
	case f.stepsAt != 0:
		return r.fail(r.first, f.misplaced(word, r.line))
	}
	r.pos, r.config = r.first.off, f.Config
	r.name, err = r.header(&r.config)
	return err
}

// take adds a line to the scenario. It checks the order of lines even if the line has another
// error, so that one mistake does not hide another. It compares a step only with the previous one,
// so that one mistyped time gives one error.
func (f *file) take(r *reading) *Error {
	switch {
	case f.stepsAt == 0 && r.first.lower() == "at":
		f.stepsAt = f.line
	case r.name != "":
		if before := f.headerAt[r.name]; before != 0 {
			return r.fail(r.first, fmt.Sprintf("line %d says that already", before))
		}
		f.headerAt[r.name] = f.line
		f.Set[r.name] = true
		f.Config = r.config
	}
	if !r.timed {
		return nil
	}
	s := r.step
	if err := f.room(&r.parser, r.first, 1); err != nil {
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
		if f.lastEvent = s; s.Event < before.Event {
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
		return "an action needs its time: write `at " + now + " " + clip(line) + "`"
	case lookup(headers, word) != nil:
		return fmt.Sprintf("that says what a run is: it belongs above line %d, where the steps begin", f.stepsAt)
	}
	if isTime(word) {
		return "a step starts with `at`: write `at " + clip(line) + "`"
	}
	if m := meant(word, verbs); m != "" {
		return "a step starts with its time; did you mean `at " + now + " " + m + " ...`?"
	}
	return "a step starts with its time, like `at " + now + " crash s1`"
}

// isTime reports whether a word is a time, which suggests a missing "at".
func isTime(word string) bool {
	_, err := netsim.ParseDuration(word)
	return err == nil && word != "0"
}

// Check validates the scenario. It reports unknown servers, clients and rules, values of Config
// that are out of range, and decreasing times. Without known, it does not check the names of rules
// and bugs. Call it after flags have changed Config. The error is an *[Errors], with lines and
// columns if the scenario was parsed from a file.
func (s *Scenario) Check(known *Known) error {
	var errs Errors
	wrong := s.Config.check(known)
	for _, err := range wrong {
		s.placeHeader(err)
	}
	slices.SortStableFunc(wrong, func(a, b *Error) int { return cmp.Compare(a.Line, b.Line) })
	for _, err := range wrong {
		errs.add(err)
	}
	s.checkSteps(s.Steps, known, &errs)
	if err := s.checkTree(); err != nil {
		errs.add(err)
	}
	for i, f := range s.Futures {
		if i != s.Current && len(errs.List) == 0 { // futures share steps, and so their errors
			s.checkSteps(f.Steps, known, &errs)
		}
	}
	return errs.or()
}

// checkSteps adds the errors in the steps of one future.
func (s *Scenario) checkSteps(steps []Step, known *Known, errs *Errors) {
	run := s.limits(known)
	var before Step
	for _, step := range steps {
		if step.At < before.At {
			errs.add(&Error{File: s.Source.Name, Line: step.Line, Found: shown(durationString(step.At.Duration())),
				Want: "the step before is at " + durationString(before.At.Duration()) + ", and times never go back"})
		}
		before = step
		s.checkStep(step, &run, errs)
	}
}

// limits returns the valid arguments of the first step.
func (s *Scenario) limits(known *Known) limits {
	return limits{servers: FirstServers(min(s.Config.Servers, MaxServers)), clients: s.Config.Clients, rules: known.rules()}
}

// checkStep adds the error of a step, and updates run for the next one.
func (s *Scenario) checkStep(step Step, run *limits, errs *Errors) {
	if errs.More == maxCounted {
		return
	}
	run.full = len(errs.List) == maxErrors
	if err := check(step.Action, *run); err != nil {
		if len(errs.List) < maxErrors { // finding the position scans the file
			s.place(err, step)
		}
		errs.add(err)
	}
	if a, ok := step.Action.(resizing); ok {
		a.resize(run)
	}
}

// asRead returns a line of a file in the form in which it was read, and a function that
// turns the columns of that form into those of the file.
func asRead(line string) (string, func(int) int) {
	line = strings.TrimRight(line, "\n")
	f := file{Scenario: Scenario{Config: DefaultConfig()}}
	if f.parse(&reading{parser: parser{lexer: lexer{line: line}, full: true}}) != nil {
		if form, _ := standard(line, inFile); form.changed() {
			return string(form.text), func(col int) int {
				if col == 0 {
					return 0
				}
				return form.column(col)
			}
		}
	}
	return line, func(col int) int { return col }
}

// place finds the position in the file of an error about a step.
func (s *Scenario) place(err *Error, step Step) {
	err.File, err.Line = s.Source.Name, step.Line
	n := 0
	for line := range strings.Lines(s.Source.Text) {
		if n++; n == step.Line {
			line, column := asRead(line)
			p := parser{lexer: lexer{line: line}}
			if _, bad := p.prefix(); bad == nil {
				err.Column = column(locate(line, p.pos, err.word, err.nth))
			}
			return
		}
	}
}

// placeHeader finds the position in the file of an error about the configuration. A value from a
// flag has no position.
func (s *Scenario) placeHeader(err *Error) {
	n := 0
	for line := range strings.Lines(s.Source.Text) {
		n++
		line, column := asRead(line)
		l := lexer{line: line}
		first := l.next()
		if first.lower() == "at" {
			return
		}
		if first.lower() != err.header {
			continue
		}
		if col := locate(line, l.pos, err.word, err.nth); col != 0 {
			err.File, err.Line, err.Column = s.Source.Name, n, column(col)
		}
	}
}

// WriteTo writes the scenario as a file from which [Parse] reads the same Config and Steps, apart
// from their Line. It writes all of Config, so that the file does not depend on defaults. If a
// value is out of range or a time decreases, it returns an error and writes nothing.
func (s *Scenario) WriteTo(w io.Writer) (int64, error) {
	if err := s.writable(); err != nil {
		return 0, fmt.Errorf("scenario cannot be written: %w", err)
	}
	count := counter{w: w}
	b := bufio.NewWriter(&count)
	if format := s.Format(); format > 1 {
		fmt.Fprintf(b, "\"%s%d\"\n", formatWords, format)
	}
	for _, h := range headers {
		if value := s.Config.written(h.Name); value != "" {
			fmt.Fprintf(b, "%s %s\n", h.Name, value)
		}
	}
	if len(s.Futures) > 1 {
		s.writeFutures(b)
	} else if len(s.Steps) > 0 {
		b.WriteByte('\n')
		writeSteps(b, s.Steps)
	}
	err := b.Flush()
	return count.n, err
}

// Format returns the oldest file format that can hold the scenario: 3 with expect, when, ask or
// via, else 2 with futures, else 1.
func (s *Scenario) Format() int {
	all := s.Branches()
	for _, f := range all {
		for _, step := range f.Steps {
			switch a := step.Action.(type) {
			case Expect, When, Ask:
				return 3
			case Do:
				if a.Via != 0 {
					return 3
				}
			}
		}
	}
	return min(len(all), 2)
}

func writeSteps(b *bufio.Writer, steps []Step) {
	for _, step := range steps {
		b.WriteString(step.String())
		b.WriteByte('\n')
	}
}

func (s *Scenario) writable() error {
	if err := s.Config.Check(nil); err != nil {
		return err
	}
	if err := s.checkTree(); err != nil {
		return err
	}
	for _, f := range s.Branches() {
		if err := writableSteps(f.Steps); err != nil {
			return err
		}
	}
	return nil
}

func writableSteps(steps []Step) error {
	var lastAt, lastEvent Step
	for i, step := range steps {
		var why string
		switch err := check(step.Action, anyRun); {
		case err != nil:
			why = err.Error()
		case step.At < lastAt.At || step.At < 0 || step.At.Duration() > MaxDuration:
			why = fmt.Sprintf("it is at %s, after a step at %s", durationString(step.At.Duration()), durationString(lastAt.At.Duration()))
		case step.Event != 0 && step.Event < lastEvent.Event:
			why = fmt.Sprintf("it is at event %d, after a step at event %d", step.Event, lastEvent.Event)
		case len(step.String()) > maxLine:
			why = fmt.Sprintf("its line is longer than %d bytes", maxLine)
		}
		if why != "" {
			return fmt.Errorf("step %d: %s", i+1, why)
		}
		lastAt = step
		if step.Event != 0 {
			lastEvent = step
		}
	}
	return nil
}

type counter struct {
	w io.Writer
	n int64
}

func (c *counter) Write(b []byte) (int, error) {
	n, err := c.w.Write(b)
	c.n += int64(n)
	return n, err
}
