package access

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/hmac"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/base64"
	"strings"
)

// etcd's clients log in with a password, here a token of the access list, and then send the login
// token that they got for it. Every node must be able to verify that, but the nodes share only the
// list's hashes, which are no secret. So a login token is the password, encrypted with a key that
// is derived from its hash. A node decrypts it and checks the password as usual.
//
//   - The file alone gives no login token, since that needs the password.
//   - A login token alone does not give the password, since that needs the hash.
//   - Both together give the password. Only a secret that all nodes share could prevent that.
//
// The token is loginPrefix and the base64 of a loginID and of the padded password in AES-256-GCM.

const (
	loginPrefix = tokenPrefix + "login_"
	// A password is followed by loginPadMark and by zeros up to a multiple of loginPadBytes, which
	// hides its length.
	loginPadMark  = 0x80
	loginPadBytes = 64
	// loginBytesMax bounds the text that is decoded. It is above the longest login token.
	loginBytesMax = 2 * tokenBytesMax
)

// loginID identifies the entry of a login token, without revealing the entry's hash.
type loginID [16]byte

// loginGrant is an entry with the key of its login tokens.
type loginGrant struct {
	key cipher.AEAD
	tokenGrant
}

// loginKey derives the id and the key of an entry's login tokens from its hash.
func loginKey(d digest) (loginID, cipher.AEAD) {
	derive := func(purpose string) []byte {
		mac := hmac.New(sha256.New, d[:])
		mac.Write([]byte(purpose))
		return mac.Sum(nil)
	}
	block, err := aes.NewCipher(derive("lockstep login key"))
	if err != nil {
		panic(err) // only for a key of the wrong size
	}
	key, err := cipher.NewGCMWithRandomNonce(block)
	if err != nil {
		panic(err) // only for a cipher other than AES
	}
	return loginID(derive("lockstep login id")), key
}

// Login returns a new login token if password is a token on the list. The login token is ASCII, and
// is valid on every node for as long as its list has that entry, but only with
// Credentials.AcceptLogin. It is not a password itself.
func (l *List) Login(password string) (token string, ok bool) {
	if password == "" || l.Bearer(password) == nil {
		return "", false
	}
	return sealLogin(digestOf(password), password), true
}

// UncheckedLogin returns a login token on a node that has no access list, if password has the form
// that NewToken gives it. Other nodes accept the login token if their list has the password. Other
// passwords get none, since one that a person chose could be guessed from its login token.
func UncheckedLogin(password string) (token string, ok bool) {
	if !strings.HasPrefix(password, tokenPrefix) || len(password) > tokenBytesMax {
		return "", false
	}
	return sealLogin(digestOf(password), password), true
}

// sealLogin returns a login token for the entry with the hash d.
func sealLogin(d digest, password string) string {
	padded := make([]byte, (len(password)/loginPadBytes+1)*loginPadBytes)
	padded[copy(padded, password)] = loginPadMark
	id, key := loginKey(d)
	return loginPrefix + base64.RawURLEncoding.EncodeToString(key.Seal(id[:], nil, padded, nil))
}

// lookUpLogin returns the grant of a login token, or nil if token is not a valid one.
func (t *table) lookUpLogin(token string) *Grant {
	text, marked := strings.CutPrefix(token, loginPrefix)
	if !marked || len(token) > loginBytesMax {
		return nil
	}
	decoded, err := base64.RawURLEncoding.DecodeString(text)
	if err != nil || len(decoded) < len(loginID{}) {
		return nil
	}
	known, found := t.logins[loginID(decoded)]
	if !found {
		return nil
	}
	sealed := decoded[len(loginID{}):]
	padded, err := known.key.Open(sealed[:0], nil, sealed, nil)
	end := bytes.LastIndexByte(padded, loginPadMark)
	if err != nil || end <= 0 {
		return nil
	}
	// Anyone who has read the file can encrypt with this key, so only the password is a proof.
	if d := sha256.Sum256(padded[:end]); subtle.ConstantTimeCompare(d[:], known.digest[:]) != 1 {
		return nil
	}
	return known.grant
}
