package probe

import (
	"fmt"
	"reflect"
	"regexp"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// This file interprets Raft replies. A reply's result is its voteGranted or success field. Some students express it
// differently, for example as an Err field with the value "OK".

// resultMeanings maps each RPC that has a result to that result's --field name.
var resultMeanings = map[tape.RPC]string{tape.RequestVote: job.VoteGranted, tape.AppendEntries: job.Success}

// readReply decodes a reply from the server with the given global ID. rpc and request are the request's kind and
// number. If the result is unreadable, the message's kind is tape.Other. The caller holds mu.
func readReply(server int, rpc tape.RPC, request int, reply reflect.Value) tape.Message {
	term := layoutOf(pointee(reply.Type())).readInt(reply, job.MessageTerm)
	meaning := resultMeanings[rpc]
	yes, readable := readResult(meaning, reply)
	m := tape.Message{RPC: rpc, Request: request, Term: term, OK: yes}

	if meaning != "" && !readable {
		m.RPC = tape.Other
		recordUnreadableReply(server, meaning, reply)
	}
	return m
}

// identifyingField matches the names of fields that identify a term, an entry or a server.
var identifyingField = regexp.MustCompile(`(?i)(term|index|idx|len|length|id|server|peer|from)$`)

// recordUnreadableReply warns that a reply's result can't be read. It records each candidate field, so that
// judge/infer.go can identify the right one from the server's behaviour. The caller holds mu.
func recordUnreadableReply(server int, meaning string, reply reflect.Value) {
	var candidates []string
	for _, f := range scalars(reply) {
		isBool := f.Value == "true" || f.Value == "false"
		if identifyingField.MatchString(f.Name) && !isBool {
			continue
		}
		f.Meaning = meaning
		candidates = append(candidates, f.Name)
		emit(tape.Event{Kind: tape.Remark, Server: server, Text: job.ReplyRemark + f.String()})
	}

	text := fmt.Sprintf("checks that need the field %q, because `lab` can't find that field in %s.", meaning, pointee(reply.Type()).Name())
	if len(candidates) > 0 {
		text += fmt.Sprintf(" If you use the field %s instead, name the field and the value that means \"yes\": --field %s=NAME:VALUE", strings.Join(candidates, " or "), meaning)
	}
	warn(job.NotJudged, text)
}

// readResult returns a reply's result and whether it was readable. --field takes precedence over a conventionally named
// boolean, and may be repeated to give several values that mean yes. The caller holds mu.
func readResult(meaning string, reply reflect.Value) (yes, readable bool) {
	for _, m := range thisJob.Fields {
		if m.Meaning != meaning {
			continue
		}
		for _, value := range valuesAt(reply, m.Path()) {
			readable = true
			yes = yes || value == m.Value
		}
	}
	if readable {
		return yes, true
	}

	result := layoutOf(pointee(reply.Type())).get(reply, job.OK)
	if !result.IsValid() {
		return false, false
	}
	return result.Bool(), true
}

// valuesAt formats the field at the given path. It returns no values if the reply has no such field, and several if
// embedded structs repeat the name.
func valuesAt(reply reflect.Value, names []string) (values []string) {
	last := len(names) - 1
	path, t := nestedField(reply.Type(), names[:last])
	if t == nil {
		return nil
	}
	holder := fieldAt(reply, path)
	if !holder.IsValid() { // gob leaves a pointer nil if all fields behind it are zero
		holder = reflect.Zero(t)
	}
	for _, f := range scalars(holder) {
		if f.Name == names[last] {
			values = append(values, f.Value)
		}
	}
	return values
}

// scalars returns the name and value of each exported boolean, integer and string field in message, including embedded
// structs.
func scalars(message reflect.Value) (list []job.Mapping) {
	message = deref(message)
	if message.Kind() != reflect.Struct {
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
