//go:build !js

package disk

import (
	"encoding/binary"
	"errors"
	"fmt"
	"hash/fnv"
	"io"
	"runtime/debug"

	"go.etcd.io/bbolt"
)

var (
	errInvalidPage = errors.New(dbName + " has an invalid page")
	errTruncated   = errors.New(dbName + " was truncated")
)

// catchFaults runs f, converting a panic or memory fault into errInvalidPage. bbolt trusts its pages, so corruption can
// cause either.
func catchFaults(f func() error) (err error) {
	defer debug.SetPanicOnFault(debug.SetPanicOnFault(true))
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("%w (%v)", errInvalidPage, p)
		}
	}()
	return f()
}

// bbolt's page layout, needed for two checks that bbolt doesn't do itself.
const (
	pageHeader    = 16 // ID (8 bytes), flags (2), number of elements (2), overflow (4)
	metaSize      = 56 // followed by its FNV-1a hash
	branchFlag    = 1
	branchElement = 16 // key position and size (8), child page ID (8)
)

var native = binary.NativeEndian

// checkMetaPages verifies both meta pages. Otherwise bbolt could silently fall back to the older one and lose an
// acknowledged transaction. A crash can't tear the checked bytes, because they lie within one sector.
func checkMetaPages(file io.ReaderAt) error {
	for page := range int64(2) {
		var b [metaSize + 8]byte
		if _, err := file.ReadAt(b[:], page*pageSize+pageHeader); err != nil {
			return fmt.Errorf("meta page %d of %s: %w", page, dbName, err)
		}
		sum := fnv.New64a()
		sum.Write(b[:metaSize])
		if sum.Sum64() != native.Uint64(b[metaSize:]) {
			return fmt.Errorf("meta page %d of %s has a wrong checksum", page, dbName)
		}
	}
	return nil
}

// openBucket returns the named bucket after checking that its pages form a tree. A cycle would cause an unrecoverable
// stack overflow in bbolt.
func openBucket(file io.ReaderAt, tx *bbolt.Tx, name []byte) (*bbolt.Bucket, error) {
	b := tx.Bucket(name)
	if b == nil {
		return nil, fmt.Errorf("the bucket %q is missing", name)
	}
	seen, page := map[uint64]bool{}, make([]byte, pageSize)
	for queue := []uint64{uint64(b.Root())}; len(queue) > 0; queue = queue[1:] {
		id := queue[0]
		if _, err := file.ReadAt(page, int64(id)*pageSize); err != nil || seen[id] {
			return nil, fmt.Errorf("%s has an invalid reference to page %d", dbName, id)
		}
		seen[id] = true
		queue = append(queue, children(page)...)
	}
	return b, nil
}

// children returns the IDs of a page's children. It may panic on a corrupt page; see catchFaults.
func children(page []byte) (ids []uint64) {
	const flagsAt, countAt = 8, 10 // in the header
	const childAt = 8              // in an element
	if native.Uint16(page[flagsAt:])&branchFlag == 0 {
		return nil
	}
	for i := range int(native.Uint16(page[countAt:])) {
		ids = append(ids, native.Uint64(page[pageHeader+i*branchElement+childAt:]))
	}
	return ids
}
