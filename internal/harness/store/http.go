package store

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"net"
	"net/http"
	"net/http/httptrace"
	"net/url"
	"strconv"
	"sync/atomic"
	"syscall"

	"github.com/lockstepdb/lockstep/linearizability/history"
)

const (
	keyPath = "/v1/"
	// redirectsMax is how often one request follows a redirect.
	redirectsMax = 10
	// responseBytesMax bounds what is read of a response.
	responseBytesMax = 4 << 20
)

// HTTP uses any store that keeps its keys under /v1/. It sends each request once.
type HTTP struct {
	Dialect   Dialect
	Transport http.RoundTripper
	// Stay says that redirects are not followed. They are returned as refusals.
	Stay bool
}

// Response is what a node answered.
type Response struct {
	Answer
	Status int    // 0: there was no response
	Host   string // the node that was asked last, after all redirects
}

// Do sends a request to a host, and to the ones that this one redirects to. header is added to it, and may be nil.
func (h *HTTP) Do(ctx context.Context, host string, r *Request, header http.Header) Response {
	target := "http://" + host + keyPath + url.PathEscape(string(r.Key))
	if r.Stale {
		target += "?consistency=stale"
	}
	var connected atomic.Bool
	ctx = httptrace.WithClientTrace(ctx, &httptrace.ClientTrace{GotConn: func(httptrace.GotConnInfo) { connected.Store(true) }})
	refused := func(err error) Response {
		return Response{Answer: Answer{Outcome: history.Refused, Err: err}, Host: host}
	}
	for range redirectsMax {
		request, err := r.http(ctx, target, header)
		if err != nil {
			return refused(err)
		}
		host = request.Host
		connected.Store(false)
		response, body, err := h.exchange(request)
		if err != nil {
			return Response{Answer: Answer{Outcome: sent(connected.Load(), err), Err: err}, Host: host}
		}
		if h.Stay || !redirects(response.StatusCode, r.Kind) {
			return Response{h.Dialect.Read(r.Kind, r.Condition.Kind != history.Always, response, body), response.StatusCode, host}
		}
		to, err := request.URL.Parse(response.Header.Get("Location"))
		if err != nil {
			return refused(fmt.Errorf("a redirect leads nowhere: %w", err))
		}
		target = to.String()
	}
	return refused(errors.New("too many redirects"))
}

// redirects says whether a status asks for the same request elsewhere.
func redirects(status int, kind history.Kind) bool {
	switch status {
	case http.StatusTemporaryRedirect, http.StatusPermanentRedirect:
		return true
	case http.StatusMovedPermanently, http.StatusFound, http.StatusSeeOther:
		return kind == history.Get
	}
	return false
}

// exchange sends a request once and reads the whole response.
func (h *HTTP) exchange(r *http.Request) (*http.Response, []byte, error) {
	response, err := h.Transport.RoundTrip(r)
	if err != nil {
		return nil, nil, err
	}
	defer response.Body.Close()
	body, err := io.ReadAll(io.LimitReader(response.Body, responseBytesMax))
	return response, body, err
}

// sent says what an error of the transport means: only a request that never had a connection certainly had no effect.
func sent(connected bool, err error) history.Outcome {
	var op *net.OpError
	if !connected || errors.As(err, &op) && op.Op == "dial" || errors.Is(err, syscall.ECONNREFUSED) {
		return history.Refused
	}
	return history.Unknown
}

// http is the request as HTTP has it.
func (r *Request) http(ctx context.Context, target string, header http.Header) (*http.Request, error) {
	var body io.Reader
	if r.Kind == history.Put {
		body = bytes.NewReader(r.Value)
	}
	request, err := http.NewRequestWithContext(ctx, Methods[r.Kind], target, body)
	if err != nil {
		return nil, err
	}
	maps.Copy(request.Header, header)
	switch r.Condition.Kind {
	case history.MustNotExist:
		request.Header.Set("If-None-Match", "*")
	case history.MustExist:
		request.Header.Set("If-Match", "*")
	case history.RevisionEquals:
		request.Header.Set("If-Match", strconv.Quote(strconv.FormatUint(r.Condition.Revision, 10)))
	}
	return request, nil
}
