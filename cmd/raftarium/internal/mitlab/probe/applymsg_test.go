//go:build slow

package probe

import (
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
			t.Run(name+" is "+how, func(t *testing.T) {
				fields := message(true)
				change(fields, name)
				m := readApply(messageWith(fields))
				isRead := m.isCommand && m.index == 3 && m.command == "7"
				namesField := len(m.lacks) == 1 && strings.HasPrefix(m.lacks[0], name+" ") && !m.isCommand
				if !isRead && !namesField {
					t.Errorf("a command is read as %+v, want either command 7 at index 3, or no command and only %s reported as lacking", m, name)
				}

				fields = message(false)
				change(fields, name)
				m = readApply(messageWith(fields))
				expect.Equal(t, "a snapshot is read as a command", m.isCommand, false)
				if m.isSnapshot {
					expect.Equal(t, "the snapshot's index", m.index, 10)
					expect.Equal(t, "the snapshot's data", string(m.snapshot), "data")
				}
			})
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
	for name, c := range map[string]struct {
		message   any
		isCommand bool
		lacks     []string
	}{
		"a command with IsSnapshot unset": {withFlag{Index: 3, Command: 7}, true, nil},
		"a snapshot with IsSnapshot set":  {withFlag{Command: []byte("data"), IsSnapshot: true}, false, nil},
		"a command without snapshot data": {withData{Index: 3}, true, nil},
		"a snapshot with data":            {withData{Image: []byte("data")}, false, nil},
		"no Command field":                {struct{ Index, Value int }{3, 7}, false, []string{"Command interface{}"}},
		"not a struct":                    {7, false, []string{"CommandValid bool", "CommandIndex int", "Command interface{}"}},
	} {
		m := readApply(reflect.ValueOf(c.message))
		expect.Equal(t, name+": read as a command", m.isCommand, c.isCommand)
		if !slices.Equal(m.lacks, c.lacks) {
			t.Errorf("%s: got the missing fields %q, want %q", name, m.lacks, c.lacks)
		}
	}
}
