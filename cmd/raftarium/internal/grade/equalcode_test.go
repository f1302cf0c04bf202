package grade

import (
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/cmd/raftarium/internal/grade/gradebook"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/lab"
	"raftarium/tests/exercises/reference"
)

// sampleDeclarations has Go code with marks for its layout: "~" may be a line break, "§" a comma with
// a line break, and "¶" ends a statement. Each "#" is a number.
var sampleDeclarations = []string{
	"type node struct {~ term int ¶ votes [#]bool~}",
	"func (n *node) step(~a int,~b string§) {~n.term = a +~# ¶ println(~b, `// no comment`§)~}",
	"var list = []int{~#,~#§}",
	"const (~first = # ¶ second = \"a  #\"~)",
}

// drawCode returns the sample code with some numbers, in a random layout.
func drawCode(t *rapid.T, numbers []int) (files [][]byte) {
	forms := map[rune][]string{
		'~': {"", " ", "\n", "\r\n\t", " // mine\n", "/* mine */"},
		'§': {"", ",", ",\n", ", // mine\n\n"},
		'¶': {";", "\n", ";\n\n", "// mine\n"},
	}
	var declarations []string
	for _, sample := range sampleDeclarations {
		var text strings.Builder
		for _, r := range sample {
			switch {
			case r == '#':
				fmt.Fprint(&text, numbers[0])
				numbers = numbers[1:]
			case forms[r] != nil:
				text.WriteString(rapid.SampledFrom(forms[r]).Draw(t, "form"))
			default:
				text.WriteRune(r)
			}
		}
		declarations = append(declarations, text.String())
	}

	for _, declaration := range rapid.Permutation(declarations).Draw(t, "order") {
		if files == nil || rapid.Bool().Draw(t, "new file") {
			files = append(files, []byte("// By me.\npackage main\nimport \"fmt\"\n"))
		}
		files[len(files)-1] = fmt.Appendln(files[len(files)-1], declaration)
	}
	return files
}

func TestOnlyTheCodeChangesAFingerprint(t *testing.T) {
	rapid.Check(t, func(t *rapid.T) {
		numbers := rapid.SliceOfN(rapid.IntRange(1, 9), 6, 6).Draw(t, "numbers")
		first := drawCode(t, numbers)
		if second := drawCode(t, numbers); fingerprintOf(first) != fingerprintOf(second) {
			t.Fatalf("got different fingerprints, want the same for two layouts of the same code:\n%s\n%s", first, second)
		}
		numbers[rapid.IntRange(0, 5).Draw(t, "changed")]++
		if other := drawCode(t, numbers); fingerprintOf(first) == fingerprintOf(other) {
			t.Fatalf("got the same fingerprint, want different ones after a number changes:\n%s\n%s", first, other)
		}
	})
}

// copyOf returns a submission with the same code as all others of this function, and some of 30 points.
func copyOf(name, exercise string, points int, from pointsOrigin) Submission {
	s := Submission{Name: name, student: identify(name)}
	s.add(&task{name: exercise, findings: findings{code: fingerprint{1}, origin: from}, results: []lab.Result{{Points: points, Of: 30}}})
	return s
}

func TestEqualCodeIsListedOnlyIfItIsOwnWork(t *testing.T) {
	for _, c := range []struct {
		exercise string
		points   int
		origin   pointsOrigin
		want     int // items
	}{
		{election, 30, ownWork, 1},
		{election, 15, ownWork, 1},
		{election, 14, ownWork, 0},
		{"09-membership", 20, ownWork, 1},
		{"09-membership", 20, freePoints, 0},
		{"09-membership", 20, unknownOrigin, 0},
		{"00-hello", 30, ownWork, 0},
		{bugsName, 30, ownWork, 0},
		{labExercise, 30, ownWork, 0},
	} {
		all := []Submission{copyOf("ann", c.exercise, c.points, c.origin), copyOf("bo", c.exercise, c.points, c.origin)}
		if got := (review{all: all}).equalCode(); len(got) != c.want {
			origins := map[pointsOrigin]string{ownWork: "own work", freePoints: "all free", unknownOrigin: "of unknown origin"}
			t.Errorf("two equal solutions to %s with %d of 30 points (%s): got the list of equal code %q, want %d items", c.exercise, c.points, origins[c.origin], got, c.want)
		}
	}
}

