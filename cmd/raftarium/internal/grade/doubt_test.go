package grade

import (
	"archive/zip"
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/tests/exercises/lab"
)

func TestABuildErrorThatAlsoBreaksTheSkeletonGivesNoGrade(t *testing.T) {
	brokenGo(t, "tests/exercises/01-election/main.go:5:2: module cache not found")
	dir := submit(t, "alice", map[string]int{election: 1}, nil)
	if all, err := Run(t.Context(), Options{Dirs: []string{dir}, Exercises: []string{election}}); err == nil {
		t.Errorf("with a broken module cache: got the grades %+v, want an error", all[0].Exercises)
	}
}

func TestRenamedUploadsAndLocksAreLeftOut(t *testing.T) {
	const uuid = "-12345678-9abc-4def-8123-456789abcdef"
	canvas := files(t, "lee_1_2_node"+uuid+".go", "lee_1_3_main"+uuid+".go")
	lock := zip.FileHeader{Name: election + "/.#node.go"}
	lock.SetMode(fs.ModeSymlink | 0o777)
	locked := write(t, filepath.Join(t.TempDir(), "a.zip"), zipOf(t, lock, zip.FileHeader{Name: election + "/node.go"}))
	for _, c := range []struct{ name, path, want string }{
		{"main.go with a UUID from Canvas", filepath.Join(canvas, "lee_1_2_node"+uuid+".go"), "node.go"},
		{"a numbered test file", files(t, "node-1.go", "exercise_test-1.go"), "node-1.go"},
		{"copies of main.go", files(t, "node.go", "main (1).go", "main - Copy.go", "main copy 2.go"), "node.go"},
		{"the lock file .#node.go", locked, "node.go"},
	} {
		expect.Equal(t, "graded files beside "+c.name, gradedFiles(t, open(t, c.path, election), election), c.want)
	}
}

func TestASkeletonWithOtherCommentsGetsZeroUnlessASolutionIsBesideIt(t *testing.T) {
	skeleton, err := os.ReadFile("../../../../tests/exercises/01-election/node.go")
	if err != nil {
		t.Fatalf("reading the skeleton: %v", err)
	}
	dir := t.TempDir()
	write(t, filepath.Join(dir, "course", election, "node.go"), []byte(strings.ReplaceAll(string(skeleton), "// ", "// old ")))
	for _, want := range []int{0, 30} {
		archive := write(t, filepath.Join(t.TempDir(), "a.zip"), zipFolder(t, dir))
		all, _ := gradeWithNotes(t, Options{Dirs: []string{dir, archive}, Exercises: []string{election}})
		for _, s := range all {
			what := fmt.Sprintf("%s (with a solution beside it: %t)", s.Name, want > 0)
			expect.Equal(t, what+": points not graded", s.Exercises[0].NotGraded, want)
			expect.Contains(t, what+": reason", s.Exercises[0].Reason, "skeleton is unchanged")
		}
		write(t, filepath.Join(dir, "node.go"), []byte("package main\nfunc Node() {}\n"))
	}
}

func TestAFailedBuildGivesNoGradeIfTheSolutionMayBeElsewhere(t *testing.T) {
	copied := files(t, election+"/node.go", election+" (1)/node.go")
	withExam := files(t, election+"/node.go")
	write(t, filepath.Join(withExam, election, "rules.go"), []byte("package exam\n"))
	alone := files(t, election+"/node.go", "02-replication/node.go")
	canvas := files(t, "ida_1_2_node.go", "ida_1_3_rest.zip", "lee_2_4_node.go", "lee_2_5_log.go", "lee_2_6_report.pdf")

	for _, c := range []struct{ name, dir, upload, want string }{
		{"second folder", copied, "", `"01-election (1)" may contain the solution`},
		{"file of the exam", withExam, "", `"rules.go" belongs to the provided tests`},
		{"Go file beside an archive", alone, "ida_1_2_node.go", `also uploaded "ida_1_3_rest.zip"`},
		{"archive beside a Go file", alone, "ida_1_3_rest.zip", `also uploaded "ida_1_2_node.go"`},
		{"nothing elsewhere", alone, "lee_2_4_node.go", ""},
	} {
		k := task{otherUpload: new(download).otherUpload(filepath.Join(canvas, c.upload)), dir: c.dir, name: election}
		k.copies = open(t, c.dir).copies[election]
		got := k.whyUncertain("it does not compile")
		if c.want == "" {
			expect.Equal(t, c.name+": the reason to give no grade", got, "")
		} else {
			expect.Contains(t, c.name+": the reason to give no grade", got, c.want)
		}
	}
}

func TestASecondCopyWithholdsTheGradeWheneverPointsAreLost(t *testing.T) {
	slow.Test(t, "builds nine programs")
	for _, place := range []string{"node.go", hello + " (1)/node.go", "handout/tests/exercises/" + hello + "/node.go"} {
		for _, c := range []struct {
			mistake       string
			graded, noted bool
		}{
			{mistake: "", graded: true},
			{mistake: panicsAfterARestart, noted: true},
			{mistake: "\tpanic(0)\n", noted: true},
		} {
			dir := submitHello(t, "ann", replace(t, "node.go", helloTimeout, helloTimeout+c.mistake))
			write(t, filepath.Join(dir, place), []byte("package main\nfunc Node() {}\n"))
			all, _ := gradeWithNotes(t, Options{Dirs: []string{dir}, Exercises: []string{hello}})
			row := all[0].csvRow([]string{hello})
			what := fmt.Sprintf("with the mistake %q and a copy in %s, the row %q", c.mistake, place, row)
			expect.Equal(t, what+" has a grade", row[1] != "", c.graded)
			expect.Equal(t, what+" mentions the copy", strings.Contains(row[len(row)-1], "may contain the solution"), c.noted)
		}
	}
}

