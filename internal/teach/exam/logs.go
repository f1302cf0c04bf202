package exam

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/internal/plaintext/notation"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// logExam words and answers a teacher's questions about one set of logs.
type logExam struct {
	code     cluster.Code
	scenario *script.Scenario
	rows     []script.FigureRow
	labels   words.Labels
	premises script.Premises
}

// newLogExam prepares the answers about sc, whose figure has the given rows.
func newLogExam(code cluster.Code, sc *script.Scenario, rows []script.FigureRow) *logExam {
	e := &logExam{code: code, scenario: new(*sc), rows: rows, premises: sc.Premises()}
	for _, row := range rows {
		e.labels = append(e.labels, sentenceName(row.Name))
	}
	e.scenario.Config.Given.Labels = e.labels
	return e
}

// listQuestions words the questions about all servers or entries. listed is the decision that puts one on the list.
var listQuestions = map[string]struct {
	text   string
	listed cluster.Decision
}{
	aboutElectable:   {"Which servers can win an election with the current logs?", cluster.Yes},
	aboutSafe:        {"Which entries can no longer be lost?", cluster.No},
	aboutCommittable: {"Which entries can end up committed, including any that already are?", cluster.Yes},
}

// question returns the question for a value of "# about:", without its table.
func (e *logExam) question(ctx context.Context, about string) (Part, error) {
	q, err := e.parse(about)
	if err != nil {
		return Part{}, err
	}
	asked, answers, err := e.answer(ctx, q)
	if err != nil {
		return Part{}, err
	}
	for _, a := range answers {
		if a.Decision == cluster.NotDecided {
			return Part{}, fmt.Errorf("the key would have no answer. %s %v", a.Question, &a)
		}
	}

	if len(answers) == 0 {
		return Part{}, errors.New("no log has an entry to ask about")
	}

	out := Part{premises: slices.Concat(answers[0].Premises, e.assumptions(q)), IsOpen: q.All}
	if q.All {
		out.Question = listQuestions[q.Kind].text
		out.verdict, out.Proof = e.listKey(q.Kind, asked, answers)
	} else {
		a := &answers[0]
		out.Question = a.Question
		out.verdict = words.Capitalize(string(a.Decision)) + e.repairClause(a) + "."
		out.Proof = proofLines(a, e.labels)
	}
	if q.Kind == aboutElectable {
		out.Proof[0] += e.voterRemark()
	}
	return out, nil
}

// parse is like ParseQuestion, but also accepts the teacher's labels, as in "electable:b".
func (e *logExam) parse(about string) (Question, error) {
	bare := func(name string) string { return strings.ToLower(strings.Trim(notation.Normalize(name), " ().")) }
	kind, server, _ := strings.Cut(about, ":")
	var names []string
	for i, row := range e.rows {
		names = append(names, row.Name)
		if bare(kind) == aboutElectable && bare(server) == bare(row.Name) {
			about = fmt.Sprintf("%s:s%d", aboutElectable, i+1)
		}
	}
	if IsQuestion(about) {
		if q, err := ParseQuestion(about); err == nil || errors.Is(err, errCommitted) {
			return q, err
		}
	}
	return Question{}, fmt.Errorf("found %q, but expected possible, electable, safe or committable, or a question like safe:4:2 "+
		"(index 4, term 2) or electable:%s. The servers are %s", about, names[0], words.List(names))
}

// answer expands q, and answers each part. Only AboutPossible accepts logs that a run rejects.
func (e *logExam) answer(ctx context.Context, q Question) (asked []Question, answers []cluster.Answer, err error) {
	if q.Kind == AboutPossible {
		a, err := cluster.PossibleOnPaper(e.scenario)
		i := slices.IndexFunc(e.rows, func(r script.FigureRow) bool { return r.Leader && !r.HasTerm })
		if i >= 0 && a.Decision == cluster.Yes { // the key's run could end with another leader
			err = fmt.Errorf("the key needs the term of the leader %q: write it like `S1 (leader, term 3): 1 1 2`", e.rows[i].Name)
		}
		return nil, []cluster.Answer{a}, err
	}
	s, err := OpenTable(e.code, e.scenario)
	if err != nil {
		return nil, nil, err
	}
	if origin, err := e.scenario.Origin(); err == nil && origin.Impossible {
		return nil, nil, fmt.Errorf("these logs are impossible, so ask only `# about: possible`. %s", origin.Reason)
	}

	s.ImplyEntry = q.All
	var v cluster.View
	s.View(&v)
	asked = q.Expand(&v)
	var allUp []cluster.Answer // so that every candidate's count includes the servers that are down or cut off
	if q.Kind == aboutElectable && !e.premises.Lasting {
		beforeFaults := s.Checkpoint()
		beforeFaults.Premises.DownOnlyInLabel = nil
		if allUp, err = askEach(ctx, beforeFaults, asked); err != nil {
			return nil, nil, err
		}
	}
	for len(s.Ahead()) > 0 {
		s.Perform() // a crash or a partition
	}
	if answers, err = askEach(ctx, s, asked); err != nil {
		return nil, nil, err
	}
	for i, a := range allUp {
		answers[i].Votes = a.Votes
		answers[i].Reason = a.Reason
	}
	return asked, answers, nil
}

func askEach(ctx context.Context, s *cluster.Session, asked []Question) (answers []cluster.Answer, err error) {
	for _, part := range asked {
		a, err := part.Ask(s)
		if err := cmp.Or(err, ctx.Err()); err != nil {
			return nil, err
		}
		answers = append(answers, a)
	}
	return answers, nil
}

