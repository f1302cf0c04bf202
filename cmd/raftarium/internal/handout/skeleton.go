package handout

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/tests/exercises/syllabus"
)

// otherStartingFiles holds the checksums of the student files that [syllabus.Entry.Skeletons] doesn't cover.
var otherStartingFiles = map[string]uint64{
	"00-hello/node.go":           0x3da9386aaa319247,
	"06-service/raft.go":         0x903b330343c9e0a0,
	"07-exactly-once/raft.go":    0x903b330343c9e0a0,
	"10-find-the-bug/answers.go": 0x3cb3f8dcd1acf9a8,
}

// checkSkeletons returns an error if any of the shipped files from root is a student's file, but not our skeleton.
//
// It goes by checksums, because nothing else is reliable. A solution may be committed to Git, and a program that was
// built after solving an exercise embeds the solution.
func checkSkeletons(root string, shipped []string) error {
	var list strings.Builder
	for _, e := range slices.DeleteFunc(syllabus.All(), isTeacherAdded) {
		for _, name := range filesIn(shipped, e) {
			if isStudentFile(name) && !isSkeleton(root, e, name) {
				fmt.Fprintf(&list, "  %s\n", path.Join(exercisesDir, e.Name, name))
			}
		}
	}
	if list.Len() == 0 {
		return nil
	}
	return fmt.Errorf("these files aren't raftarium's skeletons, so they may hold a solution:\n%s"+
		"Restore or remove them in raftarium's source folder, and run `go generate` and handout there.\n"+
		"If your students should start from these files, add --own-skeletons", &list)
}

// checkNotStarted returns an error if `start` has run in a teacher's own exercise. We don't know that exercise's skeleton,
// but `start` keeps a backup of it, which is among the files that the handout leaves out.
func checkNotStarted(exercises []syllabus.Entry, leftOut []string) error {
	for _, e := range exercises {
		for _, name := range filesIn(leftOut, e) {
			if isTeacherAdded(e) && strings.HasSuffix(name, ".go.old") {
				return fmt.Errorf("`start` has replaced your skeleton in %s, so that folder may hold a solution.\n"+
					"Restore the skeleton from %s, and remove that backup and the files that `start` added.\n"+
					"If your students should start from these files, remove only the backup.\n"+
					"Then run `go generate`, and rebuild raftarium", path.Join(exercisesDir, e.Name), name)
			}
		}
	}
	return nil
}

// isTeacherAdded reports whether e is a coding exercise that a teacher added. raftarium knows neither its skeleton nor
// its solution, so it can't tell which of them is in the folder.
func isTeacherAdded(e syllabus.Entry) bool {
	return e.HasReference() && e.Part == "" && e.Skeletons == nil
}

// filesIn returns those of the paths that are in e's folder, relative to that folder.
func filesIn(paths []string, e syllabus.Entry) (names []string) {
	for _, name := range paths {
		if name, ok := strings.CutPrefix(name, exercisesDir+"/"+e.Name+"/"); ok {
			names = append(names, name)
		}
	}
	return names
}

// isStudentFile reports whether a path in an exercise's folder is Go code outside its program and its tests.
func isStudentFile(name string) bool {
	top, _, _ := strings.Cut(name, "/")
	return path.Ext(name) == ".go" && !slices.Contains([]string{"main.go", "exam", "judge"}, top)
}

func isSkeleton(root string, e syllabus.Entry, name string) bool {
	text, _ := os.ReadFile(filepath.Join(root, filepath.FromSlash(path.Join(exercisesDir, e.Name, name)))) // an unreadable file matches no checksum
	sum := syllabus.Checksum(text)
	return slices.Contains(e.Skeletons[name], sum) || otherStartingFiles[path.Join(e.Name, name)] == sum
}
