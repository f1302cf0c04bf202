package handout

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/host/gotool"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/syllabus"
)

func TestOurSkeletonsAreKnown(t *testing.T) {
	shipped := mustPlan(t, root, options{last: wholeCourse, ownSkeletons: true}).shipped
	for _, e := range slices.DeleteFunc(syllabus.All(), isTeacherAdded) {
		for _, name := range filesIn(shipped, e) {
			if isStudentFile(name) && !isSkeleton(root, e, name) {
				text, _ := os.ReadFile(filepath.Join(root, exercisesDir, e.Name, name))
				t.Errorf("%s/%s is taken for a solution, want its checksum %#x among the known skeletons", e.Name, name, syllabus.Checksum(text))
			}
		}
	}
}

// A tagged release has its address in every import.
func TestOurSkeletonsAreKnownUnderAnyModulePath(t *testing.T) {
	source := copyOfSource(t)
	shipped := mustPlan(t, source, options{last: wholeCourse}).shipped
	for _, module := range []string{"github.com/you/raftarium", "example.org/course.git/v2", "sim"} {
		for _, e := range syllabus.All() {
			for _, name := range slices.DeleteFunc(filesIn(shipped, e), func(name string) bool { return !isStudentFile(name) }) {
				name = path.Join(exercisesDir, e.Name, name)
				text, err := os.ReadFile(filepath.Join(root, name))
				if err != nil {
					t.Fatalf("reading a skeleton: %v", err)
				}
				put(t, source, name, strings.ReplaceAll(string(text), `"`+gotool.Module()+"/", `"`+module+"/"))
			}
		}

		if err := checkSkeletons(source, shipped); err != nil {
			t.Errorf("with the module path %s, got this refusal, want none:\n%v", module, err)
		}
	}
}

func TestExactlyTheAddedAndEditedStudentFilesAreRefused(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	source := copyOfSource(t)
	var edited []string
	for _, e := range slices.DeleteFunc(syllabus.All(), isTeacherAdded) {
		for _, name := range []string{"answers.go", "client.go", "mine/node.go", "node.go", "raft.go", "server.go"} {
			name = path.Join(exercisesDir, e.Name, name)
			text, err := os.ReadFile(filepath.Join(source, name))
			if random.IntN(2) == 0 {
				put(t, source, name, string(text)+"func solved() {}\n")
				edited = append(edited, name)
			} else if err == nil {
				put(t, source, name, "\ufeff"+strings.ReplaceAll(string(text), "\n", "\r\n"))
			}
		}
	}
	generate(t, source)

	_, err := newPlan(source, options{last: wholeCourse})

	refusal := fmt.Sprint(err)
	expect.Contains(t, "the refusal", refusal, append(edited, "--own-skeletons")...)
	expect.Equal(t, "the number of files in the refusal", strings.Count(refusal, exercisesDir), len(edited))
	confirmed := mustPlan(t, source, options{last: wholeCourse, ownSkeletons: true})
	expect.Contains(t, "the files with --own-skeletons", strings.Join(confirmed.shipped, " "), edited...)
}

func TestOtherEditsNeedNoConfirmation(t *testing.T) {
	source := copyOfSource(t)
	for _, name := range []string{"plain/plain.go", "01-election/exam/more.go", "01-election/main.go", "01-election/try.raft", "03-persistence/node.go"} {
		put(t, source, path.Join(exercisesDir, name), "package main")
	}
	generate(t, source)

	mustPlan(t, source, options{last: 2, solutions: []int{1, 2}})
}

func TestTheSolutionToATeachersExerciseIsTheirOwn(t *testing.T) {
	source := t.TempDir()
	e := syllabus.Entry{Name: "11-quorum", Kind: syllabus.Raft, Continues: "01-election"}
	const folder = referenceDir + "/11-quorum/"
	var listed []string
	for name, text := range map[string]string{
		"node.go": "\ufeffpackage main\r\n", "main.go": "package main\n", "node_test.go": "package main\n", "key.csv": "private",
		"timer/timer.go": "package timer\r\n", "timer/deep/main.go": "package deep\n", "../11-quorum-old/node.go": "package main\n",
	} {
		put(t, source, folder+name, text)
		listed = append(listed, path.Join(folder, name))
	}

	_, err := solutionFiles(os.DirFS(source), nil, e)
	expect.Contains(t, "the error for an unlisted solution", fmt.Sprint(err), "into tests/exercises/reference/11-quorum", "go generate")

	files, err := solutionFiles(os.DirFS(source), listed, e)
	expect.Equal(t, "the error for a listed solution", err, nil)
	expect.DeepEqual(t, "the solution", files, map[string][]byte{
		"node.go": []byte("package reference\n"), "timer/timer.go": []byte("package timer\n"), "timer/deep/main.go": []byte("package deep\n"),
	})
}

func TestAStartedExerciseOfATeacherStopsAHandout(t *testing.T) {
	own := []syllabus.Entry{{Name: "11-quorum", Kind: syllabus.Raft, Continues: "01-election"}}
	for name, wantsStop := range map[string]bool{
		"11-quorum/node.go.old": true, "11-quorum/notes.old": false, "12-other/node.go.old": false,
	} {
		err := checkNotStarted(own, []string{path.Join(exercisesDir, name)})

		expect.Equal(t, name+" stops the handout", err != nil, wantsStop)
	}
}
