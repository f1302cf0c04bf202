package handout

import (
	"fmt"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/exercises/syllabus"
)

// exercisePath matches a link, an example or an import that leads into an exercise or the finale.
var exercisePath = regexp.MustCompile(`(?:exercises/|\]\((?:\.\./)?)(\d\d-[a-z-]+|finale)`)

func TestNothingLeadsToAnOmittedExercise(t *testing.T) {
	for last := 1; last <= 10; last++ {
		t.Run(fmt.Sprint("--last ", last), func(t *testing.T) {
			o := options{last: extent(last)}
			for number := 1; number <= min(last, 9); number++ {
				o.solutions = append(o.solutions, number)
			}
			has := map[string]bool{"finale": last >= 7}
			for number := range last + 1 {
				has[syllabus.Numbered(number).Name] = true
			}

			w := writer{options: o, root: root, dir: t.TempDir()}
			w.writeCourseReadme()
			w.write("README.md", []byte(rootReadme(nil)))
			names := []string{"README.md", courseReadme}
			for _, name := range mustPlan(t, root, o).shipped {
				if match := exercisePath.FindStringSubmatch(name); match != nil {
					expect.Equal(t, name+" belongs in the handout", has[match[1]], true)
					w.copy(name)
					names = append(names, name)
				}
			}

			for _, name := range names {
				text, err := os.ReadFile(filepath.Join(w.dir, name))
				if err != nil {
					t.Fatalf("reading the handout: %v (errors from writing it: %v)", err, w.errs)
				}
				for _, match := range exercisePath.FindAllStringSubmatch(string(text), -1) {
					if !has[match[1]] {
						t.Errorf("%s leads to %s, which the handout lacks", name, match[1])
					}
				}
				if name == courseReadme {
					rows := regexp.MustCompile(`(?m)^\| \d+ \|`).FindAllString(string(text), -1)
					expect.Len(t, "the rows of the course's table", rows, last+1)
					expect.Equal(t, "the overview says where the handout ends", strings.Contains(string(text), "handout ends with"), last < 10)
				}
			}
			for folder, want := range has {
				_, err := os.Stat(filepath.Join(w.dir, path.Join(exercisesDir, folder, "main.go")))
				expect.Equal(t, "the handout has "+folder, err == nil, want)
			}
		})
	}
}

func TestLastTakesAnExercisesNumber(t *testing.T) {
	for word, want := range map[string]extent{"1": 1, "08": 8, "010": 10} {
		got, err := parseExtent(word, []int{1})
		expect.Equal(t, "the error for --last "+word, err, nil)
		expect.Equal(t, "--last "+word, got, want)
	}
	for _, word := range []string{"0", "-1", "11", "two", "", "1,2"} {
		_, err := parseExtent(word, nil)
		expect.Contains(t, "the error for --last "+word, fmt.Sprint(err), fmt.Sprintf("found %q", word), "from 1 to 10")
	}
	_, err := parseExtent("2", []int{1, 3})
	expect.Contains(t, "the error for --last 2 --with 1,3", fmt.Sprint(err), "--with: found 3")
}
