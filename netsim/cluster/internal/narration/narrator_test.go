package narration_test

import (
	"fmt"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// narrate returns all notes of a scenario.
func narrate(t *testing.T, text string) (all []cluster.Note) {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "scenario")
	if err != nil {
		t.Fatalf("parsing the scenario %q: %v", text, err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening the scenario %q: %v", text, err)
	}
	for done := false; !done; {
		done = s.AdvanceWithin(netsim.Time(sc.Config.For), 500)
		notes, _ := s.Notes(len(all))
		all = append(all, notes...)
	}
	return all
}

// statements has the pattern of each statement's text. Its placeholders stand for the note's fields.
var statements = map[cluster.Statement]string{
	cluster.SaysOperationBegins:    `^(C\d+ begins: OP$|\d+ clients? append)`,
	cluster.SaysOperationWaits:     `^(C\d+ will OP when it is free$|\d+ clients? append)`,
	cluster.SaysRestart:            ` restarts?$`,
	cluster.SaysPreVote:            `^SERVER .* pre-vote for term NEXT$`,
	cluster.SaysCandidacy:          `^SERVER .* asks for votes in term TERM$`,
	cluster.SaysVote:               `^(SERVER receives PEER's vote in term TERM|PEER would vote for SERVER in term NEXT)$`,
	cluster.SaysVoteRefused:        `^PEER (has refused to vote for SERVER in term TERM|has refused SERVER's late request of term TERM|would not vote for SERVER in term NEXT)\b`,
	cluster.SaysVoteIgnored:        `^SERVER .* ignores PEER's (pre-)?vote request$`,
	cluster.SaysWin:                `^SERVER wins term TERM `,
	cluster.SaysLeaderStepsDown:    `^SERVER (steps down as leader .* term TERM$|has not heard from a majority|steps down[: ][^a])`,
	cluster.SaysCandidateStepsDown: `^SERVER steps down (as candidate .*|and follows PEER, the leader of) term TERM$`,
	cluster.SaysCommit:             `^SERVER commits entry INDEX\b`,
	cluster.SaysAppendRefused:      `^PEER has refused SERVER's AppendEntries: .* goes back(, and sends entry INDEX next| to entry INDEX, which is in its snapshot)$`,
	cluster.SaysEntriesRemoved:     `^SERVER removes entr(y|ies) INDEX\b`,
	cluster.SaysCompaction:         `^SERVER compacts entr.*\bINDEX into`,
	cluster.SaysSnapshotBegins:     `^(SERVER is too far behind: PEER sends it|SERVER already has entry INDEX, but PEER sends it) a snapshot up to entry INDEX,`,
	cluster.SaysSnapshotInstalled:  `^SERVER installs a snapshot of .*\bINDEX$`,
	cluster.SaysMembershipChange:   `^(Adding|Promoting|Demoting|Removing) S`,
	cluster.SaysRequest:            `^CLIENT (asks|tries again with) SERVER: OP \(request SEQ\b`,
	cluster.SaysRedirect:           `^SERVER (is not the leader and redirects CLIENT to PEER$|is handing over to PEER )`,
	cluster.SaysRequestRefused:     `^SERVER .* CLIENT will try again$`,
	cluster.SaysReplyLost:          `^SERVER's reply to CLIENT is lost: .* OP \(request SEQ\)$`,
	cluster.SaysRead:               `^SERVER answers CLIENT's Get as of entry INDEX `,
	cluster.SaysDuplicate:          `session table.* CLIENT\b.*request SEQ\b.* (in entry INDEX|before|or a later one)$|^SERVER\b.* CLIENT from its session table: request SEQ `,
	cluster.SaysResult:             `^CLIENT( is done: |'s session has expired: )OP`,
	cluster.SaysGivenUp:            `^SERVER .* CLIENT does not retry: OP has no result$`,
}

// reasons has the words of each reason. A text has them if and only if its note has the reason.
var reasons = map[cluster.Reason]*regexp.Regexp{
	cluster.BecauseNoLeader:        regexp.MustCompile(`has not heard from a leader`),
	cluster.BecauseElectionFailed:  regexp.MustCompile(`did not get a majority in term`),
	cluster.BecausePreVoteFailed:   regexp.MustCompile(`another pre-vote`),
	cluster.BecauseHigherTerm:      regexp.MustCompile(`it has seen term`),
	cluster.BecauseLeaderFound:     regexp.MustCompile(`steps down and follows`),
	cluster.BecauseNoQuorum:        regexp.MustCompile(`has not heard from a majority`),
	cluster.BecauseLeading:         regexp.MustCompile(`leads term \d+ and ignores|is handing over`),
	cluster.BecauseMajorityStored:  regexp.MustCompile(`current term, and a majority`),
	cluster.BecauseJointMajorities: regexp.MustCompile(`current term, and majorities`),
}

var endpointName = regexp.MustCompile(`\b([SC])(\d+)\b`)

// contradiction describes the field of a note that does not fit its text, or "".
func contradiction(n *cluster.Note, patterns map[string]*regexp.Regexp) string {
	fields := strings.NewReplacer(
		"SERVER", fmt.Sprint("S", int(n.Server)), "PEER", fmt.Sprint("S", int(n.Peer)), "CLIENT", fmt.Sprint("C", int(n.Client)),
		"TERM", fmt.Sprint(n.Term), "NEXT", fmt.Sprint(n.Term+1), "INDEX", fmt.Sprint(n.Index), "SEQ", fmt.Sprint(n.Seq),
		"OP", regexp.QuoteMeta(narration.OpText(n.Op)))
	pattern := fields.Replace(statements[n.Says])
	if patterns[pattern] == nil {
		patterns[pattern] = regexp.MustCompile(pattern)
	}
	if !patterns[pattern].MatchString(n.Text) {
		return fmt.Sprintf("Says and the other fields require a match of %#q", pattern)
	}
	for reason, words := range reasons {
		if words.MatchString(n.Text) != (n.Because == reason) {
			return fmt.Sprintf("Because is %d, but must be %d exactly if the text matches %#q", n.Because, reason, words)
		}
	}
	if n.PreVote != strings.Contains(n.Text, "'s pre-vote request") {
		return fmt.Sprintf("PreVote is %t, want %t", n.PreVote, !n.PreVote)
	}
	if (n.Action != "") != (n.Kind == cluster.NoteAction) {
		return fmt.Sprintf("Action is %q with Kind %v, but must be set exactly for NoteAction", n.Action, n.Kind)
	}
	// These notes quote the reason of another part of the program, which can name further servers.
	quotes := n.Says == cluster.SaysVoteRefused || n.Says == cluster.SaysMembershipChange || n.Kind == cluster.NoteViolation
	for _, name := range endpointName.FindAllStringSubmatch(n.Text, -1) {
		id, _ := strconv.Atoi(name[2])
		e := script.Endpoint{Server: raft.ID(id)}
		if name[1] == "C" {
			e = script.Endpoint{Client: kv.ClientID(id)}
		}
		if !n.Involves(e) && !quotes {
			return fmt.Sprintf("Involves(%s) is false, want true for every name in the text", name[0])
		}
	}
	return ""
}

func TestFieldsAgreeWithTheText(t *testing.T) {
	const common = `clients 2
for 6s
loss 3%
faults crash,partition,pause
workload none
at 0s put c1 x 1 via s1
at 100ms load mixed
at 500ms fire 2 x
at 1s lose reply
at 1s transfer s2
at 2s add s6
at 3s promote s6 joint
at 4s cas c1 x old new
`
	headers := []string{"", "without pre-vote leader-stickiness check-quorum\n", "snapshot 300\nreads index\n", "sessions 1\n"}
	seen, patterns := map[cluster.Statement]bool{}, map[string]*regexp.Regexp{}
	for seed := range slow.Count(4, 60) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			for _, n := range narrate(t, fmt.Sprintf("seed %d\n%s%s", seed, headers[seed%len(headers)], common)) {
				seen[n.Says] = true
				if problem := contradiction(&n, patterns); problem != "" {
					t.Fatalf("the note %q at %v contradicts its fields: %s", n.Text, n.At, problem)
				}
			}
		})
	}
	if subtests.Filtered() {
		return
	}
	for says, pattern := range statements {
		if !seen[says] && slow.On() {
			t.Errorf("no note has the statement with the pattern %q, want at least one", pattern)
		}
	}
}

