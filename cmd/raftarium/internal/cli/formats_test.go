package cli

import (
	"bytes"
	"image"
	"image/png"
	"io"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/docs/scenarios"
	"raftarium/internal/outfile"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/history"
	"raftarium/netsim/cluster/script"
)

func TestScenariosAreRecognizedAndOnlyUneditedSavesCountAsGenerated(t *testing.T) {
	for _, file := range scenarios.All() {
		kind := inputKind(file.Text)
		expect.Equal(t, file.File()+" is recognized as a scenario or logs (its kind is '"+kind+"')", kind == scenarioInput || kind == logsInput, true)
		expect.Equal(t, file.File()+" counts as generated as we ship it", isGeneratedScenario(file.Text), false)

		sc, err := script.Parse(strings.NewReader(file.Text), file.File())
		if err != nil {
			t.Fatal(err)
		}
		var saved strings.Builder
		if _, err := sc.WriteTo(&saved); err != nil {
			t.Fatalf("saving %s: %v", file.File(), err)
		}
		expect.Equal(t, file.File()+" counts as generated after WriteTo", isGeneratedScenario(saved.String()), true)
		expect.Equal(t, file.File()+" counts as generated after a user adds a comment", isGeneratedScenario(saved.String()+"# mine\n"), false)
	}
}

func TestHistoryFilesAreRecognizedAsInput(t *testing.T) {
	for seed := range uint64(50) {
		text := history.Generate(seed).Text
		expect.Equal(t, "the input kind of\n"+text, inputKind(text), historyInput)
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
		expect.Equal(t, "the input kind of\n"+text, inputKind(text), want)
	}
}

func TestALabelledPNGIsValid(t *testing.T) {
	var plain bytes.Buffer
	if err := png.Encode(&plain, image.NewGray(image.Rect(0, 0, 3, 2))); err != nil {
		t.Fatal(err)
	}
	name := filepath.Join(t.TempDir(), "a.png")
	if err := saveImage(name, plain.Bytes(), io.Discard); err != nil {
		t.Fatalf("saving the PNG: %v", err)
	}

	_, err := png.Decode(strings.NewReader(outfile.Peek(name)))
	expect.Equal(t, "the error from decoding the saved PNG", err, nil)
}
