//go:build unix

package privatedir

import (
	"io/fs"
	"syscall"
)

func isOwner(user int, info fs.FileInfo) bool {
	stat, ok := info.Sys().(*syscall.Stat_t)
	return ok && int(stat.Uid) == user
}
