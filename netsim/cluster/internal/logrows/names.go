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
