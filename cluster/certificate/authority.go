package certificate

import (
	"bytes"
	"crypto/ecdsa"
	"crypto/elliptic"
	"crypto/rand"
	"crypto/tls"
	"crypto/x509"
	"crypto/x509/pkix"
	"encoding/pem"
	"fmt"
	"net"
	"net/url"
	"time"
)

// clockSkewMargin is how far a new certificate is backdated, so that machines whose clocks are
// slightly slow accept it.
const clockSkewMargin = 5 * time.Minute

// Authority is a certificate authority (CA) whose key is available to sign certificates.
type Authority struct{ pair tls.Certificate }

// Issued is a certificate and its key, both in PEM form.
type Issued struct{ Certificate, Key []byte }

// NewAuthority creates a CA that is valid for the given duration. It also returns the CA's
// certificate and key, which OpenAuthority can read from files.
func NewAuthority(name string, validity time.Duration) (*Authority, Issued, error) {
	template := &x509.Certificate{Subject: pkix.Name{CommonName: name}, IsCA: true, BasicConstraintsValid: true,
		MaxPathLenZero: true, KeyUsage: x509.KeyUsageCertSign | x509.KeyUsageCRLSign}
	issued, err := sign(template, nil, validity)
	if err != nil {
		return nil, Issued{}, err
	}
	pair, err := tls.X509KeyPair(issued.Certificate, issued.Key)
	return &Authority{pair}, issued, err
}

// OpenAuthority reads a CA from its certificate file and key file. It refuses a certificate
// whose signatures no peer would accept.
func OpenAuthority(file, keyFile string) (*Authority, error) {
	pair, err := readPair(file, keyFile)
	switch c := pair.Leaf; {
	case err != nil:
	case c.Version == 3 && !c.IsCA: // earlier versions have no such field
		err = &FileError{file, fmt.Errorf("it is the certificate of %q, which is no authority", c.Subject)}
	case time.Now().After(c.NotAfter):
		err = &FileError{file, fmt.Errorf("it expired on %s", c.NotAfter.Format(time.DateOnly))}
	}
	return &Authority{pair}, err
}

// FirstToExpire returns the certificate that expires first among the CA's own and the CAs above it
// in its file. The certificates that the CA issues stop working at that time.
func (a *Authority) FirstToExpire() *x509.Certificate {
	if c := a.pair.Leaf; bytes.Equal(c.RawIssuer, c.RawSubject) {
		return c // the rest of a root's file is not its chain
	}
	return firstToExpire(parseCertificates(a.pair.Certificate))
}

// Node issues a certificate for a node. hosts are the DNS names and IP addresses under which
// clients reach the node.
func (a *Authority) Node(cluster string, node uint64, hosts []string, validity time.Duration) (Issued, error) {
	name := NodeName(cluster, node)
	template := &x509.Certificate{Subject: pkix.Name{CommonName: fmt.Sprintf("node-%d", node)}, URIs: []*url.URL{name},
		ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageServerAuth, x509.ExtKeyUsageClientAuth}}
	for _, host := range hosts {
		if ip := net.ParseIP(host); ip != nil {
			template.IPAddresses = append(template.IPAddresses, ip)
		} else {
			template.DNSNames = append(template.DNSNames, host)
		}
	}
	return sign(template, a, validity)
}

// Client issues a client certificate with name as its common name.
func (a *Authority) Client(name string, validity time.Duration) (Issued, error) {
	return sign(&x509.Certificate{
		Subject: pkix.Name{CommonName: name}, ExtKeyUsage: []x509.ExtKeyUsage{x509.ExtKeyUsageClientAuth},
	}, a, validity)
}

// sign generates a key and issues a certificate for it. If issuer is nil, the certificate is
// self-signed. An intermediate issuer's certificates follow the new one, for peers that trust only
// the root.
func sign(template *x509.Certificate, issuer *Authority, validity time.Duration) (Issued, error) {
	key, err := ecdsa.GenerateKey(elliptic.P256(), rand.Reader)
	if err != nil {
		return Issued{}, err
	}
	template.NotBefore, template.NotAfter = time.Now().Add(-clockSkewMargin), time.Now().Add(validity)
	template.KeyUsage |= x509.KeyUsageDigitalSignature
	parent, signer := template, any(key)
	if issuer != nil {
		parent, signer = issuer.pair.Leaf, issuer.pair.PrivateKey
	}
	// CreateCertificate generates the serial number.
	der, err := x509.CreateCertificate(rand.Reader, template, parent, key.Public(), signer)
	if err != nil {
		return Issued{}, err
	}
	chain := pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})
	if !bytes.Equal(parent.RawIssuer, parent.RawSubject) {
		for _, der := range issuer.pair.Certificate {
			chain = append(chain, pem.EncodeToMemory(&pem.Block{Type: "CERTIFICATE", Bytes: der})...)
		}
	}
	secret, err := x509.MarshalPKCS8PrivateKey(key)
	return Issued{Certificate: chain, Key: pem.EncodeToMemory(&pem.Block{Type: "PRIVATE KEY", Bytes: secret})}, err
}
