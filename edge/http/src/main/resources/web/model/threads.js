import * as api from './api.js';
import {changed} from './changed.js';

/**
 * The way of each VM over the hosts, as a line. Every host is a band of seats, and a line keeps its seat while
 * the VM stays.
 */

/** @typedef {{host: string, seat: number}} */
export let Place;

/**
 * `kind`: `stay`, `move` from one place to the other, `outage` between them, or `attempt`: a migration that
 * failed, while the VM ran on.
 *
 * @typedef {{kind: string, from: !Place, to: !Place, start: number, end: number}}
 */
export let Piece;

/** @typedef {{vm: string, pieces: !Array<!Piece>}} */
export let Thread;

/**
 * @typedef {{
 *   from: number,
 *   until: number,
 *   threads: !Array<!Thread>,
 *   seats: !Map<string, number>
 * }}
 */
export let Weave;

/**
 * @param {!api.Moves} history
 * @param {!Array<string>} vms those to draw, in their order
 * @param {!Array<string>} hosts
 * @return {!Weave}
 */
export function weave(history, vms, hosts) {
    const from = Date.parse(history.from);
    const until = Date.parse(history.until);
    const seating = new Seating(hosts);
    const threads = new Map();
    for (const vm of vms) threads.set(vm, {vm, pieces: [], since: from, place: null});
    for (const vm of vms) {
        const host = history.start[vm];
        if (host && hosts.includes(host)) threads.get(vm).place = seating.take(vm, host);
    }
    for (const event of events(history, until)) {
        const thread = threads.get(event.move.resource);
        if (!thread) continue;
        if (event.isEnd) arrive(thread, event, seating);
        else leave(thread, event, seating);
    }
    for (const thread of threads.values()) if (thread.place && thread.since < until) stay(thread, until);
    return {
        from,
        until,
        threads: [...threads.values()].map(({vm, pieces}) => ({vm, pieces})),
        seats: new Map(hosts.map((host) => [host, seating.size(host)])),
    };
}

/**
 * @typedef {{
 *   vm: string,
 *   pieces: !Array<!Piece>,
 *   since: number,
 *   place: ?Place,
 *   next: (?Place|undefined),
 *   left: (number|undefined)
 * }}
 */
let Open;

/** @typedef {{time: number, isEnd: boolean, move: !api.Move}} */
let Event;

/**
 * @param {!api.Moves} history
 * @param {number} until
 * @return {!Array<!Event>} beginnings and ends of all moves, in their order
 */
function events(history, until) {
    const all = changesOfPlace(history).flatMap((move) => {
        const start = Date.parse(move.began);
        const end = Math.min(until, start + (move.took ?? Infinity) * 1000);
        return [{time: start, isEnd: false, move}, {time: end, isEnd: true, move}];
    });
    // An end before the beginnings of the same moment, but never before its own beginning.
    return all.sort((a, b) => a.time - b.time
        || (a.move === b.move ? Number(a.isEnd) - Number(b.isEnd) : Number(b.isEnd) - Number(a.isEnd)));
}

/**
 * @param {!Open} thread
 * @param {!Event} event
 * @param {!Seating} seating
 */
function leave(thread, {time, move}, seating) {
    thread.left = time;
    thread.next = move.to ? seating.take(thread.vm, move.to) : null;
}

/**
 * @param {!Open} thread
 * @param {!Event} event
 * @param {!Seating} seating
 */
function arrive(thread, {time, move}, seating) {
    const {place, next, left} = thread;
    if (left === undefined) return;
    thread.left = undefined;
    if (move.failure) {
        if (place && next) thread.pieces.push({kind: 'attempt', from: place, to: next, start: left, end: time});
        if (next && next.host !== place?.host) seating.free(thread.vm, next);
        return;
    }
    if (place) {
        stay(thread, left);
        if (next) {
            const kind = move.how === 'migrated' ? 'move' : 'outage';
            thread.pieces.push({kind, from: place, to: next, start: left, end: time});
        }
        if (next?.host !== place.host) seating.free(thread.vm, place);
    }
    thread.place = next ?? null;
    thread.since = time;
}

/**
 * @param {!Open} thread
 * @param {number} end
 */
function stay(thread, end) {
    const place = /** @type {!Place} */ (thread.place);
    thread.pieces.push({kind: 'stay', from: place, to: place, start: thread.since, end});
}

/** The seats of all hosts. A VM that comes back gets its old seat. */
class Seating {
    /** @param {!Array<string>} hosts */
    constructor(hosts) {
        /** @private {!Map<string, string>} where each VM was first */
        this.homes = new Map();
        /** @private {!Map<string, !Array<string>>} the VM that first had each seat */
        this.owners = new Map(hosts.map((host) => [host, []]));
        /** @private {!Map<string, !Set<number>>} */
        this.taken = new Map(hosts.map((host) => [host, new Set()]));
    }

    /**
     * @param {string} vm
     * @param {string} host
     * @return {?Place}
     */
    take(vm, host) {
        if (!this.homes.has(vm)) this.homes.set(vm, host);
        const owners = this.owners.get(host);
        const taken = this.taken.get(host);
        if (!owners || !taken) return null;
        let seat = owners.indexOf(vm);
        if (seat < 0) seat = owners.findIndex((owner, index) => owner === '' && !taken.has(index));
        if (seat < 0) seat = owners.length;
        owners[seat] = vm;
        taken.add(seat);
        return {host, seat};
    }

    /**
     * @param {string} vm
     * @param {!Place} place
     */
    free(vm, {host, seat}) {
        this.taken.get(host).delete(seat);
        // A seat is kept for the VM that was there first, and given to the next guest after any other.
        if (this.homes.get(vm) !== host) this.owners.get(host)[seat] = '';
    }

    /**
     * @param {string} host
     * @return {number}
     */
    size(host) {
        return this.owners.get(host).length;
    }
}

/**
 * @param {!Array<!api.Move>} moves
 * @return {!Array<!api.Move>} a failed migration counts as done if the VM's next move starts on its target
 */
function withArrivals(moves) {
    const following = new Map();
    return [...moves].sort((a, b) => Date.parse(b.began) - Date.parse(a.began)).map((move) => {
        const hasArrived = move.failure && move.how === 'migrated' && following.get(move.resource) === move.to;
        if (move.from) following.set(move.resource, move.from);
        return hasArrived ? /** @type {!api.Move} */ (Object.assign({}, move, {failure: undefined})) : move;
    }).reverse();
}

/**
 * @param {!api.Moves} history
 * @return {!Array<!api.Move>} the migrations, each downtime as one restart, and the starts of VMs that were down before the beginning
 */
function changesOfPlace({moves, downtimes}) {
    const seconds = (/** string */ from, /** string */ until) => (Date.parse(until) - Date.parse(from)) / 1000;
    const of = (/** !api.Move */ move) => downtimes.filter((it) => it.resource === move.resource);
    const migrations = withArrivals(moves).filter((move) => move.how === 'migrated').map((move) => {
        const cut = of(move).map((it) => seconds(move.began, it.from)).find((after) => after >= 0 && after < (move.took ?? Infinity));
        return cut === undefined ? move : changed(move, {took: cut, failure: 'it went down'});
    });
    const starts = moves.filter((move) => move.how === 'started' && !move.failure && !of(move).some((it) => seconds(it.from, move.began) >= 0));
    const restarts = downtimes.map(({resource, host, from, until, startedOn}) => /** @type {!api.Move} */ (
        {resource, how: 'restarted', from: host, to: startedOn ?? host, began: from, took: until ? seconds(from, until) : undefined}));
    return [...migrations, ...starts, ...restarts];
}
