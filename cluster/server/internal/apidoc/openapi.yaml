openapi: 3.1.0
info:
  title: Lockstep HTTP API
  version: "1"
  summary: A linearizable key-value store, replicated by Raft.
  license:
    name: MIT
    identifier: MIT
  description: |
    Every node serves this API, and any node accepts any request. Keys and values are arbitrary bytes.

    A request has one of three outcomes. It is done if the store has evaluated it, even if the key was absent (404) or a
    condition did not hold (304, 412). The outcome of a write is unknown after 500, 504 or a broken connection. After
    any other error the request was refused: it had no effect, and never will.

    HTTP clients and proxies may repeat a PUT or DELETE on their own when a connection breaks. Only a write with a
    `Lockstep-Request-Key` or in a session takes effect once, however often it arrives.
    Without either, disable retries in the client and in every proxy: `retries=False` in urllib3,
    `proxy_next_upstream off` in nginx, and `retries: {attempts: 0}` in Istio.

    A follower forwards writes to the leader, and serves linearizable reads itself. It responds with 307 and the
    leader's address only if `server.writes` or `server.follower-reads` is set to make it do so. Most clients drop the
    token when they follow a redirect, and cannot send a streamed body again.

    The node responds with 400 to an unknown or repeated query parameter, to parameters in the body, and to a write with
    an unknown `Lockstep-` header. Only a write of a single key may have `If-Match` or `If-None-Match`. In a query, a
    plus sign means a space, so write `%2B` for a plus sign in a key. A semicolon, and quotes around a key, must be
    percent-encoded too.

    Any route may also respond with 403 (`server.allowed-hosts`), 431 or 500. Every path answers OPTIONS. The node
    continues a trace from the headers `traceparent` and `tracestate`.

    If the node has an access list, send a token as `Authorization: Bearer TOKEN`, or present a client certificate. If a
    proxy needs `Authorization` for its own password, send `Lockstep-Token: TOKEN` instead. Clients keep that header
    when they follow a redirect, so send it only to servers that you trust.
servers:
  - url: /
    description: this node
tags:
  - name: keys
    description: These routes read, write and watch keys.
  - name: leases
    description: A lease deletes its keys when its time to live (TTL) passes without a keep-alive.
  - name: sessions
    description: Within a session, a write takes effect once, however often it is sent.
  - name: probes
    description: |
      These routes are for load balancers and orchestrators. The node's admin address also serves `/livez` and
      `/readyz`, without TLS, and lists its other paths at `/`. Each route also answers HEAD.
  - name: description
    description: These routes serve this description and the key browser. Each route also answers HEAD.