func TestRetryOfASwapOrPutStatesItsResult(t *testing.T) {
	const scenario = "servers 3\nclients 1\nworkload none\nfor 2s\nat 0s timeout s1\nat 500ms lose reply c1\nat 500ms %s\n"
	for action, want := range map[string]string{
		"cas c1 x other new": "request 1 failed in entry 2,",
		`cas c1 x "" new`:    "request 1 succeeded in entry 2,",
		"put c1 x new":       "request 1 took effect in entry 2,",
	} {
		var retry string
		for _, n := range narrate(t, fmt.Sprintf(scenario, action)) {
			if n.Says == cluster.SaysDuplicate && n.Because == cluster.BecauseRetry {
				retry = n.Text
			}
		}
		expect.Contains(t, action+": note about the retry", retry, want)
	}
}

// electionOf returns the text of the first election of a server after a time.
func electionOf(notes []cluster.Note, id raft.ID, after time.Duration) string {
	for _, n := range notes {
		if n.Says == cluster.SaysCandidacy && n.Server == id && n.At.Duration() >= after {
			return n.Text
		}
	}
	return ""
}

// A pause, a restart and a granted vote make the silence longer than the timer.
func TestTimeoutNoteStatesTheWholeTimeWithoutALeader(t *testing.T) {
	const start = "servers 3\nlatency 10ms\nelection 200ms..201ms\nworkload none\nfor 3s\nwithout pre-vote leader-stickiness check-quorum\nat 0s timeout s1\n"
	silence := regexp.MustCompile(`^S2 has not heard from a leader for (\d+) ms`)
	for name, c := range map[string]struct {
		steps string
		least int
	}{
		"the others crash": {"at 1s crash s1 s3\n", 200},
		"S2 pauses":        {"at 1s crash s1 s3\nat 1100ms pause s2\nat 2s resume s2\n", 950},
		"S2 restarts":      {"at 1s crash s1 s2 s3\nat 2s restart s2\n", 1200},
		"S2 grants a vote": {"at 1s crash s1\nat 1s cut s2 -> s3\nat 1100ms timeout s3\nat 1150ms crash s3\n", 300},
	} {
		text := electionOf(narrate(t, start+c.steps), 2, time.Second)
		m := silence.FindStringSubmatch(text)
		if m == nil {
			t.Fatalf("%s: the note on S2's election is %q, want a match of %#q", name, text, silence)
		}
		if ms, _ := strconv.Atoi(m[1]); ms < c.least || ms > c.least+110 {
			t.Errorf("%s: the note on S2's election is %q, want a silence of %d to %d ms", name, text, c.least, c.least+110)
		}
	}
	if got, want := electionOf(narrate(t, start), 1, 0), "S1 times out early and asks for votes in term 1"; got != want {
		t.Errorf("the note on a forced timeout is %q, want %q, which states no silence", got, want)
	}
}

