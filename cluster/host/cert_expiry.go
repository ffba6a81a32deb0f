package host

import "time"

const (
	certWarningLead     = 14 * 24 * time.Hour // the same as in the alert LockstepCertificateExpires
	certWarningInterval = 24 * time.Hour
)

// certExpiryWarning decides when to log that the certificate will expire: once a day during its
// last two weeks. A certificate that is valid for less than six weeks is probably renewed
// automatically, so the warnings begin only in the last third of its validity.
type certExpiryWarning struct {
	at      time.Time // time of the last warning
	expires time.Time // the expiry that the last warning was about
}

// shouldWarn reports whether a warning about the certificate's expiry is due, and if so records it
// as given. The first two arguments are the start and the end of the certificate's validity.
func (w *certExpiryWarning) shouldWarn(begins, expires, now time.Time) bool {
	before := min(certWarningLead, expires.Sub(begins)/3)
	if now.Before(expires.Add(-before)) || expires.Equal(w.expires) && now.Sub(w.at) < certWarningInterval {
		return false
	}
	w.at, w.expires = now, expires
	return true
}
