#!/usr/bin/env bash
# Asks Pacemaker's scheduler daemon and Systole's the same questions, as a cluster's controller does, and prints a table.
#
#   bench/daemons.sh [--built] [--questions FOLDER] [--former FOLDER] [HOSTSxVMS | CIB.xml]...
#
#   --built       uses the last build as it is
#   --questions   keeps the questions in this folder, and uses those that are there: large ones take minutes to write
#   --former      also asks the daemon of an earlier build, under continuity: its app/schedulerd/target/quick/scheduler
#
# docs/development/evidence.md explains the questions and the columns. Each daemon runs in a network and a mount namespace of its own, so
# a cluster of this host is left alone. Needs root, util-linux, and Pacemaker before 3.0.1 (Debian 12: pacemaker).
set -euo pipefail
export LC_ALL=C.UTF-8
home=$(cd -- "$(dirname -- "$0")/.." && pwd -P)
folder=$(mktemp -d)
chmod 755 "$folder"
trap 'rm -rf "$folder"' EXIT
built=false former='' questions=$folder sizes=()
while [ $# -gt 0 ]; do
    case $1 in
        --built) built=true ;;
        --questions) questions=${2:?--questions needs a folder}; shift ;;
        --former) former=${2:?--former needs a folder}; shift ;;
        *.xml | [0-9]*x[0-9]*) sizes+=("$1") ;;
        -h | --help) sed -n '2,/^set/s/^# \{0,1\}//p' "$0"; exit 0 ;;
        *) echo "daemons: what is '$1'? See --help." >&2; exit 64 ;;
    esac
    shift
done
[ ${#sizes[@]} -gt 0 ] || sizes=(3x100 8x200 16x1000 32x2000)
[ "$(id -u)" = 0 ] || { echo "daemons: needs root, for namespaces." >&2; exit 77; }
stock=/usr/lib/pacemaker/pacemaker-schedulerd
[ -x "$stock" ] || { echo "daemons: there is no $stock; install the package 'pacemaker'." >&2; exit 69; }

$built || mvn -q -B -ntp -f "$home/pom.xml" -pl proof/bench,app/schedulerd -am -Dquick -Dmaven.test.skip=true package </dev/null >&2
cp -a "$home/app/schedulerd/target/quick/scheduler" "$folder" # where hacluster may read it
[ -z "$former" ] || cp -a "$former" "$folder/former"
java=("$folder/scheduler/runtime/bin/java" -Xmx2g -XX:+UseSerialGC -XX:TieredStopAtLevel=1 --enable-native-access=ALL-UNNAMED
    -cp "$home/proof/bench/target/quick/*:$home/proof/bench/target/quick/lib/*")

# In namespaces of its own. Prints: first answer, mean of the others, steps of all graphs, most memory, memory at rest.
cat >"$folder/ask" <<'IN'
set -euo pipefail
program=$1 rest=$2
shift 2
for place in /dev/shm /var/lib/pacemaker /var/log/pacemaker; do mount -t tmpfs -o mode=777 tmpfs "$place"; done
install -d -o hacluster -g haclient /var/lib/pacemaker/pengine /var/lib/pacemaker/cores
setpriv --reuid hacluster --regid haclient --init-groups "$program" </dev/null >/dev/null 2>&1 &
daemon=$!
for _ in $(seq 100); do grep -q '@pengine' /proc/net/unix && break; sleep 0.1; done
sleep 2
"$@" | awk 'NR == 1 {first = $1} NR > 1 {sum += $1} {steps += $2} END {printf "%s %s %s", first, sum / (NR - 1), steps}'
sleep "$rest"
awk '/^Vm(HWM|RSS)/ {printf " %d", $2 / 1024} END {print ""}' "/proc/$daemon/status"
kill "$daemon"
wait "$daemon" || true
IN
ask() { # NAME PROGRAM POLICY SECONDS-OF-REST
    printf '%s ' "$1"
    # The pause lets each daemon save its input.
    unshare --net --mount --fork --pid --mount-proc --kill-child bash "$folder/ask" "$2" "$4" \
        "${java[@]}" io.systole.bench.SendRequests "$asked/$3" $((250 + hosts * vms / 18))
}

for size in "${sizes[@]}"; do
    asked=$questions/$(basename "$size")
    if [[ $size == *.xml ]]; then
        hosts=$(grep -o '<node ' "$size" | wc -l) vms=$(grep -o '<primitive ' "$size" | wc -l) source=("$size") kinds=(pacemaker continuity)
        echo "$size"
    else
        hosts=${size%x*} vms=${size#*x} source=("${size%x*}" "${size#*x}") kinds=(pacemaker continuity measured)
        echo "$hosts hosts, $vms VMs"
    fi
    [ -e "$asked/${kinds[-1]}/06" ] || "${java[@]}" io.systole.bench.WriteRequests "${source[@]}" "$asked"
    "${java[@]}" io.systole.bench.TransportTiming "$asked/pacemaker/01"
    {
        ask stock "$stock" pacemaker 0
        for kind in "${kinds[@]}"; do
            ask "$kind" "$folder/scheduler/pacemaker-schedulerd" "$kind" $((vms < 1000 ? 0 : 10))
            [ -z "$former" ] || [ "$kind" = pacemaker ] || ask former "$folder/former/pacemaker-schedulerd" "$kind" $((vms < 1000 ? 0 : 10))
        done
    } | awk 'NR == 1 {first = $2; later = $3}
        {printf "  %-10s  first %6.0f ms %5.1fx   later %6.0f ms %5.1fx   %5d steps   at most %4d MB, afterwards %4d\n",
            $1, $2, first / $2, $3, later / $3, $4, $5, $6}'
done
