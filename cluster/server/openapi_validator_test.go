package server

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"net/http"
	"net/http/httptest"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/getkin/kin-openapi/openapi3"
	"github.com/getkin/kin-openapi/openapi3filter"
	"github.com/getkin/kin-openapi/routers"
	"github.com/getkin/kin-openapi/routers/legacy"
	"github.com/lockstepdb/lockstep/cluster/server/internal/apidoc"
	"github.com/stretchr/testify/require"
)

// These headers need no description: they belong to HTTP itself, to a security scheme, or are
// instructions for browsers and proxies.
var (
	generalRequestHeaders  = []string{"Accept", "Authorization", "Content-Type", "Lockstep-Token"}
	generalResponseHeaders = []string{"Cache-Control", "Connection", "Content-Length", "Content-Security-Policy",
		"Content-Type", "Date", "X-Accel-Buffering", "X-Content-Type-Options"}
)

var (
	// malformedStatuses refuse requests that violate the description on purpose.
	malformedStatuses = []int{400, 411, 415, 431}
	// defaultStatuses are the only ones that may use the default response of an operation.
	defaultStatuses = []int{403, 431, 500}
)

// openAPIDocumentSchema is the only object that stays open. OpenAPI itself defines its members.
const openAPIDocumentSchema = "/paths/~1openapi.json/get/responses/200/content/application~1json/schema"

// openAPIValidator validates requests and responses against the OpenAPI description, and records
// which parts of the description they used.
//
// The published schemas allow unknown members, so that later releases can add some. The validator
// forbids them in its own copy. It also refuses unknown parameters and headers, which the library
// ignores.
type openAPIValidator struct {
	doc                 *openapi3.T
	router              routers.Router
	unseen              map[describedPart]string // the values are labels for the test's output
	requests, responses int                      // how many were valid
}

// describedPart is a parameter or status of an operation, a header or media type of a body, or a
// member of a schema. owner points to that operation, body or schema.
type describedPart struct {
	owner any
	name  string
}

func loadOpenAPI(t *testing.T) *openapi3.T {
	doc, err := openapi3.NewLoader().LoadFromData(apidoc.Source)
	require.NoError(t, err)
	return doc
}

func newOpenAPIValidator(t *testing.T) *openAPIValidator {
	v := &openAPIValidator{doc: loadOpenAPI(t), unseen: map[describedPart]string{}}
	v.doc.Servers = nil // the router would remove the server's "/" from each path
	var err error
	v.router, err = legacy.NewRouter(v.doc)
	require.NoError(t, err, "the description is not valid OpenAPI")
	require.NoError(t, v.doc.WalkSchemas(func(pointer string, ref *openapi3.SchemaRef) error {
		schema := ref.Value
		if schema.Type.Is("object") && pointer != openAPIDocumentSchema {
			schema.AdditionalProperties.Has = new(false)
			addUnseen(v, schema, pointer, schema.Properties)
		}
		return nil
	}))
	for path, item := range v.doc.Paths.Map() {
		for method, operation := range item.Operations() {
			v.addOperation(method+" "+path, operation)
		}
	}
	return v
}

func (v *openAPIValidator) addOperation(label string, operation *openapi3.Operation) {
	for _, p := range operation.Parameters {
		v.unseen[describedPart{operation, p.Value.Name}] = label + " " + p.Value.Name
	}
	if body := operation.RequestBody; body != nil {
		addUnseen(v, body.Value, label, body.Value.Content)
	}
	addUnseen(v, operation, label, operation.Responses.Map())
	for status, response := range operation.Responses.Map() {
		addUnseen(v, response.Value, label+" "+status, response.Value.Headers)
		addUnseen(v, response.Value, label+" "+status, response.Value.Content)
	}
}

func addUnseen[T any](v *openAPIValidator, owner any, label string, parts map[string]T) {
	for name := range parts {
		v.unseen[describedPart{owner, name}] = label + " " + name
	}
}

func (v *openAPIValidator) markSeen(owner any, name string) {
	delete(v.unseen, describedPart{owner, name})
}

// markMembers marks the described members of a JSON value as seen, at any depth.
func (v *openAPIValidator) markMembers(schema *openapi3.Schema, value any) {
	switch value := value.(type) {
	case map[string]any:
		for name, property := range schema.Properties {
			if member, ok := value[name]; ok {
				v.markSeen(schema, name)
				v.markMembers(property.Value, member)
			}
		}
	case []any:
		for _, item := range value {
			v.markMembers(schema.Items.Value, item)
		}
	}
}

// validate returns an error if a request or its response differs from the description.
func (v *openAPIValidator) validate(r apiRequest, response *http.Response, body string) error {
	method, target, _ := strings.Cut(r.line, " ")
	request := httptest.NewRequest(method, target, strings.NewReader(r.body))
	for line := range strings.Lines(r.headers) {
		name, value, _ := strings.Cut(line, ":")
		request.Header.Add(name, strings.TrimSpace(value))
	}
	route, pathParameters, err := v.router.FindRoute(request)
	if err != nil {
		return err
	}
	if !slices.Contains(malformedStatuses, response.StatusCode) {
		input := &openapi3filter.RequestValidationInput{Request: request, Route: route, PathParams: pathParameters}
		if err := v.validateRequest(input, r.body); err != nil {
			return fmt.Errorf("request: %w", err)
		}
		v.requests++
	}
	if err := v.validateResponse(route, response, body); err != nil {
		return fmt.Errorf("response: %w", err)
	}
	v.responses++
	return nil
}

