package logrows

import (
	"fmt"
	"slices"
	"strings"
)

// Text that is no part of a log must not vanish silently. This file reports it, and refuses it if it could
// change the answer.

// ignoredRemarks returns sentences that tell the user which text had no effect: the lines around the
// rows, and the remarks and stars in the rows.
func ignoredRemarks(around, rows []row) (remarks []string) {
	var texts []string
	for _, r := range around {
		texts = append(texts, r.typed)
	}
	for _, r := range rows {
		texts = append(texts, r.remarks...)
	}

	if slices.ContainsFunc(rows, func(r row) bool { return r.starred }) {
		remarks = append(remarks, "A * beside an entry is ignored. If it marks committed entries, write a line like `committed 2`.")
	}
	if len(texts) == 1 {
		remarks = append(remarks, fmt.Sprintf("Ignored: %.40q.", texts[0]))
	} else if len(texts) > 1 {
		remarks = append(remarks, fmt.Sprintf("Ignored: %.40q and %d more.", texts[0], len(texts)-1))
	}
	for _, r := range around {
		if mayBeServer(r) {
			remarks = append(remarks, fmt.Sprintf("If line %d is a server's log, write it like `Name: 1 2`, or `Name: -` for an empty log.", r.line))
		}
	}
	hasCommands := func(r row) bool { return hasInline(r.annotations) }
	if slices.ContainsFunc(rows, hasCommands) {
		remarks = append(remarks, "Commands are only compared between the logs, without regard to letter case.")
	}
	if i := slices.IndexFunc(texts, mayNameLeader); i >= 0 {
		remarks = append(remarks, fmt.Sprintf("The answer does not check %.40q. For a present leader, write a label like `S1 (leader, term 3)`.", texts[i]))
	}
	return remarks
}

// mayBeServer reports whether an ignored line could be a log after all, as "Carol 1" and "Old leader:" could.
func mayBeServer(r row) bool {
	const longestLabel = 3 // in words
	words := tokens(r.typed)
	label := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !hasLetter(word) })
	isTitle := anyOneOf(words, titleWords+" logs") || namesNoServer(r.name)
	if r.kind != other || isTitle || len(words) == 0 || len(label) > longestLabel {
		return false
	}
	endsInNumber := !hasLetter(words[len(words)-1])
	return endsInNumber || (r.punctuated && !hasLetter(r.cells))
}

// checkSkipped refuses ignored text that describes a further server, or states current terms. rows has the logs,
// of which there is at least one.
func checkSkipped(skipped, rows []row) error {
	for _, r := range skipped {
		text := strings.Map(normalize, r.typed)
		if hasDigit(text) && hasAny(text, "currentterm", "current term", "in term", "at term") && !strings.Contains(text, "?") {
			return r.fail("%.30q seems to state a current term: write it in each row, %s, or begin the line with #", r.typed, termExample)
		}
		if n := statedSize(tokens(text)); n != 0 && n != len(rows) {
			return r.fail("%.30q seems to state %d servers: write a row for each, like `S%d: -` for an empty log", r.typed, n, n)
		}
	}

	// Several rows are the servers from S1 on. A single row may have any number, as in "S3: 1".
	lastServer := max(len(rows), rows[0].number)
	for _, r := range slices.Concat(skipped, rows) {
		if n := highestServer(r.typed); n > lastServer {
			return r.fail("S%d has no row of its own: write one like `S%[1]d: 1 1`, or `S%[1]d: -` for an empty log", n)
		}
	}
	return nil
}

// statedSize returns the number in words such as "N = 5" or "five servers", or 0.
func statedSize(words []string) int {
	for i, word := range words {
		n, ok := number(word)
		if !ok {
			n = slices.Index(strings.Fields("one two three four five six seven eight nine"), word) + 1
		}
		valueOfN := i > 0 && words[i-1] == "n"
		countsServers := n > 1 && i+1 < len(words) && oneOf(words[i+1], "servers nodes replicas peers server node")
		if n > 0 && (valueOfN || countsServers) {
			return n
		}
	}
	return 0
}

// mayNameLeader reports whether ignored text may say that a server leads, unlike a title or a question.
func mayNameLeader(text string) bool {
	hasRole := anyOneOf(tokens(text), "leader leads elected won")
	hasSubject := strings.HasPrefix(text, "(") || highestServer(text) > 0
	return hasRole && hasSubject && !strings.Contains(text, "?")
}
