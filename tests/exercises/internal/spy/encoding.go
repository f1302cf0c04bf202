package spy

import (
	"errors"

	"raftarium/kv"
)

// ErrEncoding means that a service uses its own command encoding.
var ErrEncoding = errors.New("a server proposed data that kv.DecodeCommand cannot read. The checkers read the commands in the log, so a proposal's data must be Command.AppendTo(nil) (exercise 6)")

// CheckEncoding returns [ErrEncoding] if the checkers can't decode a proposal in out.
func CheckEncoding(out *kv.ServerEffects) error {
	for _, p := range out.Proposals {
		if _, err := kv.DecodeCommand(p.Data); err != nil {
			return ErrEncoding
		}
	}
	return nil
}
