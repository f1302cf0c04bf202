// Package rulelesson turns the rules' demonstrations, which "Watch it break" opens, into scenario files that play like
// lessons.
//
// A demonstration has two futures with notes. The first shows the damage without the rule, and the second repeats its
// actions with the rule on.
package rulelesson

import (
	"slices"
	"strings"

	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// prefix keeps a demonstration's name apart from library scenarios that are named after a rule.
const prefix = "without-"

// FileName returns the name of a rule's demonstration, as used in links.
func FileName(rule string) string { return prefix + rule }

// IsFileName reports whether name has the form of a demonstration's name.
func IsFileName(name string) bool { return strings.HasPrefix(name, prefix) }

// Files returns all the demonstrations as they're stored, for listing their names and titles. To play one, use
// [Catalog.Find].
func Files() (files []scenarios.Scenario) {
	for _, rule := range Names() {
		text, _ := For(rule)
		files = append(files, scenarios.New(FileName(rule), text))
	}
	return files
}

// Catalog finds the demonstrations of an implementation's rules.
type Catalog struct {
	Rules []raft.Rule
	// Text returns a rule's demonstration, if it has one.
	Text func(rule string) (text string, ok bool)
	// CustomCode means that the user wrote the Raft, the server or the client. The notes describe runs of ours, and may
	// be false for any other, so the files then omit them.
	CustomCode bool
}

// Rule returns the rule that a file's name refers to, or nil.
func (c *Catalog) Rule(fileName string) *raft.Rule {
	name, ok := strings.CutPrefix(fileName, prefix)
	if !ok {
		return nil
	}
	if i := slices.IndexFunc(c.Rules, func(r raft.Rule) bool { return r.Name == name }); i >= 0 {
		return &c.Rules[i]
	}
	return nil
}

// Find returns the demonstration with the given file name, or nil. It ignores case and a ".txt" extension.
func (c *Catalog) Find(fileName string) *scenarios.Scenario {
	r := c.Rule(strings.TrimSuffix(strings.ToLower(fileName), ".txt"))
	if r == nil {
		return nil
	}
	text, ok := c.Text(r.Name)
	if !ok {
		return nil
	}

	if c.CustomCode {
		text = c.forCustomCode(text)
	} else {
		// Enable the expectations. If another seed or setting contradicts a note, the guide then withholds the note.
		text = strings.ReplaceAll(text, "\n#? ", "\n")
	}
	return &scenarios.Scenario{Name: FileName(r.Name), Title: "Without " + r.Name, Text: text}
}

// forCustomCode removes a demonstration's notes, and the header's switches that the implementation lacks. It returns
// invalid text unchanged, so that opening it reports the error.
func (c *Catalog) forCustomCode(text string) string {
	sc, err := script.Parse(strings.NewReader(text), "")
	if err != nil {
		return text
	}
	sc.Config.Without = slices.DeleteFunc(sc.Config.Without, func(name string) bool { return c.Rule(FileName(name)) == nil })
	sc.Steps = withoutCommentary(sc.Steps)
	for i := range sc.Futures {
		sc.Futures[i].Steps = withoutCommentary(sc.Futures[i].Steps)
	}

	var b strings.Builder
	if _, err := sc.WriteTo(&b); err != nil {
		return text
	}
	return b.String()
}

func withoutCommentary(steps []script.Step) []script.Step {
	return slices.DeleteFunc(slices.Clone(steps), func(s script.Step) bool { return script.Commentary(script.Final(s.Action)) })
}
