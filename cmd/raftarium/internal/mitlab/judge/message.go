package judge

import (
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The student defines the types of requests and replies, so a tape has their fields as a text like
// `Key: "k", Seq: 3`. Only this file reads such texts.

// replyErrors has the values of the course's type Err that occur in a reply. The labs use it since 2025.
type replyErrors struct {
	ok, errVersion, errNoKey, errWrongGroup bool
}

func readReplyErrors(reply *tape.Event) replyErrors {
	has := func(err string) bool { return strings.Contains(reply.Text, job.Quote(err)) }
	return replyErrors{
		ok:            has("OK"),
		errVersion:    has("ErrVersion"),
		errNoKey:      has("ErrNoKey"),
		errWrongGroup: strings.Contains(reply.Text, "WrongGroup"),
	}
}

// isCarriedBy reports whether a request has the key and the value of the operation.
func (op *operation) isCarriedBy(request *tape.Event) bool {
	return strings.Contains(request.Text, job.Quote(op.call.Op.Key)) && strings.Contains(request.Text, job.Quote(op.call.Op.Value))
}

// arguments describes the fields of a request.
type arguments struct {
	fields      []string // each with its name and its value
	identifiers string   // the fields by which a server can recognize a retry
	version     string   // the value of the field Version, or ""
}

var (
	// field matches a field in the text of a request.
	field = regexp.MustCompile(`\w+: (…?"([^"\\]|\\.)*"|[^,]*)`)
	// operand matches the fields that describe an operation, and do not identify it.
	operand = regexp.MustCompile(`(?i)^(\w*(key|val|value|version|op|operation|type|kind|method|write|append): |\w+: "(get|put|append)"$)`)
	// versionField matches the version in the text of a request.
	versionField = regexp.MustCompile(`\bVersion: (\d+)`)
)

// arguments reads the request of a try at the first call. Most runs pass, and never need this.
func (t *try) arguments() *arguments {
	if t.parsed != nil {
		return t.parsed
	}
	text := t.request.Text
	identifiers := slices.DeleteFunc(field.FindAllString(text, -1), operand.MatchString)
	t.parsed = &arguments{fields: strings.Split(text, job.FieldSeparator), identifiers: strings.Join(identifiers, job.FieldSeparator)}
	if m := versionField.FindStringSubmatch(text); m != nil {
		t.parsed.version = m[1]
	}
	return t.parsed
}
