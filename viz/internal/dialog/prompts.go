package dialog

import (
	"strings"

	"raftarium/netsim/cluster/script"
)

// The predefined prompts.
var (
	SeedPrompt = Prompt{
		Title: "Seed",
		Help:  "The seed determines all random draws. The same seed gives the same run.",
		OK:    "Start a new run",
	}
	ActionPrompt = Prompt{
		Title: "Type an action",
		Help:  "As in a scenario file: crash leader, partition s1 s2 | s3 s4 s5, latency s1 s2 80ms.",
		OK:    "Do it",
		hints: actionHints,
	}
	TimePrompt = Prompt{
		Title: "Go to a time",
		Help:  "Type a time such as 2.1s, 1:30.5 or 750ms, or an event such as #1820.",
		OK:    "Go",
	}
	FutureNamePrompt = Prompt{
		Title: "Name of the future",
		Help:  "Without a name, a future is called after its difference from the current one.",
		OK:    "Rename",
	}
)

// actionHints returns the syntax of each verb that matches the first word of line. While that word is still being
// typed, it matches as a prefix. If just one verb matches, its help text is included.
func actionHints(line string) (lines []string) {
	word, _, wordIsComplete := strings.Cut(strings.ToLower(strings.TrimLeft(line, " ")), " ")
	if word == "" {
		return nil
	}
	help := ""
	for _, v := range script.Verbs() {
		completes := !wordIsComplete && strings.HasPrefix(v.Name, word)
		if v.Name == word || completes {
			lines = append(lines, v.Usage)
			help = v.Help
		}
	}
	if len(lines) == 1 {
		lines = append(lines, help)
	}
	return lines
}
