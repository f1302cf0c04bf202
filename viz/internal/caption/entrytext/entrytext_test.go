package entrytext_test

import (
	"reflect"
	"strings"
	"testing"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget/widgettest"
)

// In these scenarios, each message takes 10 ms. S1 leads term 1, and has committed A at index 2 after 300 ms.
const (
	led = "servers 5\nclients 2\nworkload none\nlatency 10ms\nelection 5s..6s\n" + paper +
		"at 10ms timeout s1\nat 200ms append c1 x A via s1\n"
	// S1 and S2 get F at index 4, and the others elect S3 at 820 ms.
	split = led + "at 300ms append c2 x B\nat 700ms partition s1 s2 c2 | s3 s4 s5 c1\nat 700ms append c2 x F\nat 800ms timeout s3\n"

	// S1 crashes before it has committed B at index 3, and its successor S2 appends the retry at index 5.
	retried = led + "at 300ms append c1 x B\nat 325ms crash s1\nat 440ms timeout s2\n"

	figure8 = "workload none\nelection 5s..6s\n" + paper + "log s1 1 2 4\nlog s2 1 2\nlog s3 1 2\nlog s4 1\nlog s5 1 3\ncommitted 1\n"
)

func TestAnEntrysCardStatesItsFateAndTheReason(t *testing.T) {
	entry := func(server raft.ID, index raft.Index, term raft.Term) entrytext.Subject {
		return entrytext.Subject{Server: server, Index: index, Term: term}
	}
	tests := []struct {
		name, scenario string
		at             time.Duration // in milliseconds
		subject        entrytext.Subject
		in             entrytext.In
		want           string
	}{
		{
			name: "on all disks", scenario: led, at: 400, subject: entry(2, 2, 1),
			want: "A is committed at index 2. Every server knows that.",
		},
		{
			name: "on a majority", scenario: led + "at 205ms partition s1 s2 s3 | s4 s5\n", at: 400, subject: entry(2, 2, 1),
			want: "A is committed at index 2. S1, S2 and S3 know that. S4 and S5 do not know it yet.",
		},
		{
			name: "on a majority, before the replies arrive", scenario: led + "at 205ms partition s1 s2 s3 | s4 s5\n", at: 225, subject: entry(2, 2, 1),
			want: "A can no longer be lost, but no server knows that yet. " +
				"Every new leader needs a vote from S1, S2 or S3, and they refuse a candidate without this entry.",
		},
		{
			name: "acknowledgements in flight", scenario: led, at: 225, subject: entry(2, 2, 1),
			want: "A can no longer be lost, but no server knows that yet. Every server has it on disk, so every new leader has it too.",
		},
		{
			name: "only in memory", scenario: led + "at 200ms disk 50ms\n", at: 225, subject: entry(2, 2, 1),
			want: "A can still be lost. No server has it on disk.",
		},
		{
			name: "on the leader's disk only", scenario: led + "at 200ms disk 50ms\n", at: 265, subject: entry(2, 2, 1),
			want: "A can still be lost. S2, S3, S4 and S5 lack it on disk, and they could elect a leader without S1.",
		},
		{
			name: "a minority", scenario: split, at: 790, subject: entry(1, 4, 1),
			want: "F can still be lost. S3, S4 and S5 lack it, and they could elect a leader without S1 and S2.",
		},
		{
			name: "a new leader that lacks it", scenario: split, at: 825, subject: entry(1, 4, 1),
			want: "F can still be lost. S3, S4 and S5 lack it, and they could keep S3 as their leader without S1 and S2.",
		},
		{
			name: "an uncommitted rival on a majority", scenario: split, at: 835, subject: entry(1, 4, 1),
			want: "F will be overwritten. The no-op of term 2 at index 4 can no longer be lost.",
		},
		{
			name: "a rival at an earlier index", scenario: split + "at 900ms mend c1 s1\nat 900ms append c1 x G via s1\n", at: 960, subject: entry(1, 5, 1),
			want: "G will be overwritten. The no-op of term 2 is committed at index 4, and no entry of the earlier term 1 may follow it.",
		},
		{
			name: "overwritten, and committed elsewhere", scenario: split + "at 900ms heal\n", at: 2500, subject: entry(1, 4, 1),
			want: "F was overwritten at index 4, retried, and applied once at index 5. The no-op of term 2 is committed at index 4.",
		},
		{
			name: "a removed server", scenario: split + "at 900ms remove s2\n", at: 1200, subject: entry(2, 4, 1),
			want: "F can never be committed. The no-op of term 2 is committed at index 4.",
		},
		{
			name: "an earlier term on a majority", scenario: figure8, subject: entry(2, 2, 2),
			want: "Entry 2 of term 2 can still be lost, although 3 of 5 servers have it. S5 lacks it and could win an election, because its log ends in the later term 3.",
		},
		{
			name: "an earlier term on a minority", scenario: figure8, subject: entry(5, 2, 3),
			want: "Entry 2 of term 3 can still be lost. S1, S2, S3 and S4 lack it, and they could elect S1 without S5.",
		},
		{
			name: "an earlier term with a later entry", scenario: figure8 + "at 5ms partition s1 s2 s3 | s4 s5\nat 10ms timeout s1\n", at: 400, subject: entry(2, 2, 2),
			want: "The entry of term 2 is committed at index 2. S1, S2 and S3 know that. S4 and S5 do not know it yet.",
		},
		{
			name: "an earlier term without a rival", scenario: "workload none\nlog s1 1 2\nlog s2 1 1\nlog s3 1\nservers 4\n", subject: entry(3, 1, 1),
			want: "Entry 1 of term 1 can no longer be lost, but no server knows that yet. Every new leader needs a vote from S1, S2 or S3, and no log without this entry ends in a later term.",
		},
		{
			name: "a change of membership", scenario: led + "at 300ms isolate s1\nat 300ms remove s5\n", at: 400, subject: entry(1, 3, 1),
			want: "The configuration of term 1 can still be lost. It is in the log of S1.",
		},
		{
			name: "a rule that was off", scenario: led + "at 300ms without persistent-log\nat 310ms with persistent-log\n", at: 400, subject: entry(2, 2, 1),
			want: "A is committed at index 2. Even a committed entry may be lost, because one of Raft's rules was switched off.",
		},
		{
			name: "a rule that is off from the start", scenario: "without election-restriction\nlog s1 1\n", subject: entry(1, 1, 1),
			want: "Entry 1 of term 1 is not known to be committed. Even a committed entry may be lost, because one of Raft's rules was switched off.",
		},
		{
			name: "a rule of the service that is off", scenario: led + "at 300ms without session-table\n", at: 400, subject: entry(2, 2, 1),
			want: "A is committed at index 2. Every server knows that.",
		},
		{
			name: "a second copy", scenario: retried, at: 495, subject: entry(2, 5, 2),
			want: "This copy of B can no longer be lost, but no server knows that yet. Every new leader needs a vote from S2, S3, S4 or S5, and they refuse a candidate without this entry.",
		},
		{
			name: "an applied second copy", scenario: retried, at: 600, subject: entry(2, 5, 2),
			want: "B is in the log twice, and was applied once at index 3. C1 retried, and the session table skipped this copy at index 5.",
		},
		{
			name: "the first of two copies", scenario: retried, at: 600, subject: entry(2, 3, 1),
			want: "B is in the log twice, and was applied once at index 3. C1 retried, and the session table skipped the copy at index 5.",
		},
		{
			name: "a duplicate of the network after a redirect", at: 600, subject: entry(1, 4, 1),
			scenario: led + "at 300ms without session-table\nat 300ms append c2 x B\nat 400ms resend c2 -> s1\n",
			want:     "B is in the log twice, and was applied twice. This copy at index 4 was applied again.",
		},
		{
			name: "a second copy without the session table", scenario: retried + "at 490ms without session-table\n", at: 600, subject: entry(2, 5, 2),
			want: "B is in the log twice, and was applied twice. C1 retried, and this copy at index 5 was applied again.",
		},
		{
			name: "a lost disk", scenario: split + "at 900ms wipe s5\n", at: 950, subject: entry(1, 4, 1),
			want: "F conflicts with a commit. Even a committed entry may be lost, because this run breaks one of Raft's assumptions, for example by wiping a disk.",
		},
		{
			name: "before a question about it", scenario: split, at: 790, subject: entry(1, 4, 1), in: entrytext.In{AskedLater: []raft.Index{4}},
			want: "S1 has not marked this entry as committed. A later question may be about this entry, so this card says more after you answer.",
		},
		{
			name: "committed before a question about it", scenario: led, at: 400, subject: entry(2, 2, 1), in: entrytext.In{AskedLater: []raft.Index{2}},
			want: "A is committed at index 2. Every server knows that.",
		},
		{
			name: "in conflict before a question", scenario: split, at: 860, subject: entry(1, 4, 1), in: entrytext.In{HidesConflicts: true},
			want: "S1 has not marked this entry as committed. A later question may be about this entry, so this card says more after you answer.",
		},
		{
			name: "hidden terms", scenario: figure8, subject: entry(2, 2, 2), in: entrytext.In{HidesTerms: true},
			want: "Entry 2 can still be lost, although 3 of 5 servers have it.",
		},
		{
			name: "at a question", scenario: split, at: 860, subject: entry(1, 4, 1), in: entrytext.In{AtQuestion: true},
			want: "Answer the question first. This card could give the answer away. Close it to see the question again.",
		},
	}
	for _, tt := range tests {
		t.Run(tt.name, func(t *testing.T) {
			run, err := cluster.Open(builtin.Code(), widgettest.Parse(t, tt.scenario), cluster.Options{Narrate: true})
			if err != nil {
				t.Fatalf("opening %q: %v", tt.scenario, err)
			}
			run.AdvanceTo(netsim.Time(tt.at * time.Millisecond))

			in := tt.in
			in.View = new(cluster.View)
			run.View(in.View)
			in.Notes, _ = run.Notes(0)
			if got := entrytext.Describe(in, tt.subject).String(); got != tt.want {
				t.Errorf("the card of S%d's entry %d at %d ms:\n got %s\nwant %s\nscenario:\n%s", tt.subject.Server, tt.subject.Index, tt.at, got, tt.want, tt.scenario)
			}
		})
	}
}

