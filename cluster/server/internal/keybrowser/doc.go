// Package keybrowser serves the key browser, a page that shows a cluster's keys, their history,
// their changes and the leases, and that edits keys.
//
// The page is the same for every visitor and contains no data. Its scripts get everything from the
// public HTTP API, by URLs relative to the page, so the access list applies and a reverse proxy may
// serve the node under any path. They create elements and text nodes and never parse markup, which
// the page's policy enforces.
//
// The scripts in the directory page share one scope. Read main.js first, which shows what the URL's
// fragment names, and then watch.js, which keeps that up to date. Keys and values are byte strings
// (bytes.js). All requests go through connection.js, and all writes through write.js.
package keybrowser