func TestEqualCodeWithinOneStudentOrGroupIsNotListed(t *testing.T) {
	const moodle = "_assignsubmission_file"
	const worksheet = "Identifier,Full name,Group,Grade,Maximum grade,Last modified (grade)\n" +
		"Participant 1,Anne-Marie Lee,Blue,,30,-\nParticipant 2,Anne-Sophie Ross,Blue,,30,-\nParticipant 3,Cy Wu,Red,,30,-\n"
	const canvas = "Student,ID,Section,Election (7)\nPoints Possible,,,30\nLee Ann,101,A,\nLee Ann,102,A,\n"
	for _, c := range []struct {
		first, second, table string
		isListed             bool
	}{
		{"ann", "bo", "", true},
		{"ann", "ann.zip", "", false},
		{"leeann_101_2001_work.zip", "rossbo_102_2002_work.zip", "", true},
		{"leeann_101_2001_work.zip", "leeann_101_2002_work-1.zip", "", false},
		{"blue_101_2001_work.zip", "blue_102_2002_work.zip", "", true},
		{"leeann_101_2001_work.zip", "leeann_102_2002_work.zip", canvas, true},
		{"Ann Lee_1" + moodle, "Ann Lee_2" + moodle, "", true},
		{"Ann Lee_1" + moodle + "_a.zip", "Ann Lee_1" + moodle + "_b.zip", "", false},
		{"Anne-Marie Lee_1" + moodle, "Anne-Sophie Ross_2" + moodle, "", true},
		{"leeann_101_2001_work.zip", "leeann_102_2002_work.zip", "", true},
		{"Team-1-Ann Lee_1" + moodle, "Team-2-Bo Ross_2" + moodle, "", true},
		{"st-1 Ann Lee_1" + moodle, "st-2 Bo Ross_2" + moodle, "", true},
		{"Blue-Anne-Marie Lee_1" + moodle, "Blue-Anne-Sophie Ross_2" + moodle, worksheet, false},
		{"Blue-Anne-Marie Lee_1" + moodle, "Red-Cy Wu_3" + moodle, worksheet, true},
		{"Anne-Marie Lee_1" + moodle, "Anne-Sophie Ross_2" + moodle, worksheet, true}, // individual work
		{"Blue_7" + moodle, "Red_8" + moodle, worksheet, true},
	} {
		for _, names := range [][2]string{{c.first, c.second}, {c.second, c.first}} {
			look := review{all: []Submission{copyOf(names[0], election, 30, ownWork), copyOf(names[1], election, 30, ownWork)}}
			if c.table != "" {
				look.roster = rosterOf(t, c.table, gradebook.Columns{}, look.all...)
			}
			if got := look.equalCode(); (len(got) > 0) != c.isListed {
				t.Errorf("%q with the table %q: got the list of equal code %q, want them listed: %v", names, c.table, got, c.isListed)
			}
		}
	}
}

func TestOurSolutionOfALaterExerciseIsListed(t *testing.T) {
	files, err := reference.Files(5, "main")
	if err != nil {
		t.Fatalf("reading our solution to exercise 5: %v", err)
	}
	files["notes.go"] = []byte("//go:build !headless\npackage main\nfunc (")
	s := copyOf("ann", election, 30, ownWork)
	s.Exercises[0].code = fingerprintOf(slices.Collect(maps.Values(files)))

	want := []string{"01-election:\n\"ann\"\nour solution to 05-snapshots"}
	expect.DeepEqual(t, "the list of equal code", review{all: []Submission{s}}.equalCode(), want)
}

func TestTheNameOfAnImplementationDoesNotChangeAFingerprint(t *testing.T) {
	for form, wantsEqual := range map[string]bool{
		"raft.Implementation{Name: %s, New: newNode}":         true,
		"kv.ServerImplementation{New: newServer, Name: %s}":   true,
		"kv.ClientImplementation{%s, newClient}":              true,
		"raft.Implementation{New: func() { println(%s) }}":    false,
		"other.Thing{Name: %s, New: raft.Implementation.New}": false,
	} {
		code := func(name string) fingerprint {
			return fingerprintOf([][]byte{fmt.Appendf(nil, "package main\nvar x = "+form, name)})
		}
		if got := code(`"mine"`) == code("`Zoë O'Neil`"); got != wantsEqual {
			t.Errorf("the code %q has the same fingerprint with two different strings for %%s: got %t, want %t", form, got, wantsEqual)
		}
	}
}
