package keybrowser

import (
	"bytes"
	"embed"
	"net/http"

	"github.com/lockstepdb/lockstep/internal/lib/page"
)

var (
	//go:embed page/page.html
	html string
	//go:embed page/page.css
	style string
	//go:embed page/*.js
	scripts embed.FS
)

var browser = page.New(page.Source{
	HTML: html, Style: page.Document + style, Scripts: scripts, AsksItself: true,
	Parts: []string{
		"bytes", "dom", "escape", "names", "location", "token", "connection", "health", "api", "scan", "tree",
		"changes", "watch", "value", "history", "key", "leases", "confirm", "write", "editor", "main",
	},
})

// Render returns the page, and adds its security headers to h. statusPage is the URL of the node's
// status page, or "" for no link.
func Render(h http.Header, statusPage string) ([]byte, error) {
	var b bytes.Buffer
	if err := browser.Write(&b, struct{ StatusPage string }{statusPage}); err != nil {
		return nil, err
	}
	h.Set("Content-Security-Policy",
		browser.Policy()+"; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'")
	h.Set("X-Frame-Options", "DENY")
	h.Set("Referrer-Policy", "no-referrer")
	return b.Bytes(), nil
}
