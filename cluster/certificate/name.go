package certificate

import (
	"crypto/x509"
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"strings"
)

// scheme is the URI scheme of node names.
const scheme = "lockstep"

// NodeName returns the URI that names a node in a certificate.
func NodeName(cluster string, node uint64) *url.URL {
	return &url.URL{Scheme: scheme, Opaque: url.PathEscape(cluster) + "/node/" + strconv.FormatUint(node, 10)}
}

// nodeNames returns the node names in a certificate, of any cluster.
func nodeNames(c *x509.Certificate) []string {
	var names []string
	for _, u := range c.URIs {
		if u.Scheme == scheme {
			names = append(names, u.String())
		}
	}
	return names
}

// checkNodeName returns nil if the certificate names the node, and otherwise an error that lists
// the names that it has.
func checkNodeName(c *x509.Certificate, cluster string, node uint64) error {
	want, names := NodeName(cluster, node).String(), nodeNames(c)
	switch {
	case slices.Contains(names, want):
		return nil
	case len(names) == 0:
		return fmt.Errorf("the certificate of %q names no node, and %s is needed among its URI names",
			c.Subject.CommonName, want)
	}
	return fmt.Errorf("the certificate of %q identifies %s, not %s",
		c.Subject.CommonName, strings.Join(names, ", "), want)
}
