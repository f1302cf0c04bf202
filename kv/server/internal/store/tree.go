package store

import (
	"encoding/binary"
	"slices"

	"github.com/tidwall/btree"

	"raftarium/kv/internal/varint"
)

// tree is a copy-on-write sorted map. It packs neighbouring entries into blocks, so that
// small entries don't need their own allocations.
//
// A block is an immutable sequence of encoded entries (see appendEntry) in key order. Only
// a single-entry block may exceed blockSize bytes. The B-tree indexes blocks by their first
// key.
type tree struct{ blocks *btree.Map[string, []byte] }

// blockSize balances the bytes that a write copies against the number of blocks.
const blockSize = 1024

// appendEntry appends a length-prefixed key and value.
func appendEntry[Key string | []byte](b []byte, key Key, value []byte) []byte {
	b = append(binary.AppendUvarint(b, uint64(len(key))), key...)
	return append(binary.AppendUvarint(b, uint64(len(value))), value...)
}

// firstEntry splits off the first entry of a block. For an empty block, all results are empty.
func firstEntry(block []byte) (key, value, rest []byte) {
	if len(block) > 0 && block[0] < 0x80 { // fast path for one-byte lengths
		if at := 1 + int(block[0]); block[at] < 0x80 {
			end := at + 1 + int(block[at])
			return block[1:at], block[at+1 : end : end], block[end:]
		}
	}
	key, rest, _ = varint.Bytes(block)
	value, rest, _ = varint.Bytes(rest)
	return key, value, rest
}

// seek splits a block before the first entry whose key is at least key.
func seek(block []byte, key string) (before, rest []byte) {
	for rest = block; len(rest) > 0; {
		k, _, next := firstEntry(rest)
		if string(k) >= key {
			break
		}
		rest = next
	}
	return block[:len(block)-len(rest)], rest
}

// floor returns the last block that begins at or before key, or nil.
func (t *tree) floor(key string) (first string, block []byte) {
	if t.blocks != nil {
		t.blocks.Descend(key, func(k string, b []byte) bool {
			first, block = k, b
			return false
		})
	}
	return first, block
}

// get returns the value of key, or nil if there is none. The result is immutable.
func (t *tree) get(key string) []byte {
	_, block := t.floor(key)
	_, rest := seek(block, key)
	if k, value, _ := firstEntry(rest); string(k) == key {
		return value
	}
	return nil
}

// merge copies entries, which must be sorted by key, into the tree.
func (t *tree) merge(recent []*entry) {
	var merged []byte // reusable, because add copies it
	for len(recent) > 0 {
		key := recent[0].key
		first, block := t.floor(key)
		if len(block) > blockSize && first != key {
			block = nil // don't copy a large entry just to add a neighbour
		}
		merged, recent = mergeBlock(merged[:0], block, recent)
		t.add(merged)
	}
}

// mergeBlock merges recent entries into a copy of block, which it appends to merged. It
// takes the first entry, plus any up to the block's last key, and returns the rest because
// they may belong in a later block.
//
// For example, merging c D g into b d f, where D is a new value for d, gives b c D f and
// leaves g.
func mergeBlock(merged, block []byte, recent []*entry) (result []byte, left []*entry) {
	for i, e := range recent {
		before, rest := seek(block, e.key)
		if beyondBlock := len(rest) == 0; beyondBlock && i > 0 {
			return append(merged, block...), recent[i:]
		}
		merged = append(merged, before...)
		merged = appendEntry(merged, e.key, e.value)

		block = rest
		if key, _, afterOld := firstEntry(rest); string(key) == e.key {
			block = afterOld
		}
	}
	return append(merged, block...), nil
}

func (t *tree) delete(key string) {
	first, block := t.floor(key)
	before, rest := seek(block, key)
	if k, _, after := firstEntry(rest); len(rest) > 0 && string(k) == key {
		t.blocks.Delete(first)
		t.add(slices.Concat(before, after))
	}
}

// add copies sorted entries into blocks of similar size. The first may replace an existing
// block.
func (t *tree) add(entries []byte) {
	if t.blocks == nil {
		t.blocks = new(btree.Map[string, []byte])
	}
	// 1,100 bytes become two blocks of about 550. A full block would split again at its
	// next write.
	blocks := len(entries)/(blockSize+1) + 1
	goal := len(entries) / blocks
	for len(entries) > 0 {
		first, _, _ := firstEntry(entries)
		size := nextBlockSize(entries, goal)
		t.blocks.Set(string(first), slices.Clone(entries[:size]))
		entries = entries[size:]
	}
}

// nextBlockSize returns how many bytes of entries go into the next block. Unless they all
// fit, it takes at least one entry, and stops on reaching goal or before exceeding
// blockSize.
func nextBlockSize(entries []byte, goal int) (size int) {
	if len(entries) <= blockSize {
		return len(entries)
	}
	for size < goal {
		_, _, rest := firstEntry(entries[size:])
		withNext := len(entries) - len(rest)
		if size > 0 && withNext > blockSize {
			break
		}
		size = withNext
	}
	return size
}

// each visits the entries in key order.
func (t *tree) each(visit func(key, value []byte)) {
	if t.blocks == nil {
		return
	}
	t.blocks.Scan(func(_ string, block []byte) bool {
		for len(block) > 0 {
			key, value, rest := firstEntry(block)
			visit(key, value)
			block = rest
		}
		return true
	})
}

func (t *tree) clone() tree {
	if t.blocks == nil {
		return tree{}
	}
	return tree{t.blocks.Copy()}
}
