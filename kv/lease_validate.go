package kv

import "fmt"

var (
	invalidVersion = &validationError{
		"Version", "neither 0 nor a version from 2 on, or set on a command other than an upgrade",
	}
	invalidLease      = &validationError{"Lease", fmt.Sprintf("above %d", uint64(LeaseIDMax))}
	invalidLeaseNone  = &validationError{"Lease", "zero in a keep-alive or a revocation"}
	invalidLeaseUse   = &validationError{"Lease", "set on what takes none, as are keep_value and keep_lease"}
	invalidLeaseTwice = &validationError{"Lease", "set with keep_lease"}
	invalidValueTwice = &validationError{"Value", "set with keep_value"}
	invalidTTL        = &validationError{"TTLMillis", "not from 1 ms to 10 years"}
	invalidTTLUse     = &validationError{"TTLMillis", "set on a command that grants no lease"}
	invalidKeyTTL     = &validationError{"TTLMillis", "above 10 years"}
	invalidKeyTTLUse  = &validationError{"TTLMillis", "set on a command other than a put, or with a lease"}
	invalidKeep       = &validationError{"KeepValue", "set on a command other than a put, as is keep_lease"}
)

// needsLeases reports whether the command needs at least state version 3.
func (c *Command) needsLeases() bool {
	return c.Kind > SetLimits || c.Lease != 0 || c.TTLMillis != 0 || c.KeepValue || c.KeepLease || c.Version > 2 ||
		c.Kind == SetLimits && c.Limits != nil && c.Limits.version() > 2 || c.Txn != nil && c.Txn.needsLeases()
}

func (t *Txn) needsLeases() bool {
	for i := range t.Compares {
		if t.Compares[i].Target == CompareLease {
			return true
		}
	}
	for _, branch := range [...][]Op{t.Then, t.Else} {
		for i := range branch {
			if op := &branch[i]; op.Lease != 0 || op.KeepValue || op.KeepLease ||
				op.Txn != nil && op.Txn.needsLeases() {
				return true
			}
		}
	}
	return false
}

// checkLease validates the command's lease fields, and its Version.
func (c *Command) checkLease() *validationError {
	switch {
	case c.Version != 0 && (c.Kind != Upgrade || c.Version < 2 || c.Version > BatchVersion):
		return invalidVersion
	case c.TTLMillis != 0 && c.Kind != GrantLease:
		return invalidTTLUse
	case (c.KeepValue || c.KeepLease) && c.Kind != Put:
		return invalidKeep
	case c.KeyTTLMillis != 0 && (c.Kind != Put || c.Lease != 0 || c.KeepLease):
		return invalidKeyTTLUse
	case c.KeyTTLMillis > LeaseMillisMax:
		return invalidKeyTTL
	}
	switch c.Kind {
	case Put:
		return checkPutLease(c.Lease, c.Value, c.KeepValue, c.KeepLease)
	case GrantLease:
		if c.TTLMillis == 0 || c.TTLMillis > LeaseMillisMax {
			return invalidTTL
		}
	case KeepAlive, RevokeLease:
		if c.Lease == 0 {
			return invalidLeaseNone
		}
	default:
		if c.Lease != 0 {
			return invalidLeaseUse
		}
	}
	if c.Lease > LeaseIDMax {
		return invalidLease
	}
	return nil
}

// checkPutLease validates the lease fields of a put.
func checkPutLease(lease uint64, value []byte, keepValue, keepLease bool) *validationError {
	switch {
	case lease > LeaseIDMax:
		return invalidLease
	case keepLease && lease != 0:
		return invalidLeaseTwice
	case keepValue && len(value) > 0:
		return invalidValueTwice
	}
	return nil
}
