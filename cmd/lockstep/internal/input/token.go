package input

import (
	"errors"
	"fmt"
	"strings"

	"github.com/lockstepdb/lockstep/internal/lib/textfile"
)

// TokenBytesMax is how long the text of a token may be. A node takes no longer ones, so this finds a wrong file.
const TokenBytesMax = 4096

// bearerPrefix precedes a token in the header of HTTP.
const bearerPrefix = "bearer "

// Token reads an access token. Editors and PowerShell may have put a byte order mark before it or saved it as UTF-16, and it may have been copied from
// a header with "Bearer " before it. An error never shows any of it.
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
