package logrows

import (
	"regexp"
	"slices"
	"strings"
)

// This file recognises the names of servers. All texts here are in lower case.

// kind is the form of a label.
type kind uint8

const (
	unlabelled kind = iota
	numbered        // "S2", "Server 2", "2)"
	lettered        // "(b)", "Node B"
	role            // "leader", "follower 1"
	other           // a name, a title or a heading
)

var (
	// serverWords can stand before the number or the letter of a server.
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
	// serverNouns can stand for one server in a label of several words.
	serverNouns = "leader follower candidate voter learner server node replica peer primary secondary backup standby master slave"
	downWords   = "crashed down dead failed offline stopped"
	// descriptions can stand beside the name or the role of a server.
	descriptions = "log of the new old current former previous stale slow leader follower candidate " + downWords
)

// highestServer returns the highest number in the names of servers in a text, or 0.
func highestServer(text string) (highest int) {
	before := ""
	for _, token := range tokens(text) {
		word, suffix := cutDigits(token)
		n, ok := number(suffix)
		followsNoun := word == "" && oneOf(before, "server node")
		if ok && (oneOf(word, "s n server node") || followsNoun) {
			highest = max(highest, n)
		}
		before = token
	}
	return highest
}

// kindOf returns the form of a label, and the number of its server or 0. "s2's log" and "(b)" both give 2.
func kindOf(text string) (kind, int) {
	text = strings.Trim(text, " \t().|,-•") // "(b)", "- s2"
	text = strings.TrimPrefix(text, "log ") // "log s2"
	text = strings.TrimSuffix(text, " log") // "s2 log"
	text = strings.TrimSuffix(text, "'s")   // the rest of "s2's log"

	word, suffix := cutDigits(text)
	if n, ok := number(suffix); ok && slices.Contains(serverWords, strings.TrimRight(word, " _-")) {
		return numbered, n
	}
	if letterLabel.MatchString(text) {
		letter := text[len(text)-1]
		return lettered, int(letter-'a') + 1
	}

	if match := describedServer.FindStringSubmatch(text); match != nil {
		server := match[1] + match[2]
		if allOneOf(tokens(strings.Replace(text, server, "", 1)), descriptions) {
			return kindOf(server)
		}
	}

	for _, roleWord := range roleWords {
		rest, hasRole := strings.CutPrefix(text, roleWord)
		switch {
		case hasRole && highestServer(rest) > 0: // "leader s3"
			return kindOf(rest)
		case hasRole && !namesSeveral(rest):
			return role, 0
		}
	}
	return other, 0
}

// namesSeveral reports whether the text after a role makes it stand for several servers, as in
// "followers" or "follower 1-3".
func namesSeveral(afterRole string) bool {
	isPlural := strings.HasPrefix(afterRole, "s")
	isList := hasAny(strings.TrimPrefix(afterRole, "-"), "-", ",", "&", "/", " and ", " to ")
	return isPlural || isList
}

// describesServer reports whether a label is like "slow node" or "host b".
func describesServer(text string) bool {
	words := tokens(text)
	endsInLetter := len(words) > 1 && len(words[len(words)-1]) == 1
	return anyOneOf(words, serverNouns) || endsInLetter
}

// isDownLabel reports whether a label is like "crashed follower" or "s2, down".
func isDownLabel(text string) bool {
	words := slices.DeleteFunc(tokens(text), hasDigit)
	return anyOneOf(words, downWords) && allOneOf(words, descriptions+" "+serverNouns)
}

// isLeaderLabel reports whether a text calls its server the present leader, unlike "old leader" or "leader
// until the crash".
func isLeaderLabel(text string) bool {
	fits := func(word string) bool {
		name, _ := cutDigits(word)
		return slices.Contains(serverWords, name) || oneOf(name, "leader current new the")
	}
	words := tokens(text)
	return slices.Contains(words, "leader") && every(words, fits)
}
