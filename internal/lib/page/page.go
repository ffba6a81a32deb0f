// Package page is what the HTML pages of Lockstep have in common: one palette for light and dark, the rules that every page
// begins with, the texts and elements that their scripts make, and a frame that keeps each page to itself.
//
// A page is one file. It loads nothing, but for one that a server renews, because its content security policy forbids it, and the policy allows no style and no
// script but the page's own, by their hashes. That holds without a word in the page's template: it begins with {{template "head"}}
// and, if it has scripts, ends with <script>{{script}}</script>. frame.html names what else a template may use.
//
// A page that is read from top to bottom adds Document to its style. One that fills the window does not.
//
// Package pagetest opens pages in a browser.
package page

import (
	"bytes"
	"crypto/sha256"
	"embed"
	"encoding/base64"
	"html/template"
	"io"
	"io/fs"
	"strings"
	"sync"
)

// Document is the style of a page that is read from top to bottom: bar, verdict, facts, commands and tables.
//
//go:embed document.css
var Document string

var (
	//go:embed palette.css
	palette string
	//go:embed elements.css
	elements string
	//go:embed frame.html
	frame string
	//go:embed *.js
	scripts embed.FS

	// shared are the scripts that come before a page's own.
	shared = []string{"element", "number", "palette", "tip", "copy"}
)

// Source is what one kind of page is made of.
type Source struct {
	// HTML is a template of html/template, with what frame.html defines.
	HTML string
	// Style follows the palette and the rules for all pages, so that it may change them.
	Style string
	// Scripts holds the files page/NAME.js for each name in Parts.
	Scripts fs.FS
	// Parts are joined in this order, behind the scripts that all pages share, and have one scope. They may await. Without any
	// the page has no script, and its policy allows none.
	Parts []string
	// AsksItself lets the scripts ask the server that the page came from. Without it a page can reach nothing.
	AsksItself bool
}

// Page is a kind of page.
type Page struct{ template func() *template.Template }

// New makes a kind of page. Its template is parsed when the first page is written, since most commands write none. That panics if the template can't be
// parsed or a script is missing: both were built in.
func New(s Source) *Page { return &Page{sync.OnceValue(s.parse)} }

func (s Source) parse() *template.Template {
	style, script := palette+elements+s.Style, s.script()
	policy := "default-src 'none'; img-src data:; base-uri 'none'; form-action 'none'; style-src " + hashOf(style)
	if script != "" {
		policy += "; script-src " + hashOf(script)
	}
	if s.AsksItself {
		policy += "; connect-src 'self'"
	}
	t := template.New("page").Funcs(template.FuncMap{
		"policy": func() string { return policy },
		"style":  func() template.CSS { return template.CSS(style) },
		"script": func() template.JS { return template.JS(script) },
	})
	return template.Must(template.Must(t.Parse(frame)).Parse(s.HTML))
}

// Write writes a page that shows a view, which is what its template calls the dot. It is made in memory before the first byte is written.
func (p *Page) Write(w io.Writer, view any) error {
	var b bytes.Buffer
	if err := p.template().Execute(&b, view); err != nil {
		return err
	}
	_, err := w.Write(b.Bytes())
	return err
}

func (s Source) script() string {
	if len(s.Parts) == 0 {
		return ""
	}
	var b strings.Builder
	b.WriteString("\"use strict\";\n(async () => {\n")
	for _, part := range shared {
		b.WriteString(read(scripts, part+".js"))
	}
	for _, part := range s.Parts {
		b.WriteString(read(s.Scripts, "page/"+part+".js"))
	}
	b.WriteString("})().finally(() => { document.body.dataset.ready = \"yes\"; });\n") // for those who drive the page
	return b.String()
}

func read(files fs.FS, name string) string {
	text, err := fs.ReadFile(files, name)
	if err != nil {
		panic(err) // a list names a file that was not built in
	}
	return string(text)
}

// hashOf names an inline style or script in a content security policy.
func hashOf(text string) string {
	sum := sha256.Sum256([]byte(text))
	return "'sha256-" + base64.StdEncoding.EncodeToString(sum[:]) + "'"
}
