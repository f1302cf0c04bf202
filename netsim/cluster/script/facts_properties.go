package script

import (
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script/internal/lex"
)

// This file parses the property name in a "violation" fact.

// properties lists the checkers' property names. This package doesn't import the checkers, so a test keeps the two
// lists in sync.
var properties = []string{
	"election safety", "leader append-only", "log matching", "leader completeness", "state machine safety",
	"commit never regresses", "acknowledged means durable", "match index is true", "exactly once",
	"linearizability", "progress", "a change of membership comes to its end", "machine contract",
}

func unknownProperty(name string) string {
	if m := Nearest(name, properties); m != "" {
		return "no property has that name; did you mean `violation " + quoteIfNeeded(m) + "`?"
	}
	names := make([]string, len(properties))
	for i, p := range properties {
		names[i] = quoteIfNeeded(p)
	}
	return "`violation` takes a property: " + words.Join(names, "or")
}

// normalizeName lowercases name and separates its words with single spaces.
func normalizeName(name string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return r == '-' || r == '_' || lex.IsGap(r) }), " ")
}

// normalizedProperties is properties with normalizeName applied.
var normalizedProperties = func() (names []string) {
	for _, name := range properties {
		names = append(names, normalizeName(name))
	}
	return names
}()

// readProperty reads a property name, which may be quoted, hyphenated or written as separate words. In "log matching
// crash s1", it continues past "log" because that's a prefix of a name, and stops after "matching" because the name is
// complete.
func readProperty(args arguments) string {
	t := args.next()
	for {
		name := normalizeName(t.Text)
		if i := slices.Index(normalizedProperties, name); i >= 0 {
			return properties[i]
		}

		more := args.next()
		beginsName := slices.ContainsFunc(normalizedProperties, func(known string) bool { return strings.HasPrefix(known, name+" ") })
		hasNextWord := t.Kind == lex.Word && more.Kind == lex.Word && normalizeName(more.Text) != ""
		if !beginsName || !hasNextWord {
			args.failLazily(t, func() string { return unknownProperty(name) })
			return ""
		}
		t.Text += " " + more.Text
	}
}
