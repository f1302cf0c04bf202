//go:build !unix

package outfile

import "io/fs"

// canStandIn reports false, because a FileInfo doesn't show the owner, the access list or the hard links here.
func canStandIn(_, _ fs.FileInfo) bool { return false }
