import * as api from './api.js';
import {Cluster, cutOff, drainProgress, machines, machinesOn, memoryOn} from './cluster.js';
import {Change, Supposition} from './whatif.js';
import {clock, gigabytes, memory, many, rate, when} from './words.js';

/**
 * How a VM looks on a host. `place` tells its two tiles apart while it migrates. `more` stands before the note and
 * `tail` after it, where there is room. `look`: `rests`, `leaves`, `arrives`, `stuck`, `busy`, `failed`, `twice`, `unknown`; in a what-if
 * `would` and `gone`.
 *
 * @typedef {{
 *   id: string,
 *   place: string,
 *   look: string,
 *   more: string,
 *   note: string,
 *   tail: string,
 *   share: number,
 *   memory: (number|undefined)
 * }}
 */
export let Tile;

/**
 * What is shown besides the state: `stuck` could not leave in the drain that is planned; in a what-if also what
 * is supposed, and what would change.
 *
 * @typedef {{
 *   now: number,
 *   stuck: !Set<string>,
 *   supposed: ?Supposition,
 *   changes: ?Map<string, !Change>
 * }}
 */
export let Outlook;

/**
 * @param {!api.Host} host
 * @param {!Cluster} cluster
 * @param {!Outlook} outlook
 * @return {!Array<!Tile>} in the order of the configuration, so that a VM comes back to its old place; guests
 *     come last, so that they push nothing aside
 */
export function tilesOn(host, cluster, {now, stuck, changes}) {
    const tiles = [];
    const guests = [];
    // A what-if may bring VMs from anywhere.
    for (const vm of changes ? machines(cluster) : machinesOn(cluster, host.name)) {
        const change = changes?.get(vm.id);
        const tile = change
            ? supposedTile(change, host.name)
            : vm.migration && [vm.migration.from, vm.migration.to].includes(host.name)
                ? movingTile(vm.migration, host.name, now)
                : vm.twiceOn?.includes(host.name) ? {look: 'twice', note: 'runs twice'}
                    : vm.host !== host.name ? null
                    : stuck.has(vm.id) ? STUCK : restingTile(vm, host, now);
        if (!tile) continue;
        const isGuest = tile.look === 'would'
            ? change?.from !== host.name
            : (vm.home || tile.look === 'arrives') && vm.home !== host.name;
        const place = tile.look === 'arrives' ? `>${vm.id}` : vm.id;
        (isGuest ? guests : tiles).push({id: vm.id, place, more: '', tail: '', share: 0, memory: vm.memory, ...tile});
    }
    const delay = (/** !Tile */ tile) => changes?.get(tile.id)?.seconds ?? 0;
    return [...tiles, ...guests.sort((a, b) => delay(a) - delay(b))];
}

const STUCK = {look: 'stuck', note: 'can’t leave yet'};

/**
 * @param {!api.Migration} migration
 * @param {string} host
 * @param {number} now
 * @return {!Object}
 */
function movingTile(migration, host, now) {
    const {to, began, share, left} = migration;
    if (to === host) {
        const rest = cutOff(migration, now);
        if (rest !== undefined) return {look: 'arrives', more: 'times out in ', note: clock(rest)};
        return left === undefined
            ? {look: 'arrives', note: 'arriving'}
            : {look: 'arrives', more: 'arrives in ', note: clock(left)};
    }
    const note = share === undefined
        ? clock((now - Date.parse(began)) / 1000)
        : `${Math.floor(share * 100)} %`;
    return {
        look: 'leaves',
        note,
        tail: migration.rate === undefined ? '' : ` · ${rate(migration.rate)}`,
        share: share ?? 0,
    };
}

/**
 * @param {!api.Resource} vm
 * @param {!api.Host} host
 * @param {number} now
 * @return {!Object}
 */
function restingTile(vm, host, now) {
    if (vm.state === 'unknown') return {look: 'unknown', note: 'not heard of'};
    if (vm.state === 'failed' || vm.state === 'unhealthy') return {look: 'failed', note: vm.state};
    if (vm.state === 'starting' || vm.state === 'stopping') return {look: 'busy', note: vm.state};
    if (host.drain?.blockers.some((blocker) => blocker.resource === vm.id))
        return STUCK;
    if (vm.managed === false) return {look: 'stuck', note: 'unmanaged'};
    const away = vm.home && vm.home !== host.name ? `from ${vm.home}` : '';
    const size = vm.memory === undefined ? '' : memory(vm.memory);
    return {look: 'rests', more: away && size ? `${away} · ` : away, note: size};
}

/**
 * @param {!Change} change
 * @param {string} host
 * @return {?Object}
 */
