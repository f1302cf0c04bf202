package store

import (
	"encoding/binary"
	"slices"

	"github.com/tidwall/btree"

	"raftarium/kv/internal/varint"
)

// tree is a sorted map whose clones share their memory until they write. It packs
// neighboring entries into blocks, so that a small entry needs no allocation of its own.
//
// A block is an immutable sequence of entries (see appendEntry) by increasing key. It has at
// most blockSize bytes, or else one entry. The B-tree has each block under its first key.
type tree struct{ blocks *btree.Map[string, []byte] }

// blockSize balances the bytes that a write copies against the number of blocks.
const blockSize = 1024

// appendEntry appends a key and its value, each after its length.
func appendEntry[Key string | []byte](b []byte, key Key, value []byte) []byte {
	b = append(binary.AppendUvarint(b, uint64(len(key))), key...)
	return append(binary.AppendUvarint(b, uint64(len(value))), value...)
}

// firstEntry splits off the first entry of a block.
func firstEntry(block []byte) (key, value, rest []byte) {
	if len(block) > 0 && block[0] < 0x80 { // fast path for lengths of one byte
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

// merge copies entries into the tree. They must be in increasing order of keys.
func (t *tree) merge(recent []*entry) {
	var merged []byte
	for len(recent) > 0 {
		c := recent[0]
		first, block := t.floor(c.key)
		if len(block) > blockSize && first != c.key {
			block = nil // a large entry is not copied for its neighbor
		}
		// The keys up to the block's last key share one copy of it.
		for merged = merged[:0]; len(recent) > 0; recent = recent[1:] {
			c = recent[0]
			before, rest := seek(block, c.key)
			if len(rest) == 0 && len(merged) > 0 {
				break
			}
			merged, block = appendEntry(append(merged, before...), c.key, c.value), rest
			if key, _, next := firstEntry(rest); string(key) == c.key {
				block = next
			}
		}
		merged = append(merged, block...)
		t.add(merged)
	}
}

// delete removes a key, if the tree has it.
func (t *tree) delete(key string) {
	first, block := t.floor(key)
	before, rest := seek(block, key)
	if k, _, after := firstEntry(rest); len(rest) > 0 && string(k) == key {
		t.blocks.Delete(first)
		t.add(slices.Concat(before, after))
	}
}

// add copies sorted entries into blocks of similar size. The first one may replace a block.
func (t *tree) add(entries []byte) {
	if t.blocks == nil {
		t.blocks = new(btree.Map[string, []byte])
	}
	goal := len(entries) / (len(entries)/(blockSize+1) + 1)
	for len(entries) > 0 {
		first, _, rest := firstEntry(entries)
		if len(entries) <= blockSize {
			rest = nil
		}
		for len(rest) > 0 && len(entries)-len(rest) < goal {
			_, _, next := firstEntry(rest)
			if len(entries)-len(next) > blockSize {
				break
			}
			rest = next
		}
		t.blocks.Set(string(first), slices.Clone(entries[:len(entries)-len(rest)]))
		entries = rest
	}
}

// each calls visit for each key with its value, in increasing order of keys.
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
