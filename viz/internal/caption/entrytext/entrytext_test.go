package entrytext_test

import (
	"testing"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/caption/entrytext"
	"raftarium/viz/internal/widget/widgettest"
)

// In these scenarios, each message takes 10 ms. S1 leads term 1, and has committed A at index 2 after 300 ms.
const (
	led = "servers 5\nclients 2\nworkload none\nlatency 10ms\nelection 5s..6s\n" + paper +
		"at 10ms timeout s1\nat 200ms append c1 x A via s1\n"
	// S1 and S2 get F at index 4, and the others elect S3 at 820 ms.
	split = led + "at 300ms append c2 x B\nat 700ms partition s1 s2 c2 | s3 s4 s5 c1\nat 700ms append c2 x F\nat 800ms timeout s3\n"
	// S1 crashes before it commits F. C2 retries at S2, whose slow disk has not let it apply F yet.
	retried = led + "at 300ms append c2 x B\nat 700ms append c2 x F\nat 725ms crash s1\nat 725ms timeout s2\nat 740ms disk 900ms\n"

	figure8 = "workload none\nelection 5s..6s\n" + paper + "log s1 1 2 4\nlog s2 1 2\nlog s3 1 2\nlog s4 1\nlog s5 1 3\ncommitted 1\n"
)

