# shellcheck shell=sh
# Part of switch-scheduler: one exchange at a time in a cluster. An exchange on the DC makes another host the DC, and that one must
# have a scheduler then.
#
# A host claims the turn by a private node attribute. All hosts see the claims in the same order, so a host that sees its own and
# no other has the turn. It changes its claim every ten seconds; a claim that stays the same for a minute is left from a crash.
turn=systole-exchange-turn

claim() { ask attrd_updater --private --name "$turn" --update "$@" >/dev/null; } # VALUE [--node HOST]
new_claim() { cut -c 1-8 /proc/sys/kernel/random/uuid; }

# Prints HOST VALUE for each claim; fails if they are not known.
claims() {
    answer=$(ask attrd_updater --query --all --name "$turn") || case $? in 78 | 105) ;; *) return 1 ;; esac
    printf '%s\n' "$answer" | sed -n 's/.* host="\([^"]*\)" value="\([0-9a-f][0-9a-f]*\)".*/\1 \2/p'
}

has_turn() {
    # This also ends a claim of a crashed exchange on this host: the caller has the host's lock.
    claim '' && others=$(claims) || return 1
    if [ -z "$others" ]; then
        mine=$(new_claim)
        claim "$mine" && sleep 0.3 && all=$(claims) && [ "${all#* }" = "$mine" ] && return
        claim ''
    elif [ "$others" != "$seen" ]; then
        seen=$others seen_at=$(date +%s)
    elif [ $(($(date +%s) - seen_at)) -ge 60 ]; then
        claim '' --node "${others%% *}"
    fi
    sleep "0.$(($(od -An -N1 -tu1 /dev/urandom) % 10))" # two hosts must not meet again
    return 1
}

# Keeps the turn until this script ends.
take_turn() {
    seen='' others=''
    if ! wait_until 30 claims >/dev/null; then
        fail 75 "Pacemaker runs here, but does not answer, so nothing has been changed. See crm_mon, and try again."
    fi
    if ! wait_until 600 has_turn; then
        fail 75 "The scheduler of another host has been in an exchange for ten minutes${others:+ (${others%% *})}, so nothing has been changed here. Try again when that has ended."
    fi
    while sleep 10 && kill -0 $$; do claim "$(new_claim)" || true; done </dev/null >/dev/null 2>&1 9>&- &
    renewal=$!
    trap 'kill "$renewal" 2>/dev/null || true; claim "" || true' EXIT
}
