package script

import (
	"regexp"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script/internal/spelling"
	"raftarium/raft"
)

// In a puzzle, the player breaks a Raft that is missing one rule. The "moment" line describes the decision that the
// rule would have changed, with one sentence for the flawed Raft and one for the real Raft.

// serverPlaceholder stands for the server's name in a [Moment].
const serverPlaceholder = "{server}"

const momentExample = `moment "{server} votes again." "{server} refuses, because it has voted."`

var momentVerb = VerbInfo{
	Name: "moment", Usage: "moment TEXT TEXT",
	Help:     "Describe the moment when a puzzle's rule matters: what a server does without the rule, and then with it. `{server}` becomes the server's name.",
	Examples: []string{momentExample},
	read:     readMoment,
	style:    spelling.Sentences,
}

// Moment describes a puzzle's decisive moment, when the missing rule would have applied. The server involved depends on
// the player's moves, so the sentences refer to it as "{server}".
type Moment struct {
	Without string // what the server does without the rule
	With    string // what it does in real Raft
}

// Verb returns the first word of the action's line.
func (Moment) Verb() string { return "moment" }

// String returns the action's line.
func (a Moment) String() string {
	return "moment " + strconv.Quote(a.Without) + " " + strconv.Quote(a.With)
}

// About returns a copy of a with server id's name filled in.
func (a Moment) About(id raft.ID) Moment {
	name := strings.ToUpper(id.String())
	return Moment{
		Without: strings.ReplaceAll(a.Without, serverPlaceholder, name),
		With:    strings.ReplaceAll(a.With, serverPlaceholder, name),
	}
}

func (Moment) format() int { return formatWithMoment }

var placeholder = regexp.MustCompile(`\{ *[A-Za-z]+ *\}`)

func (a Moment) check(limits) *Error {
	if isBlank(a.Without) || isBlank(a.With) {
		return &Error{Want: "a moment needs two sentences, like `" + momentExample + "`"}
	}
	for _, found := range placeholder.FindAllString(a.Without+"\n"+a.With, -1) {
		if found != serverPlaceholder {
			return errorAt(found, "the only placeholder is %s, like `%s`", serverPlaceholder, momentExample)
		}
	}
	return nil
}

func readMoment(args arguments) action {
	without := args.sentence("the sentence without the rule")
	with := args.sentence("the sentence with the rule")
	return Moment{Without: without, With: with}
}
