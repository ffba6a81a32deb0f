package sim

import (
	"encoding/binary"
	"errors"
	"fmt"
	"path"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
	"github.com/lockstepdb/lockstep/sim/plan"
)

// corruption is a damaged byte in a process's directory (bit rot). Its part determines what the
// next start must do:
//   - PartLog, PartIdentity: refuse to start, and name the damaged place.
//   - PartTail: cut the byte off the log.
//   - PartSnapshot: skip the file, if another snapshot or the complete log can replace it.
//   - PartEnd: see corruptLastFrame.
type corruption struct {
	// one of the plan.Part constants
	part string
	name string // the path of the file
	off  int64
	// For a log, segment is the segment's number, and from the offset of the frame or header that
	// holds the byte.
	segment uint64
	from    int64
}

// logLayout lists the segments that belong to a log, oldest first. It comes from an independent
// parser of docs/format/log.md.
type logLayout []segmentLayout

// segmentLayout holds the positions of a segment's frames.
type segmentLayout struct {
	seq    uint64
	name   string
	frames []int64 // the offset of each frame; the first is the checkpoint
	end    int64   // the end of the last frame, or the offset where the next segment takes over
	// provenEnd is the offset up to which the log proves that it was synced. Corruption below it
	// cannot be mistaken for a torn write.
	provenEnd int64
}

// readLogLayout parses the log of a stopped process.
func readLogLayout(m *vfs.Mem) (c logLayout) {
	dir := path.Join(dataDir, "log")
	names := m.DurableNames(nil, dir)
	next := uint64(0) // the number of the segment to read next; 0 for any
	end := int64(0)
	for i := len(names) - 1; i >= 0; i-- {
		seq, err := strconv.ParseUint(strings.TrimSuffix(names[i], ".seg"), 16, 64)
		if err != nil || next != 0 && seq != next {
			continue
		}
		b, err := m.ReadFile(path.Join(dir, names[i]))
		if err != nil || len(b) < headerBytes+frameBytes+8*checkpointFields {
			return nil
		}
		s := readSegmentLayout(b)
		s.seq, s.name = seq, path.Join(dir, names[i])
		if next != 0 {
			s.end, s.provenEnd = end, end
		}
		c = append(logLayout{s}, c...)
		checkpoint := b[headerBytes+frameBytes:]
		next, end = binary.LittleEndian.Uint64(checkpoint[64:]), int64(binary.LittleEndian.Uint64(checkpoint[72:]))
		if next == 0 {
			break
		}
	}
	return c
}

// readSegmentLayout finds the intact frames of a segment.
func readSegmentLayout(b []byte) segmentLayout {
	s := segmentLayout{end: headerBytes, provenEnd: headerBytes + frameBytes + 8*checkpointFields}
	seed := binary.LittleEndian.Uint32(b[64:])
	for {
		length := frameLength(b[s.end:], seed, s.end)
		if length == 0 {
			break
		}
		s.provenEnd = max(s.provenEnd, int64(binary.LittleEndian.Uint64(b[s.end+16:])))
		s.frames = append(s.frames, s.end)
		s.end += length
	}
	// The intact header of a torn frame also proves what was synced before it.
	for off := s.end; off+frameBytes <= int64(len(b)); off += 8 {
		if isFrameHeader(b[off:], seed, off) {
			s.provenEnd = max(s.provenEnd, min(s.end, int64(binary.LittleEndian.Uint64(b[off+16:]))))
		}
	}
	return s
}

// frameAt returns the offset of the frame that holds a byte, or 0 for the segment's header.
func (s *segmentLayout) frameAt(off int64) (from int64) {
	for _, f := range s.frames {
		if f <= off {
			from = f
		}
	}
	return from
}

// corrupt powers a process off and flips bits in its directory. It does not handle PartTail, which
// needs an unsynced write and therefore uses a diskTrap.
func (f *faultInjector) corrupt(fault *plan.Fault, p *process) bool {
	if !p.isIntact() {
		return false
	}
	if !fault.Beyond && !f.w.canLose(p) {
		return false
	}
	p.powerOff()
	f.w.after(int64(fault.For), onStart, p.number, p.incarnation, nil)
	if fault.Part == plan.PartEnd {
		return f.corruptLastFrame(fault, p)
	}
	r := f.pickByte(fault.Part, p)
	p.corrupt(r, 1+f.random().Below(255))
	return r != nil // without a file of that kind, the fault was only a crash
}

