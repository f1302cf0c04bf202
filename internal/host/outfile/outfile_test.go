package outfile_test

import (
	"fmt"
	"io"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/host/outfile"
	"raftarium/internal/testutil/expect"
)

var isReport = outfile.Header("report", "ours")

func write(t *testing.T, name, text string) {
	t.Helper()
	if err := os.WriteFile(name, []byte(text), 0o600); err != nil {
		t.Fatalf("creating the file to overwrite: %v", err)
	}
}

func TestEveryForeignFileSurvivesAndNothingElseIsCopied(t *testing.T) {
	t.Chdir(t.TempDir())
	random := rand.New(rand.NewPCG(1, 2))
	names := []string{"a.txt", "a", ".a", "a.rec.txt"}
	foreign := []string{"notes", "report by hand", "about the report of ours", "\x00"}
	texts := append([]string{"", "report of ours, old"}, foreign...)
	const output = "report of ours"

	want := map[string]int{}
	for range 100 {
		name := names[random.IntN(len(names))]
		text := texts[random.IntN(len(texts))]
		write(t, name, text)
		isForeign := slices.Contains(foreign, text)
		if isForeign {
			want[strconv.Quote(text)]++
		}

		var notes strings.Builder
		err := outfile.Write(name, []byte(output), isReport, &notes)
		step := fmt.Sprintf("overwriting %q in the file %q", text, name)
		expect.Equal(t, step+": error", err, nil)
		expect.Equal(t, step+": new contents", outfile.Peek(name), output)
		expect.Equal(t, fmt.Sprintf("%s: reports a backup (output %q)", step, &notes), notes.Len() > 0, isForeign)
	}

	copies := map[string]int{}
	entries, _ := os.ReadDir(".") // the comparison notices an error
	for _, entry := range entries {
		if !slices.Contains(names, entry.Name()) {
			copies[strconv.Quote(outfile.Peek(entry.Name()))]++
		}
	}
	expect.DeepEqual(t, "the number of backups of each overwritten text", copies, want)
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

func TestEveryEditOfAPageSurvives(t *testing.T) {
	t.Chdir(t.TempDir())
	sheet := outfile.Markup("worksheet")
	const text = "<p>100% of S1's log</p>"
	page := sheet.Append(text)
	wantsCopy := map[string]bool{
		page:                   false,
		sheet.Append("<p>new"): false,
		"<p>new":               false, // the same page without a checksum

		text:                                  true,
		page + "<p>mine":                      true,
		page + page:                           true,
		outfile.Markup("report").Append(text): true,
	}
	for i := range page {
		wantsCopy[page[:i]+string(page[i]^1)+page[i+1:]] = true
		wantsCopy[page[:i]+page[i+1:]] = true
	}

	for earlier, want := range wantsCopy {
		write(t, "a.html", earlier)
		expect.Equal(t, fmt.Sprintf("the error from replacing %q", earlier), sheet.Write("a.html", "<p>new", io.Discard), nil)
		expect.Equal(t, fmt.Sprintf("%q is copied", earlier), outfile.Peek("a-old-1.html") == earlier, want)
		os.Remove("a-old-1.html")
	}
}
