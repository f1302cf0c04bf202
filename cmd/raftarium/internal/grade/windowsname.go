package grade

import (
	"regexp"
	"strings"
)

var (
	// refusedCharacter matches the characters that Windows refuses in a name, or drops at its end.
	refusedCharacter = regexp.MustCompile(`[\x00-\x1f<>:"|?*]|[. ]$`)
	// deviceName matches the names that mean a device on Windows, with any extension.
	deviceName = regexp.MustCompile(`(?i)^(con|conin\$|conout\$|prn|aux|nul|(?:com|lpt)[0-9¹²³])( *(?:\.|$))`)
)

// windowsName returns a form of a path with slashes that Windows can store. Otherwise a file such as
// "run 12:30.log" or aux.go in a zip file would cost the grade there, but not on Linux.
//
// A refused character moves into the private area of Unicode, so that different names stay different.
func windowsName(path string) string {
	const privateArea = '\uf000'
	names := strings.Split(path, "/")
	for i, name := range names {
		if name == "." || name == ".." {
			continue
		}
		name = refusedCharacter.ReplaceAllStringFunc(name, func(c string) string { return string(privateArea + rune(c[0])) })
		names[i] = deviceName.ReplaceAllString(name, "${1}_${2}")
	}
	return strings.Join(names, "/")
}
