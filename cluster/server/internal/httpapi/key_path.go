package httpapi

import (
	"errors"
	"strings"

	"github.com/lockstepdb/lockstep/cluster/server/internal/service"
)

// KeyPrefix is what stands before a key in a request target.
const KeyPrefix = "/v1/"

// errKeyEscape says that a percent sign is not followed by two hexadecimal digits.
var errKeyEscape = errors.New("a percent sign in the path is not followed by two hexadecimal digits")

// SplitTarget takes a request target apart, in origin form or absolute form, without changing a byte of path or query.
// url.URL is not used for it: its Path is decoded, and what it gives back escaped is not always what came in.
func SplitTarget(target string) (path, query string) {
	if !strings.HasPrefix(target, "/") {
		target = stripAuthority(target)
	}
	path, query, _ = strings.Cut(target, "?")
	if path == "" {
		path = "/"
	}
	return path, query
}

// stripAuthority drops scheme and authority of an absolute-form target.
func stripAuthority(target string) string {
	scheme, rest, ok := strings.Cut(target, "://")
	if !ok || strings.ContainsAny(scheme, "/?") {
		return target
	}
	if i := strings.IndexAny(rest, "/?"); i >= 0 {
		return rest[i:]
	}
	return ""
}

// AppendKey appends the bytes that an escaped path means to dst. A plus sign is a plus sign.
func AppendKey(dst []byte, escaped string) ([]byte, error) {
	for {
		i := strings.IndexByte(escaped, '%')
		if i < 0 {
			return append(dst, escaped...), nil
		}
		dst = append(dst, escaped[:i]...)
		if len(escaped) < i+3 {
			return dst, errKeyEscape
		}
		high, low := unhex(escaped[i+1]), unhex(escaped[i+2])
		if high|low > 15 {
			return dst, errKeyEscape
		}
		dst = append(dst, high<<4|low)
		escaped = escaped[i+3:]
	}
}

// unhex is above 15 for what is not a hexadecimal digit.
func unhex(c byte) byte {
	switch {
	case '0' <= c && c <= '9':
		return c - '0'
	case 'a' <= c && c <= 'f':
		return c - 'a' + 10
	case 'A' <= c && c <= 'F':
		return c - 'A' + 10
	}
	return 0xff
}

// EscapeKey writes a key as one path segment, so that it can stand behind /v1/ and no client, proxy or redirect finds
// anything in it to clean: everything but letters, digits and -_.~ is escaped, slashes too. The keys "." and ".." are
// escaped as a whole; clients that follow the WHATWG URL standard (browsers) cannot name these two at all.
func EscapeKey(key []byte) string {
	const hex = "0123456789ABCDEF"
	dots := string(key) == "." || string(key) == ".."
	var b strings.Builder
	b.Grow(len(key))
	for _, c := range key {
		if service.IsUnreserved(c) && !(dots && c == '.') {
			b.WriteByte(c)
			continue
		}
		b.WriteByte('%')
		b.WriteByte(hex[c>>4])
		b.WriteByte(hex[c&15])
	}
	return b.String()
}

// RedirectPath is the path for a Location header that leads to the same key. It is the path as it came, unless a client
// that follows it would change it: dot segments would be removed (RFC 3986, 5.2.4), and a # or a byte outside of the URI
// alphabet would be read as something else. Then the key is escaped whole.
func RedirectPath(path string) string {
	if IsRedirectSafe(path) {
		return path
	}
	prefix := ""
	for _, p := range []string{KeyPrefix, sessionsPath + "/", leasesPath + "/"} {
		if strings.HasPrefix(path, p) {
			prefix = p
		}
	}
	key, err := AppendKey(nil, path[len(prefix):])
	if err != nil { // not reached: a path that cannot be decoded is refused before
		return path
	}
	return prefix + EscapeKey(key)
}

func IsRedirectSafe(path string) bool {
	for i := 0; i < len(path); i++ {
		if !service.IsUnreserved(path[i]) && strings.IndexByte("!$&'()*+,;=:@/%", path[i]) < 0 {
			return false
		}
	}
	for segment := range strings.SplitSeq(path, "/") {
		switch strings.ToLower(strings.ReplaceAll(strings.ToLower(segment), "%2e", ".")) {
		case ".", "..":
			return false
		}
	}
	return true
}
