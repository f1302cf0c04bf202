package run

import (
	"fmt"
	"strings"
	"text/tabwriter"

	"raftarium/internal/format/state"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
)

func stateText(st *state.State, view *cluster.View) string {
	var b strings.Builder
	fmt.Fprintf(&b, "state at %s, after %s, seed %d, digest %s\n", view.Now, words.Count(st.Events, "event"), st.Seed, st.Digest)
	if len(st.Without) > 0 {
		fmt.Fprintf(&b, "rules off: %s\n", strings.Join(st.Without, ", "))
	}
	if st.Bug != "" {
		fmt.Fprintf(&b, "a Raft with a bug (%s)\n", st.Bug)
	}

	table := tabwriter.NewWriter(&b, 0, 0, 2, ' ', 0)
	fmt.Fprint(table, "\nserver\trole\tterm\tlast index\tcommit\tapplied\n")
	for _, s := range st.Servers {
		role := words.Either(s.Up, s.Role, "crashed") + words.Either(s.Paused, ", paused", "")
		fmt.Fprintf(table, "S%d\t%s\t%d\t%d\t%d\t%d\n", s.ID, role, s.Term, s.Last, s.Commit, s.Applied)
	}
	if len(st.Clients) > 0 {
		fmt.Fprint(table, "\nclient\tcompleted\toutstanding\n")
	}
	for _, c := range st.Clients {
		outstanding := words.Either(c.Busy, fmt.Sprintf("%s (number %d, try %d)", c.Op, c.Seq, c.Attempt), "none")
		fmt.Fprintf(table, "C%d\t%d\t%s\n", c.ID, c.Completed, outstanding)
	}
	_ = table.Flush() // writing to a strings.Builder can't fail

	for i, c := range st.Cuts { // one line for each sender
		if i == 0 || c.From != st.Cuts[i-1].From {
			fmt.Fprintf(&b, "\ncut: %s ->", c.From)
		}
		b.WriteString(" " + c.To + words.Either(i == len(st.Cuts)-1, "\n", ""))
	}

	b.WriteString("\n")
	if view.Verdict.Undecided() {
		b.WriteString("undecided: the checkers can't tell whether all results so far are correct\n")
	} else if len(st.Verdict.Violations) == 0 {
		b.WriteString("no violation so far\n")
	}
	for _, caveat := range view.Verdict.Caveats() {
		b.WriteString(caveat + "\n")
	}
	for _, v := range st.Verdict.Violations {
		fmt.Fprintf(&b, "violation of %s at %.6fs: %s\n", v.Property.InSentence(), v.Time, v.Text)
		if v.Against != nil {
			fmt.Fprintf(&b, "it contradicts the event at %.6fs: %s\n", v.Against.Time, v.Against.Text)
		}
	}
	return b.String()
}
