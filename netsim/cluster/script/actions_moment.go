package script

import (
	"regexp"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script/internal/spelling"
	"raftarium/raft"
)

// In a puzzle, the player breaks a Raft that lacks one rule. The line "moment" has two sentences about
// the decision that this rule would have changed: one for the flawed Raft, and one for the real one.

// decidingServer is the placeholder in the sentences of a [Moment].
const decidingServer = "{server}"

const momentExample = `moment "{server} votes again." "{server} refuses, because it has voted."`

// momentVerb is the line of a puzzle that describes its moment.
var momentVerb = VerbInfo{
	Name: "moment", Usage: "moment TEXT TEXT",
	Help:     "Say what a server does when the rule of a puzzle acts: without the rule, and with it. `{server}` becomes its name.",
	Examples: []string{momentExample},
	read:     readMoment,
	style:    spelling.Sentences,
}

// Moment describes the instant at which the rule of a puzzle acts. That instant depends on the player's
// moves, so the sentences have "{server}" in place of the name of the server that decides.
type Moment struct {
	Without string // says what that server does without the rule
	With    string // says what it does on real Raft
}

// Verb returns the first word of the action's line.
func (Moment) Verb() string { return "moment" }

// String returns the action's line.
func (a Moment) String() string {
	return "moment " + strconv.Quote(a.Without) + " " + strconv.Quote(a.With)
}

// About returns the sentences for a server.
func (a Moment) About(id raft.ID) Moment {
	name := strings.ToUpper(id.String())
	return Moment{
		Without: strings.ReplaceAll(a.Without, decidingServer, name),
		With:    strings.ReplaceAll(a.With, decidingServer, name),
	}
}

func (Moment) format() int { return formatWithMoment }

var placeholder = regexp.MustCompile(`\{ *[A-Za-z]+ *\}`)

func (a Moment) check(limits) *Error {
	if blank(a.Without) || blank(a.With) {
		return &Error{Want: "a moment needs two sentences, like `" + momentExample + "`"}
	}
	for _, found := range placeholder.FindAllString(a.Without+"\n"+a.With, -1) {
		if found != decidingServer {
			return errorAt(found, "the only placeholder is %s, like `%s`", decidingServer, momentExample)
		}
	}
	return nil
}

func readMoment(args arguments) action {
	without := args.sentence("the sentence without the rule")
	with := args.sentence("the sentence with the rule")
	return Moment{Without: without, With: with}
}