func TestTheSilenceOfAFormerLeaderBeginsAfterItsLeadership(t *testing.T) {
	const start = "servers 3\nlatency 10ms\nelection 200ms..201ms\nworkload none\nfor 4s\nwithout pre-vote leader-stickiness\nat 0s timeout s1\n"
	silence := regexp.MustCompile(`^S1 has not heard from a leader for (\d+) ms`)
	for name, steps := range map[string]string{"S1 restarts": "at 2s crash s1 s2 s3\nat 2100ms restart s1\n", "S1 loses its majority": "at 2s crash s2 s3\n"} {
		text := electionOf(narrate(t, start+steps), 1, 2*time.Second)
		m := silence.FindStringSubmatch(text)
		if m == nil {
			t.Fatalf("%s: the note on S1's election is %q, want a match of %#q", name, text, silence)
		}
		if ms, _ := strconv.Atoi(m[1]); ms < 200 || ms > 400 {
			t.Errorf("%s: the note on S1's election is %q, want a silence of 200 to 400 ms", name, text)
		}
	}
}

// S1 has removed itself, but does not know that this is committed. It may campaign (dissertation 4.2.2).
func TestAWinNamesOnlyTheVotesOfVoters(t *testing.T) {
	const scenario = `servers 2
latency 1ms
workload none
for 1s
without pre-vote leader-stickiness check-quorum
at 0s timeout s1
at 100ms cut s1 -> s2
at 100ms remove s1 force
at 120ms crash s1
at 121ms restart s1
at 121ms heal
at 122ms timeout s1
`
	for _, n := range narrate(t, scenario) {
		if n.Says == cluster.SaysWin && n.Term == 2 {
			expect.Equal(t, "note on the win of S1, which has removed itself", n.Text, "S1 wins term 2 with a vote from S2")
			expect.Equal(t, "voters named after S1 has removed itself", fmt.Sprint(n.Named.Servers()), "[s2]")
			return
		}
	}
	t.Error("no server wins term 2, want S1 to")
}

