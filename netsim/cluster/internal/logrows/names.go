package logrows

import (
	"regexp"
	"slices"
	"strings"
)

// This file recognises server names in lowercase text.

// labelKind classifies a row's label.
type labelKind uint8

const (
	unlabelled labelKind = iota
	numbered             // "S2", "Server 2", "2)"
	lettered             // "(b)", "Node B"
	role                 // "leader", "follower 1"
	freeform             // a name, a title or a heading
)

var (
	// serverWords may precede a server's number or letter.
	serverWords = []string{"", "s", "server", "n", "node", "p", "peer", "r", "replica", "log"}
	roleWords   = []string{"leader", "follower", "candidate"}

	// letterLabel matches "a" and "server a".
	letterLabel = regexp.MustCompile(`^((` + strings.Join(serverWords, "|") + `) )?[a-z]$`)
	// shortRole matches "f1", the first follower.
	shortRole = regexp.MustCompile(`^[lfc]\d+$`)
	// describedRole matches "new leader" and "the slow follower".
	describedRole = regexp.MustCompile(`^(the )?\pL+[ -](leader|follower|candidate)$`)
	// describedServer matches "old leader s1" and "s1, the leader". One of its two groups is the server.
	describedServer = regexp.MustCompile(`^(?:(?:\pL+ ){1,2}?(` + serverName + `)|(` + serverName + `)[ ,-]+(?:\pL+ ){0,2}\pL+)$`)
)

const (
	serverName = `(?:s|server |node )\d+`
	// serverNouns refer to a single server in a multi-word label.
	serverNouns = "leader follower candidate voter learner server node replica peer primary secondary backup standby master slave"
	// roleNouns name a server by its role. Unlike "server" or "node", they don't head a column.
	roleNouns = "leader follower candidate primary secondary backup standby"
	// qualifierWords may accompany a server's name or role.
	qualifierWords = "log of the new old current former previous stale slow leader follower candidate " + downWords
)

// highestServer returns the highest server number mentioned in text, or 0.
func highestServer(text string) (highest int) {
	before := ""
	for _, token := range tokens(text) {
		word, suffix := cutDigits(token)
		n, ok := parseNumber(suffix)
		followsNoun := word == "" && inList(before, "server node")
		if ok && (inList(word, "s n server node") || followsNoun) {
			highest = max(highest, n)
		}
		before = token
	}
	return highest
}

// classifyLabel returns a label's kind and its server number, or 0 if it has none. "s2's log" and "(b)" both give 2.
func classifyLabel(text string) (labelKind, int) {
	text = strings.Trim(text, " \t().|,-•") // "(b)", "- s2"
	text = strings.TrimPrefix(text, "log ") // "log s2"
	text = strings.TrimSuffix(text, " log") // "s2 log"
	text = strings.TrimSuffix(text, "'s")   // the rest of "s2's log"

	word, suffix := cutDigits(text)
	if n, ok := parseNumber(suffix); ok && slices.Contains(serverWords, strings.TrimRight(word, " _-")) {
		return numbered, n
	}
	if letterLabel.MatchString(text) {
		letter := text[len(text)-1]
		return lettered, int(letter-'a') + 1
	}

	if match := describedServer.FindStringSubmatch(text); match != nil {
		server := match[1] + match[2]
		if allInList(tokens(strings.Replace(text, server, "", 1)), qualifierWords) {
			return classifyLabel(server)
		}
	}

	for _, roleWord := range roleWords {
		rest, hasRole := strings.CutPrefix(text, roleWord)
		switch {
		case hasRole && highestServer(rest) > 0: // "leader s3"
			return classifyLabel(rest)
		case hasRole && !namesSeveral(rest):
			return role, 0
		}
	}
	return freeform, 0
}

// namesSeveral reports whether a role's suffix makes it plural, as in "followers" or "follower 1-3".
func namesSeveral(afterRole string) bool {
	isPlural := strings.HasPrefix(afterRole, "s")
	isList := containsAny(strings.TrimPrefix(afterRole, "-"), "-", ",", "&", "/", " and ", " to ")
	return isPlural || isList
}

// describesServer reports whether a label is like "slow node" or "host b".
func describesServer(text string) bool {
	words := tokens(text)
	endsInLetter := len(words) > 1 && len(words[len(words)-1]) == 1
	return anyInList(words, serverNouns) || endsInLetter
}

// isDownLabel reports whether a label is like "crashed follower" or "s2, down".
func isDownLabel(text string) bool {
	words := slices.DeleteFunc(tokens(text), hasDigit)
	return anyInList(words, downWords) && allInList(words, qualifierWords+" "+serverNouns)
}

// isLeaderLabel reports whether text refers to the current leader. "old leader" and "leader until the crash" don't.
func isLeaderLabel(text string) bool {
	fits := func(word string) bool {
		name, _ := cutDigits(word)
		return slices.Contains(serverWords, name) || inList(name, "leader current new the")
	}
	words := tokens(text)
	return slices.Contains(words, "leader") && every(words, fits)
}
