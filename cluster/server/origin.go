package server

import (
	"errors"
	"net/netip"
	"net/url"
	"strconv"
	"strings"

	"golang.org/x/net/idna"
)

// ParseOrigin normalizes an entry of Options.CORSOrigins to the form that browsers send in the
// Origin header, which is compared byte for byte. It refuses what no browser would send, with an
// error that says how to write it.
func ParseOrigin(text string) (string, error) {
	text = strings.TrimSpace(text)
	if text == "*" || text == "null" {
		return text, nil
	}
	if !strings.Contains(text, "://") {
		return "", errors.New("an origin begins with its scheme: write it like https://example.org")
	}
	if strings.Contains(text, "*") {
		return "", errors.New("there are no patterns: list each origin, or write * alone to allow all")
	}
	u, err := url.Parse(text)
	switch {
	case err != nil || u.Scheme == "" || u.Hostname() == "" && u.Scheme != "file":
		return "", errors.New("write it like https://example.org")
	case u.User != nil || strings.Trim(u.Path, "/") != "" || strings.ContainsAny(text, "?#"):
		return "", errors.New(
			"an origin has a scheme, a host and a port, and nothing else: write it like https://example.org")
	case u.Scheme != "http" && u.Scheme != "https":
		// an app's or extension's scheme, whose host is case-sensitive
		return u.Scheme + "://" + u.Host, nil
	}
	host, err := browserHost(u.Hostname())
	if err != nil {
		return "", errors.New("its host name is not valid: write it like https://example.org")
	}
	if u.Port() == "" {
		return u.Scheme + "://" + host, nil
	}
	port, err := strconv.ParseUint(u.Port(), 10, 16)
	if err != nil {
		return "", errors.New("the port must be a number from 0 to 65535")
	}
	if port == map[string]uint64{"http": 80, "https": 443}[u.Scheme] {
		return u.Scheme + "://" + host, nil
	}
	return u.Scheme + "://" + host + ":" + strconv.FormatUint(port, 10), nil
}

// browserHost normalizes a host as browsers do: lower case, Punycode, and canonical IP addresses.
func browserHost(name string) (string, error) {
	if ip, err := netip.ParseAddr(name); err == nil {
		if ip.Is6() {
			return "[" + ip.String() + "]", nil
		}
		return ip.String(), nil
	}
	for _, c := range name {
		if c >= 0x80 {
			return idna.Lookup.ToASCII(name)
		}
	}
	if strings.ContainsAny(name, " ,;:%\"'") {
		return "", errors.New("not a host name")
	}
	return strings.ToLower(name), nil
}
