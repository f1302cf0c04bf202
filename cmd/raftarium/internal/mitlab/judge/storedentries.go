package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The sentences that follow a violation, to say what Raft requires.
const (
	logMatchingRule = "If two logs have an entry with the same index and term, they must be identical up to and including that entry."
	appendOnlyRule  = "A leader must never overwrite or delete entries in its own log."
)

// storedEntries checks log matching (§5.3): if two logs have an entry with the same index and term, they are equal up
// to that entry.
type storedEntries struct {
	cluster *cluster
	first   map[indexTerm]*storedEntry
}

// storedEntry describes an entry as it first appeared in any log.
type storedEntry struct {
	command      string
	previousTerm int         // the preceding entry's term, or 0 if unknown
	change       *tape.Event // the Change that stored it
	holders      serverSet   // all servers that have ever had an entry with this index and term
}

// onChange checks the entries that e added to a log.
func (l *storedEntries) onChange(e *tape.Event) (violations []*job.Finding) {
	last := l.cluster.servers[e.Server].log.Last()
	for index := last - len(e.State.Entries) + 1; index <= last; index++ {
		if f := l.onStoredEntry(e, index); f != nil {
			violations = append(violations, f)
		}
	}
	return violations
}

// onStoredEntry checks the entry that e stored at index.
func (l *storedEntries) onStoredEntry(e *tape.Event, index int) *job.Finding {
	log := &l.cluster.servers[e.Server].log
	entry, _ := log.At(index)
	if !isEntryTerm(entry.Term) {
		return nil
	}
	previous, _ := log.At(index - 1)
	stored := &storedEntry{command: entry.Command, previousTerm: previous.Term, change: e}

	key := indexTerm{index, entry.Term}
	if l.first[key] == nil {
		l.first[key] = stored
	}
	first := l.first[key]
	first.holders = first.holders.with(e.Server)
	return checkLogMatching(key, first, stored)
}

// holders returns the servers that have ever stored entry.
func (l *storedEntries) holders(entry indexTerm) serverSet {
	if stored := l.first[entry]; stored != nil {
		return stored.holders
	}
	return 0
}

// checkLogMatching compares an entry with the first one that had its index and term. They must have the same command,
// and the entries before them must have the same term. By induction, the logs are then equal up to this index.
func checkLogMatching(key indexTerm, first, second *storedEntry) *job.Finding {
	switch {
	case commandsDiffer(first.command, second.command):
		return logMatchingViolation(key, first, second, fmt.Sprintf("with different commands: %q and %q", first.command, second.command))
	case termsDiffer(first.previousTerm, second.previousTerm):
		return logMatchingViolation(key, first, second,
			fmt.Sprintf("entry %d had term %d in the first log and term %d in the second", key.index-1, first.previousTerm, second.previousTerm))
	}
	return nil
}

func logMatchingViolation(key indexTerm, first, second *storedEntry, difference string) *job.Finding {
	a, b := first.change, second.change
	subject := fmt.Sprintf("%s and %s both stored", NameOf(a), NameOf(b))
	if a.Server == b.Server {
		subject = fmt.Sprintf("%s's earlier log and its current log both had", NameOf(b))
	}
	text := fmt.Sprintf("%s entry %d with term %d, but %s. "+logMatchingRule, subject, key.index, key.term, difference)
	return violationAt(key.index, LogMatching, "§5.3", text,
		serverFact(a, a.State.LogSite, "stores entry %d", key.index),
		serverFact(b, b.State.LogSite, "stores entry %d", key.index))
}

// checkAppendOnly checks that a leader's Change keeps all its entries, in either the log or the snapshot (§5.3).
func checkAppendOnly(e *tape.Event, logBefore *tape.Log) *job.Finding {
	lastKept := e.State.Base + e.State.Keep
	if lastKept < logBefore.Last() {
		text := fmt.Sprintf("%s was leader of term %d when it removed or replaced its entry %d. "+appendOnlyRule, NameOf(e), e.State.Term, lastKept+1)
		return violationAt(lastKept+1, AppendOnly, "§5.3", text, serverFact(e, e.State.LogSite, "changes its log"))
	}
	return nil
}
