package storage

// sealBytes is the length of the frame that Seal writes. Each segment reserves that much, so that
// Seal needs neither a new segment nor free disk space.
const sealBytes = frameHeaderBytes + hardStateBytes

// Seal makes corruption of the last write detectable. Damage to the last synced frame looks like a
// torn write unless a later frame records that it was durable. Seal appends and syncs such a frame,
// an ordinary one that repeats the hard state. It does nothing if the log is already sealed.
//
// Seal also makes earlier unsynced appends durable. As with Append, its errors are permanent. Call
// it before Close on a graceful stop, and after some time without an Append.
func (s *Store) Seal() error {
	if err := s.checkUsable(); err != nil {
		return err
	}
	if !s.log.ready || s.log.sealedEnd == s.log.end() {
		return nil
	}
	if err := s.seal(); err != nil {
		return s.fail(err)
	}
	return nil
}

func (s *Store) seal() error {
	// Sync first, so that the frame that is written next records all earlier frames as durable.
	if err := s.flushAndSync(true); err != nil {
		return err
	}
	l := &s.log
	if l.state.hard.Term == 0 {
		return nil // nothing to protect: a Raft log without a term has no entries
	}
	s.encodeRecord(record{hardState: l.state.hard})
	if err := s.flushAndSync(true); err != nil {
		return err
	}
	l.sealedEnd = l.end()
	s.countAppended(sealBytes)
	s.assertInvariants(nil)
	return nil
}
