package service

import (
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Students define their own request and reply types, so the tape stores the fields only as text, like `Key: "k", Seq:
// 3`. All parsing of that text is in this file.

// replyErrors records which of the course's Err values appear in a reply.
type replyErrors struct {
	ok, errVersion, errNoKey, errWrongGroup bool
}

// readReplyErrors parses a Reply event.
func readReplyErrors(reply *tape.Event) replyErrors {
	has := func(err string) bool { return strings.Contains(reply.Text, job.Quote(err)) }
	return replyErrors{
		ok:            has("OK"),
		errVersion:    has("ErrVersion"),
		errNoKey:      has("ErrNoKey"),
		errWrongGroup: strings.Contains(reply.Text, "WrongGroup"),
	}
}

// arguments holds a request's parsed fields.
type arguments struct {
	fields      []string // each formatted as "Name: value"
	identifiers string   // the fields that let a server recognize a retry, such as `Clerk: 7, Seq: 3`
	version     string   // the Version field's value, or ""
}

var (
	// fieldPattern matches one field: a name, followed by a quoted string or anything up to a comma.
	fieldPattern = regexp.MustCompile(`\w+: (…?"([^"\\]|\\.)*"|[^,]*)`)
	// operandPattern matches a field whose name or value shows that it describes the operation. All others count as
	// identifiers.
	operandPattern = regexp.MustCompile(`(?i)^(\w*(key|val|value|version|op|operation|type|kind|method|write|append): |\w+: "(get|put|append)"$)`)
	versionPattern = regexp.MustCompile(`\bVersion: (\d+)`)
)

// parseArguments parses a Request event's text.
func parseArguments(text string) *arguments {
	identifiers := slices.DeleteFunc(fieldPattern.FindAllString(text, -1), operandPattern.MatchString)
	parsed := &arguments{
		fields:      strings.Split(text, job.FieldSeparator),
		identifiers: strings.Join(identifiers, job.FieldSeparator),
	}
	if match := versionPattern.FindStringSubmatch(text); match != nil {
		parsed.version = match[1]
	}
	return parsed
}

// carries reports whether request contains call's key and value.
func carries(request *tape.Event, call *tape.Operation) bool {
	return strings.Contains(request.Text, job.Quote(call.Key)) && strings.Contains(request.Text, job.Quote(call.Value))
}
