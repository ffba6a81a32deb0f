#!/bin/sh
# Creates the group that may read the nodes' secrets, and registers the systemd unit. A running node
# keeps the old binary until it is restarted, so that an upgrade can proceed node by node.
set -e
getent group lockstep-secrets >/dev/null || groupadd --system lockstep-secrets
if [ -d /run/systemd/system ]; then systemctl daemon-reload; fi
