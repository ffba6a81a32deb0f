package certificate

import (
	"bytes"
	"crypto/x509"
	"encoding/pem"
	"errors"
	"fmt"
	"slices"
)

// revocations is a set of revoked certificates.
type revocations map[certificateID]bool

// certificateID identifies a certificate. The serial number alone does not, because the CAs of
// nodes and of clients may both count from 1.
type certificateID struct{ issuer, serial string }

// derObjectIdentifier is the tag of an object identifier. Every list in DER form has this byte,
// and no text has it.
const derObjectIdentifier = "\x06"

// readRevocations reads a file of certificate revocation lists (CRLs). One of the authorities must
// have signed each list, so that a damaged or wrong file can't silently revoke nothing.
//
// A list applies regardless of its dates, as in etcd. Refusing all certificates once a list is
// outdated would let a forgotten renewal stop the cluster.
func readRevocations(file string, authorities []*x509.Certificate) (revocations, error) {
	if file == "" {
		return nil, nil
	}
	der, err := readFile(file)
	if err != nil {
		return nil, err
	}
	// Package pem silently skips damaged blocks and lists in DER form.
	if begun := bytes.Count(der, []byte("-----BEGIN X509 CRL")); begun > 0 {
		blocks := pemBlocks(der, "X509 CRL")
		if len(blocks) != begun || bytes.Contains(der, []byte(derObjectIdentifier)) {
			return nil, errors.New("it holds a revocation list that is damaged, or lists in both PEM and DER form")
		}
		der = bytes.Join(blocks, nil)
	}
	revoked := revocations{}
	for {
		list, err := x509.ParseRevocationList(der)
		if err != nil {
			return nil, fmt.Errorf("it must hold revocation lists of version 2, in PEM or DER form: %w", err)
		}
		// CheckSignatureFrom would also require the key usage cRLSign, which many CAs of etcd lack.
		signer := slices.IndexFunc(authorities, func(ca *x509.Certificate) bool {
			return ca.Subject.String() == list.Issuer.String() &&
				ca.CheckSignature(list.SignatureAlgorithm, list.RawTBSRevocationList, list.Signature) == nil
		})
		if signer < 0 {
			return nil, fmt.Errorf("no trusted CA has signed the revocation list of %q, or the list is damaged: "+
				"add its CA to the CA file, or remove the list", list.Issuer)
		}
		for _, entry := range list.RevokedCertificateEntries {
			revoked[certificateID{string(authorities[signer].RawSubject), entry.SerialNumber.String()}] = true
		}
		if der = der[len(list.Raw):]; len(der) == 0 {
			return revoked, nil
		}
	}
}

// check returns an error if a certificate of one of the chains is revoked.
func (r revocations) check(chains ...[]*x509.Certificate) error {
	for _, c := range slices.Concat(chains...) {
		if r[certificateID{string(c.RawIssuer), c.SerialNumber.String()}] {
			return fmt.Errorf("the certificate of %q with the serial number %X is revoked", c.Subject, c.SerialNumber)
		}
	}
	return nil
}

// pemBlocks returns the contents of the PEM blocks of one type.
func pemBlocks(text []byte, blockType string) (contents [][]byte) {
	for block, rest := pem.Decode(text); block != nil; block, rest = pem.Decode(rest) {
		if block.Type == blockType {
			contents = append(contents, block.Bytes)
		}
	}
	return contents
}
