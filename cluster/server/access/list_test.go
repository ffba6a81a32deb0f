package access

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/stretchr/testify/require"
)

const token = "lockstep_some-token-of-a-test"

func write(t *testing.T, file, text string) string {
	t.Helper()
	if file == "" {
		file = filepath.Join(t.TempDir(), "access.yaml")
	}
	require.NoError(t, os.WriteFile(file, []byte(strings.ReplaceAll(text, "TOKEN", Hash(token))), 0o600))
	return file
}

func open(t *testing.T, text string) *List {
	t.Helper()
	l, err := Open(write(t, "", text))
	require.NoError(t, err)
	return l
}

const orders = `
- {name: orders, token: "TOKEN", role: write, prefix: orders/}
- {name: backup, certificate: backup, role: Read}
- {name: ops, certificate: ops, role: ADMIN}
`

func TestRolesAndPrefixes(t *testing.T) {
	l := open(t, orders)
	for _, test := range []struct {
		caller Credentials
		need   Role
		key    string
		may    bool
	}{
		{Credentials{Token: token}, Read, "orders/1", true},
		{Credentials{Token: token}, Write, "orders/", true},
		{Credentials{Token: token}, Write, "orders", false},
		{Credentials{Token: token}, Read, "users/1", false},
		{Credentials{Token: token}, Admin, "orders/1", false},
		{Credentials{Certificate: "backup"}, Read, "users/1", true},
		{Credentials{Certificate: "backup"}, Write, "users/1", false},
		{Credentials{Certificate: "ops"}, Write, "users/1", true},
		// a token counts first
		{Credentials{Certificate: "ops", Token: token}, Admin, "orders/1", false},
	} {
		g := l.Of(test.caller)
		require.NotNil(t, g)
		require.Equal(t, test.may, g.AllowsKey(test.need, []byte(test.key)), "%+v", test)
	}
	require.True(t, l.Certified("ops").Allows(Admin))
	require.False(t, l.Bearer(token).Allows(Admin))
	require.True(t, l.Bearer(token).Allows(Write), "sessions are about no key")
	for _, stranger := range []Credentials{{}, {Token: token + "x"}, {Token: "x", Certificate: "ops"},
		{Certificate: "orders"}, {Token: strings.Repeat("x", 1000)}, {Token: Hash(token)}} {
		require.Nil(t, l.Of(stranger), "%+v", stranger)
	}
}

// What `lockstep token` writes without a prefix, and prefixes of any bytes.
func TestPrefixesAsTheyAreWritten(t *testing.T) {
	for text, prefix := range map[string]string{
		`""`: "", `"orders/"`: "orders/", "12": "12", "!!binary /w==": "\xff", "[user:, order:]": "user:",
		`''`: "", `!!str ""`: "", `&all ""`: "", `"!app/"`: "!app/", `'>'`: ">", "!!str 010": "010", `["&a"]`: "&a",
	} {
		l := open(t, `- {name: a, token: "TOKEN", role: read, prefix: `+text+"}")
		require.Equal(t, prefix, string(l.Bearer(token).prefixes[0]))
	}
}

func TestOnlyAQuotedEmptyPrefixAllowsAllKeys(t *testing.T) {
	for _, text := range []string{
		"!app/", "!", ">", "|", ">-", "|+", "!!str", "!!binary", `!!binary "\n"`, `!!null ""`, "&app/", "&app/ !!str",
		"#app/", "null",
	} {
		for _, field := range []string{"prefix: ", "prefix: a/\n  read-prefix: ", "prefix:\n  - a/\n  - "} {
			err := Check([]byte("- name: a\n  role: read\n  certificate: b\n  " + field + text + "\n"))
			require.Error(t, err, field+text)
			require.Regexp(t, "quote|one of its prefixes is empty", err.Error(), field+text)
		}
	}
}

func TestListsThatCanNotBeUsed(t *testing.T) {
	for text, want := range map[string]string{
		`- {name: a, token: "TOKEN", role: root}`:                 `"root" is none of read, write, admin`,
		`- {name: a, token: "TOKEN"}`:                             `entry 1 ("a"): it has no role`,
		`- {token: "TOKEN", role: read}`:                          "it has no name",
		`- {name: a, role: read}`:                                 "either a token or a certificate",
		`- {name: a, role: read, token: "TOKEN", certificate: b}`: "either a token or a certificate",
		`- {name: a, role: read, token: secret}`:                  "`lockstep token` prints",
		`- {name: a, role: read, certificate: b, prefxi: c}`:      "prefxi",
		"- name: a\n  role: read\n  certificate: b\n  prefix:":    `entry 1 ("a"): its prefix has no value`,
		`- {name: a, role: read, certificate: b, prefix: ~}`:      "its prefix has no value",
		`- {name: a, role: read, certificate: b, prefix: {c}}`:    "write one text",
		`{name: a}`: "write a list",
		"- {name: a, role: read, certificate: b}\n---\n- {name: b, role: read, certificate: c}": "more than one YAML document",
		"- {name: a, role: read, certificate: b}\n- {name: c, role: write, certificate: b}":     `entry 2 ("c"): an earlier entry has the same`,
		"- {name: a, role: read, token: \"TOKEN\"}\n- {name: c, role: write, token: \"TOKEN\"}": `entry 2 ("c"): an earlier entry has the same`,
	} {
		_, err := Open(write(t, "", text))
		require.ErrorContains(t, err, want, text)
		require.NotContains(t, err.Error(), token)
	}
	_, err := Open("absent.yaml")
	require.EqualError(t, err, "absent.yaml: no such file or directory")
	require.Nil(t, open(t, "").Bearer(token), "an empty list lets nobody in")
}

// What a list says now counts for streams that began under an earlier one; a broken file changes
// nothing.
func TestLoad(t *testing.T) {
	l := open(t, orders)
	c := l.NewCaller(Credentials{Token: token})
	require.True(t, c.Grant().AllowsKey(Write, []byte("orders/1")))
	write(t, l.file, `- {name: orders, token: "TOKEN", role: read}`)
	require.NoError(t, l.Load())
	require.False(t, c.Grant().Allows(Write))
	write(t, l.file, "- {")
	require.Error(t, l.Load())
	require.True(t, c.Grant().Allows(Read))
	write(t, l.file, "")
	require.NoError(t, l.Load())
	require.Nil(t, c.Grant())
}

func TestTokens(t *testing.T) {
	a, b := NewToken(), NewToken()
	require.NotEqual(t, a, b)
	require.Regexp(t, `^lockstep_[A-Za-z0-9_-]{43}$`, a)
	require.Equal(t, "sha256:2cf24dba5fb0a30e26e83b2ac5b9e29e1b161e5c1fa7425e73043362938b9824", Hash("hello"))
}

func TestFindingACallerAllocatesNothing(t *testing.T) {
	l := open(t, orders)
	key := []byte("orders/1")
	require.Zero(t, testing.AllocsPerRun(10_000, func() {
		if !l.Of(Credentials{Token: token}).AllowsKey(Write, key) || l.Of(Credentials{Certificate: "backup"}) == nil {
			panic("denied")
		}
	}))
}
