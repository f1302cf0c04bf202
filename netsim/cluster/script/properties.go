package script

import (
	"slices"
	"strings"

	"raftarium/internal/words"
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
	return strings.Join(strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return r == '-' || r == '_' || isGap(r) }), " ")
}

// spacedProperties has the result of normalizeName for each of properties.
var spacedProperties = func() (names []string) {
	for _, name := range properties {
		names = append(names, normalizeName(name))
	}
	return names
}()

// property reads the name of a property: in quotes, with hyphens, or as several words. In "log matching crash
// s1", it goes on after "log", because a name begins so. It stops after "matching", because the name is complete.
func (p *parser) property() (string, *Error) {
	t := p.next()
	for {
		name := normalizeName(t.text)
		if i := slices.Index(spacedProperties, name); i >= 0 {
			return properties[i], nil
		}

		more := p.next()
		beginsName := slices.ContainsFunc(spacedProperties, func(known string) bool { return strings.HasPrefix(known, name+" ") })
		hasNextWord := t.kind == tokWord && more.kind == tokWord && normalizeName(more.text) != ""
		switch {
		case beginsName && hasNextWord:
			t.text += " " + more.text
		case p.noErrorText:
			return "", p.fail(t, "")
		default:
			return "", p.fail(t, unknownProperty(name))
		}
	}
}
