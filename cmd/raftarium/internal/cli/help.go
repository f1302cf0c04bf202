package cli

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"

	"raftarium/internal/failure"
	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/words"
)

// HelpColumns is the width of help texts.
const HelpColumns = failure.Columns

// statusesAnnotation is the cobra annotation that holds a command's exit status table.
const statusesAnnotation = "exit statuses"

// AboutAnnotation is the cobra annotation that holds the table of --about values.
const AboutAnnotation = "values of --about"

// ListStatuses adds an exit status table to cmd's help, below the flags. rows must already be indented.
func ListStatuses(cmd *cobra.Command, rows string) {
	annotate(cmd, statusesAnnotation, rows)
}

// annotate appends text to one of cmd's annotations.
func annotate(cmd *cobra.Command, key, text string) {
	if cmd.Annotations == nil {
		cmd.Annotations = map[string]string{}
	}
	cmd.Annotations[key] += text
}

// audiences groups the commands in the top-level help. Commands added by an exercise or a user's program are listed
// before these groups.
var audiences = []struct {
	title    string
	commands []string
}{
	{"Learn Raft", []string{"web", ScenariosCommand, "search", "practice", "history", "bug"}},
	{"Test a Raft", []string{"run", "hunt", "rules", "lab"}},
	{"Teach a class", []string{"handout", "grade", "try"}},
	{"Run the real service", []string{"serve", "kv", "replay"}},
}

// minorCommands are only mentioned on the last line of the top-level help.
var minorCommands = []string{"version", "completion"}

func help(cmd *cobra.Command) string {
	if !cmd.HasParent() {
		if sc, ok := findForHelp(cmd.Flags().Arg(0)); ok {
			return scenarioHelp(cmd, sc)
		}
		return programHelp(cmd)
	}
	description := cmp.Or(cmd.Long, cmd.Short)
	usage := "  " + cmd.UseLine()
	if cmd.HasAvailableSubCommands() {
		usage += "\n  " + cmd.CommandPath() + " COMMAND"
	}
	sections := []string{
		reflow(description),
		section("Usage", usage),
		section("Commands", commandRows(cmd, CommandNames(cmd))),
	}
	sections = append(sections, flagSections(cmd)...)
	sections = append(sections,
		section("Values of --about", cmd.Annotations[AboutAnnotation]),
		section("Exit status", cmd.Annotations[statusesAnnotation]),
		section("Examples", cmd.Example))
	return words.JoinNonEmpty("\n", sections...)
}

// programHelp returns the top-level help, which fits on one screen.
func programHelp(root *cobra.Command) string {
	own := slices.DeleteFunc(CommandNames(root), func(name string) bool { return slices.Contains(minorCommands, name) })
	groups := ""
	for _, audience := range audiences {
		groups += section(audience.title, commandRows(root, audience.commands))
		own = slices.DeleteFunc(own, func(name string) bool { return slices.Contains(audience.commands, name) })
	}
	last := "Also: " + strings.Join(minorCommands, ", ") + ", help COMMAND."
	if len(own) == 0 {
		last += " Start with: " + root.CommandPath() + " intro"
	}
	return reflow(root.Long) + "\n" + section("This program", commandRows(root, own)) + groups + last + "\n"
}

// scenarioHelp returns the help for a built-in scenario. Users may ask for it because `raftarium intro` looks like a
// command.
func scenarioHelp(root *cobra.Command, sc scenarios.Scenario) string {
	program := root.CommandPath()
	kind := fmt.Sprintf("%s is the name of a built-in scenario: a prepared run of a Raft cluster, which you can watch and change.", sc.Name)
	description := reflow(kind) + "\n" + reflow(sc.Title)
	if point := sc.Teaches(); point != "" {
		description += reflow(point)
	}

	rows := [][2]string{{"  " + program + " " + sc.Name, "open it in a window"}}
	if slices.Contains(CommandNames(root), "web") {
		rows = append(rows, [2]string{"  " + program + " web " + sc.Name, "open it in a browser"})
	}
	rows = append(rows, [2]string{"  " + program + " run " + sc.Name, "check it in the terminal"})
	return description + "\n" + section("Usage", TwoColumns(rows))
}

// commandRows formats the named subcommands in the given order, skipping any that are unavailable.
func commandRows(parent *cobra.Command, names []string) string {
	const nameColumns = 10
	var rows strings.Builder
	for _, name := range names {
		for _, c := range parent.Commands() {
			if c.Name() == name && c.IsAvailableCommand() {
				rows.WriteString(HangingIndent(fmt.Sprintf("  %-*s ", nameColumns, name), c.Short))
			}
		}
	}
	return rows.String()
}

// section puts a title above rows, or returns "" if rows is empty.
func section(title, rows string) string {
	if rows == "" {
		return ""
	}
	return title + ":\n" + strings.TrimRight(rows, "\n") + "\n"
}

// reflow rewraps each paragraph of text. Indented lines are tables or commands, so it leaves them alone.
func reflow(text string) string {
	var out strings.Builder
	paragraph := ""
	for line := range strings.Lines(strings.TrimRight(text, "\n") + "\n\n") {
		if strings.TrimLeft(line, " \t\n") == line {
			paragraph += line
			continue
		}
		if paragraph != "" {
			out.WriteString(HangingIndent("", paragraph))
			paragraph = ""
		}
		out.WriteString(line)
	}
	return strings.TrimSuffix(out.String(), "\n")
}

// HangingIndent returns label followed by text, wrapped so that continuation lines start where the label ends.
func HangingIndent(label, text string) string {
	indent := words.Width(label)
	rows := failure.Wrap(strings.Join(strings.Fields(text), " "), HelpColumns-indent)
	return label + strings.Join(rows, "\n"+strings.Repeat(" ", indent)) + "\n"
}

// findForHelp looks up a built-in scenario in order to describe it.
func findForHelp(name string) (scenarios.Scenario, bool) {
	for _, file := range SuggestedScenarios(name) {
		if strings.EqualFold(file.Name, name) {
			return file, true
		}
	}
	return scenarios.Find(name)
}

// SuggestedScenarios returns the built-in scenarios that an unfinished or misspelled name may refer to. The
// demonstrations would crowd out the library, so they count only if the name starts like theirs.
func SuggestedScenarios(typed string) []scenarios.Scenario {
	if strings.HasPrefix(strings.ToLower(typed), "wi") {
		return append(scenarios.All(), rulelesson.Files()...)
	}
	return scenarios.All()
}

// ScenariosCommand is the name of the command that lists the built-in scenarios.
const ScenariosCommand = "scenarios"

// TwoColumns formats rows as an aligned table, wrapping the second column.
func TwoColumns(rows [][2]string) string {
	width := 0
	for _, row := range rows {
		width = max(width, len(row[0]))
	}
	var out strings.Builder
	for _, row := range rows {
		out.WriteString(HangingIndent(fmt.Sprintf("%-*s  ", width, row[0]), row[1]))
	}
	return out.String()
}