// repairClause returns a phrase like ", but only after a restart of S2" if a yes needs a fault to end, or "".
func (e *logExam) repairClause(a *cluster.Answer) string {
	if a.WhileDown != cluster.No {
		return ""
	}
	return words.Either(a.Repairs.AreNeeded, ", but only ", ", for example ") + a.Repairs.Text(e.labels)
}

// voterRemark returns the sentences that say how the faults affect the key's votes, each after a space.
func (e *logExam) voterRemark() (text string) {
	if len(e.premises.Down) > 0 {
		text += words.Either(e.premises.Lasting, " Crashed servers don't vote.", " Crashed servers vote too, because they may restart.")
	}
	if e.premises.Partition != nil {
		text += words.Either(e.premises.Lasting, " No vote crosses the partition.", " Votes from across the partition count too, because it may heal.")
	}
	return text
}

// assumptions states what q's answer depends on, apart from the figure and the answer's own premises.
func (e *logExam) assumptions(q Question) (sentences []string) {
	if q.Kind != AboutPossible {
		future := "Any server may crash or restart, and links may fail or heal, but no disk fails."
		if e.premises.Lasting {
			future = "Any running server may crash and restart, and working links may fail and heal, but no disk fails."
		}
		sentences = []string{"No message is in flight.", future}
		if q.Kind == aboutSafe {
			sentences = append(sentences, cluster.MeaningOfLost)
		}
		return sentences
	}

	lacksTerm := slices.ContainsFunc(e.rows, func(r script.FigureRow) bool { return !r.HasTerm })
	leaderHasTerm := slices.ContainsFunc(e.rows, func(r script.FigureRow) bool { return r.Leader && r.HasTerm })
	if lacksTerm && leaderHasTerm {
		sentences = append(sentences, "A server whose current term isn't shown has seen no term above those of the leaders and entries.")
	} else if lacksTerm {
		sentences = append(sentences, "A current term that isn't shown may have any value.")
	}
	return append(sentences, "A leader may send just part of its log.", "The membership is fixed, and no disk fails.")
}

// listKey returns the answer to a question about all servers or entries. Its proof has a line for each distinct reason.
func (e *logExam) listKey(kind string, asked []Question, answers []cluster.Answer) (verdict string, proof []string) {
	var listed []script.Fact
	var reasons []string
	subjects := map[string][]script.Fact{}
	for i, a := range answers {
		fact := asked[i].fact
		if a.Decision == listQuestions[kind].listed {
			listed = append(listed, fact)
		}
		reason := e.reasonInList(kind, &a)
		if subjects[reason] == nil {
			reasons = append(reasons, reason)
		}
		subjects[reason] = append(subjects[reason], fact)
	}

	if kind == aboutElectable {
		proof = []string{"A voter refuses a log that is less up to date than its own (election restriction, §5.4.1)."}
	}
	for _, reason := range reasons {
		proof = append(proof, "  "+e.nameSubjects(subjects[reason])+": "+reason)
	}
	return cmp.Or(e.nameSubjects(listed), "None") + ".", proof
}

// reasonInList returns a's decision and reason without naming its subject, so that equal reasons have equal texts.
func (e *logExam) reasonInList(kind string, a *cluster.Answer) string {
	if kind == aboutElectable {
		if len(a.Votes) == 0 {
			return fmt.Sprintf("%s, because a crashed server starts no election.", a.Decision)
		}
		return fmt.Sprintf("%s, with %s%s.", a.Decision, e.describeVotes(a.Votes), e.repairClause(a))
	}
	outcome := "can be committed"
	switch {
	case kind == aboutSafe && a.Decision == cluster.Yes:
		outcome = "can be lost"
	case kind == aboutSafe:
		outcome = "can't be lost"
	case a.Decision == cluster.No:
		outcome = "can't be committed"
	}
	return outcome + e.repairClause(a) + ". " + a.Reason
}

// describeVotes returns a phrase like "2 of 3 votes (S1 and S3)".
func (e *logExam) describeVotes(votes []cluster.Vote) string {
	var granted []raft.ID
	for _, vote := range votes {
		if vote.Granted {
			granted = append(granted, vote.Server)
		}
	}
	return fmt.Sprintf("%d of %s (%s)", len(granted), words.Count(len(votes), "vote"), e.labels.Names(granted))
}

// nameSubjects lists servers, or entries as in "Entries 1 and 2 of term 1; entry 3 of term 2".
func (e *logExam) nameSubjects(facts []script.Fact) string {
	var servers []raft.ID
	var terms []raft.Term
	indexes := map[raft.Term][]string{}
	for _, f := range facts {
		if f.Kind == script.FactElectable {
			servers = append(servers, f.Server)
			continue
		}
		if indexes[f.Term] == nil {
			terms = append(terms, f.Term)
		}
		indexes[f.Term] = append(indexes[f.Term], strconv.Itoa(f.N))
	}
	if servers != nil {
		return e.labels.Names(servers)
	}

	var parts []string
	for _, term := range terms {
		noun := words.ByCount(len(indexes[term]), "entry", "entries")
		parts = append(parts, fmt.Sprintf("%s %s of term %d", noun, words.List(indexes[term]), term))
	}
	return words.Capitalize(strings.Join(parts, "; "))
}
