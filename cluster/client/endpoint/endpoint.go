// Package endpoint reads addresses of servers as people type them.
//
// Parse takes what has one meaning: host:port, also with blanks or quotes around it, with a slash at its end, behind the scheme of a URL, and without
// the port where there is a default. Split takes a list of them. What could mean two things is an error that says how to write it.
package endpoint

import (
	"errors"
	"fmt"
	"net"
	"net/netip"
	"strconv"
	"strings"
	"unicode"
	"unicode/utf8"
)

// Security is what an address says about TLS.
type Security uint8

// By their schemes.
const (
	Unsaid    Security = iota // none
	PlainText                 // http and grpc
	TLS                       // https and grpcs
)

// schemes that say no more than how to connect.
var schemes = map[string]Security{"http": PlainText, "grpc": PlainText, "https": TLS, "grpcs": TLS}

// Endpoint is an address that was read.
type Endpoint struct {
	Address  string // host:port
	Security Security
}

// Parse reads one address. Without a port it gets defaultPort; if that is empty, the port is required.
func Parse(text, defaultPort string) (Endpoint, error) { return parse(text, defaultPort, 1) }

// ParseListen reads an address to listen on: its port may be 0, for any that is free.
func ParseListen(text, defaultPort string) (Endpoint, error) { return parse(text, defaultPort, 0) }

func parse(text, defaultPort string, lowest uint64) (Endpoint, error) {
	address := strings.TrimFunc(text, surrounds)
	var e Endpoint
	if scheme, rest, found := strings.Cut(address, "://"); found {
		if e.Security = schemes[strings.ToLower(scheme)]; e.Security == Unsaid {
			return Endpoint{}, fmt.Errorf("%q is no scheme of this address; write it like host:port", scheme)
		}
		address = rest
	}
	address = strings.TrimSuffix(address, "/")
	host, port, err := net.SplitHostPort(address)
	if err != nil {
		host, port = strings.TrimSuffix(strings.TrimPrefix(address, "["), "]"), defaultPort
		_, number := strconv.Atoi(host)
		if host == "" || port == "" || number == nil || host == address && strings.Contains(address, ":") && !isBare(address) {
			return Endpoint{}, errors.New("write it like host:port, such as 127.0.0.1:9081 or [::1]:9081")
		}
	}
	if !isHost(host) {
		return Endpoint{}, fmt.Errorf("%q is no name or IP address; write it like host:port", host)
	}
	if n, err := strconv.ParseUint(port, 10, 16); err != nil || n < lowest {
		return Endpoint{}, fmt.Errorf("the port %q is not a number from %d to 65535", port, lowest)
	}
	e.Address = net.JoinHostPort(host, port)
	return e, nil
}

// isBare says that a text is an IPv6 address without brackets, and can't be a shorter one with a port: ::1 is, and ::1:9081 could be both.
func isBare(text string) bool {
	if _, err := netip.ParseAddr(text); err != nil {
		return false
	}
	colon := strings.LastIndexByte(text, ':')
	_, notShorter := netip.ParseAddr(text[:colon])
	_, notPort := strconv.ParseUint(text[colon+1:], 10, 16)
	return notShorter != nil || notPort != nil
}

// Split reads a list, by commas and blanks. Empty parts are dropped, since nothing can be meant by them.
func Split(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ',' || surrounds(r) })
}

// surrounds says that a character is no part of an address but may be around it: blanks, and the quotes that `docker --env-file` keeps.
func surrounds(r rune) bool {
	return unicode.IsSpace(r) || strings.ContainsRune(`"'“”„‘’`, r)
}

// isHost leaves it to name servers which names exist. An empty host is this machine.
func isHost(host string) bool {
	if !utf8.ValidString(host) {
		return false
	}
	if strings.Contains(host, ":") {
		_, err := netip.ParseAddr(host)
		return err == nil
	}
	return !strings.ContainsFunc(host, func(r rune) bool { return surrounds(r) || strings.ContainsRune("/\\?#@,;=[]", r) })
}
