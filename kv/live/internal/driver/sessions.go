//go:build !js

package driver

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// The service trusts the ClientID and the session of a request, so clients choose neither.
// A session's ClientID follows from the index of its registration, and the session is
// valid only with its signature. A Get has no session and borrows a ClientID.
const firstReader kv.ClientID = 1 << 31

// clientOf returns the ClientID of a session. It equals the index, but wraps around to 1 at firstReader.
func clientOf(session raft.Index) kv.ClientID {
	return kv.ClientID((session-1)%raft.Index(firstReader-1) + 1)
}

// signer issues and checks session tokens.
type signer struct {
	block  cipher.Block
	buffer wire.Session // saves an allocation for each write
}

func newSigner(secret string) *signer {
	key := sha256.Sum256([]byte(secret))
	block, _ := aes.NewCipher(key[:]) // the size of the key is valid
	return &signer{block: block}
}

// sign returns the token of a session: its index, and then the second half of
// the encrypted index. For a message of one block, a block cipher is a MAC.
func (s *signer) sign(session raft.Index) wire.Session {
	t := s.buffer[:]
	clear(t)
	binary.BigEndian.PutUint64(t, uint64(session))
	s.block.Encrypt(t, t)
	binary.BigEndian.PutUint64(t, uint64(session))
	return s.buffer
}

func (s *signer) isAuthentic(token *wire.Session) bool {
	want := s.sign(token.Index())
	return subtle.ConstantTimeCompare(want[:], token[:]) == 1
}
