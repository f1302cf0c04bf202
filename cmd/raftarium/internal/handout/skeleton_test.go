package handout

import (
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/syllabus"
)

func TestExactlyTheAddedAndEditedStudentFilesAreNamed(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 2))
	names := []string{"answers.go", "client.go", "mine/node.go", "node.go", "node.go.old", "raft.go", "server.go"}
	for _, e := range slices.DeleteFunc(syllabus.All(), isTeacherAdded) {
		t.Run(e.Name, func(t *testing.T) {
			w := writer{root: "../../../..", dir: t.TempDir()}
			exercise := "tests/exercises/" + e.Name
			folder := filepath.Join(w.dir, exercise)
			w.copyTree(exercise, false)
			for _, name := range possibleSolutions(folder, e) {
				text, _ := os.ReadFile(filepath.Join(folder, name))
				t.Errorf("the checkout's %s is taken for a solution, want its checksum %#x among the known skeletons", name, skeletonChecksum(text))
			}

			var want []string
			for _, name := range names {
				text, err := os.ReadFile(filepath.Join(folder, name))
				if random.IntN(2) == 0 {
					w.write(exercise+"/"+name, append(text, "func solved() {}\n"...))
					want = append(want, exercise+"/"+name)
				} else if err == nil {
					w.write(exercise+"/"+name, []byte(strings.ReplaceAll(string(text), "\n", "\r\n")))
				}
			}

			var warning strings.Builder
			warnAboutSolutions(&warning, w.dir)
			expect.DeepEqual(t, "errors from copying and editing the exercise", w.errs, nil)
			expect.Contains(t, "the warning about solutions", warning.String(), want...)
			if got := strings.Count(warning.String(), exercise); got != len(want) {
				t.Errorf("the warning names %d files, want only %q:\n%s", got, want, &warning)
			}
		})
	}
}
