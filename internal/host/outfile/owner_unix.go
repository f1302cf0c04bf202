//go:build unix

package outfile

import (
	"io/fs"
	"syscall"
)

// canStandIn reports whether draft has earlier's owner and group, and earlier has no other name.
func canStandIn(draft, earlier fs.FileInfo) bool {
	d, okDraft := draft.Sys().(*syscall.Stat_t)
	e, okEarlier := earlier.Sys().(*syscall.Stat_t)
	return okDraft && okEarlier && d.Uid == e.Uid && d.Gid == e.Gid && e.Nlink == 1
}
