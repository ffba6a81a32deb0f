package server

import (
	"net/http"
	"testing"

	"github.com/stretchr/testify/require"
)

func TestParseOrigin(t *testing.T) {
	for text, want := range map[string]string{
		"*": "*", "null": "null", "https://a.example": "https://a.example", "https://a.example/": "https://a.example",
		" https://a.example ": "https://a.example", "HTTPS://B.example": "https://b.example",
		"https://d.example:443": "https://d.example", "http://d.example:80/": "http://d.example",
		"http://d.example:443": "http://d.example:443", "http://localhost:3000": "http://localhost:3000",
		"https://a.example:": "https://a.example", "http://[0:0::1]:3000": "http://[::1]:3000",
		"http://127.0.0.1:080": "http://127.0.0.1", "https://Bücher.example": "https://xn--bcher-kva.example",
		"https://my_app.example": "https://my_app.example", "file://": "file://",
		"capacitor://localhost":         "capacitor://localhost",
		"safari-web-extension://0AB1-C": "safari-web-extension://0AB1-C",
	} {
		got, err := ParseOrigin(text)
		require.NoError(t, err, text)
		require.Equal(t, want, got, text)
	}
	for text, says := range map[string]string{
		"c.example": "scheme", "c.example:443": "scheme", "localhost:3000": "scheme", "": "scheme",
		"//c.example": "like https://", "https://": "like https://", "https://*.example": "no patterns",
		"https://a.example/app": "nothing else", "https://a.example?x": "nothing else",
		"https://a.example#": "nothing else", "https://me:pass@a.example": "nothing else",
		"https://a.example:99999": "port", "https://a.example:x": "like https://",
		"https://a.example,https://b.example": "like https://",
	} {
		_, err := ParseOrigin(text)
		require.ErrorContains(t, err, says, text)
	}
}

// Browsers get an answer from a server whose configuration writes their origin in another way.
func TestPreflightOfAnOriginWrittenInAnotherWay(t *testing.T) {
	g := start(t, func(o *Options) {
		o.CORSOrigins = []string{"https://a.example/", "HTTPS://B.example", "https://d.example:443"}
	})
	for _, origin := range []string{"https://a.example", "https://b.example", "https://d.example"} {
		r, _ := g.send("OPTIONS /v1/k", "Origin: "+origin+"\nAccess-Control-Request-Method: PUT", "")
		require.Equal(t, http.StatusNoContent, r.StatusCode)
		require.Equal(t, origin, r.Header.Get("Access-Control-Allow-Origin"))
	}
}
