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

// warnOfExpiry logs which certificate of the node's chain expires first, if a warning is due.
func (h *Host) warnOfExpiry(last *certExpiryWarning) {
	first, isCA := h.security.keyring.FirstToExpire()
	begins, text := first.NotBefore, "the certificate expires: replace its files, which needs no restart"
	if isCA {
		// A CA is not renewed automatically, so its warnings always begin two weeks ahead.
		begins = time.Time{}
		text = "a CA of the certificate expires: replace that CA; a new certificate from it does not help"
	}
	if last.shouldWarn(begins, first.NotAfter, time.Now()) {
		h.log.Warn(text, "subject", first.Subject.String(), "expires", first.NotAfter, "file", h.config.TLS.Certificate)
	}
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
