package job

import (
	"cmp"
	"encoding/gob"
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/netsim/cluster/recording/tape"
)

// Finding describes the failure of a run. It has a field for each fact that decides a layer, a
// cause or a legend. Reports and recordings have only its texts: see Format.
type Finding struct {
	Rule    string
	Section string // of the Raft paper
	Text    string
	Lines   []Line

	// Index is the entry that is wrong in the log of the failure's server, or 0.
	Index int
	// Stuck is the operation of a clerk that has not returned, or nil.
	Stuck *tape.Operation
	// NamesServer reports that the finding uses the Name of a server, even if none of its lines does.
	NamesServer bool
	// AboutEncoding reports that the message of a panic or of log.Fatal mentions gob.
	AboutEncoding bool
	// FromTest reports that a test of the course has ended and failed. Lines has its messages.
	FromTest bool
	// AfterPass reports that the probe has found the failure after a test of the course had passed.
	AfterPass bool
	// InUnrecordedStep reports that the process has ended in the middle of a step, whose changes are not on the tape.
	InUnrecordedStep bool
}

// AddMessage appends a message of Go, the tester or the student to the text, and reads its facts.
func (f *Finding) AddMessage(message string) {
	f.Text += message
	f.NamesServer = f.NamesServer || serverName.MatchString(message)
	f.AboutEncoding = f.AboutEncoding || strings.Contains(message, "gob")
}

// UsesNames reports whether the text or a line has the Name of a server.
func (f *Finding) UsesNames() bool {
	return f.NamesServer || slices.ContainsFunc(f.Lines, func(l Line) bool { return l.NamesServer })
}

// Format returns the texts of the finding.
func (f *Finding) Format() *tape.Finding {
	return &tape.Finding{Rule: f.Rule, Section: f.Section, Text: f.Text, Lines: Texts(f.Lines)}
}

// Encode returns the event with which the probe reports a failure. A tape.Finding has no room for
// the fields, so the text of the event carries them. Such events are not in recordings.
func (f *Finding) Encode(server int) (tape.Event, error) {
	var b strings.Builder
	err := gob.NewEncoder(&b).Encode(f)
	return tape.Event{Kind: tape.Found, Server: server, Text: b.String(), Finding: new(tape.Finding)}, err
}

// DecodeFinding returns the finding in an event from Encode.
func DecodeFinding(e *tape.Event) (*Finding, error) {
	f := new(Finding)
	if err := gob.NewDecoder(strings.NewReader(e.Text)).Decode(f); err != nil {
		return nil, fmt.Errorf("cannot read the failure of a run: %w", err)
	}
	return f, nil
}

// LineKind is the type of a line of evidence.
type LineKind int

// The kinds of lines.
const (
	Statement  LineKind = iota // any other line
	Fact                       // an observation at the time At
	Caller                     // Site has called the function of the previous line
	HeldLock                   // a lock has had waiters and one holder for a long time
	Goroutines                 // Count goroutines are at Site
	OpenCall                   // a call of a Raft has not returned for a long time
)

// Line is a line of evidence in a finding.
type Line struct {
	Kind  LineKind
	Text  string // without At, Count and Site
	At    time.Duration
	Count int
	Site  Site // empty if it is unknown

	Mentions    []Call      // the source positions in Text
	NamesServer bool        // Text has the Name of a server
	Sending     bool        // the goroutines are blocked in a send on a channel
	Event       *tape.Event // the event at which a recording shows a fact, or nil
}

var (
	sourcePosition = regexp.MustCompile(`(\S+\.go):(\d+)`)
	serverName     = regexp.MustCompile(`\bS\d`)
)

// ReadLines returns the evidence for lines that Go, the tester or the student has printed.
func ReadLines(output []string) (lines []Line) {
	for _, text := range output {
		l := Line{Text: text, NamesServer: serverName.MatchString(text)}
		for _, m := range sourcePosition.FindAllStringSubmatch(text, -1) {
			number, _ := strconv.Atoi(m[2]) // it consists of digits
			l.Mentions = append(l.Mentions, Call{File: m[1], Line: number})
		}
		lines = append(lines, l)
	}
	return lines
}

// Position is a source line that a line of evidence names.
type Position struct {
	File string
	Line int
	// Mentioned reports that it is in the text, and not in the site. The call of a clerk that
	// begins a story is no evidence of the same failure as a goroutine that waits in this call.
	Mentioned bool
}

// Positions returns the source lines that a line names, in the order of its text.
func (l Line) Positions() (list []Position) {
	for i, c := range slices.Concat(l.Mentions, l.Site) {
		if c.Line > 0 {
			list = append(list, Position{File: c.File, Line: c.Line, Mentioned: i < len(l.Mentions)})
		}
	}
	return list
}

// Untimed returns the text of a line without the time of a fact.
func (l Line) Untimed() string {
	text := cmp.Or(l.Text, l.Site.String())
	if l.Text != "" && len(l.Site) > 0 {
		text += ": " + l.Site.String()
	}
	switch l.Kind {
	case Caller:
		return "from " + text
	case Goroutines:
		return fmt.Sprintf("%d × %s", l.Count, text)
	}
	return text
}

// String returns the line as a report shows it.
func (l Line) String() string {
	if l.Kind == Fact {
		return Time(l.At) + " " + l.Untimed()
	}
	return l.Untimed()
}

// Texts returns the text of each line.
func Texts(lines []Line) (texts []string) {
	for _, l := range lines {
		texts = append(texts, l.String())
	}
	return texts
}
