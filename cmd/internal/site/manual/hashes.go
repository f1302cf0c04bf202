package manual

import (
	"fmt"
	"hash/fnv"
	"io/fs"
	"path"
	"strings"
)

// A browser may use a stale cached file even when the page that loads it is new. To prevent this, file URLs end in a
// hash that changes with their contents. The templates call it the edition.

func hashBytes(data []byte) string {
	hash := fnv.New64a()
	hash.Write(data)
	return fmt.Sprintf("%x", hash.Sum64())
}

// hashAssets returns a single cache-busting hash for the search index and all the assets.
func hashAssets(files map[string][]byte) string {
	hash := fnv.New64a()
	hash.Write(files[indexName])
	for _, name := range assets {
		hash.Write(files[path.Base(name)])
	}
	return fmt.Sprintf("%x", hash.Sum64())
}

// filmInputs lists the paths that films depend on: the simulation and drawing code, and the book's beats.
var filmInputs = []string{"raft", "kv", "netsim", "viz", "internal", "tests/builtin", "cmd/internal", "docs/book", "docs/scenarios", "go.sum"}

func hashSource(source fs.FS) string {
	hash := fnv.New64a()
	for _, folder := range filmInputs {
		// Ignore errors, since an unreadable file can't affect a film.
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
