# shellcheck shell=sh
# Part of switch-scheduler: ends the running scheduler daemon, so that Pacemaker starts the present program.
#
# The controller of the DC ends with its scheduler and starts anew. Another host becomes DC meanwhile, and may take this one for
# lost: it would fence it, or start its resources a second time. The host's transient attributes vanish from the CIB, too. So the
# cluster is in maintenance mode until host and attributes are back.
#
# Each step is noted before it is taken, so that `finish` can go on wherever this was killed:
#
#   cluster option systole-exchange   the host, and what maintenance-mode was before. `systole doctor` reads it
#   maintenance-mode=TRUE             in capitals, to tell it from a mode that an administrator has set since
#   $notes/attributes                 the host's transient attributes
#   $notes/ending                     the process ids of scheduler, controller and attribute daemon
notes=/run/systole-exchange

# Prints the process ids of a daemon of this host, not those in containers. Any user can give a program such a name.
running() { # systole|stock|controller|attributes|pacemakerd
    self=$(readlink /proc/self/ns/pid)
    users="$(id -u)|$(id -u hacluster 2>/dev/null || echo 0)"
    for process in /proc/[0-9]*; do
        name=
        { read -r name <"$process/comm"; } 2>/dev/null || true
        case $1:$name in
            controller:pacemaker-contr* | attributes:pacemaker-attrd) ;;
            pacemakerd:pacemakerd) # systoled also runs it, to learn the version
                if grep -qsxz -e --features -e --version "$process/cmdline"; then continue; fi ;;
            stock:pacemaker-sched*) # the script that starts Systole has the same name, but is run by a shell
                case $(readlink "$process/exe") in */pacemaker-schedulerd*) ;; *) continue ;; esac ;;
            systole:java) tr '\0' ' ' 2>/dev/null <"$process/cmdline" | grep -q -- '-jar [^ ]*/systole-schedulerd.jar' || continue ;;
            *) continue ;;
        esac
        grep -qsE "^Uid:[[:space:]]($users)[[:space:]]" "$process/status" || continue
        if [ "$(readlink "$process/ns/pid")" = "$self" ]; then echo "${process#/proc/}"; fi
    done
}
schedulers() { running systole && running stock; }
pacemaker_runs() { [ -n "$(running pacemakerd)" ]; }

# Waits until a condition holds; fails when the time is up.
wait_until() { # SECONDS CONDITION...
    deadline=$(($(date +%s) + $1))
    shift
    until "$@"; do
        if [ "$(date +%s)" -ge $deadline ]; then return 1; fi
        sleep 0.2
    done
}
is_gone() { [ ! -d "/proc/$1" ]; }
# Whether this daemon has ended, and another listens at the scheduler's socket.
has_successor() { is_gone "$1" && grep -qaE '[@/]pengine@*$' /proc/net/unix; }

ask() { timeout 20 "$@" 2>/dev/null; }
cluster_state() { ask crm_mon --one-shot --output-as=xml; }
dc() { cluster_state | sed -n 's/.*<current_dc .*name="\([^"]*\)".*/\1/p'; }
state_of() { timeout 5 crmadmin --status "$1" 2>/dev/null | grep -o 'S_[A-Z_]*' | tail -n 1; } # HOST
is_idle() { [ "$(state_of "$(dc)")" = S_IDLE ]; }
knows_name() { here=$(ask crm_node --name) && [ -n "$here" ]; }
has_joined() { state=$(state_of "$here") && { [ "$state" = S_IDLE ] || [ "$state" = S_NOT_DC ]; }; }
is_in_maintenance() { cluster_state | grep -q 'maintenance-mode="true"'; }

# Prints nothing if the option is not set; fails if that is not known.
option() { ask crm_attribute --type crm_config --name "$1" --query --quiet || [ $? = 105 ]; }
set_option() { # NAME VALUE, which is empty to delete it
    if [ -n "$2" ]; then set -- "$1" --update "$2"; else set -- "$1" --delete; fi
    timeout 30 crm_attribute --type crm_config --name "$@" >/dev/null
}

