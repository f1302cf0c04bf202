package course

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/lab"
)

// The skeletons are recognised. They may therefore be replaced, and cannot be copied to the next
// exercise as a solution.
func TestSkeletonFilesAreRecognised(t *testing.T) {
	folders, err := filepath.Glob("../[01]?-*")
	if err != nil || len(folders) < 11 {
		t.Fatalf("got the exercise folders %v and the error %v, want at least 11 folders", folders, err)
	}
	for _, folder := range folders {
		files, err := lab.StudentFiles(folder)
		if err != nil || len(files) == 0 {
			t.Fatalf("%s: got the student files %v and the error %v, want at least one file", folder, files, err)
		}
		for _, name := range files {
			text, err := os.ReadFile(name)
			if err != nil {
				t.Fatalf("reading a given file: %v", err)
			}
			// Exercise 0 is already complete, and the Raft below a service may stay.
			want := !strings.Contains(name, "00-hello") && filepath.Base(name) != "raft.go"
			if filepath.Base(name) == raftFile {
				expect.Equal(t, name+", against the file that start writes", string(text), givenRaft)
				expect.Equal(t, "isGivenRaft of "+name, isGivenRaft(text), true)
			}
			if isSkeleton(name, text) != want {
				t.Errorf("isSkeleton(%s) = %t, want %t; its checksum is %#x", folderAndName(name), !want, want, checksum(text))
			}
			for _, byteOrderMark := range []string{"", "\ufeff"} {
				saved := []byte(byteOrderMark + strings.ReplaceAll(string(text), "\n", "\r\n"))
				what := fmt.Sprintf("%s with CRLF and the byte order mark %q", name, byteOrderMark)
				expect.Equal(t, "isSkeleton of "+what, isSkeleton(name, saved), want)
				expect.Equal(t, "isGivenRaft of "+what, isGivenRaft(saved), isGivenRaft(text))
			}
			if isSkeleton(name, append(text, "// mine\n"...)) && !strings.Contains(string(text), "This file is the skeleton.") {
				t.Errorf("isSkeleton(%s) is true after adding a comment, want false", name)
			}
		}
	}
}

// start copies a student's solution of the preceding exercise, and refuses a skeleton.
func TestOnlyAnExerciseThatContinuesAnotherOffersStart(t *testing.T) {
	for number, offered := range map[int]bool{0: false, 1: false, 2: true, 6: true, 9: true, 10: false} {
		expect.Equal(t, fmt.Sprintf("exercise %d offers start", number), !startCommand(&lab.Exercise{Number: number}).Hidden, offered)
	}
}

func TestStartCopiesThePreviousSolution(t *testing.T) {
	classroom(t, nil, "01-election", "02-replication")
	e := &lab.Exercise{Number: 2, Name: "02-replication"}
	var out bytes.Buffer
	expect.Contains(t, "the error of a start from a skeleton", fmt.Sprint(start(e, startOptions{}, &out)), "is still the skeleton")
	mine := []byte("package main\n\n// mine\n")
	if err := os.WriteFile(filepath.Join("01-election", "node.go"), mine, 0o666); err != nil {
		t.Fatalf("writing exercise 1's solution: %v", err)
	}
	if err := start(e, startOptions{}, &out); err != nil {
		t.Fatalf("starting exercise 2 from a solved exercise 1: %v", err)
	}
	if text, err := os.ReadFile(filepath.Join("02-replication", "node.go")); err != nil || !bytes.Equal(text, mine) {
		t.Errorf("the copy of node.go is %q (error %v), want %q", text, err, mine)
	}
	expect.Contains(t, "the error of a second start", fmt.Sprint(start(e, startOptions{}, &out)), "--force")
}

// classroom changes to a folder with copies of exercises, and writes a student's files there.
func classroom(t *testing.T, files map[string]string, exercises ...string) {
	t.Helper()
	root := t.TempDir()
	for _, name := range exercises {
		if err := os.CopyFS(filepath.Join(root, name), os.DirFS(filepath.Join("..", name))); err != nil {
			t.Fatalf("copying an exercise: %v", err)
		}
	}
	t.Chdir(root)
	for name, text := range files {
		if err := os.WriteFile(name, []byte(text), 0o666); err != nil {
			t.Fatalf("writing a student's file: %v", err)
		}
	}
}

const ownRaft = "package main\n\nfunc Node() raft.Implementation { return mine }\n"

func TestStartKeepsAStudentsFileNamedRaft(t *testing.T) {
	for _, name := range []string{"02-replication", "07-exactly-once"} {
		t.Run(name, func(t *testing.T) {
			classroom(t, map[string]string{name + "/raft.go": ownRaft, "raft.go": "package main\n"}, name)
			e := lab.Listed(name, lab.Exercise{})
			if err := start(&e, startOptions{from: "."}, io.Discard); err == nil || !strings.Contains(err.Error(), "--force") {
				t.Errorf("start gives the error %v, want a request for --force", err)
			}
			if text, err := os.ReadFile(name + "/raft.go"); string(text) != ownRaft {
				t.Errorf("raft.go is %q (error %v), want the student's %q", text, err, ownRaft)
			}
		})
	}
}

