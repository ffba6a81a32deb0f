package storage

import (
	"cmp"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"path"

	"github.com/lockstepdb/lockstep/cluster"
	"github.com/lockstepdb/lockstep/cluster/storage/vfs"
)

// DumpOptions controls how much Dump prints.
type DumpOptions struct {
	// DataBytes is how many bytes of each entry's data are printed, in hexadecimal. The default is
	// 0, because the data may be confidential.
	DataBytes int
}

// Dump prints a log as text: a line for each segment, frame, entry and snapshot file, and then the
// result that Recover would have. It changes nothing, takes no lock, and continues after
// corruption. Corruption is printed; the returned error is from reading the directory or writing to
// w.
func Dump(fsys vfs.FS, dir string, w io.Writer, o DumpOptions) error {
	defer trackFiles(&fsys).assertFinished(nil)
	d := &dumper{fs: fsys, dir: dir, options: o, w: w}
	id, err := readIdentity(fsys, dir)
	if err != nil {
		return err
	}
	d.printf("cluster %q node %d instance %x\n", id.Cluster, cluster.NodeNumber(id.Node), id.Instance[:])
	if cluster.IsSuccessor(id.Node) {
		d.printf("the node was replaced; its raft id is %d\n", id.Node)
	}
	r := &recovery{fs: fsys, dir: dir, owner: id.owner(), options: Options{TailBytes: 1}}
	if err := r.listSegments(); err != nil {
		d.printf("log: %v\n", err)
	}
	d.ends = d.readSegmentEnds(r)
	for _, seq := range r.sequences {
		d.printSegment(r, seq)
	}
	d.printRecovery(&recovery{fs: fsys, dir: dir, owner: id.owner(), options: r.options}, id)
	return d.err
}

// dumper holds the state of one Dump.
type dumper struct {
	fs      vfs.FS
	dir     string
	options DumpOptions
	w       io.Writer
	ends    map[uint64]int64 // end offset of each segment, from its successor's link
	err     error            // first error of writing to w or reading the directory
}

func (d *dumper) printf(format string, args ...any) {
	if d.err == nil {
		_, d.err = fmt.Fprintf(d.w, format, args...)
	}
}

// readSegmentEnds returns the end offset of each segment that another segment links to.
func (d *dumper) readSegmentEnds(r *recovery) map[uint64]int64 {
	ends := map[uint64]int64{}
	for _, seq := range r.sequences {
		if seg, err := r.readHead(seq); err == nil {
			ends[seg.checkpoint.prev.seq] = seg.checkpoint.prev.end
		}
	}
	return ends
}

func (d *dumper) printSegment(r *recovery, seq uint64) {
	name := path.Join(logDir, segmentName(seq))
	seg, err := r.readHead(seq)
	if err != nil {
		d.printf("segment %d file %s: %v\n", seq, name, err)
		return
	}
	c := seg.checkpoint
	d.printf("segment %d file %s bytes %d recycled %t first %d\n",
		seq, name, seg.bytes, seg.flags&segmentRecycled != 0, seg.first)
	d.printf("  %d@%d checkpoint epoch %d term %d vote %d commit %d mark %d/%d last %d/%d previous %d@%d\n", seq,
		segmentHeaderBytes, c.epoch, c.hard.Term, c.hard.Vote, c.hard.Commit, c.mark.Index, c.mark.Term, c.last.index,
		c.last.term, c.prev.seq, c.prev.end)
	f, err := d.fs.Open(seg.path)
	if err != nil {
		d.printf("  %v\n", err)
		return
	}
	defer f.Close()
	d.printFrames(newSegmentScanner(f, seg))
}

// printFrames prints a segment's frames up to the end that the next segment records for it. If
// there is no such record, it prints all intact frames, and then checks whether what follows them
// is a torn write or corruption.
func (d *dumper) printFrames(s *segmentScanner) {
	visit := func(off int64, h frameHeader, rec decodedRecord) string {
		d.printFrame(s.seg.seq, off, h, rec)
		return ""
	}
	end, known := d.ends[s.seg.seq]
	if known {
		if err := s.scanClosed(end, visit); err != nil {
			d.printf("  damage: %v\n", err)
			return
		}
		d.printf("  end %d@%d\n", s.seg.seq, end)
		return
	}
	t, err := s.scanLast(visit)
	if err != nil {
		d.printf("  damage: %v\n", err)
		return
	}
	d.printf("  end %d@%d unsynced tail behind it %d bytes\n", s.seg.seq, t.end, t.cutBytes)
}

func (d *dumper) printFrame(seq uint64, off int64, h frameHeader, rec decodedRecord) {
	d.printf("  %d@%d append bytes %d durable %d", seq, off, h.bytes(), h.durable)
	if rec.mark.Index != 0 {
		d.printf(" mark %d/%d", rec.mark.Index, rec.mark.Term)
	}
	if rec.hard.Term != 0 {
		d.printf(" term %d vote %d commit %d", rec.hard.Term, rec.hard.Vote, rec.hard.Commit)
	}
	if rec.count != 0 {
		d.printf(" entries %d to %d", rec.first, rec.first+rec.count-1)
	}
	d.printf("\n")
	rec.eachEntry(func(e rawEntry) bool {
		d.printf("    %d/%d %v bytes %d", e.index, e.term, e.kind, len(e.data))
		if n := min(d.options.DataBytes, len(e.data)); n > 0 {
			d.printf(" %s", hex.EncodeToString(e.data[:n]))
		}
		d.printf("\n")
		return d.err == nil
	})
}

// printRecovery runs the read-only steps of recovery. It prints the snapshot files, why any were
// skipped, and the result that Recover would have.
func (d *dumper) printRecovery(r *recovery, id Identity) {
	err := r.analyze()
	if !id.Formed && !id.Join {
		err = cmp.Or(CheckUnformed(d.fs, d.dir), err)
	}
	if end := r.recorded.end; end.seq != 0 {
		d.printf("%s: the log was durable up to %d@%d\n", endName, end.seq, end.end)
	}
	for _, m := range r.snapshots {
		d.printf("snapshot %s\n", path.Join(snapshotDir, snapshotName(m)))
	}
	for _, why := range r.rejected {
		d.printf("passed over %s\n", why)
	}
	var failed *FailedError
	if errors.As(err, &failed) && d.err == nil {
		d.err = err
	}
	if err != nil {
		d.printf("recovery: refused: %v\n", err)
		return
	}
	h := r.hardState()
	d.printf("recovery: epoch %d, then the next start is %d; term %d vote %d commit %d; snapshot %d/%d; "+
		"entries %d to %d; %d bytes of unsynced tail to cut\n",
		r.state.epoch, r.state.epoch+1, h.Term, h.Vote, h.Commit, r.snapshot.Index, r.snapshot.Term,
		r.state.base.index+1, r.state.last.index, r.tail.cutBytes)
}
