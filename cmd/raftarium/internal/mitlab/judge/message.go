package judge

import (
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The student defines the types of a clerk's requests and replies, so a tape has their fields only as a text like
// `Key: "k", Seq: 3`. Only this file looks inside such texts.

// replyErrors tells which values of the course's type Err occur in a reply.
type replyErrors struct {
	ok, errVersion, errNoKey, errWrongGroup bool
}

// readReplyErrors reads a Reply event.
func readReplyErrors(reply *tape.Event) replyErrors {
	has := func(err string) bool { return strings.Contains(reply.Text, job.Quote(err)) }
	return replyErrors{
		ok:            has("OK"),
		errVersion:    has("ErrVersion"),
		errNoKey:      has("ErrNoKey"),
		errWrongGroup: strings.Contains(reply.Text, "WrongGroup"),
	}
}

// arguments describes the fields of a request.
type arguments struct {
	fields      []string // each with its name and its value
	identifiers string   // the fields by which a server can recognize a retry, such as `Clerk: 7, Seq: 3`
	version     string   // the value of the field Version, or ""
}

var (
	// field matches one field in the text of a request: a name, and then a quoted string or anything up to a comma.
	field = regexp.MustCompile(`\w+: (…?"([^"\\]|\\.)*"|[^,]*)`)
	// operand matches a field that says what an operation does, by its name or its value. All others are identifiers.
	operand = regexp.MustCompile(`(?i)^(\w*(key|val|value|version|op|operation|type|kind|method|write|append): |\w+: "(get|put|append)"$)`)
	// versionField matches the version in the text of a request.
	versionField = regexp.MustCompile(`\bVersion: (\d+)`)
)

// parseArguments reads the text of a Request event.
func parseArguments(text string) *arguments {
	identifiers := slices.DeleteFunc(field.FindAllString(text, -1), operand.MatchString)
	parsed := &arguments{
		fields:      strings.Split(text, job.FieldSeparator),
		identifiers: strings.Join(identifiers, job.FieldSeparator),
	}
	if match := versionField.FindStringSubmatch(text); match != nil {
		parsed.version = match[1]
	}
	return parsed
}

// carries reports whether a request has the key and the value of a call.
func carries(request *tape.Event, call *tape.Operation) bool {
	return strings.Contains(request.Text, job.Quote(call.Key)) && strings.Contains(request.Text, job.Quote(call.Value))
}
