package cluster

import (
	"encoding/binary"

	"raftarium/netsim"
	"raftarium/raft"
)

// A torn write is a crash in the middle of a write, as in a power failure. A write can contain several saves, each as
// one record with a checksum. The records before the first corrupt one survive: see World.tearWrite.

// domainTear keeps the random numbers for torn writes independent of all others.
const domainTear = netsim.DomainUser + 2

// intactRecords simulates a power failure. It encodes saves as records, overwrites a random tail
// with zeros or garbage, and returns the number of intact records.
func intactRecords(saves []raft.Save, draw uint64) int {
	var file []byte
	for i := range saves {
		file = appendRecord(file, &saves[i])
	}

	// Corrupt everything from end onwards.
	end := uint64(len(file))
	if netsim.Below(netsim.Mix(draw, 1), 4) > 0 { // one write in four completes
		end = netsim.Below(netsim.Mix(draw, 2), end)
	}
	for i := end; i < uint64(len(file)); i++ {
		file[i] = 0
		if draw&1 == 0 {
			file[i] = byte(netsim.Mix(draw, i))
		}
	}

	for intact := 0; ; intact++ {
		rest, ok := readRecord(file)
		if !ok {
			return intact
		}
		file = rest
	}
}

// recordHeaderSize covers the body's length and its checksum, which is never 0.
const recordHeaderSize = 4 + 8

func appendRecord(file []byte, sv *raft.Save) []byte {
	start := len(file)
	file = append(file, make([]byte, recordHeaderSize)...)
	for _, v := range [...]uint64{uint64(sv.Seq), uint64(sv.State.Term), uint64(sv.State.Vote), uint64(sv.From), uint64(len(sv.Entries))} {
		file = binary.AppendUvarint(file, v)
	}
	for i := range sv.Entries {
		file = sv.Entries[i].AppendTo(file)
	}
	if snap := sv.Snapshot; snap != nil {
		file = binary.AppendUvarint(file, uint64(snap.Index))
		file = binary.AppendUvarint(file, uint64(snap.Term))
		file = append(snap.Config.AppendTo(file), snap.Data...)
	}
	file = append(file, sv.Extra...)

	body := file[start+recordHeaderSize:]
	binary.LittleEndian.PutUint32(file[start:], uint32(len(body)))
	binary.LittleEndian.PutUint64(file[start+4:], netsim.Digest(body)|1)
	return file
}

// readRecord skips the first record. It returns false if the record is incomplete or has a wrong
// checksum.
func readRecord(file []byte) (rest []byte, ok bool) {
	if len(file) < recordHeaderSize {
		return nil, false
	}
	n := uint64(binary.LittleEndian.Uint32(file))
	sum := binary.LittleEndian.Uint64(file[4:])
	body := file[recordHeaderSize:]
	if n > uint64(len(body)) || netsim.Digest(body[:n])|1 != sum {
		return nil, false
	}
	return body[n:], true
}
