package script

import (
	"reflect"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/raft"
)

func TestSmallerDropsOneServerClientOrGroup(t *testing.T) {
	for line, want := range map[string]string{
		"crash s1 s2":           "crash s2, crash s1",
		"crash leader s1":       "crash s1, crash leader",
		"crash s1":              "",
		"heal":                  "",
		"partition s1 | s2 s3":  "partition s1",
		"partition s1 c1 | s2":  "partition s1 | s2",
		"partition s1":          "",
		"clock s1 leader +1.5%": "clock s1 +1.5%, clock leader +1.5%",
	} {
		a, err := ParseAction(line)
		if err != nil {
			t.Fatalf("parsing %q: %v", line, err)
		}
		var got []string
		for _, b := range Smaller(a) {
			got = append(got, b.String())
		}
		if s := strings.Join(got, ", "); s != want {
			t.Errorf("Smaller(%q) = %q, want %q", line, s, want)
		}
	}
}

func TestOnlyRestrictsAnActionToTheGivenEndpoints(t *testing.T) {
	for line, want := range map[string]string{
		"crash s1 s4":          "crash s1",
		"crash s4":             "",
		"crash leader s4":      "crash leader",
		"restart all":          "restart all",
		"clock s1 s4 +5%":      "clock s1 +5%",
		"disk s4 10ms":         "",
		"disk 10ms":            "disk 10ms",
		"remove s2 s4 force":   "remove s2 force",
		"cut s1 -> s4":         "",
		"latency s1 s4 80ms":   "",
		"latency 5ms":          "latency 5ms",
		"transfer s4":          "",
		"bridge s2":            "bridge s2",
		"partition s1 s4 | c4": "partition s1",
		"append c4 x a":        "",
		"expire c4":            "",
		"fire 5 x":             "fire 3 x",
		"heal":                 "heal",
	} {
		a, err := ParseAction(line)
		if err != nil {
			t.Fatalf("parsing %q: %v", line, err)
		}
		got := ""
		if a := Only(a, func(e Endpoint) bool { return e.Server <= 3 && e.Client <= 3 }); a != nil {
			got = a.String()
		}
		if got != want {
			t.Errorf("%q restricted to 3 servers and 3 clients is %q, want %q (empty means dropped)", line, got, want)
		}
		if a.String() != line {
			t.Errorf("Only changed its argument from %q to %q, want it unchanged", line, a)
		}
	}
}

// A new action that names servers or clients must say so, or a hunt could not reduce it.
func TestActionsExposeTheirServersAndClients(t *testing.T) {
	for _, v := range verbs {
		for _, example := range v.Examples {
			a, err := ParseAction(example)
			if err != nil {
				t.Fatalf("parsing the example %q: %v", example, err)
			}
			_, isTargeted := a.(targeted)
			_, namesEndpoints := a.(hasEndpoints)
			_, isDivisible := a.(filterable)
			for _, f := range reflect.VisibleFields(reflect.TypeOf(a)) {
				switch f.Type {
				case reflect.TypeFor[Target]():
					if !isTargeted {
						t.Errorf("%T has the Target field %s, so it must implement the interface targeted, or a hunt can't reduce it", a, f.Name)
					}
				case reflect.TypeFor[Endpoint](), reflect.TypeFor[raft.ID](), reflect.TypeFor[kv.ClientID]():
					if !namesEndpoints && !isDivisible {
						t.Errorf("%T names a server or client in its field %s, so it must implement hasEndpoints or filterable, or a hunt can't reduce it", a, f.Name)
					}
				}
			}
		}
	}
}

type embedding struct{ Crash }

func TestCheckAndSmallerRefuseForeignActionTypes(t *testing.T) {
	crash := Crash{Servers: Target{All: true}}
	if err := Check(crash, FirstServers(3), 0, nil); err != nil {
		t.Errorf("Check refuses the valid action %q: %v", crash, err)
	}
	for _, a := range []Action{nil, &crash, &embedding{crash}} {
		if err := Check(a, FirstServers(3), 0, nil); err == nil || !strings.Contains(err.Error(), "not an action of the scenario language") {
			t.Errorf("Check of a %T: got the error %v, want \"not an action of the scenario language\" in it", a, err)
		}
		if got := Smaller(a); got != nil {
			t.Errorf("Smaller of the foreign type %T gives %v, want none", a, got)
		}
	}
}