func (v *openAPIValidator) validateRequest(input *openapi3filter.RequestValidationInput, body string) error {
	input.Options = &openapi3filter.Options{SkipSettingDefaults: true, RejectWhenRequestBodyNotSpecified: true,
		AuthenticationFunc: openapi3filter.NoopAuthenticationFunc}
	if err := openapi3filter.ValidateRequest(context.Background(), input); err != nil {
		return err
	}
	request, operation := input.Request, input.Route.Operation
	for name := range request.URL.Query() {
		if operation.Parameters.GetByInAndName("query", name) == nil {
			return fmt.Errorf("the query parameter %s is not described", name)
		}
		v.markSeen(operation, name)
	}
	var headers []string
	for _, p := range operation.Parameters {
		if p.Value.In == "header" {
			headers = append(headers, p.Value.Name)
		}
	}
	if err := v.matchHeaders(operation, request.Header, append(headers, generalRequestHeaders...)); err != nil {
		return err
	}
	if body == "" {
		return nil
	}
	described := operation.RequestBody.Value
	return v.matchBody(described, described.Content, request.Header, body)
}

func (v *openAPIValidator) validateResponse(route *routers.Route, response *http.Response, body string) error {
	status := strconv.Itoa(response.StatusCode)
	responses := route.Operation.Responses
	if responses.Value(status) == nil && slices.Contains(defaultStatuses, response.StatusCode) {
		status = "default"
	}
	if responses.Value(status) == nil {
		return fmt.Errorf("the status %d is not described", response.StatusCode)
	}
	v.markSeen(route.Operation, status)
	described := responses.Value(status).Value
	if err := validateHeaderValues(route.Spec, described, response.Header); err != nil {
		return err
	}
	headers := slices.AppendSeq(slices.Clone(generalResponseHeaders), maps.Keys(described.Headers))
	if err := v.matchHeaders(described, response.Header, headers); err != nil {
		return err
	}
	if body == "" && len(described.Content) == 0 {
		return nil
	}
	if body == "" && route.Method != http.MethodHead {
		return fmt.Errorf("the status %s needs a body", status)
	}
	return v.matchBody(described, described.Content, response.Header, body)
}

// validateHeaderValues validates the described headers of a response. The library skips HEAD, 304
// and redirects, so every response is presented to it as a 200 to a GET.
func validateHeaderValues(doc *openapi3.T, described *openapi3.Response, h http.Header) error {
	operation := openapi3.NewOperation()
	operation.AddResponse(http.StatusOK, described)
	return openapi3filter.ValidateResponse(context.Background(), &openapi3filter.ResponseValidationInput{
		RequestValidationInput: &openapi3filter.RequestValidationInput{
			Request: &http.Request{Method: http.MethodGet},
			Route:   &routers.Route{Spec: doc, Operation: operation},
		},
		Status:  http.StatusOK,
		Header:  h,
		Options: &openapi3filter.Options{ExcludeResponseBody: true}, // it can't split streams
	})
}

// matchHeaders refuses a header that is not among the known ones, and marks the others as seen.
func (v *openAPIValidator) matchHeaders(owner any, h http.Header, known []string) error {
	for name := range h {
		i := slices.IndexFunc(known, func(k string) bool { return strings.EqualFold(k, name) })
		if i < 0 {
			return fmt.Errorf("the header %s is not described", name)
		}
		v.markSeen(owner, known[i])
	}
	return nil
}

// matchBody validates the media type and each JSON document of a body, and marks them as seen.
func (v *openAPIValidator) matchBody(owner any, content openapi3.Content, h http.Header, body string) error {
	mediaType, _, _ := strings.Cut(h.Get("Content-Type"), ";")
	described := content[mediaType]
	if described == nil {
		return fmt.Errorf("the media type %q is not described", mediaType)
	}
	v.markSeen(owner, mediaType)
	for _, document := range jsonDocuments(mediaType, body) {
		var value any
		if err := json.Unmarshal([]byte(document), &value); err != nil {
			return err
		}
		if described.Schema == nil {
			return fmt.Errorf("the media type %s has no schema", mediaType)
		}
		schema := described.Schema.Value
		if err := schema.VisitJSON(value, openapi3.EnableJSONSchema2020()); err != nil {
			return err
		}
		v.markMembers(schema, value)
	}
	return nil
}

// jsonDocuments splits a body into its JSON documents. A body that is not JSON has none.
func jsonDocuments(mediaType, body string) (documents []string) {
	switch {
	case mediaType == "application/x-ndjson":
		documents = slices.Collect(strings.Lines(body))
	case mediaType == "text/event-stream":
		for line := range strings.Lines(body) {
			if document, ok := strings.CutPrefix(line, "data: "); ok {
				documents = append(documents, document)
			}
		}
	case strings.HasSuffix(mediaType, "json") && body != "":
		documents = []string{body}
	}
	return documents
}
