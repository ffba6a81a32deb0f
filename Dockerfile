# The image holds one static binary and two empty directories for volumes: /data, and /app/data for
# the Compose file of shrtyk/kv-store. It has no shell and no packages, and does not run as root.
#
#   make image                     builds the binary with the Go of this machine; pulls nothing
#   docker build -t lockstep .     builds it within Docker, from the golang image
#
# The nodes of compose.yaml run the tags lockstep:node-1 to lockstep:node-3, and ignore the tag
# lockstep. `make image` and `docker compose build` set those tags, but `docker build` doesn't.
#
# The order of the stages matters: some builders run all stages up to the target, and `make image`
# must pull nothing.

FROM scratch AS runtime
USER 65532:65532
ENV LOCKSTEP_DATA_DIR=/data/node \
    LOCKSTEP_HTTP_ADDRESS=0.0.0.0:8081 \
    LOCKSTEP_GRPC_ADDRESS=0.0.0.0:9081 \
    LOCKSTEP_PEER_ADDRESS=0.0.0.0:16801 \
    LOCKSTEP_ADMIN_ADDRESS=0.0.0.0:16901
EXPOSE 8081 9081 16801 16901
HEALTHCHECK --interval=5s --timeout=4s --start-period=30s --retries=3 CMD ["/lockstep", "healthcheck"]
ENTRYPOINT ["/lockstep"]
CMD ["serve"]

FROM runtime AS prebuilt
# A pattern may match nothing if another one matches. So this stage also passes without bin/image.
COPY --chown=65532:65532 LICENS[E] bin/imag[e] /
VOLUME /data

FROM golang:1.27 AS build
WORKDIR /src
COPY go.mod go.sum ./
RUN go mod download
COPY . .
ARG VERSION=devel
RUN make binary VERSION=${VERSION}

FROM runtime
COPY --from=build --chown=65532:65532 /src/bin/image/ /
VOLUME /data
