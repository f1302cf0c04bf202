package grade

import (
	"regexp"
	"strings"
)

var (
	// forbiddenCharacter matches characters that Windows forbids in a name or strips from its end.
	forbiddenCharacter = regexp.MustCompile(`[\x00-\x1f<>:"|?*]|[. ]$`)
	// deviceName matches Windows's reserved device names, with any extension.
	deviceName = regexp.MustCompile(`(?i)^(con|conin\$|conout\$|prn|aux|nul|(?:com|lpt)[0-9¹²³])( *(?:\.|$))`)
)

// windowsName makes a slash-separated path valid on Windows. Otherwise, a zip file containing "run 12:30.log" or aux.go
// could be graded on Linux but not on Windows.
//
// Forbidden characters are mapped into Unicode's private use area, so distinct names stay distinct.
func windowsName(path string) string {
	const privateArea = '\uf000'
	names := strings.Split(path, "/")
	for i, name := range names {
		if name == "." || name == ".." {
			continue
		}
		name = forbiddenCharacter.ReplaceAllStringFunc(name, func(c string) string { return string(privateArea + rune(c[0])) })
		names[i] = deviceName.ReplaceAllString(name, "${1}_${2}")
	}
	return strings.Join(names, "/")
}
