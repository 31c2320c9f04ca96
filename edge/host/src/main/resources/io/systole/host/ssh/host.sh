# shellcheck shell=sh
# The verbs of DomainHosts. SshHosts sends this text to sh on a host, followed by a call of serve with its input.
# Each verb has its subject as $1 and its text on the standard input. The exit code 3 means "absent".
unset LANGUAGE
export LC_ALL=C PATH="$PATH:/usr/local/sbin:/usr/sbin:/sbin"
xen=${XEN_CONFIG_DIR:-/etc/xen}

uri=qemu:///system own=${LIBVIRT_CONFIG_DIR:-/etc/libvirt/qemu}
if grep -qs control_d "${XEN_CAPABILITIES:-/proc/xen/capabilities}"; then uri=xen:///system own=/etc/libvirt/libxl; fi

# A question would start libvirt by its socket. Its unit conflicts with xendomains, whose stop saves or shuts down the guests.
may_ask_libvirt() {
    [ $uri = xen:///system ] && systemctl --quiet is-active xendomains 2>/dev/null || return 0
    systemctl --quiet is-active libvirtd virtxend && return
    echo "libvirt does not run, and its start would stop xendomains and its guests" >&2
    return 1
}

libvirt() {
    may_ask_libvirt && virsh --quiet --connect "$uri" "$@" </dev/null
}

# Ends with 3 only for "no such file". After any other error, such as a refusal or a stale handle, that is unknown.
exists() { # PATH
    error=$(stat -L -- "$1" 2>&1 >/dev/null) && return
    case $error in
        *'No such file or directory' | *'Not a directory') return 3 ;;
        *'Permission denied') echo "root has no access, as on NFS with root_squash; run chmod o+x on the directories above it" >&2 ;;
        *) echo "${error##*: }" >&2 ;;
    esac
    return 1
}

# A parameter may name a disk or a device by mistake.
is_definition() { # FILE
    exists "$1" || return
    [ -f "$1" ] && [ "$(stat -L -c %s -- "$1")" -le 1048576 ] && return
    echo "it is not a regular file of at most 1 MB" >&2
    return 1
}

helper() {
    [ -x /usr/lib/systole/helper ] && /usr/lib/systole/helper "$@" 2>"$work/helper" && return
    if [ -s "$work/helper" ] && ! grep -q ^usage: "$work/helper"; then
        cat "$work/helper" >&2
    else
        echo "this version of Systole's package is not installed" >&2
    fi
    return 1
}

list_libvirt() { # FACT OPTION..
    fact=$1
    shift
    names=$(libvirt list --name "$@") || return 1
    printf '%s\n' "$names" | awk -v fact="$fact" 'NF { sub(/ +$/, ""); print fact "\t" $0 }'
}

list_xen() {
    names=$(xl list </dev/null) || return 1
    printf '%s\n' "$names" | awk 'NR > 1 && $2 != 0 { print "XEN_RUNNING\t" $1 }'
}

list_files() { # FACT PATH..
    fact=$1
    shift
    for file; do
        case $file in *.previous) continue ;; esac
        [ ! -f "$file" ] || printf '%s\t\t%s\t%s\n' "$fact" "$file" "$(head -c 65536 -- "$file" | base64 -w 0)"
    done
}

# A host may have the tools of both hypervisors, and run one of them.
LIST() {
    installed='' answered=''
    if command -v virsh >/dev/null; then
        installed=yes
        list_libvirt DEFINED --all && list_libvirt RUNNING && list_libvirt SAVED --all --with-managed-save &&
            list_libvirt SNAPSHOTS --all --with-snapshot && list_libvirt AUTOSTART --all --autostart && answered=yes
    fi
    if command -v xl >/dev/null; then
        installed=yes
        list_xen && answered=yes
    fi
    [ "$installed" = "$answered" ] || return 1
    list_files XEN_FILE "$xen"/*.cfg "$xen"/vm/* "$xen"/auto/*
    list_files AUTOSTART "$xen"/auto/*
    for file in "${XENDOMAINS_SAVE:-/var/lib/xen/save}"/*; do
        [ ! -f "$file" ] || printf 'SAVED\t%s\t%s\n' "${file##*/}" "$file"
    done
    while IFS= read -r named; do list_files NAMED "$named"; done
}

DUMP() {
    libvirt dumpxml --inactive --security-info --domain "$1"
}

DUMP_LIVE() {
    libvirt dumpxml --domain "$1"
}

READ() {
    is_definition "$1" || return
    cat -- "$1"
}

digest() { # FILE; empty if it is missing
    [ ! -e "$1" ] || { sum=$(sha256sum <"$1") && printf %s "${sum%% *}"; }
}

versions_file() { # FILE
    printf %s "${1%/*}/.${1##*/}.versions"
}

READ_COPY() {
    is_definition "$1" || return
    cp -p -- "$1" "$work/copy" && stat -c %Y "$work/copy" || return 1
    is_definition "$(versions_file "$1")"
    case $? in 0) versions=$(head -n 1 -- "$(versions_file "$1")") || return 1 ;; 3) versions= ;; *) return 1 ;; esac
    printf '%s\n%s\n' "$(digest "$work/copy")" "$versions"
    cat "$work/copy"
}

