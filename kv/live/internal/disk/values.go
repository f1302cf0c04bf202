//go:build !js

package disk

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"

	"go.etcd.io/bbolt"

	"raftarium/raft"
)

// A value of the database is sealed: its content is followed by a CRC-32 of the key and the content.

func putJSON(b *bbolt.Bucket, key []byte, v any) error {
	value, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return put(b, key, value)
}

func put(b *bbolt.Bucket, key, value []byte) error { return b.Put(key, seal(key, value)) }

// seal appends the checksum to a value.
func seal(key, value []byte) []byte {
	return binary.BigEndian.AppendUint32(value, checksum(key, value))
}

func storedChecksum(sealed []byte) uint32 {
	return binary.BigEndian.Uint32(sealed[len(sealed)-crc32.Size:])
}

func checksum(key, value []byte) uint32 {
	return crc32.Update(crc32.ChecksumIEEE(key), crc32.IEEETable, value)
}

func indexKey(i raft.Index) []byte { return binary.BigEndian.AppendUint64(nil, uint64(i)) }

// get returns the verified content of a value. The text of an error needs the name of the value before it.
func get(b *bbolt.Bucket, key []byte) ([]byte, error) {
	value := b.Get(key)
	n := len(value) - crc32.Size
	if n < 0 || int64(n) > b.Tx().Size() {
		return nil, errors.New("is missing")
	}
	if storedChecksum(value) != checksum(key, value[:n]) {
		return nil, errors.New("has a wrong checksum")
	}
	return value[:n], nil
}

func getJSON(b *bbolt.Bucket, key []byte, v any) error {
	value, err := get(b, key)
	if err != nil {
		return fmt.Errorf("its %s %w", key, err)
	}
	return json.Unmarshal(value, v)
}