func TestAMessagesCardNamesItsSenderReceiverAndFields(t *testing.T) {
	const scenario = "servers 3\nworkload append\nsnapshot 150\nloss 5%\nat 0s timeout s1\nat 1s isolate s3\nat 3s heal\nat 4s transfer s3\nat 4.5s transfer s1\n"
	run, err := cluster.Open(builtin.Code(), widgettest.Parse(t, scenario), cluster.Options{Narrate: true})
	if err != nil {
		t.Fatalf("opening the run: %v", err)
	}

	var view cluster.View
	kinds := map[reflect.Type]bool{}
	for at := time.Duration(0); at < 5*time.Second; at += 2 * time.Millisecond {
		run.AdvanceTo(netsim.Time(at))
		run.View(&view)
		for _, m := range view.InFlight {
			kinds[reflect.TypeOf(m.Payload)] = true
			got := entrytext.DescribeMessage(entrytext.In{View: &view}, &m)
			rest, namesSender := strings.CutPrefix(got.Verdict, names.Endpoint(m.From)+" ")
			if !namesSender {
				t.Fatalf("at %v, the card of a %T says %q, want it to begin with the sender %s", at, m.Payload, got.Verdict, names.Endpoint(m.From))
			}
			if !strings.Contains(rest, names.Endpoint(m.To)) {
				t.Fatalf("at %v, the card of a %T says %q, want it to name the receiver %s", at, m.Payload, got.Verdict, names.Endpoint(m.To))
			}
			if strings.Contains(rest, "a message") {
				t.Fatalf("at %v, the card of a %T says %q, want the message's kind in place of 'a message'", at, m.Payload, got.Verdict)
			}
			if strings.Contains(rest, "%") {
				t.Fatalf("at %v, the card of a %T says %q, want no leftover formatting verb", at, m.Payload, got.Verdict)
			}
			if got.Reason == "" {
				t.Fatalf("at %v, the card of a %T has an empty Reason, want the message's fields", at, m.Payload)
			}
		}
	}
	if got, want := len(kinds), 11; got != want {
		t.Errorf("the run sent %d message types, want %d, so that each card is checked; it sent %v", got, want, kinds)
	}
}
