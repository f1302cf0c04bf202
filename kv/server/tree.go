package server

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
	key, rest, _ = varint.Bytes(block)
	value, rest, _ = varint.Bytes(rest)
	return key, value, rest
}

// find returns the value of key, or nil. It also returns the block that has or precedes the
// key: its first key, and its entries before and after key.
func (t *tree) find(key string) (value []byte, first string, before, after []byte) {
	var block []byte
	t.blocks.Descend(key, func(k string, b []byte) bool {
		first, block = k, b
		return false
	})
	for after = block; len(after) > 0; {
		k, v, rest := firstEntry(after)
		if string(k) < key {
			after = rest
			continue
		}
		before = block[:len(block)-len(after)]
		if string(k) == key {
			return v, first, before, rest
		}
		return nil, first, before, after
	}
	return nil, first, block, nil
}

// get returns the value of key, or nil if there is none. The result is immutable.
func (t *tree) get(key []byte) (value []byte) {
	if t.blocks != nil {
		value, _, _, _ = t.find(string(key))
	}
	return value
}

// set copies value into the tree.
func (t *tree) set(key string, value []byte) {
	if t.blocks == nil {
		t.blocks = new(btree.Map[string, []byte])
	}
	old, first, before, after := t.find(key)
	size := encodedSize(len(key)) + encodedSize(len(value))
	if len(before) > 0 && len(before)+size > blockSize {
		if old != nil || len(after) > 0 { // otherwise the block stays as it is
			t.blocks.Set(first, slices.Clone(before))
		}
		before = nil
	}
	if len(before) == 0 {
		first = key
	}
	if len(after) > 0 && len(before)+size+len(after) > blockSize {
		t.add(after)
		after = nil
	}
	block := append(make([]byte, 0, len(before)+size+len(after)), before...)
	t.blocks.Set(first, append(appendEntry(block, key, value), after...))
}

// add adds a copy of a block.
func (t *tree) add(block []byte) {
	first, _, _ := firstEntry(block)
	t.blocks.Set(string(first), slices.Clone(block))
}

// treeOf returns a tree with copies of valid entries, which are sorted by key.
func treeOf(entries []byte) tree {
	t := tree{new(btree.Map[string, []byte])}
	for size := 0; len(entries) > 0; {
		_, _, rest := firstEntry(entries[size:])
		next := len(entries) - len(rest)
		if size > 0 && (next > blockSize || size == len(entries)) {
			t.add(entries[:size])
			entries, next = entries[size:], 0
		}
		size = next
	}
	return t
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
