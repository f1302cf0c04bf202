//go:build slow

package probe

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

// messageWith returns a struct with the fields of a message.
func messageWith(fields map[string]any) reflect.Value {
	var declared []reflect.StructField
	for name, value := range fields {
		field := reflect.StructField{Name: name, Type: reflect.TypeOf(value)}
		if name == "Command" {
			field.Type = reflect.TypeFor[any]()
		}
		declared = append(declared, field)
	}
	message := reflect.New(reflect.StructOf(declared)).Elem()
	for name, value := range fields {
		message.FieldByName(name).Set(reflect.ValueOf(value))
	}
	return message
}

// The rule: if a field of ApplyMsg is missing, renamed or of another type, the probe reads the message rightly or
// not at all. It never takes a command for something that it may ignore.
func TestAChangedApplyMsgIsNeverMisread(t *testing.T) {
	type otherType struct{ N int }
	changes := map[string]func(fields map[string]any, name string){
		"missing": func(fields map[string]any, name string) { delete(fields, name) },
		"renamed": func(fields map[string]any, name string) {
			fields["My"+name] = fields[name]
			delete(fields, name)
		},
		"retyped": func(fields map[string]any, name string) { fields[name] = []otherType{{7}} },
	}
	message := func(isCommand bool) map[string]any {
		return map[string]any{
			"CommandValid": isCommand, "Command": 7, "CommandIndex": 3,
			"SnapshotValid": !isCommand, "Snapshot": []byte("data"), "SnapshotIndex": 10, "SnapshotTerm": 2,
		}
	}

	for how, change := range changes {
		for name := range message(true) {
			fields := message(true)
			change(fields, name)
			m := readApply(messageWith(fields))
			isRead := m.isCommand && m.index == 3 && m.command == "7"
			namesField := len(m.lacks) == 1 && strings.HasPrefix(m.lacks[0], name+" ") && !m.isCommand
			if !isRead && !namesField {
				t.Errorf("a command whose field %s is %s: got %+v, want the command or the name of that field", name, how, m)
			}

			fields = message(false)
			change(fields, name)
			m = readApply(messageWith(fields))
			if m.isCommand || (m.isSnapshot && (m.index != 10 || string(m.snapshot) != "data")) {
				t.Errorf("a snapshot whose field %s is %s: got %+v, want the snapshot or nothing", name, how, m)
			}
		}
	}
}

func TestAnApplyMsgFromBefore2018IsRead(t *testing.T) {
	type withFlag struct {
		Index      int
		Command    any
		IsSnapshot bool
	}
	type withData struct {
		Index   int
		Command any
		Image   []byte
	}
	for _, c := range []struct {
		message   any
		isCommand bool
		lacks     []string
	}{
		{withFlag{Index: 3, Command: 7}, true, nil},
		{withFlag{Command: []byte("data"), IsSnapshot: true}, false, nil},
		{withData{Index: 3}, true, nil},
		{withData{Image: []byte("data")}, false, nil},
		{struct{ Index, Value int }{3, 7}, false, []string{"Command interface{}"}},
		{7, false, []string{"CommandValid bool", "CommandIndex int", "Command interface{}"}},
	} {
		m := readApply(reflect.ValueOf(c.message))
		expect.Equal(t, fmt.Sprintf("%+v is a command", c.message), m.isCommand, c.isCommand)
		if !slices.Equal(m.lacks, c.lacks) {
			t.Errorf("%+v: got the missing fields %q, want %q", c.message, m.lacks, c.lacks)
		}
	}
}
