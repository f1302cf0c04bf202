// Package failedtest reads and writes the comment with which a scenario describes the failure of a test.
//
// Only a test knows what it expected, so its message must travel with the run, in a file and in a link:
//
//	# failed test: rejoin
//	# message: s5 leads term 8 and has committed index 30, which only it and s2 can have
//	# advice: Does a leader ignore the replies of older terms?
//	# failure: at=7.2s event=5120 state=89abcdef server=5 index=30
//
// A program that does not know the comment opens the same run.
package failedtest

import (
	"fmt"
	"hash/fnv"
	"strconv"
	"strings"
	"time"
	"unicode"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// Failure is the failure of a test at one moment of a run.
type Failure struct {
	Test string
	// Message says what is wrong. Advice is a hint, or "".
	Message, Advice string

	// At and Events are the moment: its time, and the number of events up to it.
	At     netsim.Time
	Events netsim.EventID
	// State is the result of [StateOf] at this moment.
	State string

	// Violation is the number of the failure among the violations of the run, from 1. It is 0 if only the
	// test detects the failure.
	Violation int
	// Server and Index are the place that the message names. Each may be 0.
	Server raft.ID
	Index  raft.Index
}

// The beginnings of the lines of the comment.
const (
	testLine    = "# failed test: "
	messageLine = "# message: "
	adviceLine  = "# advice: "
	factsLine   = "# failure: "
)

// maxText is the length limit of a text, in characters. A card and a link have no room for more.
const maxText = 700

// Annotate returns the text of a scenario with the comment of f. A first line with a comment stays the
// first, because it names the format.
func (f *Failure) Annotate(scenario string) string {
	var b strings.Builder
	if first, rest, _ := strings.Cut(scenario, "\n"); strings.HasPrefix(first, "#") {
		b.WriteString(first + "\n")
		scenario = rest
	}

	b.WriteString(testLine + oneLine(f.Test) + "\n")
	b.WriteString(messageLine + oneLine(f.Message) + "\n")
	if f.Advice != "" {
		b.WriteString(adviceLine + oneLine(f.Advice) + "\n")
	}

	at := strings.Replace(f.At.Duration().String(), "µ", "u", 1)
	fmt.Fprintf(&b, "%sat=%s event=%d state=%s", factsLine, at, f.Events, f.State)
	if f.Violation != 0 {
		fmt.Fprintf(&b, " violation=%d", f.Violation)
	}
	if f.Server != raft.None {
		fmt.Fprintf(&b, " server=%d", uint64(f.Server))
	}
	if f.Index != 0 {
		fmt.Fprintf(&b, " index=%d", f.Index)
	}
	return b.String() + "\n" + scenario
}

// Read returns the failure that the text of a scenario describes. It returns nil if the comment is missing or
// incomplete. The texts of the result have no control characters.
func Read(scenario string) *Failure {
	var f Failure
	hasMoment := false
	for line := range strings.Lines(scenario) {
		if text, ok := strings.CutPrefix(line, testLine); ok {
			f.Test = oneLine(text)
		} else if text, ok := strings.CutPrefix(line, messageLine); ok {
			f.Message = oneLine(text)
		} else if text, ok := strings.CutPrefix(line, adviceLine); ok {
			f.Advice = oneLine(text)
		} else if text, ok := strings.CutPrefix(line, factsLine); ok {
			hasMoment = f.readFacts(text)
		}
	}
	if f.Test == "" || f.Message == "" || !hasMoment {
		return nil
	}
	return &f
}

// latest is the latest time of a failure. A reader computes the whole run up to it.
const latest = 24 * time.Hour

// readFacts reads the pairs of a name and a value, and reports whether they describe a moment.
func (f *Failure) readFacts(text string) bool {
	facts := map[string]string{}
	for _, pair := range strings.Fields(text) {
		name, value, _ := strings.Cut(pair, "=")
		facts[name] = value
	}
	number := func(name string, bits int) uint64 {
		n, err := strconv.ParseUint(facts[name], 10, bits)
		if err != nil {
			return 0
		}
		return n
	}

	at, err := time.ParseDuration(facts["at"])
	f.At = netsim.Time(at)
	f.Events = netsim.EventID(number("event", 53))
	f.State = facts["state"]
	f.Violation = int(number("violation", 16))
	f.Server = raft.ID(number("server", 8))
	f.Index = raft.Index(number("index", 32))
	return err == nil && at >= 0 && at <= latest && f.State != ""
}

// oneLine returns a text without line breaks and control characters, of at most maxText characters.
func oneLine(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsGraphic(r) })
	line := []rune(strings.Join(words, " "))
	if len(line) > maxText {
		line = append(line[:maxText-1], '…')
	}
	return string(line)
}

// IsIn reports whether a view shows the moment of the failure, in the run that the test has seen. After a change
// of the code, the same scenario may give another run.
func (f *Failure) IsIn(v *cluster.View) bool {
	return v.Now == f.At && v.Events == f.Events && StateOf(v) == f.State
}

// StateOf returns a hash of the events up to a view, and of the state of its servers. The digest of the events
// would not do: a test may notice a wrong commit index before that has caused any event.
func StateOf(v *cluster.View) string {
	h := fnv.New32a()
	fmt.Fprintln(h, v.Digest, len(v.InFlight))
	for i := range v.Servers {
		s := &v.Servers[i]
		st := &s.Raft
		fmt.Fprintln(h, st.Role, st.Term, st.Vote, st.Leader, st.Config.Voters, st.Config.Learners)
		fmt.Fprintln(h, st.Snapshot.Index, st.FirstIndex(), st.Last(), st.Commit, s.KV.Applied)
		fmt.Fprintln(h, s.Election.Running, s.Election.Total, s.Heartbeat.Running, s.Writing)

		var pairs uint32 // a sum, because a student's service may list its keys in any order
		for _, pair := range s.KV.Keys {
			one := fnv.New32a()
			fmt.Fprintf(one, "%q %q", pair.Key, pair.Value)
			pairs += one.Sum32()
		}
		fmt.Fprintln(h, pairs)
	}
	return fmt.Sprintf("%08x", h.Sum32())
}