paths:
  /v1/{key}:
    parameters:
      - $ref: "#/components/parameters/key"
    get:
      operationId: get
      tags: [keys]
      summary: Read a key
      parameters:
        - $ref: "#/components/parameters/keyRevision"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/ifNoneMatchRead"
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The value.
          headers:
            ETag: { $ref: "#/components/headers/etag" }
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            Lockstep-Create-Revision: { $ref: "#/components/headers/createRevision" }
            Lockstep-Version: { $ref: "#/components/headers/version" }
            Lockstep-Lease: { $ref: "#/components/headers/lease" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/octet-stream:
              schema: { type: string, format: binary, description: the value's bytes }
        "304": { $ref: "#/components/responses/notModified" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "404": { $ref: "#/components/responses/keyNotFound" }
        "409": { $ref: "#/components/responses/futureRevision" }
        "410": { $ref: "#/components/responses/revisionCompacted" }
        "412": { $ref: "#/components/responses/conditionFailed" }
        "414": { $ref: "#/components/responses/keyTooLong" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        default: { $ref: "#/components/responses/other" }
    head:
      operationId: head
      tags: [keys]
      summary: Read a key without its value
      description: This is a GET without the body. `Content-Length` is the length of the value.
      parameters:
        - $ref: "#/components/parameters/keyRevision"
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/ifNoneMatchRead"
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The key exists.
          headers:
            ETag: { $ref: "#/components/headers/etag" }
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            Lockstep-Create-Revision: { $ref: "#/components/headers/createRevision" }
            Lockstep-Version: { $ref: "#/components/headers/version" }
            Lockstep-Lease: { $ref: "#/components/headers/lease" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/octet-stream: {}
        "304": { $ref: "#/components/responses/notModified" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "404": { $ref: "#/components/responses/keyNotFound" }
        "409": { $ref: "#/components/responses/futureRevision" }
        "410": { $ref: "#/components/responses/revisionCompacted" }
        "412": { $ref: "#/components/responses/conditionFailed" }
        "414": { $ref: "#/components/responses/keyTooLong" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        default: { $ref: "#/components/responses/other" }
    put:
      operationId: put
      tags: [keys]
      summary: Write a key
      description: |
        The body is the value. The node stores it byte for byte, and does not keep its content type. The request needs a
        `Content-Length` (0 for an empty value) or a chunked body.
      parameters:
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/ifNoneMatchWrite"
        - name: lease
          in: query
          description: Attach the key to this lease. A PUT without `lease` or `ttl` detaches the key from its lease.
          schema: { type: string }
        - name: ttl
          in: query
          description: |
            Attach the key to a new lease with this time to live, such as `10s`. The header `Lockstep-Lease` returns its
            id. The store removes that lease when the key is written again or deleted, unless another put has attached a
            key to it. A retry in a session or with a request key renews the lease and returns the first result, even if
            the key has expired in the meantime.
          schema: { type: string }
        - $ref: "#/components/parameters/sessionHeader"
        - $ref: "#/components/parameters/sequenceHeader"
        - $ref: "#/components/parameters/acknowledged"
        - $ref: "#/components/parameters/requestKey"
        - $ref: "#/components/parameters/requestId"
      requestBody:
        required: true
        content:
          application/octet-stream:
            schema: { type: string, format: binary, description: the value's bytes }
      responses:
        "200":
          description: The key existed, and was overwritten.
          headers:
            ETag: { $ref: "#/components/headers/etag" }
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            Lockstep-Create-Revision: { $ref: "#/components/headers/createRevision" }
            Lockstep-Version: { $ref: "#/components/headers/version" }
            Lockstep-Lease: { $ref: "#/components/headers/lease" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
        "201":
          description: The key was created.
          headers:
            ETag: { $ref: "#/components/headers/etag" }
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            Lockstep-Create-Revision: { $ref: "#/components/headers/createRevision" }
            Lockstep-Version: { $ref: "#/components/headers/version" }
            Lockstep-Lease: { $ref: "#/components/headers/lease" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "404": { $ref: "#/components/responses/leaseNotFound" }
        "409": { $ref: "#/components/responses/sequence" }
        "410": { $ref: "#/components/responses/sessionExpired" }
        "411": { $ref: "#/components/responses/lengthRequired" }
        "412": { $ref: "#/components/responses/conditionFailed" }
        "413": { $ref: "#/components/responses/valueTooLong" }
        "414": { $ref: "#/components/responses/keyTooLong" }
        "415": { $ref: "#/components/responses/contentCoding" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        "507": { $ref: "#/components/responses/full" }
        default: { $ref: "#/components/responses/other" }
    delete:
      operationId: delete
      tags: [keys]
      summary: Delete a key
      parameters:
        - $ref: "#/components/parameters/ifMatch"
        - $ref: "#/components/parameters/ifNoneMatchWrite"
        - $ref: "#/components/parameters/sessionHeader"
        - $ref: "#/components/parameters/sequenceHeader"
        - $ref: "#/components/parameters/acknowledged"
        - $ref: "#/components/parameters/requestKey"
        - $ref: "#/components/parameters/requestId"
      responses:
        "204":
          description: The key is gone, whether or not it existed.
          headers:
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "409": { $ref: "#/components/responses/sequence" }
        "410": { $ref: "#/components/responses/sessionExpired" }
        "412": { $ref: "#/components/responses/conditionFailed" }
        "414": { $ref: "#/components/responses/keyTooLong" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        "507": { $ref: "#/components/responses/full" }
        default: { $ref: "#/components/responses/other" }
  /keys:
    get:
      operationId: list
      tags: [keys]
      summary: List keys
      description: |
        Returns keys with their values, sorted byte by byte and all read at the same revision. The node streams the
        response, with one line for each key. If it cannot finish, it breaks the connection, so a response without its
        closing brace is incomplete. A last line that begins with `error:` may say why. To continue at the
        newest revision, omit `revision`, and set `from` to the last key followed by `%00`, or `to` to the last key if
        the order is descending. An empty `prefix`, `from` or `to` sets no bound.
      parameters:
        - name: prefix
          in: query
          description: Only keys that begin with this prefix.
          schema: { type: string }
        - name: from
          in: query
          description: Only keys from this one on (inclusive).
          schema: { type: string }
        - name: to
          in: query
          description: Only keys before this one (exclusive).
          schema: { type: string }
        - name: limit
          in: query
          description: |
            Return at most this many keys. If there are more, `next` is the path and query of the next page, at the same
            revision.
          schema: { type: integer, minimum: 1 }
        - name: skip
          in: query
          description: |
            Omit this many keys at the start. The node still has to read them, so prefer `from`. `next` uses `skip` if a
            key is too long for a query.
          schema: { type: integer, minimum: 1 }
        - name: revision
          in: query
          description: Return the keys as they were at this revision.
          schema: { type: integer, format: int64, minimum: 1 }
        - name: order
          in: query
          description: With `descending`, the last keys come first.
          schema: { type: string, enum: [ascending, descending], default: ascending }
        - name: only
          in: query
          description: Return the keys without their values, or only their number.
          schema: { type: string, enum: [keys, count] }
        - name: encoding
          in: query
          description: |
            With `base64`, all keys and values are returned as `key_base64` and `value_base64`. With `text`, only those
            that are not UTF-8 are returned that way.
          schema: { type: string, enum: [text, base64], default: text }
        - $ref: "#/components/parameters/consistency"
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The keys, which may be none.
          headers:
            Lockstep-Instance: { $ref: "#/components/headers/instance" }
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/List" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "409": { $ref: "#/components/responses/futureRevision" }
        "410": { $ref: "#/components/responses/revisionCompacted" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        default: { $ref: "#/components/responses/other" }
    delete:
      operationId: deleteRange
      tags: [keys]
      summary: Delete a range of keys
      description: |
        Deletes all keys of a range under one revision. The request needs at least one bound, and none may be empty, so
        that an unset variable cannot delete everything. `from=%00` selects all keys.
      parameters:
        - name: prefix
          in: query
          description: Only keys that begin with this prefix.
          schema: { type: string }
        - name: from
          in: query
          description: Only keys from this one on (inclusive).
          schema: { type: string }
        - name: to
          in: query
          description: Only keys before this one (exclusive).
          schema: { type: string }
        - $ref: "#/components/parameters/sessionHeader"
        - $ref: "#/components/parameters/sequenceHeader"
        - $ref: "#/components/parameters/acknowledged"
        - $ref: "#/components/parameters/requestKey"
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The keys are gone.
          headers:
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Deleted" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "409": { $ref: "#/components/responses/sequence" }
        "410": { $ref: "#/components/responses/sessionExpired" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        "507": { $ref: "#/components/responses/full" }
        default: { $ref: "#/components/responses/other" }
  /txn:
    post:
      operationId: txn
      tags: [keys]
      summary: Apply a transaction
      description: |
        If all compares hold, the store applies the operations of `success`, and otherwise those of `failure`. All
        writes get the same revision. Each operation sees the writes of the operations before it. No key may be put
        twice, or both put and deleted.

        The body is JSON or the short form of `lockstep kv txn`, in UTF-8, or in UTF-16 with a byte order mark.
        In JSON, bytes that are not UTF-8
        go into `key_base64`, `value_base64` and so on, and a number may be a string of digits. The node refuses
        unknown, repeated and `null` members. A lease id in hexadecimal needs `0x` if it contains no letter.

        For example, each of these bodies creates the key `owner` if it is absent, and otherwise reads it:

        `{"compares": [{"key": "owner", "target": "version", "number": 0}],
        "success": [{"put": {"key": "owner", "value": "alice"}}], "failure": [{"range": {"key": "owner"}}]}`

        `if absent owner; then put owner alice; else get owner`
      parameters:
        - $ref: "#/components/parameters/sessionHeader"
        - $ref: "#/components/parameters/sequenceHeader"
        - $ref: "#/components/parameters/acknowledged"
        - $ref: "#/components/parameters/requestKey"
        - $ref: "#/components/parameters/requestId"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Transaction" }
          text/plain:
            schema: { type: string }
      responses:
        "200":
          description: The store has evaluated the transaction. `succeeded` says whether the compares held.
          headers:
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/TxnResult" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "404": { $ref: "#/components/responses/txnNotFound" }
        "409": { $ref: "#/components/responses/txnConflict" }
        "410": { $ref: "#/components/responses/txnGone" }
        "411": { $ref: "#/components/responses/lengthRequired" }
        "415": { $ref: "#/components/responses/contentCoding" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        "507": { $ref: "#/components/responses/full" }
        default: { $ref: "#/components/responses/other" }
  /compact:
    post:
      operationId: compact
      tags: [keys]
      summary: Drop old revisions to free their memory
      parameters:
        - name: revision
          in: query
          description: |
            The oldest revision that stays readable. The default is the newest one, which drops the entire history.
          schema: { type: integer, format: int64, minimum: 1 }
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: Older revisions are no longer readable.
          headers:
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Compacted" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "409": { $ref: "#/components/responses/compactConflict" }
        "410": { $ref: "#/components/responses/revisionCompacted" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        default: { $ref: "#/components/responses/other" }
  /limits:
    get:
      operationId: getLimits
      tags: [keys]
      summary: Read the shared limits
      description: |
        The limits on the history, transactions, request keys and leases are replicated with the data, so that all nodes
        enforce the same values. Until the cluster has stored limits, the node returns those of its configuration.
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200": { $ref: "#/components/responses/currentLimits" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        default: { $ref: "#/components/responses/other" }
    head:
      operationId: headLimits
      tags: [keys]
      summary: Request the shared limits without the body
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The headers of a GET.
          headers:
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json: {}
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        default: { $ref: "#/components/responses/other" }
    put:
      operationId: setLimits
      tags: [keys]
      summary: Change the shared limits
      description: Changes the limits that the body names, on all nodes at once. The other limits stay as they are.
      parameters:
        - $ref: "#/components/parameters/requestId"
      requestBody:
        required: true
        content:
          application/json:
            schema: { $ref: "#/components/schemas/Limits" }
      responses:
        "200": { $ref: "#/components/responses/currentLimits" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "409": { $ref: "#/components/responses/membersBehind" }
        "411": { $ref: "#/components/responses/lengthRequired" }
        "413": { $ref: "#/components/responses/limitsTooLong" }
        "415": { $ref: "#/components/responses/contentCoding" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        default: { $ref: "#/components/responses/other" }
  /watch:
    get:
      operationId: watch
      tags: [keys]
      summary: Watch changes
      description: |
        Streams the changes of a key or range, each exactly once and in the order of the revisions. Each revision is one
        line of JSON. The first line comes at once, has no changes, and states the revision after which the watch
        begins. If the changes of one revision exceed 1 MiB, they take several lines, and each except the last has
        `more`.

        If the connection breaks, watch again on any node, from the last complete revision plus one. If the node ends
        the watch, the last line has an `error`, and you can resume from its `resume_revision`. After `compacted` or
        `other-cluster`, list the keys again and watch from the list's revision plus one.

        The node ends a watch if its client stops reading, or if the access list no longer permits its keys. If a
        watch's single key has not changed, the watch can usually resume even from a revision that automatic compaction
        has dropped.

        With `Accept: text/event-stream`, the lines are server-sent events whose ids are revisions, so a browser's
        `EventSource` resumes automatically. It gives up after any status other than 200, such as a proxy's 502. The node
        therefore sends 409, 410, 429 and 503 as an `end` event, and the browser reconnects. After `compacted` or
        `other-cluster`, it stops.
      parameters:
        - name: key
          in: query
          description: Only this key.
          schema: { type: string, minLength: 1 }
        - name: prefix
          in: query
          description: Only keys that begin with this prefix.
          schema: { type: string }
        - name: from
          in: query
          description: Only keys from this one on (inclusive).
          schema: { type: string }
        - name: to
          in: query
          description: Only keys before this one (exclusive).
          schema: { type: string }
        - name: revision
          in: query
          description: Begin with the changes of this revision. The default is the next revision.
          schema: { type: integer, format: int64, minimum: 1 }
        - name: instance
          in: query
          description: |
            The `Lockstep-Instance` of the list or watch that this watch continues. Always pass it when you resume.
            Without it, a cluster that was deleted and created again would silently wait until it reaches your revision.
          schema: { type: string, pattern: "^[1-9][0-9]*-[0-9a-f]{32}$" }
        - name: only
          in: query
          description: Report only this kind of change.
          schema: { type: string, enum: [puts, deletes] }
        - name: previous
          in: query
          description: Also report what each key had before the change.
          schema: { type: boolean, default: false }
        - name: progress
          in: query
          description: |
            With `true`, the node regularly sends a line without changes, so that a watch of rarely changed keys can
            resume from a recent revision. Server-sent events always have these lines. By default the node sends one
            after 30 s of silence, so that proxies keep the connection open. With `false`, it sends none after the
            first.
          schema: { type: boolean }
        - name: encoding
          in: query
          description: This has the same meaning as in a list.
          schema: { type: string, enum: [text, base64], default: text }
        - name: Last-Event-ID
          in: header
          description: |
            The id of the last event, which a browser sends when it reconnects. The watch resumes after that revision,
            unless `revision` is later.
          schema: { type: string, pattern: "^(0|[1-9][0-9]*|compacted|other-cluster)$" }
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The stream of changes. The schema describes one line, or the `data` of one event.
          headers:
            Lockstep-Instance: { $ref: "#/components/headers/instance" }
            Lockstep-Revision:
              description: The revision after which the watch begins. A refusal as an `end` event lacks it.
              schema: { type: string, pattern: "^(0|[1-9][0-9]*)$" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/x-ndjson:
              schema: { $ref: "#/components/schemas/Changes" }
            text/event-stream:
              schema: { $ref: "#/components/schemas/Changes" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "409": { $ref: "#/components/responses/otherCluster" }
        "410": { $ref: "#/components/responses/revisionCompacted" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        default: { $ref: "#/components/responses/other" }
  /leases:
    post:
      operationId: grantLease
      tags: [leases]
      summary: Grant a lease
      description: |
        The lease expires when its time to live has passed since the grant or the last keep-alive. The store then
        deletes its keys under one revision. This route takes no request key. To retry it safely, choose a random id
        with `lease`: a second copy then gets `lease-exists`.
      parameters:
        - name: ttl
          in: query
          required: true
          description: |
            The time to live, such as `10s` or `5m`. The store raises one below `kv.lease-time-min` to that minimum.
          schema: { type: string }
        - name: lease
          in: query
          description: The id of the new lease. By default the store chooses one.
          schema: { type: string }
        - $ref: "#/components/parameters/requestId"
      responses:
        "201":
          description: The lease was granted.
          headers:
            Location:
              description: The path of the lease.
              schema: { type: string }
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Lease" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "409": { $ref: "#/components/responses/leaseExists" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        "507": { $ref: "#/components/responses/full" }
        default: { $ref: "#/components/responses/other" }
    get:
      operationId: listLeases
      tags: [leases]
      summary: List leases
      description: Returns a page of at most 1,000 leases, in ascending order of their ids. If more follow, `next` is the path and query of the next page. The caller must be allowed to read all keys.
      parameters:
        - name: after
          in: query
          description: List only leases with a higher id.
          schema: { type: string }
        - name: limit
          in: query
          description: Return at most this many leases.
          schema: { type: integer, format: int64, minimum: 1 }
        - name: details
          in: query
          description: Also return each lease's TTL, time left, number of keys and first 10 keys. The page then ends early once it has 256 KiB of keys.
          schema: { type: boolean, default: false }
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: A page of leases.
          headers:
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Leases" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        default: { $ref: "#/components/responses/other" }
  /leases/{lease}:
    parameters: &lease
      - name: lease
        in: path
        required: true
        description: The id of the lease, in decimal, or in hexadecimal as etcdctl prints it, optionally with `0x`.
        schema: { type: string }
    get:
      operationId: getLease
      tags: [leases]
      summary: Read a lease
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The time that the lease has left, and its first 1,000 keys.
          headers:
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Lease" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "404": { $ref: "#/components/responses/leaseNotFound" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        default: { $ref: "#/components/responses/other" }
    delete:
      operationId: revokeLease
      tags: [leases]
      summary: Revoke a lease
      description: Removes the lease at once, and deletes its keys under one revision.
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The lease and its keys are gone.
          headers:
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Deleted" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "404": { $ref: "#/components/responses/leaseNotFound" }
        "409": { $ref: "#/components/responses/membersBehind" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        default: { $ref: "#/components/responses/other" }
  /leases/{lease}/keep-alive:
    parameters: *lease
    post:
      operationId: keepAlive
      tags: [leases]
      summary: Renew a lease
      description: |
        The lease then lasts for at least its time to live, counted from when the request was sent. Success does not
        prove that a key still exists, since a client may have deleted it. Unlike other writes, a keep-alive fails soon
        after its node has lost the leader. Repeat it at another node.
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The lease is renewed.
          headers:
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Lease" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "404": { $ref: "#/components/responses/leaseNotFound" }
        "409": { $ref: "#/components/responses/membersBehind" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        default: { $ref: "#/components/responses/other" }
  /sessions:
    post:
      operationId: openSession
      tags: [sessions]
      summary: Open a session
      description: |
        Send the id of the session and a sequence number with each write. A session can have up to `window`
        unacknowledged writes, which may arrive in any order. If you never send `Lockstep-Acknowledged`, the window
        fills up and the store refuses further writes.
      parameters:
        - $ref: "#/components/parameters/nonce"
        - $ref: "#/components/parameters/requestId"
      responses:
        "201":
          description: The session is open.
          headers:
            Location:
              description: The path at which to close the session.
              schema: { type: string }
            Lockstep-Session:
              description: The id of the session.
              schema: { type: string, pattern: "^[1-9][0-9]*$" }
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Session" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        default: { $ref: "#/components/responses/other" }
  /sessions/{session}:
    parameters:
      - name: session
        in: path
        required: true
        description: The id of the session.
        schema: { type: string, pattern: "^[1-9][0-9]*$" }
    delete:
      operationId: closeSession
      tags: [sessions]
      summary: Close a session
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "204":
          description: The session is closed, and the store has dropped its results.
          headers:
            Lockstep-Revision: { $ref: "#/components/headers/revision" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
        "307": { $ref: "#/components/responses/redirect" }
        "400": { $ref: "#/components/responses/invalid" }
        "401": { $ref: "#/components/responses/unauthenticated" }
        "403": { $ref: "#/components/responses/permissionDenied" }
        "410": { $ref: "#/components/responses/sessionExpired" }
        "429": { $ref: "#/components/responses/overloaded" }
        "503": { $ref: "#/components/responses/unavailable" }
        "504": { $ref: "#/components/responses/outcomeUnknown" }
        default: { $ref: "#/components/responses/other" }
  /livez:
    get:
      operationId: livez
      tags: [probes]
      summary: Check that the process is alive
      description: |
        Use this for liveness and startup probes. It does not depend on the cluster, so the loss of a quorum restarts no
        process.
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The process serves.
          headers:
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            text/plain: {}
        default: { $ref: "#/components/responses/other" }
  /readyz:
    get:
      operationId: readyz
      tags: [probes]
      summary: Check that the node can serve requests
      description: |
        Use this for readiness probes, and between the nodes of a rolling restart. A node is ready if it is not
        stopping, has asked the leader what is committed within the last six election timeouts, and has applied all of
        that. A follower that forwards writes also needs a working link for that to the leader. Without a quorum, no
        node is ready.
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The node is ready.
          headers:
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            text/plain: {}
        "503":
          description: The node is not ready, and the body says why.
          headers:
            Retry-After: { $ref: "#/components/headers/retryAfter" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            text/plain: {}
        default: { $ref: "#/components/responses/other" }
  /healthz:
    get:
      operationId: healthz
      tags: [probes]
      summary: Check readiness, with details in JSON
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The node is ready.
          headers:
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Health" }
        "503":
          description: The node is not ready.
          headers:
            Retry-After: { $ref: "#/components/headers/retryAfter" }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { $ref: "#/components/schemas/Health" }
        default: { $ref: "#/components/responses/other" }
  /openapi.yaml:
    get:
      operationId: openapiYaml
      tags: [description]
      summary: Get this description as YAML
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The document, in OpenAPI 3.1.
          headers:
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/yaml: {}
        default: { $ref: "#/components/responses/other" }
  /openapi.json:
    get:
      operationId: openapiJson
      tags: [description]
      summary: Get this description as JSON
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The document, in OpenAPI 3.1.
          headers:
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            application/json:
              schema: { type: object }
        default: { $ref: "#/components/responses/other" }
  /docs/:
    get:
      operationId: docs
      tags: [description]
      summary: Get this description as a web page
      description: The paths `/docs`, `/swagger`, `/swagger/` and `/swagger/index.html` redirect here with 301.
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The page, which works offline.
          headers:
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            text/html: {}
        default: { $ref: "#/components/responses/other" }
  /ui/:
    get:
      operationId: keyBrowser
      tags: [description]
      summary: Open the key browser
      description: The path `/ui` redirects here with 302.
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: |
            A page that shows and edits keys. Its scripts use this API, and ask for a token if the node needs one.
          headers:
            X-Frame-Options: { description: No other page may frame this one., schema: { type: string } }
            Referrer-Policy: { description: Links send no referrer., schema: { type: string } }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            text/html: {}
        default: { $ref: "#/components/responses/other" }
  /:
    get:
      operationId: index
      tags: [description]
      summary: List the paths
      parameters:
        - $ref: "#/components/parameters/requestId"
      responses:
        "200":
          description: The list, as plain text.
          headers:
            Vary: { description: The response depends on `Accept`., schema: { type: string } }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            text/plain: {}
        "302":
          description: The request accepts `text/html`, so the node redirects it to the key browser.
          headers:
            Location: { description: "`ui/`", required: true, schema: { type: string } }
            Vary: { description: The response depends on `Accept`., schema: { type: string } }
            X-Request-Id: { $ref: "#/components/headers/requestId" }
          content:
            text/plain: {}
        default: { $ref: "#/components/responses/other" }
security:
  - {}
  - token: []
  - tokenHeader: []
components:
  securitySchemes:
    token:
      type: http
      scheme: bearer
      description: A node with an access list needs a token, unless the client presents a certificate that is on the list.
    tokenHeader:
      type: apiKey
      in: header
      name: Lockstep-Token
      description: |
        The same token, for a client whose `Authorization` header belongs to a proxy. It takes precedence unless it is empty.
        A request with this header gets the problem `unauthenticated` with the status 403 instead of 401.
  parameters:
    key:
      name: key
      in: path
      required: true
      description: |
        The key is everything between `/v1/` and the query, percent-decoded once. The node does not normalize it, so
        `a//b`, `a/` and `a/../b` are different keys, while `a/b` and `a%2Fb` are the same. Many clients remove the
        segments `.` and `..` from a path, so escape the slashes next to them as `%2F`. Clients that are generated from
        this description must escape all slashes.
      schema: { type: string, minLength: 1 }
    keyRevision:
      name: revision
      in: query
      description: Read the key as it was at this revision of the store.
      schema: { type: integer, format: int64, minimum: 1 }
    consistency:
      name: consistency
      in: query
      description: |
        A linearizable read sees every write that was acknowledged before it began. A stale read returns what this node
        has applied, which may be arbitrarily old.
      schema: { type: string, enum: [linearizable, stale], default: linearizable }
    ifMatch:
      name: If-Match
      in: header
      description: |
        Proceed only if the key has this `ETag`, or with `*` if it exists. Otherwise the status is 412. A write takes
        one tag, and a read takes a list. A read of an absent key gets 404, whatever its condition.
      schema: { type: string }
    ifNoneMatchRead:
      name: If-None-Match
      in: header
      description: |
        On a read: respond with 304 instead of the value if the key has one of these tags, or with `*` if it exists.
      schema: { type: string }
    ifNoneMatchWrite:
      name: If-None-Match
      in: header
      description: "On a write: proceed only if the key does not exist. Otherwise the status is 412."
      schema: { type: string, const: "*" }
    sessionHeader:
      name: Lockstep-Session
      in: header
      description: The id of the session within which the write takes effect once. It requires `Lockstep-Sequence`.
      schema: { type: string, pattern: "^[1-9][0-9]*$" }
    sequenceHeader:
      name: Lockstep-Sequence
      in: header
      description: |
        The number of this write in its session, starting at 1. A retry must have the same number, key, value and
        condition.
      schema: { type: string, pattern: "^[1-9][0-9]*$" }
    acknowledged:
      name: Lockstep-Acknowledged
      in: header
      description: |
        The client no longer needs the results of the writes below this number. The store drops them, and refuses late
        copies of these writes. The number may not exceed the request's own sequence number.
      schema: { type: string, pattern: "^(0|[1-9][0-9]*)$" }
    requestKey:
      name: Lockstep-Request-Key
      in: header
      description: |
        A new random string of up to 128 bytes for each write. All copies of the request take effect once, and get the
        first result, as long as the store remembers the key (`kv.request-key-time`). It cannot be combined with a
        session. The header `Idempotency-Key` has no effect.
      schema: { type: string, minLength: 1, maxLength: 128 }
    nonce:
      name: Lockstep-Nonce
      in: header
      description: |
        16 random bytes in hexadecimal, which make it safe to retry the opening. Requests with the same nonce open the
        same session. Without a nonce, each request opens a new one.
      schema: { type: string, pattern: "^[0-9a-fA-F]{32}$" }
    requestId:
      name: X-Request-Id
      in: header
      description: |
        On any route: the id under which the node logs errors of this request. It may have up to 128 letters, digits and
        characters of `-_.~:/+=@,`. Otherwise the node generates one.
      schema: { type: string, maxLength: 128 }
  headers:
    etag:
      description: The key's mod revision, in quotes.
      required: true
      schema: { type: string, pattern: '^"[1-9][0-9]*"$' }
    revision:
      description: The store's revision when it evaluated the request.
      required: true
      schema: { type: string, pattern: "^(0|[1-9][0-9]*)$" }
    instance:
      description: Identifies the node's data directory, and thus its cluster. Pass it to a watch as `instance`.
      schema: { type: string, pattern: "^[1-9][0-9]*-[0-9a-f]{32}$" }
    createRevision:
      description: The revision at which the key was created.
      required: true
      schema: { type: string, pattern: "^[1-9][0-9]*$" }
    version:
      description: How often the key was written since it was created. A new key has version 1.
      required: true
      schema: { type: string, pattern: "^[1-9][0-9]*$" }
    lease:
      description: The id of the key's lease, if it has one.
      schema: { type: string, pattern: "^[1-9][0-9]*$" }
    retryAfter:
      description: How many seconds to wait before a retry.
      required: true
      schema: { type: string, pattern: "^[1-9][0-9]*$" }
    requestId:
      description: The request's id in this node's log. Every route returns it.
      required: true
      schema: { type: string }
  responses:
    currentLimits:
      description: The current limits.
      headers:
        Lockstep-Revision: { $ref: "#/components/headers/revision" }
        X-Request-Id: { $ref: "#/components/headers/requestId" }
      content:
        application/json:
          schema: { $ref: "#/components/schemas/Limits" }
    notModified:
      description: The key matches `If-None-Match`.
      headers:
        ETag: { $ref: "#/components/headers/etag" }
        Lockstep-Revision: { $ref: "#/components/headers/revision" }
        Lockstep-Create-Revision: { $ref: "#/components/headers/createRevision" }
        Lockstep-Version: { $ref: "#/components/headers/version" }
        Lockstep-Lease: { $ref: "#/components/headers/lease" }
        X-Request-Id: { $ref: "#/components/headers/requestId" }
    redirect:
      description: Refused. Another node leads, so send the same request to the URL in `Location`.
      headers:
        Location:
          description: The same path and query at the leader's public address.
          required: true
          schema: { type: string }
        X-Request-Id: { $ref: "#/components/headers/requestId" }
      content: &problem
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
    invalid:
      description: Refused. The request is malformed, and `detail` states what to correct.
      headers: &errorHeaders
        X-Request-Id: { $ref: "#/components/headers/requestId" }
      content: *problem
    keyNotFound:
      description: Done. The key does not exist.
      headers:
        Lockstep-Revision: { $ref: "#/components/headers/revision" }
        X-Request-Id: { $ref: "#/components/headers/requestId" }
      content: *problem
    leaseNotFound:
      description: Refused. There is no such lease.
      headers: *errorHeaders
      content: *problem
    leaseExists:
      description: Refused. A lease with this id exists, or some nodes do not support leases.
      headers: *errorHeaders
      content: *problem
    sequence:
      description: |
        Refused. The sequence number is acknowledged, too far ahead or already used, the request key is already used, or
        some nodes do not support the request.
      headers: *errorHeaders
      content: *problem
    sessionExpired:
      description: |
        Refused. The session was closed, was dropped, or never existed. If this request was a retry, the outcome of the
        earlier attempt is unknown.
      headers: *errorHeaders
      content: *problem
    revisionCompacted:
      description: Refused. The revision has left the history, which now begins at `oldest_revision`.
      headers: *errorHeaders
      content: *problem
    otherCluster:
      description: Refused. The watch began on another cluster, or some nodes do not support watches.
      headers: *errorHeaders
      content: *problem
    futureRevision:
      description: Refused. The store has only reached `newest_revision`.
      headers: *errorHeaders
      content: *problem
    membersBehind:
      description: Refused. The request needs a later format version.
      headers: *errorHeaders
      content: *problem
    compactConflict:
      description: Refused. The store has only reached `newest_revision`, or some nodes do not support the request.
      headers: *errorHeaders
      content: *problem
    txnNotFound:
      description: Refused. There is no such lease, or the key of a put with `keep_value` or `keep_lease` is absent.
      headers: *errorHeaders
      content: *problem
    txnConflict:
      description: |
        Refused. The sequence number or request key is not usable, a range asks for a revision after `newest_revision`,
        or some nodes do not support the request.
      headers: *errorHeaders
      content: *problem
    txnGone:
      description: |
        Refused. A range asks for a revision before `oldest_revision`, or the session is unknown. If the session is
        unknown and this request was a retry, the outcome of the earlier attempt is unknown.
      headers: *errorHeaders
      content: *problem
    lengthRequired:
      description: Refused. The request has neither Content-Length nor a chunked body.
      headers: *errorHeaders
      content: *problem
    conditionFailed:
      description: |
        Done, without effect. The condition does not hold. If the key exists, the headers show its current state. If the
        body has `earlier_attempt`, an earlier copy of the same write may have taken effect.
      headers:
        ETag:
          description: The key's mod revision, if it exists.
          schema: { type: string, pattern: '^"[1-9][0-9]*"$' }
        Lockstep-Revision: { $ref: "#/components/headers/revision" }
        Lockstep-Create-Revision:
          description: If the key exists.
          schema: { type: string, pattern: "^[1-9][0-9]*$" }
        Lockstep-Version:
          description: If the key exists.
          schema: { type: string, pattern: "^[1-9][0-9]*$" }
        X-Request-Id: { $ref: "#/components/headers/requestId" }
      content: *problem
    valueTooLong:
      description: Refused. The value is longer than `kv.value-bytes-max`.
      headers: *errorHeaders
      content: *problem
    limitsTooLong:
      description: Refused. The body is longer than 16 KiB.
      headers: *errorHeaders
      content: *problem
    keyTooLong:
      description: Refused. The key is longer than `kv.key-bytes-max`.
      headers: *errorHeaders
      content: *problem
    contentCoding:
      description: Refused. The node stores a body as it arrives, so it accepts no `Content-Encoding`.
      headers: *errorHeaders
      content: *problem
    overloaded:
      description: Refused. The node is overloaded, or the client has exceeded a limit.
      headers: &retryHeaders
        Retry-After: { $ref: "#/components/headers/retryAfter" }
        X-Request-Id: { $ref: "#/components/headers/requestId" }
      content: *problem
    unavailable:
      description: |
        Refused. The node knows no leader or is stopping, the leader changed, or the deadline passed before the request
        reached the log.
      headers: *retryHeaders
      content: *problem
    unauthenticated:
      description: |
        Refused. The request has no token or certificate that is on the node's access list. If the request has the
        header `Lockstep-Token`, the status is 403 instead.
      headers:
        X-Request-Id: { $ref: "#/components/headers/requestId" }
        WWW-Authenticate:
          description: Asks for a bearer token.
          schema: { type: string, pattern: '^Bearer realm="lockstep"' }
      content: *problem
    permissionDenied:
      description: Refused. The caller's role or key prefixes do not permit the request.
      headers: *errorHeaders
      content: *problem
    outcomeUnknown:
      description: |
        Unknown. The write may or may not take effect. It is safe to send again only in a session or with a request key.
      headers: *errorHeaders
      content: *problem
    full:
      description: Refused. The store has reached its limit on data, disk space, leases or request keys.
      headers: *retryHeaders
      content: *problem
    other:
      description: |
        The host name is not allowed (403), the headers are too many or too long (431), or the node has hit a bug (500).
        If the headers are too long or the request is not valid HTTP (400), the body is plain text.
      headers:
        X-Request-Id:
          description: The request's id in this node's log. An error in plain text lacks it.
          schema: { type: string }
      content:
        application/problem+json:
          schema: { $ref: "#/components/schemas/Problem" }
        text/plain: {}
  schemas:
    Problem:
      type: object
      required: [type, title, status, effect, request_id]
      properties:
        type: { type: string, description: "A stable URI that leads to the explanation of the error." }
        title: { type: string, description: "A summary for people. Its wording may change." }
        status: { type: integer }
        detail: { type: string, description: "An explanation for people. Its wording may change." }
        reason: { type: string, description: "The stable name that gRPC also uses. Errors that gRPC does not have lack it." }
        effect: { type: string, enum: [none, unknown], description: "Whether this attempt may take effect." }
        request_id: { type: string, description: "The id to search for in the node's log." }
        earlier_attempt:
          type: string
          enum: [unknown]
          description: |
            Set if the condition of a write without a session or request key does not hold. If a client or proxy sent
            the request more than once, an earlier copy may have taken effect.
        revision: { type: integer, format: int64, description: "The store's revision when it evaluated the request." }
        mod_revision: { type: integer, format: int64, description: "The key's mod revision, or 0 if the key does not exist." }
        oldest_revision: { type: integer, format: int64, description: "The oldest revision that is readable." }
        newest_revision: { type: integer, format: int64, description: "The store's current revision." }
        resume_revision: { type: integer, format: int64, description: "The first revision that a watch has not reported completely." }
        txn_operations_max: { type: integer, description: "How many compares and operations a transaction may have." }
        caller:
          type: object
          description: If permission is denied, the caller's own entry of the access list. `prefixes` is absent if the entry allows all keys.
          required: [name, role]
          properties:
            name: { type: string }
            role: { type: string, enum: [read, write, admin] }
            prefixes:
              type: array
              items: { type: string }
            read_prefixes:
              type: array
              description: Further prefixes, which the caller may only read.
              items: { type: string }
        leader:
          description: The leader and its addresses, if the node knows them and they may help.
          type: object
          required: [node, term]
          properties:
            node: { type: integer, format: int64 }
            term: { type: integer, format: int64 }
            http: { type: string }
            grpc: { type: string }
    Transaction:
      type: object
      properties:
        compares:
          description: The conditions, all of which must hold.
          type: array
          items: { $ref: "#/components/schemas/Compare" }
        success:
          description: The operations to apply if all compares hold.
          type: array
          items: { $ref: "#/components/schemas/Operation" }
        failure:
          description: The operations to apply otherwise.
          type: array
          items: { $ref: "#/components/schemas/Operation" }
    Compare:
      type: object
      description: A compare that has only a key holds if that key does not exist. On a range it must hold for every key.
      properties:
        key: &key { type: string, description: "The key, or the start of the range." }
        key_base64: &base64 { type: string, contentEncoding: base64 }
        range_end: &rangeEnd { type: string, description: "The end of the range (exclusive). One zero byte sets no bound." }
        range_end_base64: *base64
        prefix: &prefix { type: string, description: "Instead of `key`: all keys with this prefix, which may be empty." }
        prefix_base64: *base64
        target:
          type: string
          enum: [version, create_revision, mod_revision, value, lease]
          description: What to test. The default is `value` if the compare has a value, and otherwise `version`. An absent key has version 0.
        relation: { type: string, enum: ["=", "!=", "<", ">"], default: "=" }
        number:
          description: What to compare a version, revision or lease with. The default is 0.
          oneOf: &integerOrString
            - { type: integer, format: int64, minimum: 0 }
            - { type: string }
        value: { type: string, description: "What to compare the value with." }
        value_base64: *base64
    Operation:
      type: object
      description: An operation has exactly one of these members.
      minProperties: 1
      maxProperties: 1
      properties:
        put: { $ref: "#/components/schemas/PutOperation" }
        delete: { $ref: "#/components/schemas/DeleteOperation" }
        range: { $ref: "#/components/schemas/RangeOperation" }
        transaction: { $ref: "#/components/schemas/Transaction" }
    PutOperation:
      type: object
      properties:
        key: { type: string }
        key_base64: *base64
        value: { type: string }
        value_base64: *base64
        lease:
          description: Attach the key to this lease.
          oneOf: *integerOrString
        keep_value: { type: boolean, description: "Leave the value as it is. The key must exist." }
        keep_lease: { type: boolean, description: "Leave the lease as it is. The key must exist." }
        previous: { type: boolean, description: "Return what the key had before." }
    DeleteOperation:
      type: object
      properties:
        key: *key
        key_base64: *base64
        range_end: *rangeEnd
        range_end_base64: *base64
        prefix: { type: string, minLength: 1, description: "Instead of `key`: all keys with this prefix, which must not be empty." }
        prefix_base64: *base64
        previous: { type: boolean, description: "Return the deleted keys." }
    RangeOperation:
      type: object
      properties:
        key: *key
        key_base64: *base64
        range_end: *rangeEnd
        range_end_base64: *base64
        prefix: *prefix
        prefix_base64: *base64
        revision: { type: integer, format: int64, minimum: 0, description: "Read at this revision. 0 means the newest." }
        limit: { type: integer, format: int64, minimum: 0, description: "Return at most this many keys. 0 sets no limit." }
        bytes_max: { type: integer, format: int64, minimum: 0, description: "Return at most this many bytes of keys and values, but at least one key." }
        reverse: { type: boolean, description: "The last keys come first." }
        keys_only: { type: boolean, description: "Return the keys with empty values." }
        count_only: { type: boolean, description: "Return only the number of keys." }
    TxnResult:
      type: object
      required: [succeeded, revision, changed, results]
      properties:
        succeeded: { type: boolean, description: "The compares held, so the store applied `success`." }
        revision: { type: integer, format: int64 }
        changed: { type: integer, format: int64, description: "How many keys were written or deleted. It is 0 in a nested result." }
        reads_unavailable: { type: boolean, description: "The transaction took effect, but results of its reads are missing. They were too large, or the request was a retry and the store can no longer reproduce them." }
        results:
          type: array
          description: One result for each operation that was applied. With `reads_unavailable` the array may be empty.
          items: { $ref: "#/components/schemas/Result" }
    Result:
      type: object
      description: A result has the member of its operation. With `reads_unavailable` it may have none.
      properties:
        put: { $ref: "#/components/schemas/PutResult" }
        delete: { $ref: "#/components/schemas/DeleteResult" }
        range: { $ref: "#/components/schemas/RangeResult" }
        transaction: { $ref: "#/components/schemas/TxnResult" }
    PutResult:
      type: object
      properties:
        previous: { $ref: "#/components/schemas/Item" }
    DeleteResult:
      type: object
      required: [deleted]
      properties:
        deleted: { type: integer, format: int64, description: "How many keys were deleted." }
        previous:
          type: array
          items: { $ref: "#/components/schemas/Item" }
    RangeResult:
      type: object
      required: [count, more, keys]
      properties:
        count: { type: integer, format: int64, description: "How many keys the range has, regardless of limits." }
        more: { type: boolean, description: "The range has more keys than were returned." }
        keys:
          type: array
          items: { $ref: "#/components/schemas/Item" }
    Deleted:
      type: object
      required: [revision, deleted]
      properties:
        revision: { type: integer, format: int64 }
        deleted: { type: integer, format: int64, description: "How many keys were deleted." }
    Compacted:
      type: object
      required: [revision, oldest_revision]
      properties:
        revision: { type: integer, format: int64 }
        oldest_revision: { type: integer, format: int64, description: "The oldest revision that is readable." }
    Limits:
      type: object
      description: A response has all members. A request has those that it changes.
      properties:
        history_bytes: { type: integer, format: int64, minimum: 0, description: "How many bytes of recent changes stay readable at older revisions." }
        history_millis: { type: integer, format: int64, minimum: 0, maximum: 315360000000, description: "How long changes stay readable at older revisions." }
        txn_operations: { type: integer, format: int64, minimum: 1, maximum: 4096, description: "How many compares and operations a transaction may have." }
        request_keys: { type: integer, format: int64, minimum: 0, maximum: 16777216, description: "How many request keys the store remembers at a time." }
        request_key_millis: { type: integer, format: int64, minimum: 0, maximum: 315360000000, description: "How long the store remembers a request key." }
        leases: { type: integer, format: int64, minimum: 0, maximum: 4194304, description: "How many leases may exist at a time." }
        lease_millis_min: { type: integer, format: int64, minimum: 1, maximum: 315360000000, description: "The shortest time to live of a lease." }
        history_spare_bytes: { type: integer, format: int64, minimum: 0, description: "How much otherwise unused memory the history may take. If it is 0, the history is fixed: it ends at `history_bytes` or `history_millis`, whichever is reached first. A PUT that omits this field sets it to 0 if it lowers `history_bytes` or `history_millis`, or sets `history_bytes` to 64 MiB. A PUT that raises `history_bytes` never does." }
    List:
      type: object
      required: [revision, count]
      properties:
        revision: { type: integer, format: int64, description: "The revision at which all keys were read." }
        count: { type: integer, format: int64, description: "How many keys the range has after `skip`, regardless of `limit`." }
        keys:
          type: array
          items: { $ref: "#/components/schemas/Item" }
        more: { type: boolean, description: "The range has more keys than `limit`." }
        next: { type: string, description: "The path and query of the next page." }
    Item:
      type: object
      required: [create_revision, mod_revision, version]
      properties:
        key: { type: string }
        key_base64: *base64
        value: { type: string }
        value_base64: *base64
        create_revision: { type: integer, format: int64 }
        mod_revision: { type: integer, format: int64, description: "The revision of the key's last write, which is also its `ETag`." }
        version: { type: integer, format: int64, description: "How often the key was written since it was created." }
        lease: { type: string, description: "The id of the key's lease, if it has one." }
    Changes:
      type: object
      properties:
        revision: { type: integer, format: int64 }
        changes:
          type: array
          items: { $ref: "#/components/schemas/Change" }
        more: { type: boolean, description: "The changes of this revision continue in the next line." }
        error: { $ref: "#/components/schemas/Problem" }
    Change:
      type: object
      description: The new state of a key, or its deletion.
      required: [mod_revision]
      properties:
        key: { type: string }
        key_base64: *base64
        value: { type: string }
        value_base64: *base64
        create_revision: { type: integer, format: int64 }
        mod_revision: { type: integer, format: int64 }
        version: { type: integer, format: int64, description: "How often the key was written since it was created." }
        lease: { type: string }
        deleted: { type: boolean, description: "The key was deleted at `mod_revision`." }
        previous: { $ref: "#/components/schemas/Item" }
    Lease:
      type: object
      required: [lease, ttl_millis]
      properties:
        revision: { type: integer, format: int64 }
        lease: { type: string, description: "The id of the lease." }
        ttl_millis: { type: integer, format: int64 }
        remaining_millis: { type: integer, format: int64 }
        key_count: { type: integer, format: int64 }
        keys:
          type: array
          items: { $ref: "#/components/schemas/LeaseKey" }
    LeaseKey:
      type: object
      properties:
        key: { type: string }
        key_base64: *base64
    Leases:
      type: object
      required: [revision, count, leases, more]
      properties:
        revision: { type: integer, format: int64 }
        count: { type: integer, format: int64, description: "How many leases exist." }
        leases:
          type: array
          items: { type: string }
        details:
          type: array
          description: With `details=true`, one element for each id in `leases`.
          items: { $ref: "#/components/schemas/Lease" }
        more: { type: boolean }
        next: { type: string, description: "The path and query of the next page." }
    Session:
      type: object
      required: [session, window, revision]
      properties:
        session: { type: string, description: "The id of the session." }
        window: { type: integer, description: "How many writes may be unacknowledged at a time." }
        revision: { type: integer, format: int64 }
    Health:
      type: object
      required: [ready, cluster, node, role, term, leader, version]
      properties:
        ready: { type: boolean }
        reason: { type: string, description: "Why the node is not ready." }
        cluster: { type: string }
        node: { type: integer, format: int64 }
        role: { type: string }
        term: { type: integer, format: int64 }
        leader: { type: integer, format: int64, description: "The leader's node id, or 0 if the node knows none." }
        version: { type: string, description: "The node's build." }
        data_version: { type: integer, format: int64, description: "The format version of this node's data." }
        engine: { type: string, description: "The node's Raft library: etcd-raft or raft-core." }
        slow_nodes:
          description: The nodes that this node considers slow. Absent if there are none.
          type: array
          items: { $ref: "#/components/schemas/SlowNode" }
        replacements:
          description: The nodes that are being replaced. Absent if there are none.
          type: array
          items: { $ref: "#/components/schemas/Replacement" }
        waiting: { type: string, description: "Why this node cannot use its data directory and waits to be replaced." }
        contradictions:
          description: This node's evidence that a data directory is not the one that the cluster relies on. Any element needs an operator.
          type: array
          items: { $ref: "#/components/schemas/Contradiction" }
    Contradiction:
      type: object
      required: [kind, message]
      properties:
        kind: { type: string }
        peer: { type: integer, format: int64, description: "The other node, if there is one." }
        index: { type: integer, format: int64, description: "A log index at or before which two logs differ." }
        message: { type: string, description: "The evidence, and what an operator should do." }
    SlowNode:
      type: object
      required: [node, cause, nanos, usual_nanos]
      properties:
        node: { type: integer, format: int64 }
        cause: { type: string, enum: [disk, cpu, link] }
        nanos: { type: integer, format: int64, description: "How long its syncs, pauses or round trips take." }
        usual_nanos: { type: integer, format: int64, description: "How long they take on the other nodes." }
    Replacement:
      type: object
      required: [node, state]
      properties:
        node: { type: integer, format: int64 }
        state: { type: string, enum: [waiting, snapshot, catching_up, promoting] }
