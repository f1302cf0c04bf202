//go:build !unix

package privatedir

import "io/fs"

// isOwner is always true, because Windows gives each user a private temporary folder.
func isOwner(int, fs.FileInfo) bool { return true }