function supposedTile({kind, from, to, seconds}, host) {
    if (kind === 'stays') return from === host ? {look: 'stuck', note: 'would stay'} : null;
    if (kind === 'down') return from === host ? {look: 'gone', note: 'would stay down'} : null;
    if (from === to)
        return from === host ? {look: 'would', more: 'restarts, ', note: `out ${clock(seconds)}`} : null;
    if (from === host) return {look: 'gone', note: `to ${to}`};
    if (to !== host) return null;
    return kind === 'live' || kind === 'later'
        ? {look: 'would', more: 'would arrive ', note: kind === 'live' ? 'live' : 'at the second try'}
        : {look: 'would', more: 'back after ', note: clock(seconds)};
}

/**
 * What stands under a host's name.
 *
 * @typedef {{tone: string, text: string, used: number, arriving: number, size: number}}
 */
export let Load;

/**
 * @param {!api.Host} host
 * @param {!Cluster} cluster
 * @param {!Outlook} outlook
 * @return {!Load} memory in MB
 */
export function load(host, cluster, {supposed, changes}) {
    const size = host.memory ?? 0;
    const {used, arriving} = memoryOn(cluster, host.name);
    if (supposed && changes) return supposedLoad(host, cluster, supposed, changes, used);
    const count = machinesOn(cluster, host.name).filter((vm) => vm.host === host.name).length;
    const usual = size && used + arriving
        ? `${gigabytes(used + arriving)} of ${gigabytes(size)} GB`
        : many(count, 'VM');
    const [tone, text] = stateWords(host, cluster) ?? ['', usual];
    return {tone, text, used, arriving, size};
}

/**
 * @param {!api.Host} host
 * @param {!Cluster} cluster
 * @return {?Array<string>} tone and text; null for a host at work
 */
function stateWords({name, state, drain}, cluster) {
    const {ran = [], remaining = []} = drain ?? {};
    const {all, moved} = drainProgress(cluster, name);
    const progress = `${moved} of ${all.length}`;
    switch (state) {
        case 'draining':
            return ['move', all.length ? `${progress} have left` : 'draining'];
        case 'refilling':
            return ['move', all.length ? `${progress} are back` : 'refilling'];
        case 'shutting-down':
            return ['move', 'shutting down'];
        case 'blocked':
            return ['warn', `${many(ran.filter((id) => remaining.includes(id)).length, 'VM')} can’t leave`];
        case 'empty':
            return ['safe', 'drained'];
        case 'off':
            return [drain ? 'safe' : 'warn', 'out of the cluster'];
        case 'lost':
            return ['bad', 'lost'];
        default:
            return null;
    }
}

/**
 * @param {!api.Host} host
 * @param {!Cluster} cluster
 * @param {!Supposition} supposed
 * @param {!Map<string, !Change>} changes
 * @param {number} used
 * @return {!Load}
 */
function supposedLoad(host, cluster, supposed, changes, used) {
    let arriving = 0;
    let leaving = 0;
    changes.forEach(({from, to}, id) => {
        const each = cluster.resources.get(id)?.memory ?? 0;
        if (from === to) return;
        if (to === host.name) arriving += each;
        if (from === host.name) leaving += each;
    });
    const stays = used - leaving;
    const size = host.memory ?? 0;
    if (supposed.lose.includes(host.name)) return {tone: 'if', text: 'would fail', used: 0, arriving: 0, size};
    const staying = [...changes.values()].filter(({kind, from}) => kind === 'stays' && from === host.name).length;
    const moved = [...changes.values()].filter(({from, to}) => from !== to);
    const isEmptied = moved.some(({from}) => from === host.name);
    const isFilled = moved.some(({to}) => to === host.name);
    const count = machinesOn(cluster, host.name).length + moved.filter(({to}) => to === host.name).length;
    const text = staying ? `${many(staying, 'VM')} would stay`
        : isFilled
            ? size ? `would use ${gigabytes(stays + arriving)} of ${gigabytes(size)} GB` : `would run ${many(count, 'VM')}`
            : isEmptied ? 'would be emptied' : size ? `${gigabytes(used)} of ${gigabytes(size)} GB` : many(count, 'VM');
    return {tone: isFilled || isEmptied || staying ? 'if' : '', text, used: stays, arriving, size};
}

/** Heights in pixels: a tile is as high as its VM is large, within limits. */
const TILE = {least: 27, perGigabyte: 1, most: 100, gap: 4, unknown: 8};

/**
 * @param {number|undefined} megabytes
 * @return {number}
 */
export function height(megabytes) {
    const gigabyte = megabytes === undefined ? TILE.unknown : megabytes / 1024;
    return Math.round(Math.min(TILE.most, TILE.least + gigabyte * TILE.perGigabyte));
}

/**
 * @param {!Cluster} cluster
 * @return {number} pixels that a column needs when one host is empty, so that nothing jumps meanwhile
 */
export function room(cluster) {
    const heights = machines(cluster).map((vm) => height(vm.memory) + TILE.gap);
    const total = heights.reduce((sum, each) => sum + each, 0);
    return Math.round(total / Math.max(1, cluster.hosts.size - 1) + Math.max(0, ...heights) / 2);
}
