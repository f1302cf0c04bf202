package gotool

import (
	"slices"
	"strings"
)

// networkErrors lists phrases in the go command's output that indicate a failed download.
var networkErrors = []string{
	"dial tcp", "no such host", "network is unreachable", "connection refused", "proxyconnect", "i/o timeout",
	"TLS handshake timeout", "reading http",
}

// Advice suggests a fix if output shows that the go command couldn't download a module or has no cache directory. For
// other failures it returns "".
func Advice(output string) string {
	if strings.Contains(output, "GOMODCACHE ()") || strings.Contains(output, "nor $HOME are defined") {
		return "the go command has no folder for its caches: set HOME to a writable folder"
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
	// A compiler error might quote code that contains one of these phrases, but it won't mention a module version or
	// start with "go: ".
	isAboutModules := strings.Contains(line, "@v") || strings.HasPrefix(line, "go: ")
	return isAboutModules && slices.ContainsFunc(networkErrors, func(sign string) bool { return strings.Contains(line, sign) })
}
