package cli

import (
	"regexp"
	"runtime"
	"strings"
)

// Quote quotes an argument for the shells of this system, if necessary.
func Quote(s string) string { return quoteFor(runtime.GOOS, s) }

// QuoteProgram is like Quote for the first word of a command.
func QuoteProgram(path string) string { return quoteProgramFor(runtime.GOOS, path) }

// powerShellSyntax matches words that PowerShell splits or refuses, although each of their characters is
// harmless: a parameter such as -a.txt, and a list with a gap or a parameter, such as a,,b.
const powerShellSyntax = `^-.*[.,:]|^,|,$|,[,-]`

func quoteFor(goos, s string) string {
	special := func(r rune) bool {
		return !(r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || strings.ContainsRune("-_./,:%", r))
	}
	isPlain := s != "" && !strings.ContainsFunc(s, special)
	if goos == "windows" && regexp.MustCompile(powerShellSyntax).MatchString(s) {
		isPlain = false
	}
	switch {
	case isPlain:
		return s
	case goos != "windows":
		return "'" + strings.ReplaceAll(s, "'", `'\''`) + "'"
	case strings.ContainsAny(s, "$`\"“”„"): // no form suits both shells; this is PowerShell's
		return "'" + regexp.MustCompile(`['‘’‚‛]`).ReplaceAllString(s, "$0$0") + "'"
	}
	// cmd.exe has no single quotes. A backslash at the end of a folder would escape the quote.
	if folder, ok := strings.CutSuffix(s, `\`); ok {
		s = folder + "/"
	}
	return `"` + s + `"`
}

func quoteProgramFor(goos, path string) string {
	if goos != "windows" {
		return quoteFor(goos, path)
	}
	// PowerShell does not run a command that begins with a quote.
	return regexp.MustCompile(`\\?[ &(){}',;=^]+`).ReplaceAllString(path, `"$0"`)
}
