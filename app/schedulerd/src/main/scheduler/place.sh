# shellcheck shell=sh disable=SC2154 # switch-scheduler reads this file, and sets `ours`
# Which program stands at the path that Pacemaker starts as its scheduler. Only files are changed here, no process.
#
# Where Systole is chosen, the path is a link to it, and Pacemaker's own program stands beside it with .stock at its end.
# There is a program at the path at any moment: Pacemaker may want to start it.

usual_folders="/usr/libexec/pacemaker /usr/lib/pacemaker"

# Sets place: the path that Pacemaker starts. Both usual folders may exist: it is in the one with the controller. Once
# Pacemaker is removed, it is in the one with what we have left there.
find_place() {
    PACEMAKER_SCHEDULERD=
    # shellcheck source=/dev/null
    if [ -r /etc/default/systole ]; then . /etc/default/systole; fi
    place=$PACEMAKER_SCHEDULERD
    for sign in pacemaker-controld pacemaker-schedulerd.stock pacemaker-schedulerd; do
        for usual in $usual_folders; do
            if [ -z "$place" ] && [ -e "$usual/$sign" ]; then place=$(readlink -f -- "$usual")/pacemaker-schedulerd; fi
        done
    done
}

# A link to our program, or a copy of it.
is_ours() { [ "$(readlink -f -- "$place")" = "$ours" ] || cmp -s -- "$place" "$ours"; }

which_program() {
    if [ -z "$place" ]; then echo none
    elif is_ours; then if [ -e "$place.stock" ]; then echo systole; else echo none; fi
    elif [ -e "$place" ]; then echo stock
    else echo none; fi
}

# dpkg may also be installed as a mere tool, on a host of rpm.
has_diversions() {
    dpkg-query --show dpkg >/dev/null 2>&1 && return
    case $? in 1 | 127) return 1 ;; esac
    fail 1 "The database of dpkg can't be read, so the scheduler's program was not changed. See: dpkg --audit"
}

# With a diversion, packages of Pacemaker write their program to the path with .stock.
divert() { # --add --divert PATH, or --remove
    if has_diversions; then dpkg-divert --quiet --package systole --no-rename "$@" "$place"; fi
}
is_diverted() {
    has_diversions || return 1
    true_name=$(dpkg-divert --truename "$place") || fail 1 "The diversions of dpkg can't be read, so the scheduler's program was not changed."
    [ "$true_name" != "$place" ]
}

# Without a diversion, a package of Pacemaker replaces or removes our link, and the program beside it is an outdated one.
is_stock_aside() { [ -e "$place.stock" ] && { is_ours || is_diverted; }; }

put_ours() {
    if ! is_ours && ! is_stock_aside; then ln -f -- "$place" "$place.stock"; fi
    divert --add --divert "$place.stock"
    ln -sfn -- "$ours" "$place.new"
    mv -fT -- "$place.new" "$place"
}

put_stock() {
    # mv refuses two names of one file, which a put_ours leaves that was interrupted.
    if is_stock_aside && ! cmp -s -- "$place.stock" "$place"; then mv -fT -- "$place.stock" "$place"
    elif is_ours; then rm -f -- "$place"; fi # Pacemaker has been removed meanwhile
    rm -f -- "$place.stock"
    divert --remove
    rmdir --ignore-fail-on-non-empty -- "${place%/*}" 2>/dev/null || true
}

# After a package of Pacemaker was installed: where Systole was chosen, it has the place again, also in another folder.
keep_place() {
    if [ ! -e "$place" ]; then return; fi
    if [ -e "$place.stock" ]; then put_ours; fi
    for usual in $usual_folders; do
        former=$usual/pacemaker-schedulerd
        if [ ! -e "$usual/pacemaker-controld" ] && [ "$(readlink -f -- "$usual")" != "${place%/*}" ] &&
            { [ -e "$former.stock" ] || [ "$(readlink -- "$former")" = "$ours" ]; }; then
            put_ours
            place=$former
            put_stock
            find_place
        fi
    done
}
