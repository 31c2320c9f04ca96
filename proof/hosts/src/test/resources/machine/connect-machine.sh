#!/bin/bash
# Prepares a host to be the hardware of a machine. It runs before the boot script, with the same arguments: connect-machine.sh IMAGE ...
set -euo pipefail
tree=$1/tree

# The host's network card becomes a switch, to which the host and the machine are connected.
own=$(ip -brief -4 address show eth0 | awk '{ print $3 }')
ip link add inner up type bridge forward_delay 0
ip address flush eth0
ip link set eth0 master inner
ip address add "$own" dev inner
ip tuntap add machine mode tap
ip link set machine master inner up

# The test runs its ssh in this tree.
mount --rbind /dev "$tree/dev"
mount --bind /proc "$tree/proc"
