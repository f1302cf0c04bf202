package logrows

import (
	"fmt"
	"slices"
	"strings"
)

// Text outside the logs must not vanish silently. We warn about it, or reject it if it could change the answer.

// ignoredTextWarnings tells the user which surrounding lines, remarks and asterisks had no effect.
func ignoredTextWarnings(around, rows []row) (remarks []string) {
	var texts []string
	for _, r := range around {
		texts = append(texts, r.trimmed)
	}
	for _, r := range rows {
		texts = append(texts, r.remarks...)
	}

	if slices.ContainsFunc(rows, func(r row) bool { return r.starred }) {
		remarks = append(remarks, "A * beside an entry is ignored. If it marks committed entries, write a line like `committed 2`.")
	}
	var quoted []string
	for i, text := range texts {
		if i < len(around) && (around[i].hasEntries() || mayBeServer(around[i])) {
			quoted = append(quoted, fmt.Sprintf("%q", text))
		} else if i == 0 {
			quoted = append(quoted, fmt.Sprintf("%.40q", text))
		}
	}
	if more := len(texts) - len(quoted); more > 0 {
		remarks = append(remarks, fmt.Sprintf("Ignored: %s and %d more.", strings.Join(quoted, ", "), more))
	} else if quoted != nil {
		remarks = append(remarks, "Ignored: "+strings.Join(quoted, ", ")+".")
	}
	for _, r := range around {
		switch {
		case !mayBeServer(r):
		case rows[0].kind == unlabelled:
			remarks = append(remarks, fmt.Sprintf("If line %d is a server's log, label all rows, like `S1: 1 2`.", r.line))
		default:
			remarks = append(remarks, fmt.Sprintf("If line %d is a server's log, write it like `Name: 1 2`, or `Name: -` for an empty log.", r.line))
		}
	}
	hasCommands := func(r row) bool { return hasInline(r.annotations) }
	if slices.ContainsFunc(rows, hasCommands) {
		remarks = append(remarks, "Commands are only used to compare the logs, and the comparison ignores upper and lower case.")
	}
	if i := slices.IndexFunc(texts, mayNameLeader); i >= 0 {
		remarks = append(remarks, fmt.Sprintf("The answer ignores %.40q. To mark the current leader, write a label like `S1 (leader, term 3)`.", texts[i]))
	}
	return remarks
}

// mayBeServer reports whether an ignored line could be a log after all, as "Carol 1" and "Old leader:" could.
func mayBeServer(r row) bool {
	const longestLabel = 3 // in words
	words := tokens(r.trimmed)
	label := slices.DeleteFunc(slices.Clone(words), func(word string) bool { return !hasLetter(word) })
	isTitle := r.isCaption || hasTitleWord(r.trimmed) || slices.Contains(words, "logs") || isNonServerLabel(r.name)
	if r.kind != freeform || isTitle || len(words) == 0 || len(label) > longestLabel {
		return false
	}
	endsInNumber := !hasLetter(words[len(words)-1])
	return endsInNumber || (r.delimited && !hasLetter(r.cells))
}

// checkSkipped rejects ignored text that implies a different cluster size or states a current term. rows must not be
// empty.
func checkSkipped(skipped, rows []row) error {
	// The examples match the rows, because all or none must have a label.
	label := func(server int) string {
		if rows[0].kind == unlabelled {
			return ""
		}
		return fmt.Sprintf("S%d: ", server)
	}

	for _, r := range skipped {
		text := strings.Map(normalize, r.trimmed)
		if hasDigit(text) && containsAny(text, "currentterm", "current term", "in term", "at term") && !strings.Contains(text, "?") {
			return r.errorf("%.30q seems to state a current term: write it in each row, %s, or begin the line with #", r.trimmed, termExample)
		}
		if n := statedSize(tokens(text)); n != 0 && n != len(rows) {
			return r.errorf("%.30q seems to state %d servers: write a row for each, like `%s-` for an empty log, or begin the line with #", r.trimmed, n, label(n))
		}
	}

	// Rows are numbered from S1, except that a lone row may have any number.
	lastServer := max(len(rows), rows[0].number)
	for _, r := range slices.Concat(skipped, rows) {
		if n := highestServer(r.trimmed); n > lastServer {
			return r.errorf("S%d has no row of its own: write one like `%s1 1`, or `%[2]s-` for an empty log", n, label(n))
		}
	}
	return nil
}

// statedSize returns the cluster size from a phrase such as "N = 5" or "five servers", or 0.
func statedSize(words []string) int {
	for i, word := range words {
		n, ok := parseNumber(word)
		if !ok {
			n = slices.Index(strings.Fields("one two three four five six seven eight nine"), word) + 1
		}
		valueOfN := i > 0 && words[i-1] == "n"
		countsServers := n > 1 && i+1 < len(words) && inList(words[i+1], "servers nodes replicas peers server node")
		if n > 0 && (valueOfN || countsServers) {
			return n
		}
	}
	return 0
}

// mayNameLeader reports whether ignored text seems to claim that a server is the leader.
func mayNameLeader(text string) bool {
	hasRole := anyInList(tokens(text), "leader leads elected won")
	hasSubject := strings.HasPrefix(text, "(") || highestServer(text) > 0
	return hasRole && hasSubject && !strings.Contains(text, "?")
}
