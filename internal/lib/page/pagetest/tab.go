// Package pagetest opens the pages of Lockstep in a real browser, for their tests.
//
// Start skips the test where no browser is installed. Open shows a page, and fails its test if the page says anything on the
// console, throws, or asks for any other file. With LOCKSTEP_PAGE_SHOTS=DIR a picture of each page is kept as it was left.
package pagetest

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	cdplog "github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/runtime"
	"github.com/chromedp/chromedp"
	"github.com/stretchr/testify/require"
)

// browserVariable names the browser to use, and shotsVariable a folder for pictures.
const (
	browserVariable = "LOCKSTEP_CHROMIUM"
	shotsVariable   = "LOCKSTEP_PAGE_SHOTS"
)

// patience ends a browser that hangs.
const patience = 10 * time.Minute

// Screen is what a page is opened on.
type Screen struct {
	Width, Height int64
	Dark          bool
}

// Laptop is the smallest screen on which a page must show what matters without scrolling.
var Laptop = Screen{1280, 800, false}

func (s Screen) scheme() string {
	if s.Dark {
		return "dark"
	}
	return "light"
}

// String returns "1280x800-light".
func (s Screen) String() string { return fmt.Sprintf("%dx%d-%s", s.Width, s.Height, s.scheme()) }

// Tab shows one page after the other.
type Tab struct {
	T   *testing.T // whose page is shown
	ctx context.Context

	mu       sync.Mutex
	at       string   // the address of the page
	problems []string // what the page should not have done
}

// Start returns a tab of a browser that ends with the test.
func Start(t *testing.T) *Tab {
	path := browser(t)
	profile, err := os.MkdirTemp("", "lockstep-page-")
	require.NoError(t, err)
	ctx, cancel := context.WithTimeout(context.Background(), patience)
	options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path), chromedp.NoSandbox, chromedp.DisableGPU, chromedp.UserDataDir(profile))
	allocator, _ := chromedp.NewExecAllocator(ctx, options...)
	b := &Tab{T: t, at: "about:blank"}
	b.ctx, _ = chromedp.NewContext(allocator, chromedp.WithListener(b.watch), chromedp.WithErrorf(func(string, ...any) {})) // newer browsers send what it does not know
	t.Cleanup(func() {
		_ = chromedp.Cancel(b.ctx) // waits for its end
		cancel()
		_ = os.RemoveAll(profile)
	})
	b.Run(call(network.Enable, network.EnableParams{}), call(cdplog.Enable, cdp.Empty{}))
	return b
}

func browser(t *testing.T) string {
	names := []string{"chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "headless-shell"}
	if name := os.Getenv(browserVariable); name != "" {
		names = []string{name}
	}
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	t.Skipf("%s is not installed; install chromium (Debian: apt-get install chromium), or name a browser in %s, to open the pages in it", strings.Join(names, " or "), browserVariable)
	return ""
}

// Open writes a page to a file and opens it, with a fragment such as "#at=20s" behind its address. It returns when the page's scripts
// have run. When the test ends the page must have been quiet and have loaded nothing.
func (b *Tab) Open(t *testing.T, page []byte, s Screen, fragment string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "page.html")
	require.NoError(t, os.WriteFile(file, page, 0o600))
	b.Visit(t, (&url.URL{Scheme: "file", Path: file}).String(), s, fragment)
}

// Visit opens the page that a server has at an address, as Open does. The page may ask for that address again, and for no other.
func (b *Tab) Visit(t *testing.T, address string, s Screen, fragment string) {
	t.Helper()
	b.quiet(t)
	b.T = t
	b.mu.Lock()
	b.at = address
	b.mu.Unlock()
	t.Cleanup(func() {
		b.shoot(s)
		b.quiet(t)
	})
	b.Run(chromedp.EmulateViewport(s.Width, s.Height),
		call(emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: s.scheme()}}}),
		chromedp.Navigate(b.at+fragment))
	b.Frame(`const isReady = () => document.scripts.length === 0 || document.body.dataset.ready === "yes";
		if (!isReady()) await new Promise(go => { new MutationObserver(() => isReady() && go()).observe(document.body, {attributes: true}); if (isReady()) go(); })`)
}

// quiet fails if the page did what it should not, and forgets it.
func (b *Tab) quiet(t *testing.T) {
	t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	problems := b.problems
	b.problems = nil
	require.Empty(t, problems)
}

// Forgive forgets what the page should not have done, where it had no choice. It fails unless each of it contains a text.
func (b *Tab) Forgive(text string) {
	b.T.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, p := range b.problems {
		require.Contains(b.T, p, text)
	}
	b.problems = nil
}

// watch notes what is said on the console, exceptions, and every request but that for the page itself.
func (b *Tab) watch(event any) {
	b.mu.Lock()
	defer b.mu.Unlock()
	problem := ""
	switch e := event.(type) {
	case *runtime.EventConsoleAPICalled:
		problem = fmt.Sprintf("console: %s", e.Type)
	case *runtime.EventExceptionThrown:
		problem = "exception: " + (&chromedp.ExceptionError{ExceptionDetails: e.ExceptionDetails}).Error()
	case *cdplog.EventEntryAdded:
		problem = "log: " + e.Entry.Text
	case *network.EventRequestWillBeSent:
		if e.Request.URL != b.at && !strings.HasPrefix(e.Request.URL, "data:") {
			problem = "request: " + e.Request.URL
		}
	}
	if problem != "" {
		b.problems = append(b.problems, problem)
	}
}

// shoot keeps a picture if pictures are asked for.
func (b *Tab) shoot(s Screen) {
	dir := os.Getenv(shotsVariable)
	if dir == "" || b.ctx.Err() != nil {
		return
	}
	picture, err := chromedp.Run(b.ctx, chromedp.CaptureScreenshot())
	require.NoError(b.T, err)
	name := strings.TrimSuffix(strings.NewReplacer("/", "-", " ", "-", "_", "-").Replace(b.T.Name()), "-"+s.String())
	require.NoError(b.T, os.WriteFile(filepath.Join(dir, name+"-"+s.String()+".png"), picture, 0o600))
}

// call is a command of the browser's protocol as an action.
func call[P, R any](c cdp.Command[P, R], params P) chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, c, params)
		return err
	})
}