# Prints a part of the CIB, or of this host's status, which may be empty; fails if it is not known.
cib_part() { ask cibadmin --query --xpath "$1" || [ $? = 105 ]; }
status_part() { cib_part "//node_state[@uname='$here']/$1"; }

# Prints NAME"VALUE for each transient attribute of this host in the CIB. Systole's own come and go by themselves.
attributes() {
    part=$(status_part transient_attributes) || return 1
    printf '%s\n' "$part" | sed -n '/ name="systole-/d; s/.*<nvpair .*name="\([^"]*"\) value="\([^"]*\)".*/\1\2/p' |
        sed "s/&quot;/\"/g; s/&apos;/'/g; s/&lt;/</g; s/&gt;/>/g; s/&amp;/\\&/g"
}

# Succeeds if all noted attributes are in the CIB, else has them written. What the attribute daemon knows is newer than our note.
restore_attributes() {
    present=$(attributes) || return 1
    missing=
    while IFS='"' read -r attribute value; do
        if [ -z "$value" ] || printf '%s\n' "$present" | cut -d '"' -f 1 | grep -qxF -- "$attribute"; then continue; fi
        missing="$missing $attribute"
        known=$(ask attrd_updater --query --node "$here" --name "$attribute") || case $? in 102 | 124) continue ;; esac
        if ! printf '%s\n' "$known" | grep -q 'value="[^"]'; then
            ask attrd_updater --node "$here" --name "$attribute" --update "$value" >/dev/null
        fi
    done <"$notes/attributes"
    if [ -z "$missing" ]; then return 0; fi
    ask attrd_updater --refresh >/dev/null
    sleep 1
    return 1
}

pacemaker_environment() {
    for parent in $(running pacemakerd); do tr '\0' '\n' <"/proc/$parent/environ" || return 1; done
}

# Such connections live in the controller, and would end with it.
remote_connections() {
    ended="../lrm_rsc_op[@operation='stop' or @rc-code='7']"
    status_part "/lrm_resource[@provider='pacemaker' and @type='remote']/lrm_rsc_op[@rc-code='0' and not($ended/@call-id >= @call-id)]"
}

# Prints something if SBD runs without a disk, as io.systole.cib.config.Sbd judges it. SBD then resets a host whose controller is
# gone for some seconds, also in maintenance mode.
diskless_sbd() {
    disk="@class='stonith' and (@type='fence_sbd' or @type='external/sbd')"
    is_true="contains(' true yes y on 1 ', concat(' ', translate(@value, 'TRUEYSON', 'trueyson'), ' '))"
    cib_part "//crm_config//nvpair[@name='have-watchdog' and $is_true and not(//primitive[($disk) or @template=//template[$disk]/@id])]"
}

end_scheduler() { # ID
    kill "$1" 2>/dev/null || true
    wait_until 10 is_gone "$1" || kill -KILL "$1" 2>/dev/null || true
    wait_until 60 has_successor "$1" || true # exchange reports that, after it has put the cluster back in order
}

# Changes the program by PUT, and ends the daemon if it is of that kind.
exchange() { # systole|stock PUT
    daemon=$(running "$1" | head -n 1)
    if [ -z "$daemon" ]; then
        "$2"
        return
    fi
    environment=$(pacemaker_environment) || postpone "$2" "It is not known whether PCMK_fail_fast is set, which would reset this host if its scheduler ended."
    if printf '%s\n' "$environment" | grep -qiE '^(PCMK|HA)_fail_fast=(1|y|yes|on|true|.*pacemaker.*)$'; then
        postpone "$2" "PCMK_fail_fast is set, so Pacemaker would reset this host if its scheduler ended."
    fi
    state=S_NOT_DC
    if [ -n "$(running controller)" ] && ! { wait_until 60 knows_name && wait_until 60 has_joined; }; then
        fail 75 "The cluster has been busy for a minute, and nothing has been changed. Try again when it is idle."
    fi
    if [ "$state" = S_IDLE ]; then
        exchange_on_dc "$2"
    else
        "$2"
        echo "$daemon" >"$notes/ending"
        end_scheduler "$daemon"
        rm -f "$notes/ending"
    fi
    is_gone "$daemon" ||
        fail 75 "The former scheduler still runs, because maintenance mode could not be confirmed. See crm_mon, and try again."
    has_successor "$daemon" ||
        fail 70 "The new scheduler of this host does not answer. The reason is in Pacemaker's log (usually /var/log/pacemaker/pacemaker.log)."
}

