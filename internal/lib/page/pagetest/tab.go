// Package pagetest opens Lockstep's pages in a real browser, for their tests.
//
// Start skips the test in a short run, or if no browser is installed. Open shows a page, and fails
// the test if the page writes to the console, throws an exception, or requests any other file. With
// LOCKSTEP_PAGE_SHOTS=DIR a screenshot of each page is saved at the end of its test.
package pagetest

import (
	"context"
	"fmt"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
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

	"github.com/lockstepdb/lockstep/internal/testutil/short"
)

// The environment variables that name the browser and the directory for screenshots.
const (
	browserVariable = "LOCKSTEP_CHROMIUM"
	shotsVariable   = "LOCKSTEP_PAGE_SHOTS"
)

// browserTimeout is the time after which a hung browser is killed.
const browserTimeout = 10 * time.Minute

// Screen is the viewport size and colour scheme in which a page is opened.
type Screen struct {
	Width, Height int64
	Dark          bool
}

// Laptop is the smallest screen on which a page must show its essentials without scrolling.
var Laptop = Screen{1280, 800, false}

func (s Screen) scheme() string {
	if s.Dark {
		return "dark"
	}
	return "light"
}

// String describes the screen, as in "1280x800-light".
func (s Screen) String() string { return fmt.Sprintf("%dx%d-%s", s.Width, s.Height, s.scheme()) }

// Tab is a browser tab that shows one page at a time.
type Tab struct {
	T   *testing.T // the test that opened the current page
	ctx context.Context

	mu       sync.Mutex
	at       string   // the address of the page
	allowed  []string // prefixes of the other URLs that pages may request
	problems []string // console output, exceptions and foreign requests
}

// disabledFeatures are chromedp's defaults, and features that start a process for each page or for
// parts of the browser's own window. Those take much of a test's CPU time.
const disabledFeatures = "Translate,BlinkGenPropertyTrees,BackForwardCache,SpareRendererForSitePerProcess," +
	"PreloadTopChromeWebUI,WebUIOmniboxPopup,WebUIOmniboxAimPopup"

// shared is the browser of all tests that run at the same time.
var shared struct {
	sync.Mutex
	tabs  int
	first context.Context // that of the first tab, which owns the browser
	stop  func()
}

// Start returns a tab that ends with the test. Tests that run at the same time have a window each
// in one browser, which exits with the last of them.
func Start(t *testing.T) *Tab {
	path := browser(t)
	shared.Lock()
	defer shared.Unlock()
	b := &Tab{T: t, at: "about:blank"}
	var closeTab func()
	if shared.tabs > 0 {
		b.ctx, closeTab = chromedp.NewContext(shared.first, chromedp.WithListener(b.recordProblem))
	} else {
		profile, err := os.MkdirTemp("", "lockstep-page-")
		require.NoError(t, err)
		ctx, cancel := context.WithTimeout(context.Background(), browserTimeout)
		options := append(chromedp.DefaultExecAllocatorOptions[:], chromedp.ExecPath(path), chromedp.NoSandbox,
			chromedp.DisableGPU, chromedp.UserDataDir(profile), chromedp.Flag("disable-features", disabledFeatures),
			chromedp.Flag("kiosk", true)) // it has no toolbar to paint
		allocator, _ := chromedp.NewExecAllocator(ctx, options...)
		// Errors are ignored, because newer browsers send events that chromedp does not know.
		b.ctx, _ = chromedp.NewContext(allocator, chromedp.WithListener(b.recordProblem),
			chromedp.WithErrorf(func(string, ...any) {}))
		closeTab = func() { _ = chromedp.Do(b.ctx, chromedp.Navigate("about:blank")) }
		shared.first, shared.stop = b.ctx, func() {
			_ = chromedp.Cancel(b.ctx) // waits for the browser to exit
			cancel()
			_ = os.RemoveAll(profile)
		}
	}
	shared.tabs++
	t.Cleanup(func() {
		shared.Lock()
		defer shared.Unlock()
		if shared.tabs--; shared.tabs > 0 {
			closeTab()
		} else {
			shared.stop()
		}
	})
	b.Run(call(network.Enable, network.EnableParams{}), call(cdplog.Enable, cdp.Empty{}))
	return b
}