func TestASolutionInMainGoGetsNoGrade(t *testing.T) {
	solution := []byte("package main\nfunc Node() {}\n")
	upload := write(t, filepath.Join(t.TempDir(), "ann_7_71_main.go"), solution)
	folder := t.TempDir()
	write(t, filepath.Join(folder, election, "main.go"), solution)

	all, _ := gradeWithNotes(t, Options{Dirs: []string{upload, folder}, Exercises: []string{election}})
	for _, s := range all {
		if reason := s.whyNotGraded(); !strings.Contains(reason, "main.go") {
			t.Errorf("%s: got the reason for no grade %q, want one that names main.go", s.Name, reason)
		}
	}
}

func TestTheNoteNamesEachLimitOnce(t *testing.T) {
	var s Submission
	for _, limit := range []string{"", "time", "time", "memory"} {
		s.Tests = append(s.Tests, Test{Exercise: "e", Result: lab.Result{Limit: limit}})
	}
	s.Tests = append(s.Tests, Test{Exercise: "f", Result: lab.Result{Limit: "time", SlowPrints: true}})
	const want = `"e: points were lost to a time limit. e: points were lost to a memory limit. ` +
		`f: points were lost to a time limit, because of the code's prints or formatting"`
	if row := s.csvRow(nil); row[len(row)-1] != want {
		t.Errorf("after exercise e hit the time limit twice and the memory limit once: got the CSV row %q, want the note %s", row, want)
	}
}

func TestAScoreIsDoubtfulIfItIsLowBesideOtherCodeOrComesFromTheHandoutsServer(t *testing.T) {
	places := map[string]task{
		"":          {},
		"final":     {copies: twoCopies{graded: election, other: "final"}},
		"node.go":   {stray: "node.go"},
		"fixed.zip": {archive: "fixed.zip"},
	}
	for other, graded := range places {
		for points := range 31 {
			results := []lab.Result{{Points: points, Of: 30}}
			what := fmt.Sprintf("the doubt about %d of 30 points beside %q", points, other)
			earned := fmt.Sprintf("earns %d of 30 points", points)

			expect.Contains(t, what+", with the handout's server", graded.whyScoreIsDoubtful(results, true), earned, "the handout's own server")
			if got := graded.whyScoreIsDoubtful(results, false); other == "" || points == 30 {
				expect.Equal(t, what, got, "")
			} else {
				expect.Contains(t, what, got, earned, other+`" may contain the solution`)
			}
		}
	}
}

func TestAZeroBesideAnArchiveWithCodeIsWithheld(t *testing.T) {
	dir := files(t, election+"/README.md")
	write(t, filepath.Join(dir, "fixed.zip"), zipped(t, "node.go"))
	all, _ := gradeWithNotes(t, Options{Dirs: []string{dir}, Exercises: []string{election}})
	expect.Contains(t, "the list of missing grades", strings.Join(review{all: all}.withoutGrade(), "\n"), `"fixed.zip" may contain the solution`)
}

func TestASolutionThatWasMovedOutOfItsFolderGetsNoGrade(t *testing.T) {
	dir := files(t, "tests/exercises/"+election+"/README.md")
	write(t, filepath.Join(dir, "node.go"), []byte(finalCode))
	all, _ := gradeWithNotes(t, Options{Dirs: []string{dir}, Exercises: []string{election}})
	if reason := all[0].whyNotGraded(); !strings.Contains(reason, `"node.go"`) {
		t.Errorf("got %s with the reason %q, want no grade because of node.go", all[0].Score(), reason)
	}
}

func TestFilesThatMatchTheTeachersEditedSkeletonGetNoGrade(t *testing.T) {
	slow.Test(t, "runs git")
	b := builder{root: t.TempDir()}
	skeleton := write(t, filepath.Join(b.root, "tests", "exercises", election, "node.go"), []byte(draftCode))
	for _, args := range []string{"init -q", "add .", "-c user.name=a -c user.email=a@example.org -c commit.gpgsign=false commit -qm given"} {
		git := exec.CommandContext(t.Context(), "git", strings.Fields(args)...)
		git.Dir = b.root
		if out, err := git.CombinedOutput(); err != nil {
			t.Fatalf("git %s: %v: %s", args, err, out)
		}
	}
	write(t, skeleton, []byte(finalCode))
	graded := task{dir: t.TempDir(), name: election, exercise: &lab.Exercise{Tests: []lab.Test{{Name: "first", Points: 10}}}}

	result := b.notBuilt(&graded, unchanged, nil)[0]

	expect.Contains(t, "the reason", result.Reason, "grade from an unedited checkout")
	expect.Equal(t, "the points that have no grade", result.NotGraded, 10)
}
