# Lockstep's commands; `make` lists them. They need only Go and make. A target that lacks an
# optional program says so.
# Written for GNU make 3.81 (macOS) and a POSIX sh.

GO      ?= go
DIR     ?= ./data
NODES   ?= 3
ARGS    ?=
FUZZ    ?= 10m
REF     ?= HEAD
BENCH   ?= .
IMAGE   ?= lockstep
K6      ?= v1.8.1

VERSION := $(shell git describe --tags --always --dirty 2>/dev/null || echo devel)
COMMIT  := $(shell git rev-parse --short=12 HEAD 2>/dev/null)
BUILD   := github.com/lockstepdb/lockstep/cmd/lockstep/internal/build
LDFLAGS := -X $(BUILD).version=$(VERSION) -X $(BUILD).commit=$(COMMIT)

TOOLS     := $(CURDIR)/bin/tools
PROTOS    := kv/kvpb bench/driver/kvstorepb cluster/internal/lockpb
PLATFORMS := linux/amd64 linux/arm64 darwin/arm64

.DEFAULT_GOAL := help
.PHONY: help up down build image binary run lint fmt test test-quick cover fuzz generate verify clean tools check search sim sim-cover sim-bugs chaos soak chaos-canary peers k6 bench bench-etcd bench-clientv3 bench-slow bench-steps bench-compare bench-validate deploy-check failover etcd-compat etcd-suite etcd-apps kube kube-move kube-bench kube-storage kube-runner kube-apiserver vuln generated cross no-replace api-compat

help: ## list the targets
	@awk -F ':[^#]*## ' '/^[a-z][a-z0-9-]*:[^#]*## / { printf "  %-15s %s\n", $$1, $$2 }' $(MAKEFILE_LIST)

up: build ## start a cluster on this machine and follow it (NODES=3 DIR=./data ARGS=...)
	@bin/lockstep up --dir $(DIR) $(if $(filter-out file,$(origin NODES)),--nodes $(NODES)) $(ARGS)

down: build ## stop the cluster that `make up` started; its data stays
	@bin/lockstep down --dir $(DIR)

build: ## build bin/lockstep
	@mkdir -p bin
	$(GO) build -trimpath -buildvcs=false -ldflags '$(LDFLAGS)' -o bin/lockstep ./cmd/lockstep

image: binary ## build the container image `lockstep`, with this machine's Go and without pulling anything (IMAGE=name:tag)
	docker build --target prebuilt --tag $(IMAGE) .

binary: ## build the image's contents into bin/image: a static binary for Linux and an empty data directory
	@mkdir -p bin/image/data
	CGO_ENABLED=0 GOOS=linux $(GO) build -trimpath -buildvcs=false -ldflags '-s -w $(LDFLAGS)' -o bin/image/lockstep ./cmd/lockstep

run: build ## run the binary (ARGS="serve --config FILE")
	@bin/lockstep $(ARGS)

fmt: ## format the code
	gofmt -w $$(find . -name '*.go' -not -path './.git/*' -not -path './bin/*')

lint: tools vuln ## run gofmt, go vet, staticcheck, govulncheck
	@unformatted=$$(gofmt -l $$(find . -name '*.go' -not -path './.git/*' -not -path './bin/*')); \
	if [ -n "$$unformatted" ]; then echo "not formatted, run make fmt:"; echo "$$unformatted"; exit 1; fi
	$(GO) vet ./...
	cd tools && $(GO) vet ./...
	cd bench/peers && $(GO) vet ./...
	cd bench/kube/etcdshim && $(GO) vet ./...
	cd bench/etcdsuite && $(GO) vet . ./testenv
	$(TOOLS)/staticcheck ./...

vuln: tools ## look for known vulnerabilities in the dependencies; needs the network
	@scripts/vuln.sh $(TOOLS)/govulncheck

test: ## run all tests, with the race detector where it is available and useful
	@$(GO) run ./internal/devtools/gotest -- -timeout 15m ./...