func TestNoteOnCrashLeaderNamesTheActualServer(t *testing.T) {
	var crashes []string
	for _, n := range narrate(t, "workload none\nfor 2s\nat 0s timeout s3\nat 1s crash leader\n") {
		if n.Action != "crash" {
			continue
		}
		if n.Fault && fmt.Sprint(n.Named.Servers()) == "[s3]" {
			return
		}
		crashes = append(crashes, fmt.Sprintf("%q (fault: %t, names %v)", n.Text, n.Fault, n.Named.Servers()))
	}
	t.Errorf("`crash leader` while S3 leads: got the crash notes %v, want a fault that names [s3]", crashes)
}

func TestOperationTextEscapesControlCharacters(t *testing.T) {
	expect.Equal(t, "OpText of a put with ESC in its key and a newline in its value", narration.OpText(kv.Op{Kind: kv.Put, Key: "a\x1b", Value: "1\n2"}), `put "a\x1b" "1\n2"`)
}

func TestANoteClaimsNoMoreThanTheRunShows(t *testing.T) {
	const common = "servers 3\nclients 0\nlatency 5ms\nfor 1s\n"
	for _, c := range []struct{ name, scenario, untrue, want string }{
		{
			name:     "a leader hears of the transfer's election from a voter",
			scenario: "at 10ms timeout s1\nat 400ms latency s1 s2 70ms\nat 500ms transfer s2\n",
			untrue:   "fails",
			want:     "S1 is no longer the leader, and does not know the outcome of the transfer to S2",
		},
		{
			name: "a leader that ignores higher terms follows another leader",
			scenario: "election 10s..20s\nwithout pre-vote leader-stickiness step-down-on-higher-term\n" +
				"at 10ms timeout s1\nat 100ms isolate s1\nat 100ms timeout s2\nat 200ms partition s3\nat 200ms cut s1 -> s2\n",
			untrue: "it has seen term",
			want:   "S1 steps down and follows S2, the leader of term 2",
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			var all string
			for _, n := range narrate(t, common+c.scenario) {
				all += n.Text + "\n"
			}
			if strings.Contains(all, c.untrue) {
				t.Errorf("a note says %q, which is untrue in this run:\n%s", c.untrue, all)
			}
			expect.Contains(t, "the notes", all, c.want)
		})
	}
}
