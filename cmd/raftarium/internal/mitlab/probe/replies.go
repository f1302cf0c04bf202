package probe

import (
	"fmt"
	"reflect"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// resultMeanings has the meaning of the result of each RPC that has one.
var resultMeanings = map[tape.RPC]string{tape.RequestVote: job.VoteGranted, tape.AppendEntries: job.Success}

func isMapped(meaning string) bool {
	return slices.ContainsFunc(thisJob.Fields, func(m job.Mapping) bool { return m.Meaning == meaning })
}

// readReply interprets a reply of l. If its result cannot be read, it becomes an RPC of the kind
// Other, and the tape gets the values from which package judge may infer the result.
func (l *incarnation) readReply(rpc tape.RPC, request int, reply reflect.Value) tape.Message {
	m := tape.Message{RPC: rpc, Request: request, Term: layoutOf(pointee(reply.Type())).readInt(reply, job.MessageTerm)}
	meaning, known := resultMeanings[rpc], false
	if m.OK, known = readResult(meaning, reply); known || meaning == "" {
		return m
	}
	m.RPC = tape.Other
	var names []string
	for _, f := range scalars(reply) {
		if !identifyingField.MatchString(f.Name) || f.Value == "true" || f.Value == "false" {
			f.Meaning, names = meaning, append(names, f.Name)
			emit(tape.Event{Kind: tape.Remark, Server: l.globalID, Text: job.ReplyRemark + f.String()})
		}
	}
	text := fmt.Sprintf("checks that need %s, because %s has no such field.", meaning, pointee(reply.Type()).Name())
	if len(names) > 0 {
		text += fmt.Sprintf(" If %s has this meaning, give its value for yes: --field %s=NAME:VALUE", strings.Join(names, " or "), meaning)
	}
	warn(job.NotJudged, text)
	return m
}

// identifyingField matches the names of fields that identify a term, an entry or a server.
var identifyingField = regexp.MustCompile(`(?i)(term|index|idx|len|length|id|server|peer|from)$`)

// readResult returns voteGranted or success. Several mappings can name several values for yes.
func readResult(meaning string, reply reflect.Value) (yes, known bool) {
	for _, m := range thisJob.Fields {
		if m.Meaning != meaning {
			continue
		}
		names := m.Path()
		outer, name := names[:len(names)-1], names[len(names)-1]
		path, t := nestedField(reply.Type(), outer)
		if t == nil {
			continue
		}
		holder := fieldAt(reply, path)
		if !holder.IsValid() { // behind a nil pointer
			holder = reflect.Zero(t)
		}
		for _, f := range scalars(holder) {
			if f.Name == name {
				yes, known = yes || m.Value == f.Value, true
			}
		}
	}
	if ok := layoutOf(pointee(reply.Type())).get(reply, job.OK); !known && ok.IsValid() {
		return ok.Bool(), true
	}
	return yes, known
}

// scalars returns the names and values of the booleans, integers and strings in a message.
func scalars(message reflect.Value) (list []job.Mapping) {
	if message = deref(message); message.Kind() != reflect.Struct {
		return nil
	}
	for f, v := range message.Fields() {
		var value any
		switch {
		case v.Kind() == reflect.Bool:
			value = v.Bool()
		case v.Kind() == reflect.String:
			value = v.String()
		case v.CanInt():
			value = v.Int()
		case v.CanUint():
			value = v.Uint()
		case f.Anonymous:
			list = append(list, scalars(v)...)
		}
		if value != nil && f.IsExported() {
			list = append(list, job.Mapping{Name: f.Name, Value: fmt.Sprint(value)})
		}
	}
	return list
}
