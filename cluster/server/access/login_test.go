package access

import (
	"crypto/sha256"
	"encoding/base64"
	"fmt"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

func listFor(t *testing.T, password string) *List {
	return open(t, fmt.Sprintf("- {name: a, role: write, token: %q}\n- {name: b, role: admin, token: TOKEN}",
		Hash(password)))
}

func withLogin(token string) Credentials { return Credentials{Token: token, AcceptLogin: true} }

func TestLoginTokens(t *testing.T) {
	for _, password := range []string{
		"secret", "pässword-1", "ends\x80\x00", loginPrefix + "x", NewToken(),
		strings.Repeat("x", loginPadBytes), strings.Repeat("x", tokenBytesMax),
	} {
		l := listFor(t, password)
		login, ok := l.Login(password)
		require.True(t, ok)
		require.Regexp(t, `^lockstep_login_[A-Za-z0-9_-]+$`, login)
		decoded, err := base64.RawURLEncoding.DecodeString(login[len(loginPrefix):])
		require.NoError(t, err)
		hash := digestOf(password)
		require.NotContains(t, string(decoded), password)
		require.NotContains(t, string(decoded), string(hash[:8]))

		require.Equal(t, "a", listFor(t, password).Of(withLogin(login)).Name, "on another node, or after a restart")
		require.Equal(t, "a", l.Of(withLogin(password)).Name, "the password is still a token")
		require.Nil(t, l.Of(Credentials{Token: login}), "outside of etcd's API")
		_, ok = l.Login(login)
		require.False(t, ok, "it is no password")

		stream := l.NewCaller(withLogin(login))
		require.NotNil(t, stream.Grant())
		write(t, l.file, "- {name: a, role: write, token: TOKEN}")
		require.NoError(t, l.Load())
		require.Nil(t, stream.Grant(), "after the entry got another password")
	}
}

func TestLoginTokensThatAreRefused(t *testing.T) {
	l := listFor(t, "secret")
	// What a reader of the file can make, with a password of another entry or with none.
	admin := digestOf(token)
	for _, password := range []string{"secret", "", string(admin[:]), Hash(token)} {
		require.Nil(t, l.Of(withLogin(sealLogin(admin, password))))
	}
	login, _ := l.Login("secret")
	for i := range len(login) - 1 { // the last digit of base64 has unused bits
		require.Nil(t, l.Of(withLogin(login[:i+1])))
		changed := []byte(login)
		changed[i] ^= 1
		require.Nil(t, l.Of(withLogin(string(changed))))
	}
	_, ok := listFor(t, "").Login("")
	require.False(t, ok, "the hash of an unset variable lets no client in")
}

// Nodes of different releases must accept each other's login tokens.
func TestTheFormOfLoginTokensIsStable(t *testing.T) {
	const login = "lockstep_login_sPxKtsWfv8wIgdIpKHmT-DQHupSPR0pg4E0q3b1mifOKf7iZ35bebPgBsspf4OY1H" +
		"giBJC0Jbknnf8cZ-Cur0obxS8-5DSXh2p_yY7DOY7vpyY8pFenIgyR0r4KHB7uVqjwA895hblqGHemo"
	require.NotNil(t, listFor(t, "secret").Of(withLogin(login)))
}

func TestTheBeginningOfALongTokenIsNoToken(t *testing.T) {
	long := strings.Repeat("x", tokenBytesMax) + "y"
	require.Equal(t, fmt.Sprintf("sha256:%x", sha256.Sum256([]byte(long))), Hash(long))
	require.Nil(t, listFor(t, long).Bearer(long[:tokenBytesMax]))
	require.Nil(t, listFor(t, long[:tokenBytesMax]).Bearer(long))
}

func FuzzLoginToken(f *testing.F) {
	known, err := parseTable(fmt.Appendf(nil, "- {name: a, role: read, token: %q}", Hash(token)))
	require.NoError(f, err)
	f.Add(sealLogin(digestOf(token), "wrong"))
	f.Add(loginPrefix)
	f.Fuzz(func(t *testing.T, login string) { require.Nil(t, known.lookUpLogin(login)) })
}
