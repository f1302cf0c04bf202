package manual

import (
	"fmt"
	"hash/fnv"
	"io/fs"
	"path"
	"strings"
)

// A browser may take a file from its cache although the page that loads it is new. So the address of each such file
// ends with an edition, a hash that changes with the file's contents.

func editionOfFile(data []byte) string {
	hash := fnv.New64a()
	hash.Write(data)
	return fmt.Sprintf("%x", hash.Sum64())
}

// hashEdition returns a hash of the index and the assets. A page adds it to their addresses, because a
// browser that reloads the page may otherwise take them from its cache.
func hashEdition(files map[string][]byte) string {
	hash := fnv.New64a()
	hash.Write(files[indexName])
	for _, name := range assets {
		hash.Write(files[path.Base(name)])
	}
	return fmt.Sprintf("%x", hash.Sum64())
}

// drawingFolders has the code that plays and draws a film, and the beats of the book.
var drawingFolders = []string{"raft", "kv", "netsim", "viz", "internal", "tests/builtin", "cmd/internal", "docs/book", "docs/scenarios", "go.sum"}

func hashSource(source fs.FS) string {
	hash := fnv.New64a()
	for _, folder := range drawingFolders {
		// A file that cannot be read has no part in a film, so the walk ignores errors.
		_ = fs.WalkDir(source, folder, func(name string, entry fs.DirEntry, err error) error {
			if err == nil && !entry.IsDir() && !strings.HasSuffix(name, "_test.go") {
				data, _ := fs.ReadFile(source, name)
				hash.Write(data)
			}
			return nil
		})
	}
	return fmt.Sprintf("%x", hash.Sum64())
}
