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

// Every database value is sealed, meaning that it ends with a CRC-32 of its key and content.

func putJSON(b *bbolt.Bucket, key []byte, v any) error {
	value, err := json.Marshal(v)
	if err != nil {
		return err
	}
	return put(b, key, value)
}

func put(b *bbolt.Bucket, key, value []byte) error { return b.Put(key, seal(key, value)) }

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

// get returns key's value after verifying its checksum. Callers must prefix any error with the value's name.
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
