#!/bin/bash
# What the hosts of one cluster share: a network switch, the space for their disks, and the folder /shared.
#
# This is process 1 of a PID namespace in which all the hosts run. It ends when its standard input ends, that is with
# the JVM that started it, however that ends. The kernel then ends every process of every host. Network, disks and
# mounts go with their last process, so there is nothing to clean up.
set -euo pipefail
mount --make-rprivate /
mount -t tmpfs -o mode=755 tmpfs /mnt
mkdir /mnt/shared
ip link set lo up
ip link add switch type bridge forward_delay 0
ip link set switch address 02:00:00:00:00:fe up
ip address add 10.77.0.254/24 dev switch # the gateway
ip link add lan address 02:00:00:00:01:fe up type bridge forward_delay 0
ip address add 10.78.0.254/24 dev lan # the guests' clients
read -r pid _ </proc/self/stat # /proc is still that of the machine, and so is this number
echo "$pid"
cat >/dev/null
