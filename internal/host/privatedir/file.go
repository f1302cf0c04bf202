package privatedir

import (
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"strings"

	"raftarium/internal/host/fileutil"
)

// WriteNew writes data to a new file, and returns the file's path. That's normally path itself. If a.raft is taken,
// WriteNew tries a-2.raft, a-3.raft and so on. It follows no link and replaces no file, but it returns the user's own
// file if that already holds data.
//
// The file has the usual permissions, so it isn't private.
func WriteNew(path string, data []byte) (string, error) { return writeNewFor(os.Geteuid(), path, data) }

func writeNewFor(user int, path string, data []byte) (string, error) {
	extension := filepath.Ext(path)
	file := path
	for next := 2; ; next++ {
		err := fileutil.Create(file, bytes.NewReader(data), 0o666)
		if err == nil || isOwnCopy(user, file, data) {
			return file, nil
		}

		// On Windows, a folder in the way gives another error than fs.ErrExist.
		_, statErr := os.Lstat(file)
		if isTaken := statErr == nil || errors.Is(err, fs.ErrExist); !isTaken {
			return "", err
		}
		file = fmt.Sprintf("%s-%d%s", strings.TrimSuffix(path, extension), next, extension)
	}
}

// isOwnCopy reports whether path is the user's own regular file, and holds data. Another user could change their copy
// at any time.
func isOwnCopy(user int, path string, data []byte) bool {
	info, err := os.Lstat(path)
	if err != nil || !info.Mode().IsRegular() || !isOwner(user, info) || info.Size() != int64(len(data)) {
		return false
	}
	old, err := os.ReadFile(path)
	return err == nil && bytes.Equal(old, data)
}
