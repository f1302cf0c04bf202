package cli

import (
	"regexp"
	"runtime"
	"strings"
)

// Quote quotes s, if necessary, as an argument for this system's shells.
func Quote(s string) string { return quoteFor(runtime.GOOS, s) }

// QuoteProgram is like Quote, but for a command's first word.
func QuoteProgram(path string) string { return quoteProgramFor(runtime.GOOS, path) }

// powerShellSyntax matches words that PowerShell splits or rejects even though each character is harmless: parameters
// such as -a.txt, and lists containing a parameter or an empty item, such as a,,b.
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
	case strings.ContainsAny(s, "$`\"“”„"): // no quoting works in both cmd.exe and PowerShell, so favour PowerShell
		return "'" + regexp.MustCompile(`['‘’‚‛]`).ReplaceAllString(s, "$0$0") + "'"
	}
	// cmd.exe only understands double quotes, and a trailing backslash would escape the closing one.
	if folder, ok := strings.CutSuffix(s, `\`); ok {
		s = folder + "/"
	}
	return `"` + s + `"`
}

func quoteProgramFor(goos, path string) string {
	if goos != "windows" {
		return quoteFor(goos, path)
	}
	// PowerShell won't run a command that starts with a quote, so quote only the special characters.
	return regexp.MustCompile(`\\?[ &(){}',;=^]+`).ReplaceAllString(path, `"$0"`)
}
