package gotool

import (
	"slices"
	"strings"
)

// offline contains the signs of a failed download in the output of the go command.
var offline = []string{
	"dial tcp", "no such host", "network is unreachable", "connection refused", "proxyconnect", "i/o timeout",
	"TLS handshake timeout", "reading http",
}

// Advice returns an explanation if the go command failed because it could not download a module, or
// has no folder for its caches. It returns "" for all other failures.
func Advice(output string) string {
	if strings.Contains(output, "GOMODCACHE ()") || strings.Contains(output, "nor $HOME are defined") {
		return "the go command has no folder for its caches: set HOME to a folder that it can write to"
	}
	for line := range strings.Lines(output) {
		if isFailedDownload(line) {
			return "the go command could not download a module that the build needs: " +
				"connect to the network once, or set GOPROXY to a proxy that you can reach"
		}
	}
	return ""
}

// isFailedDownload reports whether a line of the go command's output says that a download failed.
func isFailedDownload(line string) bool {
	if strings.HasSuffix(strings.TrimSpace(line), "module lookup disabled by GOPROXY=off") {
		return true
	}
	// A compiler's message may quote code with a sign of a failed download. But it neither names the
	// version of a module nor begins with "go: ".
	isAboutModules := strings.Contains(line, "@v") || strings.HasPrefix(line, "go: ")
	return isAboutModules && slices.ContainsFunc(offline, func(sign string) bool { return strings.Contains(line, sign) })
}
