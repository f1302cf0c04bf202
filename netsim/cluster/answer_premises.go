package cluster

import (
	"fmt"
	"maps"
	"slices"
	"sort"

	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// situation holds what an [Answer] assumes, apart from the logs.
type situation struct {
	labels  words.Labels
	servers []raft.ID
	down    []raft.ID
	isCut   func(from, to raft.ID) bool
	lasting bool // no crashed server restarts, and no link heals

	leaders   map[raft.ID]raft.Term // the term is 0 if a label states none
	committed raft.Index
	isInitial bool // the logs are the scenario's given logs

	chosenTerms map[raft.ID]raft.Term // initial terms that only the answer states; they're all equal
}

// PremisesOfTable returns the [Answer].Premises of a question about a scenario's initial logs.
func PremisesOfTable(sc *script.Scenario) []string { return situationOfTable(sc).premises() }

// situationOfTable returns the situation that a scenario's text describes.
func situationOfTable(sc *script.Scenario) situation {
	p, given := sc.Premises(), sc.Config.Given
	groupOf := func(id raft.ID) int { // -1 for the group of unnamed servers
		return slices.IndexFunc(p.Partition, func(group []raft.ID) bool { return slices.Contains(group, id) })
	}
	s := situation{
		labels: given.Labels, servers: script.FirstServers(sc.Config.Servers), down: p.Down, lasting: p.Lasting,
		isCut:   func(from, to raft.ID) bool { return groupOf(from) != groupOf(to) },
		leaders: map[raft.ID]raft.Term{}, committed: given.Committed, isInitial: true,
	}
	for _, id := range p.Leaders { // the search for an origin lets an old leader step down
		s.leaders[id] = given.Terms[id]
	}
	return s
}

// situationOfRun returns the situation at a run's current position.
func situationOfRun(sys *system) situation {
	c := sys.examCluster()
	s := situation{
		labels: c.Labels, servers: sys.servers.ids(), down: c.Faults().Down, isCut: c.IsCut, lasting: sys.faultsLast(),
		leaders: map[raft.ID]raft.Term{}, isInitial: c.Now == 0,
	}
	for _, server := range c.Servers {
		if server.LabelledLeader {
			s.leaders[server.ID] = sys.cfg.Given.Terms[server.ID]
		} else if server.Up && server.Status.Role == raft.Leader {
			s.leaders[server.ID] = server.Status.Term
		}
	}

	longest := raft.Index(0)
	for _, id := range s.servers {
		longest = max(longest, c.Log(id).Last)
	}
	isUncommitted := func(i int) bool { return c.Judge.CommittedTerm(raft.Index(i+1)) == 0 }
	s.committed = raft.Index(sort.Search(int(longest), isUncommitted))
	return s
}

// premises states the situation, with one fact in each sentence.
func (s situation) premises() []string {
	size := fmt.Sprintf("The cluster has %s.", words.Count(len(s.servers), "server"))
	return slices.Concat([]string{size}, s.termSentences(), s.faultSentences(), s.leaderSentences(), []string{s.commitSentence()})
}

func (s situation) termSentences() []string {
	ids := slices.Sorted(maps.Keys(s.chosenTerms))
	if len(ids) == 0 {
		return nil
	}
	subject := words.Either(slices.Equal(ids, s.servers), "All servers", s.labels.Names(ids))
	verb := words.Either(s.isInitial, words.ByCount(len(ids), "is", "are"), "started")
	return []string{fmt.Sprintf("%s %s in term %d.", subject, verb, s.chosenTerms[ids[0]])}
}

func (s situation) faultSentences() (sentences []string) {
	if len(s.down) > 0 {
		one, many := "is down", "are down"
		if s.lasting {
			one, many = "is down and never restarts", "are down and never restart"
		}
		sentences = append(sentences, s.labels.Names(s.down)+" "+words.ByCount(len(s.down), one, many)+".")
	}
	cuts := s.cutSentences()
	if cuts != nil && s.lasting {
		cuts = append(cuts, "The partition never heals.")
	}
	if sentences == nil && cuts == nil {
		return []string{"No server is down or cut off."}
	}
	return append(sentences, cuts...)
}

// cutSentences describes the cut links. Servers that can't reach the same others share a sentence.
func (s situation) cutSentences() (sentences []string) {
	unreachable := func(from raft.ID) []raft.ID {
		return sliceutil.Filter(s.servers, func(to raft.ID) bool { return to != from && s.isCut(from, to) })
	}
	var groups [][]raft.ID
	for _, id := range s.servers {
		group := sliceutil.Filter(s.servers, func(other raft.ID) bool { return slices.Equal(unreachable(other), unreachable(id)) })
		if group[0] == id && len(unreachable(id)) > 0 {
			groups = append(groups, group)
			sentences = append(sentences, fmt.Sprintf("No message from %s reaches %s.", s.labels.Names(group), s.labels.Names(unreachable(id))))
		}
	}

	hasTwoSides := len(groups) == 2 && slices.Equal(unreachable(groups[0][0]), groups[1]) && slices.Equal(unreachable(groups[1][0]), groups[0])
	if hasTwoSides {
		return []string{fmt.Sprintf("A partition separates %s from %s.", s.labels.Names(groups[0]), s.labels.Names(groups[1]))}
	}
	return sentences
}

func (s situation) leaderSentences() (sentences []string) {
	someLeads := false
	for _, id := range s.servers {
		term, leads := s.leaders[id]
		if !leads {
			continue
		}
		role := "the leader"
		if term > 0 {
			role = fmt.Sprint("the leader of term ", term)
		}
		if slices.Contains(s.down, id) {
			sentences = append(sentences, fmt.Sprintf("%s was %s.", s.labels.Name(id), role))
		} else {
			sentences = append(sentences, fmt.Sprintf("%s acts as %s.", s.labels.Name(id), role))
			someLeads = true
		}
	}
	if !someLeads {
		sentences = append(sentences, "No running server is a leader.")
	}
	return sentences
}

func (s situation) commitSentence() string {
	switch {
	case s.committed == 0:
		return "No entry is known to be committed."
	case s.isInitial:
		return fmt.Sprintf("The entries up to index %d of the most up-to-date log are committed.", s.committed)
	}
	return fmt.Sprintf("The entries up to index %d are committed.", s.committed)
}