test-quick: ## run the tests that take less than a minute together
	@$(GO) run ./internal/devtools/gotest -race off -- -short -timeout 2m ./...

cover: ## run all tests and print what they cover
	@mkdir -p bin
	$(GO) test -short -coverprofile bin/cover.out -coverpkg ./... ./...
	@$(GO) tool cover -html bin/cover.out -o bin/cover.html
	@$(GO) tool cover -func bin/cover.out | tail -1
	@echo "see bin/cover.html"

fuzz: ## fuzz every target, together for FUZZ=10m
	@$(GO) run ./internal/devtools/gotest -fuzz-only -fuzz $(FUZZ)

search: build ## search for bugs for some minutes, with new seeds, fuzzing and the race detector (ARGS="sim fuzz")
	@GO="$(GO)" scripts/search.sh $(ARGS)

check: build ## check the histories of the last `make sim` and `make chaos`, and test the checker with planted examples; reports in reports/check
	@$(GO) run ./internal/devtools/check

sim: build ## run simulated clusters under faults, for a minute on all cores (ARGS="--seeds 100 --from 4000"); reports in reports/sim
	@bin/lockstep sim $(ARGS)

sim-cover: ## measure which statements of the node 1,000 seeds execute, and fail below the floors (ARGS="-list kv": list the others, with the reasons)
	@$(GO) run ./internal/devtools/simcover $(ARGS)

sim-bugs: ## plant each known bug, and verify that its regression plan still shows it (ARGS=-renew: find new plans; ARGS=-count: count the seeds until it is found)
	@$(GO) run ./sim/bugs/kill $(ARGS)

chaos: build ## run real nodes under faults for two minutes, and check their history (ARGS="--nodes 5 --for 10m --faults kill,pause"); reports in reports/chaos
	@bin/lockstep chaos $(if $(filter-out file,$(origin NODES)),--nodes $(NODES)) $(ARGS)

soak: build ## run chaos for half an hour with all faults that need no root; fails if a recovery takes more than 3 s (ARGS="--nodes 5 --seed 7")
	@bin/lockstep chaos --for 30m --recovery-max 3s $(if $(filter-out file,$(origin NODES)),--nodes $(NODES)) $(ARGS)

chaos-canary: ## plant bugs and verify that chaos finds each within 5 minutes, and none in a correct binary (ARGS="retry-applied-twice"); some minutes
	@mkdir -p bin
	@$(GO) build -o bin/chaos-canary ./chaos/canary
	@bin/chaos-canary $(ARGS)

peers: ## build etcd, etcdctl, etcdutl and the driver of etcd into bin/peers, for `make bench` and `lockstep chaos --driver etcd`; a few minutes the first time
	@mkdir -p bin/peers
	cd bench/peers && $(GO) build -trimpath -o ../../bin/peers/etcd go.etcd.io/etcd/server/v3 && $(GO) build -trimpath -o ../../bin/peers/ ./driver-etcd go.etcd.io/etcd/etcdctl/v3 go.etcd.io/etcd/etcdutl/v3

etcd-compat: build peers ## compare with etcd in two minutes: etcdctl, clientv3's recipes, and random requests to one node, to three, and as JSON (ARGS="--only three --seed 7 --for 1h")
	cd bench/peers && $(GO) build -trimpath -o ../../bin/peers/ ./etcd-compare
	@bin/peers/etcd-compare --docs docs/etcd.md $(ARGS)

etcd-suite: build ## run etcd's own integration tests against real nodes, in about 5 minutes (ARGS="--run TestWatch")
	cd bench/etcdsuite && $(GO) test . && $(GO) build -trimpath -o ../../bin/etcd-suite .
	@cd bench/etcdsuite && ../../bin/etcd-suite $(ARGS)

etcd-apps: build ## run Patroni, Vault and etcd3gw's tests on nodes that are killed, in 4 minutes; without ARGS also kube-move (ARGS="--only patroni")
	$(GO) build -trimpath -o bin/etcdapps ./bench/etcdapps
	@bin/etcdapps $(ARGS)
	$(if $(ARGS),,@$(MAKE) kube-move)

