package decision

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/internal/caption/entrytext"
)

// card parses "verdict / reason".
func card(text string) entrytext.Text {
	verdict, reason, _ := strings.Cut(text, " / ")
	return entrytext.Text{Verdict: verdict, Reason: reason}
}

func TestContrastSaysWhatIsSharedOnce(t *testing.T) {
	for _, c := range []struct {
		name, without, with string
		want                [3]string // the shared text, and the two sides
	}{
		{
			name:    "different verdicts",
			without: "S1 grants S2's RequestVote. / S1's log ends in term 3, and S2's in term 2. Raft requires a refusal. It restarts its timer.",
			with:    "S1 refuses S2's RequestVote. / S1's log ends in term 3, and S2's in term 2.",
			want:    [3]string{"S1's log ends in term 3, and S2's in term 2.", "S1 grants S2's RequestVote. Raft requires a refusal.", "S1 refuses S2's RequestVote."},
		},
		{
			name:    "one sentence with two endings",
			without: "S1 accepts entries. / Entry 7 conflicts, yet S1 keeps it. It replies.",
			with:    "S1 accepts entries. / Entry 7 conflicts, so it deletes entry 7, and appends D. S1 replies.",
			want:    [3]string{"S1 accepts entries. Entry 7 conflicts.", "S1 keeps it.", "S1 deletes entry 7, and appends D."},
		},
		{
			name:    "one verdict contains the other",
			without: "S1 grants a vote. / It moves to term 2, and remains the leader.",
			with:    "S1 steps down, and grants a vote. / It moves to term 2, and becomes a follower.",
			want:    [3]string{"S1 grants a vote. S1 moves to term 2.", "S1 remains the leader.", "S1 steps down."},
		},
		{
			name:    "bookkeeping before the decision",
			without: "S1 hears from S2, and commits F. / Entry 7 is on only 2 of 5 servers, yet commitIndex becomes 7.",
			with:    "S1 hears from S2. / S1 sets its matchIndex to 7. Entry 7 is on 2 of 5 servers, not yet a majority.",
			want: [3]string{
				"S1 hears from S2.",
				"S1 commits F. Entry 7 is on only 2 of 5 servers, yet commitIndex becomes 7.",
				"Entry 7 is on 2 of 5 servers, not yet a majority.",
			},
		},
		{
			name:    "a pronoun isn't a difference",
			without: "S1 gets F. / It sends F to the others. It answers C1.",
			with:    "S1 gets F. / It sends it to the others.",
			want:    [3]string{"S1 gets F. S1 sends F to the others.", "S1 answers C1.", "S1 doesn't do that here."},
		},
		{
			name:    "a clause with a subject of its own",
			without: "S1 gets a reply. / It has a majority, and commitIndex becomes 2.",
			with:    "S1 gets a reply. / It has a majority, and the entry waits.",
			want:    [3]string{"S1 gets a reply. S1 has a majority.", "commitIndex becomes 2.", "The entry waits."},
		},
	} {
		t.Run(c.name, func(t *testing.T) {
			d, differs := contrast(1, card(c.without), card(c.with))
			expect.Equal(t, "the cards differ", differs, true)
			expect.Equal(t, "the text", [3]string{d.Shared, d.Sides[0].String(), d.Sides[1].String()}, c.want)
		})
	}
}

func TestCardsThatOnlyDifferInWordingHaveNoContrast(t *testing.T) {
	_, differs := contrast(1, card("S1 gets F. / S1 appends F. It replies."), card("S1 gets F. / It appends it, and replies."))
	expect.Equal(t, "the cards differ", differs, false)
}
