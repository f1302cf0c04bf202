package outfile_test

import (
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/outfile"
	"raftarium/internal/testutil/expect"
)

var isReport = outfile.Header("report", "ours")

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatal(err)
	}
}

func TestEveryForeignFileSurvivesAndNothingElseIsCopied(t *testing.T) {
	t.Chdir(t.TempDir())
	random := rand.New(rand.NewPCG(1, 2))
	names := []string{"a.txt", "a", ".a", "a.rec.txt"}
	foreign := []string{"notes", "report by hand", "about the report of ours", "\x00"}
	texts := append([]string{"", "report of ours, old"}, foreign...)
	const output = "report of ours"

	var want []string
	for range 100 {
		name := names[random.IntN(len(names))]
		text := texts[random.IntN(len(texts))]
		write(t, name, text)
		isForeign := slices.Contains(foreign, text)
		if isForeign {
			want = append(want, text)
		}

		var notes strings.Builder
		err := outfile.Write(name, []byte(output), isReport, &notes)
		expect.Equal(t, fmt.Sprintf("overwriting %q in %v: error", text, name), err, nil)
		expect.Equal(t, name+" after Write", outfile.Peek(name), output)
		expect.Equal(t, fmt.Sprintf("overwriting %q in %v prints a note", text, name), notes.Len() > 0, isForeign)
	}

	var copies []string
	entries, _ := os.ReadDir(".") // the comparison notices an error
	for _, entry := range entries {
		if !slices.Contains(names, entry.Name()) {
			copies = append(copies, outfile.Peek(entry.Name()))
		}
	}
	slices.Sort(copies)
	slices.Sort(want)
	expect.DeepEqual(t, "contents of the backup copies", copies, want)
}

func TestAFileThatCannotBeCopiedIsLeftAlone(t *testing.T) {
	t.Chdir(t.TempDir())
	name := strings.Repeat("n", 253) // the copy's name would be too long
	write(t, name, "notes")

	err := outfile.Write(name, []byte("report"), isReport, io.Discard)
	if err == nil {
		t.Error("Write succeeded although the backup's name is too long, want an error")
	}
	expect.Equal(t, "the file's contents after the failed Write", outfile.Peek(name), "notes")
}

func TestADeviceHasNoContents(t *testing.T) {
	expect.Equal(t, os.DevNull+" has contents", outfile.HasContents(os.DevNull), false)
}