func TestStartLeavesOneRaftBelowTheService(t *testing.T) {
	for _, from := range []string{"reference", "."} {
		t.Run("from "+from, func(t *testing.T) {
			const name = "07-exactly-once"
			classroom(t, map[string]string{"node.go": ownRaft}, name)
			e := lab.Listed(name, lab.Exercise{})
			if err := start(&e, startOptions{from: from}, io.Discard); err != nil {
				t.Fatalf("start --from %s: %v", from, err)
			}
			files, err := readSolution(name)
			count := 0
			for _, text := range files {
				count += bytes.Count(text, []byte("\nfunc Node()"))
			}
			if count != 1 {
				t.Errorf("after start, the exercise's files declare Node %d times (error %v), want once", count, err)
			}
		})
	}
}

func TestStartHasNoReferenceForAnExerciseThatContinuesNone(t *testing.T) {
	for _, number := range []int{0, 1, 6, 10} {
		if files, err := Reference(number); err == nil {
			t.Errorf("Reference(%d) returns %d files, want an error", number, len(files))
		}
	}
}

func TestStartKeepsWorkThatWasWrittenIntoAPlaceholder(t *testing.T) {
	classroom(t, nil, "01-election", "02-replication")
	if err := os.WriteFile(filepath.Join("01-election", "node.go"), []byte("package main\n"), 0o666); err != nil {
		t.Fatalf("writing exercise 1's solution: %v", err)
	}
	file := filepath.Join("02-replication", "node.go")
	placeholder, err := os.ReadFile(file)
	if err != nil {
		t.Fatalf("reading the placeholder: %v", err)
	}

	for addition, isWork := range map[string]bool{
		"type node struct{ term int }":    true,
		"func vote() { save(); reply() }": true,
		"func vote() { if ok { yes() } }": true,
		"func unfinished( {":              true,
		"// a remark":                     false,
	} {
		edited := string(placeholder) + addition
		if err := os.WriteFile(file, []byte(edited), 0o666); err != nil {
			t.Fatalf("editing the placeholder: %v", err)
		}
		err := start(&lab.Exercise{Number: 2, Name: "02-replication"}, startOptions{}, io.Discard)
		after := readAll(t, []string{file})[0]
		expect.Equal(t, fmt.Sprintf("after adding %q, start keeps the file", addition), after == edited, isWork)
		expect.Equal(t, fmt.Sprintf("after adding %q, start refuses (error %v)", addition, err), err != nil, isWork)
	}
}

// Notes and commented-out code don't make a placeholder a solution, so start replaces the file. It must keep a copy of
// each edited version, and none of a released one.
func TestStartKeepsACopyOfAnEditedPlaceholder(t *testing.T) {
	for _, c := range []struct{ exercise, file string }{
		{"02-replication", "node.go"},
		{"03-persistence", "node.go"},
		{"04-backup", "node.go"},
		{"05-snapshots", "node.go"},
		{"06-service", raftFile},
		{"07-exactly-once", "server.go"},
		{"07-exactly-once", raftFile},
		{"08-reads", "node.go"},
		{"09-membership", "node.go"},
	} {
		t.Run(c.exercise+"/"+c.file, func(t *testing.T) {
			folder, err := filepath.Abs(filepath.Join("..", c.exercise))
			if err != nil {
				t.Fatalf("locating the exercise: %v", err)
			}
			classroom(t, map[string]string{"mine.go": ownRaft}, c.exercise)

			var want []string
			for _, note := range []string{"", "// Ask about terms.\n", "/*\nfunc vote() { save(); reply() }\n*/\n"} {
				edited, said := startWithNote(t, folder, c.file, note)
				if note != "" {
					want = append(want, edited)
				}
				copies, _ := filepath.Glob(filepath.Join(c.exercise, "*.old*"))
				if got := readAll(t, copies); !slices.Equal(got, want) {
					t.Fatalf("after the note %q, the *.old* backups must hold each edited version:\n got %q\nwant %q", note, got, want)
				}
				if note != "" && !strings.Contains(said, copies[len(copies)-1]) {
					t.Errorf("start said %q, want it to name the backup %s", said, copies[len(copies)-1])
				}
			}
		})
	}
}

// startWithNote resets the classroom's copy of the exercise in folder, appends note to one file, and runs start. It
// returns that file's text and start's output.
func startWithNote(t *testing.T, folder, file, note string) (edited, said string) {
	t.Helper()
	e := lab.Listed(filepath.Base(folder), lab.Exercise{})
	if err := os.RemoveAll(filepath.Join(e.Name, "mine.go")); err != nil {
		t.Fatalf("removing the previous start's copy: %v", err)
	}
	originals, err := lab.StudentFiles(folder)
	if err != nil {
		t.Fatalf("listing the student's files in %s: %v", folder, err)
	}
	for i, text := range readAll(t, originals) {
		name := filepath.Base(originals[i])
		if name == file {
			text += note
			edited = text
		}
		if err := os.WriteFile(filepath.Join(e.Name, name), []byte(text), 0o666); err != nil {
			t.Fatalf("resetting the exercise: %v", err)
		}
	}

	var out strings.Builder
	if err := start(&e, startOptions{from: "."}, &out); err != nil {
		t.Fatalf("start after adding the note %q to %s: %v", note, file, err)
	}
	return edited, out.String()
}

func readAll(t *testing.T, files []string) (texts []string) {
	t.Helper()
	for _, name := range files {
		text, err := os.ReadFile(name)
		if err != nil {
			t.Fatalf("reading an exercise's file: %v", err)
		}
		texts = append(texts, string(text))
	}
	return texts
}