// corruptLiveSnapshot flips bits in the newest snapshot of a running process. The node notices when
// it sends the file or restarts.
func (f *faultInjector) corruptLiveSnapshot(p *process) bool {
	if !p.up || !p.isIntact() || !f.w.canLose(p) {
		return false
	}
	dir := path.Join(dataDir, "snapshots")
	names := slices.DeleteFunc(p.disk.mem.DurableNames(nil, dir), func(name string) bool { return !strings.HasSuffix(name, ".snap") })
	if len(names) == 0 {
		return false
	}
	r := f.pickFileByte(plan.PartSnapshot, p, path.Join(dir, names[len(names)-1]))
	if r == nil {
		return false
	}
	p.flipBits(r, 1+f.random().Below(255))
	p.corruption = r
	p.snapshotCorruptions++
	p.w.probe(probeCorruptSnapshot)
	return true
}

// clearSnapshotCorruption forgets the corruption of a snapshot whose file was rewritten.
func (p *process) clearSnapshotCorruption(mark cluster.SnapshotMark) {
	if p.corruption != nil && p.corruption.part == plan.PartSnapshot && path.Base(p.corruption.name) == snapshotFile(mark) {
		p.corruption = nil
		p.w.probe(probeCorruptSnapshotReplaced)
	}
}

// corrupt flips the bits of mask in the byte that r names, and records the corruption. r may be
// nil.
func (p *process) corrupt(r *corruption, mask int) {
	if r == nil {
		return
	}
	p.flipBits(r, mask)
	p.corruption = r
	p.lost = r.part != plan.PartTail
	if !p.lost {
		p.durable.reset()
		p.readDurable()
	}
	p.w.probe(corruptionProbes[r.part])
}

// flipBits flips the bits of mask in the byte that r names. A second call undoes the first.
func (p *process) flipBits(r *corruption, mask int) {
	for bit := range uint(8) {
		if mask>>bit&1 == 1 {
			if err := p.disk.mem.FlipBit(r.name, r.off, bit); err != nil {
				panic(err)
			}
		}
	}
}

// corruptTail corrupts the log of a process that has just lost power between a write and its sync.
func (p *process) corruptTail() {
	if p.isIntact() {
		p.corrupt(p.pickTailByte(), 1+p.random.Below(255))
	}
}

// pickByte picks a byte in a part of the directory, or in a random part for "". It returns nil if
// the node has no such file.
func (f *faultInjector) pickByte(part string, p *process) *corruption {
	switch part {
	case plan.PartLog:
		return f.pickLogByte(p)
	case plan.PartSnapshot:
		return f.pickSnapshotByte(p)
	case plan.PartIdentity:
		return f.pickFileByte(part, p, path.Join(dataDir, "IDENTITY"))
	}
	return f.pickByte([]string{plan.PartLog, plan.PartSnapshot, plan.PartIdentity}[f.random().Below(3)], p)
}

// pickLogByte picks a byte whose corruption can be distinguished from a torn write. That excludes
// the last synced write, for which no store could detect the difference.
func (f *faultInjector) pickLogByte(p *process) *corruption {
	c := readLogLayout(p.disk.mem)
	if len(c) == 0 {
		return nil
	}
	s := &c[f.random().Below(len(c))]
	return s.corruptionAt(plan.PartLog, f.random().Between(0, s.provenEnd-1))
}

func (s *segmentLayout) corruptionAt(part string, off int64) *corruption {
	return &corruption{part: part, name: s.name, off: off, segment: s.seq, from: s.frameAt(off)}
}

// pickTailByte picks a byte of the frames that survived the last crash although they were never
// synced.
func (p *process) pickTailByte() *corruption {
	c := readLogLayout(p.disk.mem)
	if len(c) == 0 {
		return nil
	}
	s := &c[len(c)-1]
	if path.Base(s.name) != p.disk.synced.segment || p.disk.synced.off < s.provenEnd || p.disk.synced.off >= s.end {
		return nil
	}
	return s.corruptionAt(plan.PartTail, p.random.Between(p.disk.synced.off, s.end-1))
}

