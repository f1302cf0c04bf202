package studentcode_test

import (
	"slices"
	"strings"
	"testing"

	"raftarium/internal/host/studentcode"
	"raftarium/internal/testutil/expect"
)

func TestOnlyAStudentsOwnRunInheritsTheEnvironment(t *testing.T) {
	t.Setenv("TOKEN", "swordfish")
	for _, settings := range [][]string{nil, {"GOMAXPROCS=1"}} {
		own := studentcode.Command(t.Context(), settings, "program").Environ()
		graded := studentcode.Command(studentcode.Graded(t.Context()), settings, "program").Environ()

		expect.Equal(t, "a student's own run has the variable", slices.Contains(own, "TOKEN=swordfish"), true)
		expect.Equal(t, "a graded run has the variable", slices.Contains(graded, "TOKEN=swordfish"), false)
		expect.Equal(t, "a graded run has the setting", slices.Contains(graded, "GOMAXPROCS=1"), settings != nil)
	}
}

func TestATriedProgramGetsOnlyTheDesktopsVariables(t *testing.T) {
	for name, want := range map[string]bool{
		"DISPLAY": true, "XDG_RUNTIME_DIR": true, "RAFTARIUM_SOURCE": true, "LocalAppData": true, "GOCACHE": true,
		"COURSE_TOKEN": false, "GOOGLE_API_KEY": false, "HOMEWORK_KEY": false, "SSH_AUTH_SOCK": false,
	} {
		t.Setenv(name, "value")
		environment := studentcode.Command(studentcode.Tried(t.Context()), nil, "program").Environ()
		isKept := slices.ContainsFunc(environment, func(variable string) bool { return strings.EqualFold(variable, name+"=value") })
		expect.Equal(t, name+" is kept", isKept, want)
	}
}
