#!/bin/sh
# Creates the group that may read the nodes' secrets, and registers the systemd unit. A running node
# keeps the old binary until it is restarted, so that an upgrade can proceed node by node.
# dpkg sets DPKG_ROOT if it installs into another directory than /.
set -e
groupadd --force --system ${DPKG_ROOT:+--prefix "$DPKG_ROOT"} lockstep-secrets
if [ -z "${DPKG_ROOT:-}" ] && [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
