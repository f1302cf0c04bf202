package dialog

import (
	"strings"

	"raftarium/netsim/cluster/script"
)

// The predefined prompts.
var (
	SeedPrompt = Prompt{
		Title: "Seed",
		Help:  "The seed decides every random choice. The same seed and actions give the same run.",
		OK:    "Start a new run",
	}
	ActionPrompt = Prompt{
		Title: "Type an action",
		Help:  "For example: “crash leader”, “partition s1 s2 | s3 s4 s5” or “latency s1 s2 80ms”.",
		OK:    "Do it",
		hints: actionHints,
	}
	TimePrompt = Prompt{
		Title: "Go to a time",
		Help:  "Type a time such as 2.1s, 1:30.5 or 750ms, or an event such as #1820.",
		OK:    "Go",
	}
	FutureNamePrompt = Prompt{
		Title: "Name this future",
		Help:  "If you leave this empty, the future gets an automatic name, such as “what if S3 had crashed”.",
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
