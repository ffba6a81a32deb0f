package host

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"strings"
	"sync"
	"time"

	"github.com/lockstepdb/lockstep/cluster/internal/loglimit"
	"github.com/lockstepdb/lockstep/cluster/peering"
	"github.com/lockstepdb/lockstep/cluster/storage"
)

// applicant drives a peering.Applicant. Its Host has no store and no event loop, so the servers
// behave as during startup: the node is alive but not ready, and refuses all requests.
type applicant struct {
	cause   peering.Cause
	failure error     // what has stopped the node
	lock    io.Closer // the data directory's; nil once it is released
	started func(*Host)
	old     storage.OldFiles

	announced bool // started was called
	replaced  bool // the successor's directory exists

	agreed chan struct{} // closed at the agreement

	mu        sync.Mutex
	rules     *peering.Applicant
	requested bool     // a member has reported an operator's request
	failures  []string // why the last round's greetings have failed, if all have
}

// begin chooses the successor's identity, and looks at the directory for the first time.
func (a *applicant) begin(h *Host) error {
	want, err := newDirectoryIdentity(&h.config)
	a.rules = peering.NewApplicant(peeringConfig(h), want, a.cause, h.config.AutoReplace)
	found, _ := storage.Inspect(h.fs, h.config.DataDir)
	a.rules.SetFailure(a.failure, found)
	a.agreed = make(chan struct{})
	a.old = storage.OldFiles{
		FS: h.fs, Dir: h.config.DataDir, Options: storeOptions(&h.config), Keep: a.cause == peering.CauseOutdated,
	}
	_, changed := h.observeDirectory()
	return errors.Join(err, changed)
}

// observeDirectory passes the state of the data directory to peering.Applicant.Observe. It reports
// whether the old files may be set aside now.
func (h *Host) observeDirectory() (mayReplace bool, err error) {
	a := h.applicant
	state, obstacle := peering.LookAt(&a.old, h.fs.Check() != nil)
	a.mu.Lock()
	defer a.mu.Unlock()
	err = a.rules.Observe(state, obstacle)
	return a.rules.MayReplace(), err
}

func (a *applicant) unlock() {
	if a.lock != nil {
		_ = a.lock.Close() // nothing was written
		a.lock = nil
	}
}

// apply greets the peers in rounds until the cluster has agreed, and then creates the successor's
// directory. It returns early if the application fails or ctx ends.
func (h *Host) apply(ctx context.Context) error {
	a := h.applicant
	limiter := loglimit.Limiter{Every: waitingLogEvery}
	for {
		h.greetPeers(ctx)
		agreed := a.agreed
		if isClosed(agreed) {
			agreed = nil // it may still have to wait for its directory
		}
		mayReplace, changed := h.observeDirectory()
		a.mu.Lock()
		err, subject := cmp.Or(changed, a.rules.EndRound()), a.rules.Waiting()
		stays := h.config.AutoReplace || a.requested || a.rules.IsAgreed()
		a.mu.Unlock()
		if ctx.Err() != nil {
			return ctx.Err()
		}
		if err != nil {
			return err
		}
		if stays && !a.announced {
			a.announced = true
			h.log.Warn("the data directory can't be used, so this node asks to be replaced", "dir", h.config.DataDir,
				"cause", a.cause.String(), "error", a.describeFailure())
			h.logContradictions(nil, h.Status().Contradictions)
			a.started(h)
		}
		if mayReplace {
			return h.createSuccessor()
		}
		if _, ok := limiter.Admit(time.Now(), fmt.Sprint(stays, subject)); ok && stays {
			h.log.Warn("waiting to be replaced", "reason", h.waitReason())
		}
		select {
		case <-ctx.Done():
		case <-agreed:
		case <-time.After(peering.InquiryIntervalNanos):
		}
	}
}

// describeFailure returns what has stopped the node, without the advice to run `member replace`,
// which an automatic replacement does not need. waitReason gives that advice where it applies.
func (a *applicant) describeFailure() string {
	if a.cause == peering.CauseAbsent {
		return "the directory has no state of this node: it was lost, or data-dir is wrong"
	}
	if damage, ok := errors.AsType[*damageError](a.failure); ok {
		return damage.cause.Error()
	}
	return a.failure.Error() // an outdated directory is replaced only by that command
}

// greetPeers performs one handshake with each configured peer.
func (h *Host) greetPeers(ctx context.Context) {
	a := h.applicant
	peers := a.rules.Peers() // needs no lock: they never change
	errs := make([]error, len(peers))
	var greeting sync.WaitGroup
	for i, p := range peers {
		greeting.Go(func() { _, errs[i] = h.transport.Meet(ctx, p.ID, p.Peer) })
	}
	greeting.Wait()
	var failures []string
	for i, err := range errs {
		if r := peering.AsRefusal(err); r != nil && r.Code == peering.RefusedApplicant {
			failures = nil
			break
		}
		failures = append(failures, fmt.Sprintf("node %d: %v", peers[i].ID, err))
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	a.failures = failures
}

// createSuccessor sets the old files aside, and creates the directory that the cluster has added.
func (h *Host) createSuccessor() error {
	a, dir := h.applicant, h.config.DataDir
	id := a.rules.Identity()
	a.unlock()
	kept, deleted, err := a.old.SetAside()
	for _, set := range deleted {
		h.log.Warn("old files were deleted", "set", set.Path, "bytes", set.Bytes, "reason", set.Reason)
	}
	if err == nil {
		err = storage.Create(h.fs, dir, id)
	}
	if err != nil {
		return fmt.Errorf("replacing the data directory %s: %w", dir, err)
	}
	if kept == "" {
		kept = "none"
	}
	h.log.Info("the cluster has agreed to replace this node, which continues with an empty directory",
		"dir", dir, "instance", fmt.Sprintf("%x", id.Instance), "old-files", kept)
	a.replaced = !isClosed(h.stopping)
	return nil
}

// waitReason returns what an applicant waits for and what an operator can do, or "" for a node.
func (h *Host) waitReason() string {
	a := h.applicant
	if a == nil {
		return ""
	}
	a.mu.Lock()
	defer a.mu.Unlock()
	text := fmt.Sprintf("its state is %v: %s", a.cause, a.rules.Waiting())
	if isGrownFounder(&h.config) && a.cause == peering.CauseAbsent {
		text += grownFounderAdvice
	}
	if len(a.failures) > 0 {
		text += " (" + strings.Join(a.failures, "; ") + ")"
	}
	return text
}

// applicantHandler implements transport.Handler for an applicant. Only handshakes reach it, since
// Verify refuses every peer.
type applicantHandler struct{ transportHandler }

func (p applicantHandler) Hello(uint64) peering.Hello {
	a := p.applicant
	a.mu.Lock()
	defer a.mu.Unlock()
	return a.rules.Hello()
}

func (p applicantHandler) Refused(uint64, *peering.Refusal) {}

func (p applicantHandler) Verify(h peering.Hello) error {
	a := p.applicant
	a.mu.Lock()
	defer a.mu.Unlock()
	err := a.rules.Verify(&h)
	a.requested = a.requested || h.TargetState == peering.TargetLost
	if a.rules.IsAgreed() && !isClosed(a.agreed) {
		close(a.agreed)
	}
	return err
}