func TestTheTextOfEachKindOfEntry(t *testing.T) {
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
			name: "a committed write", scenario: led, at: 400, subject: entry(2, 2, 1),
			want: "This entry is committed, so it can no longer be lost. C1 sent the write A to S1, the leader of term 1. " +
				"S1 committed it in that term, once it knew that S1, S2 and S3 had stored it.",
		},
		{
			name: "a follower that lags", scenario: led + "at 225ms isolate s2\n", at: 400, subject: entry(2, 2, 1),
			want: "This entry is committed, so it can no longer be lost, although S2 does not know that yet. " +
				"C1 sent the write A to S1, the leader of term 1. " +
				"S1 committed it in that term, once it knew that S1, S3 and S4 had stored it.",
		},
		{
			name: "acknowledgements in flight", scenario: led, at: 225, subject: entry(2, 2, 1),
			want: "This entry is not committed, but it can no longer be lost, because a server without it would not get enough votes. " +
				"C1 sent the write A to S1, the leader of term 1. " +
				"S1, S2, S3, S4 and S5 have it, but S1 does not know yet that a majority has stored it.",
		},
		{
			name: "a no-op", scenario: led, at: 400, subject: entry(1, 1, 1),
			want: "This entry is committed, so it can no longer be lost. " +
				"It is a no-op, an empty entry added after the election of S1, the leader of term 1. " +
				"S1 committed it in that term, once it knew that S1, S2 and S3 had stored it.",
		},
		{
			name: "a configuration", scenario: led + "at 300ms remove s5\n", at: 600, subject: entry(1, 3, 1),
			want: "This entry is committed, so it can no longer be lost. " +
				"It is a configuration with the voters S1, S2, S3 and S4, added by S1, the leader of term 1. " +
				"S1 committed it in that term, once it knew that S1, S2 and S3 had stored it.",
		},
		{
			name: "a minority", scenario: split, at: 790, subject: entry(1, 4, 1),
			want: "This entry is not committed, and it can still be lost. C2 sent the write F to S1, the leader of term 1. " +
				"Only S1 and S2 have it, and a commit needs at least 3 of the 5 servers.",
		},
		{
			name: "a new leader that lacks it", scenario: split, at: 825, subject: entry(1, 4, 1),
			want: "This entry is not committed, and it can still be lost. C2 sent the write F to S1, the leader of term 1. " +
				"S1 and S2 have it, but S3, the leader of the newer term 2, does not.",
		},
		{
			name: "a rival on a majority", scenario: split, at: 835, subject: entry(1, 4, 1),
			want: "This entry will be overwritten. S3 has a different entry at index 4, and that entry can no longer be lost. " +
				"C2 has no result yet, so it keeps retrying F.",
		},
		{
			name: "a conflict", scenario: split, at: 860, subject: entry(1, 4, 1),
			want: "This entry will be overwritten. S3, the leader of term 2, has committed a different entry at index 4. " +
				"C2 has no result yet, so it keeps retrying F.",
		},
		{
			name: "overwritten, and committed elsewhere", scenario: split + "at 900ms heal\n", at: 2500, subject: entry(1, 4, 1),
			want: "This entry was overwritten, and it cannot come back. " +
				"S3, the leader of term 2, has committed a different entry at index 4. " +
				"But F from C2 is committed all the same, as entry 5.",
		},
		{
			name: "a repeated write", scenario: retried, at: 5000, subject: entry(2, 6, 2),
			want: "This entry is committed, so it can no longer be lost. " +
				"It repeats F from C2, which is already committed as entry 4. " +
				"The servers find the request in their session tables and skip this entry, so the write takes effect only once.",
		},
		{
			name: "given on a majority", scenario: figure8, subject: entry(2, 2, 2),
			want: "This entry is not committed, and it can still be lost. It comes from the given logs. " +
				"S1, S2 and S3 have it, but S5 could win an election and overwrite it, because its log ends in the later term 3.",
		},
		{
			name: "given as committed", scenario: figure8, subject: entry(4, 1, 1),
			want: "This entry is committed, so it can no longer be lost, although S4 does not know that yet. " +
				"It comes from the given logs. They state that it was committed before the run.",
		},
		{
			name: "an earlier term", scenario: figure8 + "at 10ms timeout s1\n", at: 40, subject: entry(1, 3, 4),
			want: "This entry is not known to be committed, but it can no longer be lost, because a server without it would not get enough votes. " +
				"It comes from the given logs. " +
				"S1, S2 and S4 have it, but S1, the leader of term 5, may commit it only together with an entry of that term.",
		},
		{
			name: "an earlier term, committed", scenario: figure8 + "at 10ms timeout s1\n", at: 400, subject: entry(1, 3, 4),
			want: "This entry is committed, so it can no longer be lost. It comes from the given logs. " +
				"S1 committed it in term 5, together with its own entry 4, which S1, S3 and S4 had stored.",
		},
		{
			name: "impossible logs", scenario: figure8, subject: entry(4, 1, 1), in: entrytext.In{DoubtfulLogs: true},
			want: "This entry is committed, although S4 does not know that yet. It comes from the given logs. " +
				"They state that it was committed before the run.",
		},
		{
			name: "a rule that was off", scenario: led + "at 300ms without persistent-log\nat 310ms with persistent-log\n", at: 400, subject: entry(2, 2, 1),
			want: "This entry is committed, but Raft promises nothing once a rule was switched off. " +
				"C1 sent the write A to S1, the leader of term 1. " +
				"S1 committed it in that term, once it knew that S1, S2 and S3 had stored it.",
		},
		{
			name: "a lost disk", scenario: led + "at 300ms wipe s5\n", at: 400, subject: entry(2, 2, 1),
			want: "This entry is committed, but Raft promises nothing after a fault such as a lost disk. " +
				"C1 sent the write A to S1, the leader of term 1. " +
				"S1 committed it in that term, once it knew that S1, S2 and S3 had stored it.",
		},
		{
			name: "foreign code", scenario: led, at: 400, subject: entry(2, 2, 1), in: entrytext.In{Foreign: true},
			want: "This entry is committed. It holds A from C1, and was added by S1, the leader of term 1.",
		},
		{
			name: "hidden terms", scenario: led, at: 400, subject: entry(2, 2, 1), in: entrytext.In{HidesTerms: true},
			want: "S2 has marked this entry as committed. C1 sent the write A to a leader.",
		},
		{
			name: "before a question", scenario: split, at: 860, subject: entry(1, 4, 1), in: entrytext.In{Secrecy: entrytext.AnswerAhead},
			want: "S1 has not marked this entry as committed. C2 sent the write F to S1, the leader of term 1. " +
				"To keep the lesson's answers secret, the card says no more for now.",
		},
		{
			name: "at a question", scenario: split, at: 860, subject: entry(1, 4, 1), in: entrytext.In{Secrecy: entrytext.AtQuestion},
			want: "Answer the question first. This card could give the answer away.",
		},
	}
	for _, tt := range tests {
		run, err := cluster.Open(builtin.Code(), widgettest.Parse(t, tt.scenario), cluster.Options{Narrate: true})
		if err != nil {
			t.Fatal(err)
		}
		run.AdvanceTo(netsim.Time(tt.at * time.Millisecond))

		in := tt.in
		in.Run = run
		in.View = new(cluster.View)
		run.View(in.View)
		in.Notes, _ = run.Notes(0)
		in.AllNotes = true
		if got := entrytext.Describe(in, tt.subject).String(); got != tt.want {
			t.Errorf("%s:\ngot  %s\nwant %s", tt.name, got, tt.want)
		}
	}
}
