// Package failedtest reads and writes the scenario comment that describes a test failure.
//
// Only the test knows what it expected, so its message has to travel with the run in files and links:
//
//	# failed test: rejoin
//	# message: s5 leads term 8 and has committed index 30, which only it and s2 can have
//	# advice: Does a leader ignore the replies of older terms?
//	# failure: at=7.2s event=5120 state=89abcdef server=5 index=30
//
// Versions that don't recognize the comment still open the same run. [Excerpt] keeps a failure's message short.
package failedtest

import (
	"fmt"
	"hash/fnv"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// Failure describes how a test failed, and where in the run.
type Failure struct {
	Test string
	// Message says what is wrong. Advice is a hint, or "".
	Message, Advice string

	// At and Events give the failure's position, as a time and an event count.
	At     netsim.Time
	Events netsim.EventID
	// State is the result of [StateOf] at that position.
	State string

	// Violation is the failure's 1-based position in the order of [check.ByPriority], or 0 if only the test detects it.
	Violation int
	// Server and Index identify what the message refers to. Either may be 0.
	Server raft.ID
	Index  raft.Index
}

// IndexIn returns the failure's index in a verdict's list of violations, or -1.
func (f *Failure) IndexIn(list []check.Violation) int {
	if f.Violation < 1 || f.Violation > len(list) {
		return -1
	}
	return slices.Index(list, check.ByPriority(list)[f.Violation-1])
}

const (
	testPrefix    = "# failed test: "
	messagePrefix = "# message: "
	advicePrefix  = "# advice: "
	fieldsPrefix  = "# failure: "
)

// maxText limits each text field to what fits in a card or link, in characters.
const maxText = 700

// Annotate returns scenario with a comment describing f. If the first line is already a comment, it stays first,
// because it names the format.
func (f *Failure) Annotate(scenario string) string {
	var b strings.Builder
	if first, rest, _ := strings.Cut(scenario, "\n"); strings.HasPrefix(first, "#") {
		b.WriteString(first + "\n")
		scenario = rest
	}

	b.WriteString(testPrefix + oneLine(f.Test) + "\n")
	b.WriteString(messagePrefix + oneLine(f.Message) + "\n")
	if f.Advice != "" {
		b.WriteString(advicePrefix + oneLine(f.Advice) + "\n")
	}

	at := strings.Replace(f.At.Duration().String(), "µ", "u", 1)
	fmt.Fprintf(&b, "%sat=%s event=%d state=%s", fieldsPrefix, at, f.Events, f.State)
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

// Read extracts the failure from a scenario's text, or returns nil if the comment is missing or incomplete. Control
// characters are stripped from Test, Message and Advice.
func Read(scenario string) *Failure {
	var f Failure
	hasPosition := false
	for line := range strings.Lines(scenario) {
		if text, ok := strings.CutPrefix(line, testPrefix); ok {
			f.Test = oneLine(text)
		} else if text, ok := strings.CutPrefix(line, messagePrefix); ok {
			f.Message = oneLine(text)
		} else if text, ok := strings.CutPrefix(line, advicePrefix); ok {
			f.Advice = oneLine(text)
		} else if text, ok := strings.CutPrefix(line, fieldsPrefix); ok {
			hasPosition = f.parseFields(text)
		}
	}
	if f.Test == "" || f.Message == "" || !hasPosition {
		return nil
	}
	return &f
}

// maxTime caps a failure's time, because the whole run up to it must be simulated.
const maxTime = 24 * time.Hour

// parseFields parses name=value pairs, and reports whether they give a valid position.
func (f *Failure) parseFields(text string) bool {
	fields := map[string]string{}
	for _, pair := range strings.Fields(text) {
		name, value, _ := strings.Cut(pair, "=")
		fields[name] = value
	}
	number := func(name string, bits int) uint64 {
		n, err := strconv.ParseUint(fields[name], 10, bits)
		if err != nil {
			return 0
		}
		return n
	}

	at, err := time.ParseDuration(fields["at"])
	f.At = netsim.Time(at)
	f.Events = netsim.EventID(number("event", 53))
	f.State = fields["state"]
	f.Violation = int(number("violation", 16))
	f.Server = raft.ID(number("server", 8))
	f.Index = raft.Index(number("index", 32))
	return err == nil && at >= 0 && at <= maxTime && f.State != ""
}

// oneLine removes line breaks and control characters, and truncates text to maxText characters.
func oneLine(text string) string {
	words := strings.FieldsFunc(text, func(r rune) bool { return unicode.IsSpace(r) || !unicode.IsGraphic(r) })
	line := []rune(strings.Join(words, " "))
	if len(line) > maxText {
		line = append(line[:maxText-1], '…')
	}
	return string(line)
}

// Matches reports whether v shows the failure's position in the same run that the test saw. If the code has changed,
// the same scenario may produce a different run.
func (f *Failure) Matches(v *cluster.View) bool {
	return v.Now == f.At && v.Events == f.Events && StateOf(v) == f.State
}

// StateOf hashes the events so far together with the servers' state. The event digest alone isn't enough, because a
// test may notice a wrong commit index before it affects any event.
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
			pairHash := fnv.New32a()
			fmt.Fprintf(pairHash, "%q %q", pair.Key, pair.Value)
			pairs += pairHash.Sum32()
		}
		fmt.Fprintln(h, pairs)
	}
	return fmt.Sprintf("%08x", h.Sum32())
}
