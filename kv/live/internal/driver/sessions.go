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

// The service trusts a request's ClientID and session, so clients don't get to choose them. A session's ClientID is
// derived from its registration's log index, and its token must be signed. A Get has no session, and borrows a ClientID
// above firstReader.
const firstReader kv.ClientID = 1 << 31

// clientOf returns a session's ClientID: its log index, wrapping around to 1 at firstReader.
func clientOf(session raft.Index) kv.ClientID {
	return kv.ClientID((session-1)%raft.Index(firstReader-1) + 1)
}

// signer issues and checks session tokens.
type signer struct {
	block  cipher.Block
	buffer wire.Session // avoids an allocation per write
}

func newSigner(secret string) *signer {
	key := sha256.Sum256([]byte(secret))
	block, _ := aes.NewCipher(key[:]) // the key size is valid
	return &signer{block: block}
}

// sign returns a session's token: its index, followed by the second half of the encrypted index. For single-block
// messages, a block cipher works as a MAC.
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
