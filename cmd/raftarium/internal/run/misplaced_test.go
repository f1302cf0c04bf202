package run

import (
	"fmt"
	"testing"

	"raftarium/internal/teach/history"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
)

func TestScenariosAreRecognizedAsInput(t *testing.T) {
	for _, file := range scenarios.All() {
		if kind := inputKind(file.Text); kind != scenarioInput && kind != logsInput {
			t.Errorf("inputKind of %s = %q, want %q or %q", file.File(), kind, scenarioInput, logsInput)
		}
	}
}

func TestHistoryFilesAreRecognizedAsInput(t *testing.T) {
	for seed := range uint64(50) {
		text := history.Generate(seed).Text
		expect.Equal(t, fmt.Sprintf("seed %d: inputKind(%q)", seed, text), inputKind(text), historyInput)
	}
}

func TestInputKindToleratesTyposButRejectsProse(t *testing.T) {
	for text, want := range map[string]string{
		"# mine\nservers 3\nat 1s carsh s1\n":      scenarioInput,
		"c1 0 4 put x 1\nc2 5 6 gte x\n":           historyInput,
		"# Notes\n":                                notAnInput,
		"Week 3\nPrepare the lecture.\n":           notAnInput,
		"Try this:\nat 1.1s   append c1 x hello\n": notAnInput,
	} {
		expect.Equal(t, fmt.Sprintf("inputKind(%q)", text), inputKind(text), want)
	}
}
