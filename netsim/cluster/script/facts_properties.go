package script

import (
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script/internal/lex"
)

// This file reads the name of a property in the fact "violation".

// properties has the names of the judge's properties. The language does not import the judge; a
// test compares the lists.
var properties = []string{
	"election safety", "leader append-only", "log matching", "leader completeness", "state machine safety",
	"commit never regresses", "acknowledged means durable", "match index is true", "exactly once",
	"linearizability", "progress", "a change of membership comes to its end", "machine contract",
}

func unknownProperty(name string) string {
	if m := Nearest(name, properties); m != "" {
		return "no property has that name; did you mean `violation " + word(m) + "`?"
	}
	names := make([]string, len(properties))
	for i, p := range properties {
		names[i] = word(p)
	}
	return "`violation` takes a property: " + words.Join(names, "or")
}

// normalizeName returns a name in lower case, with one blank between its words.
func normalizeName(name string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return r == '-' || r == '_' || lex.IsGap(r) }), " ")
}

// spacedProperties has the result of normalizeName for each of properties.
var spacedProperties = func() (names []string) {
	for _, name := range properties {
		names = append(names, normalizeName(name))
	}
	return names
}()

// readProperty reads the name of a property: in quotes, with hyphens, or as several words. In "log matching crash
// s1", it goes on after "log", because a name begins so. It stops after "matching", because the name is complete.
func readProperty(args arguments) string {
	t := args.next()
	for {
		name := normalizeName(t.Text)
		if i := slices.Index(spacedProperties, name); i >= 0 {
			return properties[i]
		}

		more := args.next()
		beginsName := slices.ContainsFunc(spacedProperties, func(known string) bool { return strings.HasPrefix(known, name+" ") })
		hasNextWord := t.Kind == lex.Word && more.Kind == lex.Word && normalizeName(more.Text) != ""
		if !beginsName || !hasNextWord {
			args.failLazily(t, func() string { return unknownProperty(name) })
			return ""
		}
		t.Text += " " + more.Text
	}
}