postpone() { # PUT REASON
    "$1"
    fail 10 "$2 The running scheduler stays until Pacemaker is stopped here: drain the host, then \`systemctl restart pacemaker\`."
}

exchange_on_dc() { # PUT
    if ! connections=$(remote_connections) || ! sbd=$(diskless_sbd) || ! before=$(option maintenance-mode); then
        fail 1 "The CIB can't be read, or sets maintenance-mode more than once. Nothing has been changed."
    fi
    if [ -n "$connections" ]; then
        postpone "$1" "This host is the DC and holds connections to remote or guest nodes, which would end with its scheduler."
    fi
    if [ -n "$sbd" ]; then
        postpone "$1" "This host is the DC, and SBD has no disk: it could reset this host if its scheduler ended."
    fi
    trap '' HUP INT TERM PIPE # the mode must not stay
    if set_option systole-exchange "$here${before:+ $before}" && set_option maintenance-mode TRUE &&
        wait_until 20 is_in_maintenance && wait_until 60 is_idle && attributes >"$notes/attributes"; then
        "$1"
        echo "$daemon $(running controller | head -n 1) $(running attributes | head -n 1)" >"$notes/ending"
        finish
    else
        finish
        fail 75 "The cluster did not become idle in maintenance mode, so the scheduler was not exchanged. See crm_mon, and try again."
    fi
    trap - HUP INT TERM PIPE
}

reads_note() { note=$(option systole-exchange); }
is_our_turn() {
    reads_note || return 1
    [ -z "$note" ] || [ "${note%% *}" = "$here" ] || cluster_state | grep -F "<node name=\"${note%% *}\"" | grep -q ' online="false"'
}
unfinished() { fail 75 "$1, so the cluster is still in maintenance mode. See crm_mon and Pacemaker's log; then: systole scheduler finish"; }

# Does what an exchange has left to do: one of this host, or of a host that is offline.
finish() {
    if ! pacemaker_runs; then return; fi
    wait_until 30 reads_note || fail 75 "Pacemaker runs here, but does not answer. See crm_mon; then: systole scheduler finish"
    if [ -n "$note" ]; then
        wait_until 60 knows_name || unfinished "The controller of this host does not answer"
        wait_until 90 is_our_turn || fail 75 "The exchange of the scheduler on ${note%% *} is not finished. Run there: systole scheduler finish"
    fi
    if [ -n "$note" ]; then
        if [ "${note%% *}" = "$here" ] && [ -s "$notes/ending" ]; then restart_and_rejoin; fi
        case $note in *' '*) before=${note#* } ;; *) before= ;; esac
        mode=$(option maintenance-mode) || unfinished "The option maintenance-mode can't be read"
        if [ "$mode" = TRUE ]; then set_option maintenance-mode "$before" || unfinished "The option maintenance-mode can't be set"; fi
        set_option systole-exchange '' || fail 75 "The option systole-exchange can't be deleted. See crm_mon; then: systole scheduler finish"
    fi
    rm -f "$notes/ending" "$notes/attributes"
}

restart_and_rejoin() {
    read -r daemon controller attribute_daemon <"$notes/ending"
    # Pacemaker has been restarted since: the notes are of its former run.
    if ! running attributes | grep -qx -- "$attribute_daemon"; then return; fi
    if schedulers | grep -qx -- "$daemon"; then
        if ! is_in_maintenance; then return; fi
        end_scheduler "$daemon"
    fi
    wait_until 20 is_gone "$controller" || true # it stays if the host was no longer the DC
    { wait_until 120 has_joined && wait_until 120 is_idle; } || unfinished "$here has not joined again, or the cluster has not become idle"
    ask attrd_updater --refresh >/dev/null || true
    missing=
    wait_until 60 restore_attributes || unfinished "Attributes of $here are missing from the CIB (${missing# })"
    wait_until 60 is_idle || unfinished "The cluster has not become idle"
}