func (f *faultInjector) pickSnapshotByte(p *process) *corruption {
	dir := path.Join(dataDir, "snapshots")
	var names []string
	for _, name := range p.disk.mem.DurableNames(nil, dir) {
		if strings.HasSuffix(name, ".snap") {
			names = append(names, path.Join(dir, name))
		}
	}
	if len(names) == 0 {
		return nil
	}
	return f.pickFileByte(plan.PartSnapshot, p, names[f.random().Below(len(names))])
}

// pickFileByte picks any byte of a file.
func (f *faultInjector) pickFileByte(part string, p *process, name string) *corruption {
	b, err := p.disk.mem.ReadFile(name)
	if err != nil || len(b) == 0 {
		return nil
	}
	return &corruption{part: part, name: name, off: int64(f.random().Below(len(b)))}
}

// explains reports whether err is the error that this corruption must cause.
func (r *corruption) explains(err error) bool {
	var damage *storage.CorruptionError
	var format *storage.FormatError
	var gap *storage.SnapshotError
	if errors.As(err, &format) {
		// A format version that looks too new is reported before any checksum is verified.
		return format.File == r.name && r.isInVersion()
	}
	switch r.part {
	case plan.PartLog:
		return errors.As(err, &damage) && damage.Segment == r.segment && damage.Offset >= r.from && damage.Offset <= r.off
	case plan.PartSnapshot, plan.PartEnd: // the last frame may hold the mark of a snapshot
		return errors.As(err, &gap)
	case plan.PartIdentity:
		return errors.As(err, &damage) && damage.File == r.name
	}
	return false
}

// isInVersion reports whether the byte is part of the file's format version.
func (r *corruption) isInVersion() bool {
	if r.part == plan.PartIdentity {
		return r.off >= int64(len("lockstep identity ")) && r.off <= int64(len("lockstep identity 1"))
	}
	return r.off >= 8 && r.off < 12
}

// These maps hold, by part of the directory, the probes for an injected corruption and for the
// start that it prevents.
var (
	corruptionProbes = map[string]probe{
		plan.PartLog: probeCorruptLog, plan.PartTail: probeCorruptTail, plan.PartSnapshot: probeCorruptSnapshot, plan.PartIdentity: probeCorruptIdentity,
	}
	refusedStartProbes = map[string]probe{
		plan.PartLog: probeRefusedLog, plan.PartEnd: probeRefusedLog, plan.PartSnapshot: probeRefusedSnapshot, plan.PartIdentity: probeRefusedIdentity,
	}
)

// stopForCorruption reports whether the injected corruption explains a failed start. If so, the
// process exits.
func (p *process) stopForCorruption(err error) bool {
	if p.corruption == nil || !p.corruption.explains(err) {
		return false
	}
	p.w.probe(refusedStartProbes[p.corruption.part])
	p.lost = true
	p.exit(err)
	if p.random.Below(2) == 0 {
		// The operator wipes the directory and starts the node again, against the advice of the
		// documentation.
		p.wipe()
		p.w.after(p.random.Between(0, 2_000_000_000), onStart, p.number, p.incarnation, nil)
	}
	return true
}

// exit ends a process without a power loss.
func (p *process) exit(err error) {
	p.emitExit(err)
	p.closeStore()
	p.halt()
}

// checkStartAfterCorruption verifies that a successful start was allowed despite the injected
// corruption.
func (p *process) checkStartAfterCorruption(r *cluster.Recovered) {
	if p.corruption == nil {
		return
	}
	switch p.corruption.part {
	case plan.PartLog, plan.PartIdentity:
		p.w.fail("rot", "n%d started, though byte %d of %s, which was durable, had rotted", p.number, p.corruption.off, p.corruption.name)
	case plan.PartTail:
		p.w.probe(probeCorruptTailCut)
	case plan.PartEnd:
		p.checkStartAfterLostWrite()
	case plan.PartSnapshot:
		if path.Base(p.corruption.name) == snapshotFile(r.Snapshot) {
			p.w.fail("rot", "n%d started from %s, though byte %d of it had rotted", p.number, p.corruption.name, p.corruption.off)
		}
		p.w.probe(probeCorruptSnapshotSkipped)
	}
	p.corruption, p.lost = nil, false
}

// snapshotFile returns the name of a snapshot's file.
func snapshotFile(m cluster.SnapshotMark) string {
	return fmt.Sprintf("%016x-%016x.snap", m.Index, m.Term)
}
