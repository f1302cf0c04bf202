// Package wrong contains exercise solutions with typical student mistakes. Its test checks that each one fails the
// right tests, with a message that explains why.
//
// A wrong solution is a patch to the reference solution. Each exercise's patches are in a text file named after it:
//
//	== any-majority
//	Half of the servers are taken for a majority.
//	in membership.go
//	-	return count >= raft.Quorum(len(n.servers))
//	+	return count >= len(n.servers)/2
//	loses no-majority: needs the votes of 3 of 5
//	keeps one-leader, stays
//
// The second line describes the mistake. The "-" lines must occur exactly once in the named file, and the "+" lines
// replace them. A solution may make several edits across several files. Lines starting with # are comments.
//
// Each "loses" line names a test that must fail, and part of the expected message. "keeps" lists tests that must still
// pass, because they test something else. Both can also name a step's checks. A solution with no "loses" line is a
// correct alternative to the reference design.
package wrong

import (
	"embed"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"strings"

	"raftarium/tests/exercises/reference"
	"raftarium/tests/exercises/syllabus"
)

//go:embed *.txt
var texts embed.FS

// Solution is a variant of an exercise's reference solution.
type Solution struct {
	Exercise string // folder name
	Name     string
	Why      string // the student's mistake
	Edits    []Edit
	Loses    []Loss
	Keeps    []string // the tests that must pass
}

// Edit replaces the lines Old with New in File.
type Edit struct{ File, Old, New string }

// Loss names a test that must fail, with a message containing Says.
type Loss struct{ Test, Says string }

// Of returns an exercise's wrong solutions, given its folder name.
func Of(exercise string) ([]Solution, error) {
	text, err := fs.ReadFile(texts, exercise+".txt")
	if err != nil {
		return nil, fmt.Errorf("the wrong solutions of %s: %w", exercise, err)
	}
	return parse(exercise, string(text))
}

var validName = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)

func parse(exercise, text string) ([]Solution, error) {
	p := parser{exercise: exercise}
	for number, line := range strings.Split(text, "\n") {
		if err := p.parseLine(strings.TrimSuffix(line, "\r")); err != nil {
			return nil, fmt.Errorf("%s.txt:%d: %w", exercise, number+1, err)
		}
		p.afterMinus = strings.HasPrefix(line, "-")
	}
	return p.solutions, nil
}

// parser parses a solutions file, line by line.
type parser struct {
	exercise   string
	solutions  []Solution
	file       string // from the current solution's latest "in" line, or ""
	afterMinus bool   // the previous line began with a minus
}

func (p *parser) parseLine(line string) error {
	if name, ok := strings.CutPrefix(line, "== "); ok {
		return p.beginSolution(name)
	}
	if line == "" || line[0] == '#' {
		return nil
	}
	if len(p.solutions) == 0 {
		return fmt.Errorf("a solution begins with == and its name, found %q", line)
	}

	s := &p.solutions[len(p.solutions)-1]
	word, rest, _ := strings.Cut(line, " ")
	switch {
	case line[0] == '-' || line[0] == '+':
		return p.addToEdit(s, line)
	case word == "in":
		p.file = rest
	case word == "loses":
		test, says, _ := strings.Cut(rest, ": ")
		if says == "" {
			return errors.New("a test that loses points is given as `loses TEST: WHAT THE REASON SAYS`")
		}
		s.Loses = append(s.Loses, Loss{test, says})
	case word == "keeps":
		s.Keeps = append(s.Keeps, strings.Split(rest, ", ")...)
	case s.Why == "":
		s.Why = line
	default:
		return fmt.Errorf("%q is not one of in, -, +, loses, keeps", line)
	}
	return nil
}

func (p *parser) beginSolution(name string) error {
	if !validName.MatchString(name) {
		return fmt.Errorf("%q is not a valid solution name: use lower-case letters, digits, and hyphens between them", name)
	}
	p.solutions = append(p.solutions, Solution{Exercise: p.exercise, Name: name})
	p.file = ""
	return nil
}

// addToEdit handles a "-" or "+" line. Each block of "-" lines starts a new edit.
func (p *parser) addToEdit(s *Solution, line string) error {
	if p.file == "" {
		return errors.New("a line `in FILE` must say which file is changed")
	}
	isMinus := line[0] == '-'
	if isMinus && !p.afterMinus {
		s.Edits = append(s.Edits, Edit{File: p.file})
	}
	if len(s.Edits) == 0 || s.Edits[len(s.Edits)-1].File != p.file {
		return errors.New("added lines must replace other lines: write the lines with a minus first")
	}

	edit := &s.Edits[len(s.Edits)-1]
	if isMinus {
		edit.Old += line[1:] + "\n"
	} else {
		edit.New += line[1:] + "\n"
	}
	return nil
}

// Files applies the edits and returns the resulting files as package pkg. If the numbered exercise is of kind
// [syllabus.Given], it edits hello, the provided node.go, instead of the reference solution.
func (s *Solution) Files(number int, pkg string, hello []byte) (map[string][]byte, error) {
	files := map[string][]byte{"node.go": []byte(strings.Replace(string(hello), "package main\n", "package "+pkg+"\n", 1))}
	if syllabus.Numbered(number).Kind != syllabus.Given {
		var err error
		if files, err = reference.Files(number, pkg); err != nil {
			return nil, err
		}
	}
	for _, e := range s.Edits {
		text, ok := files[e.File]
		if !ok {
			return nil, fmt.Errorf("%s.txt, %s: the reference has no file %s", s.Exercise, s.Name, e.File)
		}
		// Compare whole lines, so that a line does not match the end of another.
		whole := "\n" + string(text)
		if n := strings.Count(whole, "\n"+e.Old); n != 1 {
			return nil, fmt.Errorf("%s.txt, %s: %s has these lines %d times, not once; the reference was changed, or more lines are needed to say which:\n%s", s.Exercise, s.Name, e.File, n, e.Old)
		}
		files[e.File] = []byte(strings.Replace(whole, "\n"+e.Old, "\n"+e.New, 1)[1:])
	}
	return files, nil
}
