package input

import (
	"errors"
	"fmt"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/textfile"
)

// TokenBytesMax is the maximum length of a token's text. Nodes accept no longer token, so a longer
// text indicates a wrong file.
const TokenBytesMax = 4096

// bearerPrefix precedes a token in the HTTP header Authorization.
const bearerPrefix = "bearer "

// Token parses an access token. It accepts a byte order mark and UTF-16, which editors and
// PowerShell produce, and the prefix "Bearer " of a copied header. Its errors never contain any
// part of the token.
func Token(text string) (string, error) {
	if len(text) > TokenBytesMax {
		return "", fmt.Errorf("it is longer than %d bytes, so it is no token", TokenBytesMax)
	}
	decoded, err := textfile.Decode([]byte(text))
	if err != nil {
		return "", errors.New("it is no text: save the token as UTF-8")
	}
	token := Unquote(string(decoded))
	if len(token) > len(bearerPrefix) && strings.EqualFold(token[:len(bearerPrefix)], bearerPrefix) {
		token = Unquote(token[len(bearerPrefix):])
	}
	if strings.ContainsAny(token, "\r\n") {
		return "", errors.New("it has more than one line: leave only the token")
	}
	if strings.ContainsFunc(token, func(r rune) bool { return r < ' ' || r > '~' }) {
		return "", errors.New("it has characters that no header can hold: copy the token again")
	}
	return token, nil
}
