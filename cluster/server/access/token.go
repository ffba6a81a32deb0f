package access

import (
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"encoding/hex"
	"errors"
	"strings"
)

const (
	// tokenPrefix lets secret scanners recognize leaked tokens.
	tokenPrefix = "lockstep_"
	tokenBytes  = 32
	// tokenBytesMax bounds the token that is hashed for a request. Tokens from other generators may
	// be longer than those of NewToken.
	tokenBytesMax = 256
	hashPrefix    = "sha256:"
)

// NewToken returns a new random token.
func NewToken() string {
	random := make([]byte, tokenBytes)
	rand.Read(random) // never fails
	return tokenPrefix + base64.RawURLEncoding.EncodeToString(random)
}

// Hash returns a token's hash in the form that the access list stores. A node accepts no token of
// more than 256 bytes.
func Hash(token string) string {
	d := sha256.Sum256([]byte(token))
	return hashPrefix + hex.EncodeToString(d[:])
}

// digest is the SHA-256 of a token.
type digest [sha256.Size]byte

// digestOf returns the SHA-256 of a token of at most tokenBytesMax bytes. It copies the token to
// the stack, since converting it to bytes would allocate.
func digestOf(token string) digest {
	var b [tokenBytesMax]byte
	return sha256.Sum256(b[:copy(b[:], token)])
}

func (d *digest) UnmarshalText(text []byte) error {
	digits, marked := strings.CutPrefix(string(text), hashPrefix)
	b, err := hex.DecodeString(digits)
	if !marked || err != nil || len(b) != len(d) {
		return errors.New(
			"a token is written as sha256: and 64 hexadecimal digits; `lockstep token` prints both it and its hash")
	}
	*d = digest(b)
	return nil
}