kube-move: kube-runner peers ## move a running Kubernetes control plane from etcd to Lockstep and back, and run kubeadm's preflight, in a minute (ARGS="--kubernetes DIR")
	@bin/kube/kube move $(ARGS)

kube: kube-runner kube-apiserver ## run a kube-apiserver on three nodes that are killed, and verify every object and watch event, in 2 minutes (ARGS="--for 10m"); builds kube-apiserver first
	@bin/kube/kube faults $(ARGS)

kube-bench: kube-runner kube-apiserver peers ## measure objects created per second through a kube-apiserver, next to etcd, in about 70 s (ARGS="--workers 128")
	@bin/kube/kube rate $(ARGS)

kube-storage: kube-runner peers ## run Kubernetes' storage tests against three nodes and against etcd, in some minutes (ARGS="--run TestWatch")
	cd bench/kube/kubernetes && $(GO) test -c -trimpath -vet=off -o ../../../bin/kube/storage.test k8s.io/apiserver/pkg/storage/etcd3
	@bin/kube/kube storage $(ARGS)

kube-runner: build ## build the program behind the kube targets into bin/kube
	$(GO) build -trimpath -o bin/kube/kube ./bench/kube

kube-apiserver: ## build kube-apiserver into bin/kube; about 14 minutes of CPU the first time
	@if [ ! -x bin/kube/kube-apiserver ]; then echo "building kube-apiserver: about 14 minutes of CPU the first time"; fi
	cd bench/kube/kubernetes && $(GO) build -trimpath -o ../../../bin/kube/kube-apiserver k8s.io/kubernetes/cmd/kube-apiserver

bench: build ## measure gRPC, the stream and HTTP, next to servers that do nothing and to etcd after `make peers`, in 3 minutes (ARGS="--workload b --workers 16"); reports in reports/bench
	@if [ ! -x bin/peers/etcd ]; then echo "etcd is not built and left out; make peers builds it"; fi
	@bin/lockstep bench compare lockstep-grpc lockstep-stream lockstep-http $$(if [ -x bin/peers/etcd ]; then echo etcd; fi) noop-grpc tcp-echo --keys 20000 --for 3s --warmup 1s $(ARGS)

bench-etcd: build ## measure ranges, transactions, watches and leases next to etcd, after `make peers`, in 15 minutes (ARGS="--nodes 3")
	@for w in list pages txn clear; do bin/lockstep bench compare lockstep-grpc etcd etcd-leader --workload $$w --keys 20000 --for 3s --warmup 1s $(ARGS) || exit 1; done
	@bin/lockstep bench watch lockstep-grpc etcd $(ARGS)
	@bin/lockstep bench leases lockstep-grpc etcd $(ARGS)

bench-clientv3: build peers ## measure gets, puts and transactions through etcd's Go client, next to etcd, in under 4 minutes (ARGS="--turn 3s")
	cd bench/peers && $(GO) build -trimpath -o ../../bin/peers/ ./etcd-compare
	@bin/peers/etcd-compare --only speed $(ARGS)

bench-slow: build peers ## measure what a slow disk, CPU or link costs clients, next to etcd, in 15 minutes (ARGS="--rows sync-1s --stores lockstep"); reports in reports/bench-slow
	$(GO) build -trimpath -o bin/slowbench ./chaos/slowbench
	@bin/slowbench $(ARGS)

bench-steps: ## send the most expensive legal commands to a node with a million keys; prints the longest step and the peak of memory, in 2 minutes
	$(GO) test ./cluster/replica -run '^$$' -bench ExpensiveCommands -benchtime 1x $(ARGS)

bench-compare: tools ## compare the Go benchmarks with those of another version, in turns (REF=main BENCH=. ARGS="./kv ./cluster")
	@scripts/bench-compare.sh $(TOOLS)/benchstat "$(REF)" "$(BENCH)" $(ARGS)

