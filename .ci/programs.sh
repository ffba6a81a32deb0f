# shellcheck shell=bash
# Provides the programs that the stages of .ci/run need. A missing program fails the stage.

# need COMMAND[:PACKAGE]... installs the Debian packages of the commands that are missing.
need() {
	local entry missing=()
	for entry; do
		command -v "${entry%:*}" >/dev/null || missing+=("${entry#*:}")
	done
	if [ "${#missing[@]}" -eq 0 ]; then return; fi
	if [ "$(id -u)" -ne 0 ] || ! command -v apt-get >/dev/null; then
		echo "ci: install ${missing[*]}, or run this stage as root on Debian" >&2
		return 1
	fi
	echo "ci: installing ${missing[*]}"
	apt-get update -qq
	DEBIAN_FRONTEND=noninteractive apt-get install -y -qq --no-install-recommends "${missing[@]}" >/dev/null
}

# Debian has no grpcurl. Building it takes minutes, so conda-forge's package is preferred.
need_grpcurl() {
	local prefix=$PWD/bin/grpcurl
	PATH=$PATH:$prefix/bin
	if command -v grpcurl >/dev/null; then return; fi
	echo "ci: installing grpcurl"
	if command -v micromamba >/dev/null && micromamba create -q -y -p "$prefix" -c conda-forge grpcurl; then
		return
	fi
	GOBIN=$prefix/bin go install github.com/fullstorydev/grpcurl/cmd/grpcurl@v1.9.4
}

# Debian's Node.js is too old.
need_node() {
	local prefix=$PWD/bin/node
	PATH=$prefix/bin:$PATH
	if [[ $(node --version 2>/dev/null) == v26.* ]]; then return; fi
	echo "ci: installing Node.js 26"
	micromamba create -q -y -p "$prefix" -c conda-forge nodejs=26 && return
	echo "ci: install Node.js 26, or micromamba" >&2
	return 1
}

# The Delve of Debian and that of conda-forge are too old for this Go.
need_dlv() {
	local prefix=$PWD/bin/delve
	PATH=$PATH:$prefix/bin
	if command -v dlv >/dev/null; then return; fi
	echo "ci: installing dlv"
	GOBIN=$prefix/bin go install '-gcflags=all=-N -l -dwarf=false' -gcflags=std=-dwarf=false \
		github.com/go-delve/delve/cmd/dlv@v1.28.0
}

# Debian's docker-compose is version 1, which refuses compose.yaml.
need_compose() {
	local prefix=$PWD/bin/compose
	PATH=$prefix/bin:$PATH
	if docker compose version >/dev/null 2>&1 || [ -x "$prefix/bin/docker-compose" ]; then return; fi
	echo "ci: installing docker-compose"
	if command -v micromamba >/dev/null && micromamba create -q -y -p "$prefix" -c conda-forge docker-compose; then
		return
	fi
	# `go install` refuses Compose's module, whose go.mod has exclude directives.
	local module package=github.com/docker/compose/v5/cmd
	module=$(mktemp -d)
	go -C "$module" mod init compose
	go -C "$module" get "$package@v5.6.0"
	go -C "$module" build -o "$prefix/bin/docker-compose" "$package"
	rm -r "$module"
}

# need_docker starts an engine until the end of the stage, unless one responds.
need_docker() {
	if docker version >/dev/null 2>&1; then return; fi
	need dockerd:docker.io
	dockerd ${DOCKER_HOST:+--host "$DOCKER_HOST"} >bin/ci/dockerd.log 2>&1 &
	dockerd=$!
	trap 'kill "$dockerd" 2>/dev/null && wait "$dockerd" || true' EXIT
	for _ in $(seq 60); do
		if docker version >/dev/null 2>&1; then return; fi
		kill -0 "$dockerd" 2>/dev/null || break
		sleep 1
	done
	echo "ci: no Docker engine responds; start one. The end of bin/ci/dockerd.log:" >&2
	tail -n 3 bin/ci/dockerd.log >&2
	return 1
}
