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
		w := writer{root: "../../../..", dir: t.TempDir()}
		exercise := "tests/exercises/" + e.Name
		folder := filepath.Join(w.dir, exercise)
		w.copyTree(exercise, false)
		for _, name := range possibleSolutions(folder, e) {
			text, _ := os.ReadFile(filepath.Join(folder, name))
			t.Errorf("%s/%s has the checksum %#x, want a known skeleton", e.Name, name, skeletonChecksum(text))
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
		expect.DeepEqual(t, e.Name+": the writer's errors", w.errs, nil)
		expect.Contains(t, e.Name+": the warning about solutions", warning.String(), want...)
		expect.Equal(t, "files of "+e.Name+" named in\n"+warning.String(), strings.Count(warning.String(), exercise), len(want))
	}
}