k6: ## build k6 into bin/k6, for bench/k6 and `make bench-validate`; some minutes the first time
	@mkdir -p bin
	GOBIN=$(CURDIR)/bin $(GO) install go.k6.io/k6@$(K6)

bench-validate: build ## compare the load generator with k6, and test it with a server that stalls, in less than 4 minutes (ARGS="-rate 1500 -apart-max 0.1")
	@$(GO) run ./bench/validate -binary bin/lockstep -k6 bin/k6 $(ARGS)

deploy-check: ## check the manifests, the chart, the dashboard, the compose file, the alerts and the release's recipe, without a cluster
	cd deploy/validate && $(GO) test -vet=off -timeout 30m ./... # vet would look through all of Kubernetes, too
	$(GO) test ./deploy/... ./cmd/lockstep/internal/config
	@if command -v promtool >/dev/null; then promtool check config deploy/prometheus/prometheus.yml && promtool test rules deploy/prometheus/rules_test.yml; \
	else echo "the tests of the alerts are skipped: promtool is not installed; install Debian's package prometheus"; fi
	@if command -v goreleaser >/dev/null; then goreleaser check && goreleaser release --snapshot --clean; \
	else echo "the dry run of a release is skipped: goreleaser is not installed; https://goreleaser.com/install says how"; fi

failover: build ## measure how long clients wait when the leader stops, and when it is killed (ARGS="lockstep-grpc etcd --rounds 5 --kill-max 1s"; fails above that bound)
	@bin/lockstep bench failover $(ARGS)

generate: tools ## write the generated code and files again
	@for dir in $(PROTOS); do $(TOOLS)/protogen -in $$dir -out $$dir -plugins $(TOOLS) || exit 1; done
	$(GO) generate ./...
	$(GO) run ./cmd/lockstep config example > deploy/lockstep.example.yaml.new
	mv deploy/lockstep.example.yaml.new deploy/lockstep.example.yaml

verify: lint generated cross no-replace api-compat ## run all checks except the tests: lint, generated code, platforms, exported names, imports, docs
	$(GO) test -count=1 ./internal/lint

generated: tools ## verify that the generated code is up to date
	@dir=$$(mktemp -d) && trap 'rm -rf "$$dir"' EXIT && \
	for protos in $(PROTOS); do \
		rm -f "$$dir"/*.go && $(TOOLS)/protogen -in $$protos -out "$$dir" -plugins $(TOOLS) || exit 1; \
		for f in "$$dir"/*.go; do diff -u $$protos/$$(basename $$f) $$f || { echo "run make generate"; exit 1; }; done; \
	done && \
	$(GO) run ./cmd/lockstep config example | diff -u deploy/lockstep.example.yaml - || { echo "run make generate"; exit 1; }

# Compiling for all platforms would take ten times as long.
cross: tools ## type-check the code and its tests for every platform, and build the static binary
	@for p in $(filter-out $(shell $(GO) env GOHOSTOS)/$(shell $(GO) env GOHOSTARCH),$(PLATFORMS)); do \
		echo "type-check for $$p"; \
		GOOS=$${p%/*} GOARCH=$${p#*/} CGO_ENABLED=0 $(TOOLS)/typecheck ./... || exit 1; \
	done
	GOOS=windows GOARCH=amd64 CGO_ENABLED=0 $(TOOLS)/typecheck ./cluster/client/recipes # and the client, without its tests, which start nodes
	CGO_ENABLED=0 $(GO) build -trimpath -o /dev/null ./cmd/lockstep

no-replace: ## verify that go.mod replaces no module, so that `go install` works
	@if grep -nE '^[[:space:]]*replace|^replace' go.mod; then echo "go.mod must not replace modules"; exit 1; fi

api-compat: ## verify with apidiff that Go programs written for the released commits still compile
	cd tools && $(GO) test -count=1 -v ./apicompat

tools: ## build the pinned development tools into bin/tools
	@mkdir -p $(TOOLS)
	@cd tools && $(GO) build -o $(TOOLS)/ tool ./protogen ./typecheck

clean: ## remove what was built; never data
	rm -rf bin