func browser(t *testing.T) string {
	short.Skip(t, "needs Chromium")
	names := []string{"chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "headless-shell"}
	if name := os.Getenv(browserVariable); name != "" {
		names = []string{name}
	}
	for _, name := range names {
		if path, err := exec.LookPath(name); err == nil {
			return path
		}
	}
	t.Skipf("%s is not installed; install chromium (Debian: apt-get install chromium), or name a browser in %s, to open the pages in it",
		strings.Join(names, " or "), browserVariable)
	return ""
}

// Open writes a page to a file and opens it, with a URL fragment such as "#at=20s". It returns when
// the page's scripts have run. The test fails at its end if the page has logged an error or made a
// request.
func (b *Tab) Open(t *testing.T, page []byte, s Screen, fragment string) {
	t.Helper()
	file := filepath.Join(t.TempDir(), "page.html")
	require.NoError(t, os.WriteFile(file, page, 0o600))
	b.Visit(t, (&url.URL{Scheme: "file", Path: file}).String(), s, fragment)
}

// Visit opens the page that a server serves at address, with the same checks as Open. The page may
// request that address again, but no other.
func (b *Tab) Visit(t *testing.T, address string, s Screen, fragment string) {
	t.Helper()
	b.requireNoProblems(t)
	b.T = t
	b.mu.Lock()
	b.at = address
	b.mu.Unlock()
	t.Cleanup(func() {
		b.saveScreenshot(s)
		b.requireNoProblems(t)
	})
	b.Run(chromedp.EmulateViewport(s.Width, s.Height),
		call(emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
			Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: s.scheme()}},
		}),
		chromedp.Navigate(b.at+fragment))
	b.Frame(`const isReady = () => document.scripts.length === 0 || document.body.dataset.ready === "yes";
		if (!isReady()) await new Promise(go => { new MutationObserver(() => isReady() && go()).observe(document.body, {attributes: true}); if (isReady()) go(); })`)
}

// AllowRequests lets the tab's pages request every URL that begins with prefix. Such a request may
// also fail, which the browser logs, since the page is expected to handle that.
func (b *Tab) AllowRequests(prefix string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.allowed = append(b.allowed, prefix)
}

func (b *Tab) isAllowed(address string) bool {
	return slices.ContainsFunc(b.allowed, func(prefix string) bool { return strings.HasPrefix(address, prefix) })
}

// requireNoProblems fails the test if the page has written to the console, thrown an exception or
// made an unexpected request since the last call.
func (b *Tab) requireNoProblems(t *testing.T) {
	t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	problems := b.problems
	b.problems = nil
	require.Empty(t, problems)
}

// Forgive discards the page's recorded console errors, exceptions and unexpected requests, for a
// test that expects them. It fails the test unless each of their messages contains the given text.
func (b *Tab) Forgive(text string) {
	b.T.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, p := range b.problems {
		require.Contains(b.T, p, text)
	}
	b.problems = nil
}

// recordProblem records console output, exceptions, and every request except for the page itself.
func (b *Tab) recordProblem(event any) {
	b.mu.Lock()
	defer b.mu.Unlock()
	problem := ""
	switch e := event.(type) {
	case *runtime.EventConsoleAPICalled:
		problem = fmt.Sprintf("console: %s", e.Type)
	case *runtime.EventExceptionThrown:
		problem = "exception: " + (&chromedp.ExceptionError{ExceptionDetails: e.ExceptionDetails}).Error()
	case *cdplog.EventEntryAdded:
		if e.Entry.Source != cdplog.EntrySourceNetwork || !b.isAllowed(e.Entry.URL) {
			problem = "log: " + e.Entry.Text
		}
	case *network.EventRequestWillBeSent:
		if e.Request.URL != b.at && !strings.HasPrefix(e.Request.URL, "data:") && !b.isAllowed(e.Request.URL) {
			problem = "request: " + e.Request.URL
		}
	}
	if problem != "" {
		b.problems = append(b.problems, problem)
	}
}

// saveScreenshot saves a screenshot if shotsVariable is set.
func (b *Tab) saveScreenshot(s Screen) {
	dir := os.Getenv(shotsVariable)
	if dir == "" || b.ctx.Err() != nil {
		return
	}
	picture, err := chromedp.Run(b.ctx, chromedp.CaptureScreenshot())
	require.NoError(b.T, err)
	name := strings.TrimSuffix(strings.NewReplacer("/", "-", " ", "-", "_", "-").Replace(b.T.Name()), "-"+s.String())
	require.NoError(b.T, os.WriteFile(filepath.Join(dir, name+"-"+s.String()+".png"), picture, 0o600))
}

// call wraps a DevTools protocol command as an action.
func call[P, R any](c cdp.Command[P, R], params P) chromedp.Action[chromedp.Void] {
	return chromedp.Func(func(ctx context.Context, t *chromedp.Target) error {
		_, err := cdp.Call(ctx, t, c, params)
		return err
	})
}