LOCATE() {
    path=$1
    case $path in /*) ;; *) may_ask_libvirt || return 1; path=$(libvirt vol-path --pool "${1%%/*}" --vol "${1#*/}") || return 3 ;; esac
    case $path in /*) ;; *) echo "network $1" && return ;; esac
    if [ -b "$path" ]; then
        printf 'block %s\n' "$(realpath -- "$path")"
        find -L /dev/mapper /dev/drbd/by-res /dev/disk/by-path -samefile "$path" 2>/dev/null
        return 0
    fi
    path=$(realpath -m -- "$path") || return 1
    parent=$path
    until [ -e "$parent" ]; do parent=$(dirname -- "$parent"); done
    printf '%s %s\n' "$(findmnt --noheadings --output FSTYPE --target "$parent" | tail -n 1)" "$path"
    exists "$path"
}

# virt-xml-validate names lines, but needs xmllint, which is optional. The test driver of virsh has the same schema and defines
# nothing that lasts. Its other errors are about what only that driver lacks.
VALIDATE() {
    cd "$work" && cat >domain.xml || return 1
    if command -v virt-xml-validate >/dev/null && command -v xmllint >/dev/null; then
        virt-xml-validate domain.xml domain || return 1
    elif virsh --quiet --connect test:///default define --validate domain.xml 2>errors; then
        return
    elif grep -q 'failed to validate against schema' errors; then
        { echo "domain.xml does not match libvirt's schema:" && sed '1,/failed to validate against schema/d' errors; } >&2
        return 1
    fi
}

# A new file is for root alone, because it may hold passwords. An existing one keeps its owner and mode. The list of versions is replaced
# first, so that it has the content of the file at any moment.
WRITE() {
    IFS= read -r expected && IFS= read -r versions || return 1
    file=$(realpath -m -- "$1") && mkdir -p -- "${file%/*}" && new=$(mktemp "${file%/*}/.systole.XXXXXX") || return 1
    trap 'rm -f -- "$new" "$new.versions"' EXIT
    # One writer at a time, where the file system allows that.
    exec 9<"${file%/*}"
    flock -w 20 9 2>/dev/null
    is_definition "$file"
    case $? in 0) cp -p -- "$file" "$new" || return 1 ;; 3) ;; *) return 1 ;; esac
    cat >"$new" && (umask 077 && printf '%s\n' "$versions" >"$new.versions") && sync -- "$new" "$new.versions" || return 1
    if ! cmp -s -- "$new" "$file" && [ "$(digest "$file")" != "$expected" ]; then
        echo "$1 has changed meanwhile" >&2
        return 1
    fi
    mv -f -- "$new.versions" "$(versions_file "$1")" || return 1
    if cmp -s -- "$new" "$file"; then return; fi
    if [ -e "$file" ]; then cp -p --remove-destination -- "$file" "$file.previous" || return 1; fi
    mv -f -- "$new" "$file" && sync -- "${file%/*}"
}

SAVE_STATE() {
    helper save-state
}

RESET_STATE() {
    helper reset-state "$1"
}

TRY_STATE_DIRECTORY() {
    helper try-directory "$1"
}

TRY_HOOK() {
    helper try-hook
}

INSTALL_HOOK() {
    helper install-hook
}

# Fails if libvirt has no definition of its own. Its first one stays beside it, under a name that libvirt ignores.
keep_own() { # DOMAIN
    [ -e "$own/$1.xml" ] && { [ -e "$own/$1.xml.before-systole" ] || cp -p -- "$own/$1.xml" "$own/$1.xml.before-systole"; }
}

has_line() { # NAME; virsh pads its lists
    sed 's/ *$//' | grep -qxF -- "$1"
}

REDEFINE() {
    keep_own "$1" || return 0
    cat >"$work/domain.xml" && libvirt define "$work/domain.xml"
}

# libvirt would forget the snapshots of a transient domain when that stops. Checkpoints don't outlast a migration anyway.
UNDEFINE() {
    keep_own "$1" || return 0
    defined=$(libvirt list --name --all --persistent) || return 1
    # After a pivot libvirt writes the file of a domain that was undefined while it ran, and would load it at its next start.
    if ! printf '%s\n' "$defined" | has_line "$1"; then rm -f -- "$own/$1.xml" && return; fi
    [ -z "$(libvirt snapshot-list --name --domain "$1" 2>/dev/null)" ] || return 0
    libvirt list --name --all --with-managed-save | has_line "$1" && return 0
    case $uri in qemu*) libvirt undefine --keep-nvram --checkpoints-metadata --domain "$1" ;; *) libvirt undefine --domain "$1" ;; esac || [ ! -e "$own/$1.xml" ]
}

# The subject is a libvirt domain, or a file in /etc/xen/auto.
DISABLE_AUTOSTART() {
    case $1 in
        /*) if [ -L "$1" ]; then rm -- "$1"; else mv --backup=numbered -- "$1" "$xen/${1##*/}.was-auto"; fi ;;
        *) libvirt autostart --disable --domain "$1" ;;
    esac
}

USE_SYSTOLE() {
    command -v systole >/dev/null || return 3
    case $1 in --plan | --yes) set -- "$1" ;; *) set -- ;; esac
    LC_ALL=C.UTF-8 systole scheduler use systole "$@" >"$work/said" 2>&1
    case $? in 0 | 11) cat "$work/said" ;; *) cat "$work/said" >&2 && return 1 ;; esac
}

CHECK() {
    /usr/lib/systole/check-guest now "$1" 2>&1 || true
}

# Reads lines of VERB:SUBJECT:TEXT, and prints lines of reply:CODE:TEXT. Subjects and texts are in Base64.
serve() {
    work=$(mktemp -d) || exit 1
    trap 'rm -rf -- "$work"' EXIT
    trap 'exit 1' HUP INT PIPE TERM
    while IFS=: read -r verb subject text; do
        subject=$(printf %s "$subject" | base64 -d) && printf %s "$text" | base64 -d >"$work/in" || exit 1
        ("$verb" "$subject") <"$work/in" >"$work/out" 2>"$work/error"
        code=$?
        case $code in 0 | 3) output=out ;; *) output=error ;; esac
        printf '\nreply:%s:%s\n' "$code" "$(base64 -w 0 "$work/$output")"
    done
}
