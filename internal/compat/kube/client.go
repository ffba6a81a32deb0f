package main

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/lockstepdb/lockstep/internal/lib/wait"
)

const (
	errorBytesMax = 1 << 10
	// retryTimeout bounds all attempts of one request. It is long enough for a busy machine.
	retryTimeout = 2 * time.Minute
	retryPause   = 100 * time.Millisecond
)

// client is a minimal JSON client for the Kubernetes API.
type client struct {
	url, token string
	http       http.Client
}

// statusError is an HTTP error response, or the ERROR event that terminates a watch.
type statusError struct {
	Code    int    `json:"code"`
	Message string `json:"message"`
}

func (e *statusError) Error() string { return fmt.Sprintf("status %d: %s", e.Code, e.Message) }

// statusOf returns the HTTP status of err, or 0 if err is not a statusError.
func statusOf(err error) int {
	if e, ok := errors.AsType[*statusError](err); ok {
		return e.Code
	}
	return 0
}

// retry calls f until it succeeds, fails with a permanent 4xx status, or retryTimeout has passed.
// The result repeated reports whether f was called more than once, in which case an earlier attempt
// may have taken effect.
func retry(ctx context.Context, f func() error) (repeated bool, err error) {
	for deadline := time.Now().Add(retryTimeout); ; repeated = true {
		err = f()
		permanent := statusOf(err)/100 == 4 && statusOf(err) != http.StatusTooManyRequests
		if err == nil || permanent || time.Now().After(deadline) || !wait.For(ctx, retryPause) {
			return repeated, err
		}
	}
}

func (c *client) open(ctx context.Context, method, path string, in any) (io.ReadCloser, error) {
	var body bytes.Buffer
	if in != nil {
		if err := json.NewEncoder(&body).Encode(in); err != nil {
			return nil, err
		}
	}
	request, err := http.NewRequestWithContext(ctx, method, c.url+path, &body)
	if err != nil {
		return nil, err
	}
	request.Header.Set("Authorization", "Bearer "+c.token)
	request.Header.Set("Content-Type", "application/json")
	response, err := c.http.Do(request)
	if err != nil {
		return nil, err
	}
	if response.StatusCode/100 == 2 {
		return response.Body, nil
	}
	defer response.Body.Close()
	// The error is ignored, because the status code alone is enough.
	text, _ := io.ReadAll(io.LimitReader(response.Body, errorBytesMax))
	return nil, &statusError{response.StatusCode, string(bytes.TrimSpace(text))}
}

// call sends one request, with in as its JSON body, and decodes the response into out. in and out
// may be nil.
func (c *client) call(ctx context.Context, method, path string, in, out any) error {
	body, err := c.open(ctx, method, path, in)
	if err != nil {
		return err
	}
	defer body.Close()
	text, err := io.ReadAll(body)
	if err != nil || out == nil {
		return err
	}
	return json.Unmarshal(text, out)
}

// list reads all objects in pages, as kubectl does.
func (c *client) list(ctx context.Context, r resource) (list, error) {
	var l list
	for next := ""; ; {
		var page struct {
			Metadata metadata
			Items    []object
		}
		_, err := retry(ctx, func() error {
			return c.call(ctx, http.MethodGet, r.path()+"?limit=500&continue="+url.QueryEscape(next), nil, &page)
		})
		// The list's version was compacted between two pages, so start again at the first page.
		if statusOf(err) == http.StatusGone && next != "" {
			next = ""
			continue
		}
		if err != nil {
			return l, fmt.Errorf("list %s: %w", r.name, err)
		}
		if next == "" {
			l = list{version: page.Metadata.Version, objects: map[string]state{}}
		}
		for _, o := range page.Items {
			l.objects[o.Metadata.Name] = o.state()
		}
		l.items += len(page.Items)
		if next = page.Metadata.Continue; next == "" {
			return l, nil
		}
	}
}

// watch calls deliver for each event after the given resourceVersion, until the stream breaks.
func (c *client) watch(ctx context.Context, r resource, after int64, deliver func(event)) error {
	body, err := c.open(ctx, http.MethodGet,
		fmt.Sprintf("%s?watch=true&allowWatchBookmarks=true&resourceVersion=%d", r.path(), after), nil)
	if err != nil {
		return err
	}
	defer body.Close()
	for stream := json.NewDecoder(body); ; {
		var e struct {
			Type   eventKind
			Object struct {
				object
				statusError
			}
		}
		if err := stream.Decode(&e); err != nil {
			return err
		}
		if e.Type == "ERROR" {
			return &e.Object.statusError
		}
		deliver(event{kind: e.Type, name: e.Object.Metadata.Name, state: e.Object.state()})
	}
}
