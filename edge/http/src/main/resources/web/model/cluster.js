import * as api from './api.js';
import {changed} from './changed.js';

/**
 * What the server has said about the cluster until now. Never changed: an event makes a new one.
 * `isElecting`: there was a DC, and the hosts have not chosen the next one yet. A simulated cluster has none.
 *
 * @typedef {{
 *   index: string,
 *   at: string,
 *   name: string,
 *   dc: (string|undefined),
 *   isElecting: boolean,
 *   quorum: boolean,
 *   settled: boolean,
 *   policy: string,
 *   protection: !api.Protection,
 *   loads: !Array<!api.HostLoad>,
 *   services: !Array<!api.ServiceStatus>,
 *   failures: !Array<!api.TaskFailure>,
 *   hosts: !Map<string, !api.Host>,
 *   resources: !Map<string, !api.Resource>
 * }}
 */
export let Cluster;

/**
 * @param {!api.State} state
 * @return {!Cluster}
 */
export function fromState(state) {
    return {
        index: state.index,
        at: state.at,
        name: state.cluster,
        dc: state.dc,
        isElecting: false,
        quorum: state.quorum,
        settled: state.settled,
        policy: state.policy,
        protection: state.protection,
        loads: state.loads ?? [],
        services: state.services ?? [],
        failures: state.failures ?? [],
        hosts: new Map(state.hosts.map((host) => [host.name, host])),
        resources: new Map(state.resources.map((resource) => [resource.id, resource])),
    };
}

/**
 * @param {?Cluster} cluster null before the first event
 * @param {string} kind the event's name
 * @param {?} data
 * @return {?Cluster}
 */
export function withEvent(cluster, kind, data) {
    if (kind === 'state' && data.hosts && data.resources) return fromState(data);
    if (!cluster) return null;
    switch (kind) {
        case 'state':
            return changed(cluster, {
                ...data,
                name: data.cluster,
                dc: data.dc,
                isElecting: !data.dc && (Boolean(cluster.dc) || cluster.isElecting),
            });
        case 'host':
            return changed(cluster, {hosts: withHost(cluster.hosts, data)});
        case 'resource':
            return changed(cluster, {resources: withValue(cluster.resources, data.id, data)});
        case 'removed':
            return changed(cluster, {
                hosts: without(cluster.hosts, data.host),
                resources: without(cluster.resources, data.resource),
            });
        case 'drain':
            return withDrain(cluster, data);
        default:
            return cluster;
    }
}

/**
 * @param {!Cluster} cluster
 * @param {?} data
 * @return {!Cluster}
 */
function withDrain(cluster, data) {
    const host = cluster.hosts.get(data.host);
    if (!host) return cluster;
    const drained = changed(host, {state: data.state, drain: data.drain});
    return changed(cluster, {hosts: withHost(cluster.hosts, drained)});
}

/**
 * While anything moves in the cluster, the server calls a host that it has called empty `draining` again. Nothing can have come
 * to it meanwhile, and its buttons shall not change under the mouse.
 *
 * @param {!Map<string, !api.Host>} hosts
 * @param {!api.Host} host
 * @return {!Map<string, !api.Host>}
 */
function withHost(hosts, host) {
    const isStillEmpty = hosts.get(host.name)?.state === 'empty' && host.state === 'draining' && !host.drain?.remaining.length;
    return withValue(hosts, host.name, isStillEmpty ? changed(host, {state: 'empty'}) : host);
}

/**
 * @param {!Cluster} cluster
 * @param {!Iterable<{resource: string, share: (number|undefined), rate: (number|undefined), left: (number|undefined),
 *     round: (number|undefined), throttle: (number|undefined)}>} reports the latest of each migration
 * @return {!Cluster}
 */
export function withProgress(cluster, reports) {
    const resources = new Map(cluster.resources);
    for (const {resource: id, share, rate, left, round, throttle} of reports) {
        const resource = resources.get(id);
        if (!resource?.migration) continue;
        resources.set(id, changed(resource, {migration: changed(resource.migration, {share, rate, left, round, throttle})}));
    }
    return changed(cluster, {resources});
}

/**
 * @param {!api.Migration} migration
 * @param {number} now
 * @return {number|undefined} the seconds until its timeout, if that comes before its estimated end
 */
export function cutOff({began, left, limit}, now) {
    if (left === undefined || limit === undefined) return undefined;
    const rest = Math.max(0, limit - (now - Date.parse(began)) / 1000);
    return rest < left ? rest : undefined;
}

/**
 * @param {!Map<string, T>} map
 * @param {string} key
 * @param {T} value
 * @return {!Map<string, T>}
 * @template T
 */
function withValue(map, key, value) {
    return new Map(map).set(key, value);
}

/**
 * @param {!Map<string, T>} map
 * @param {string|undefined} key
 * @return {!Map<string, T>}
 * @template T
 */
function without(map, key) {
    if (key === undefined || !map.has(key)) return map;
    const rest = new Map(map);
    rest.delete(key);
    return rest;
}

/**
 * The VMs of a cluster; the services, if it has no VM. `on` has those that run on a host, or arrive there;
 * `moving` all that migrate.
 *
 * @typedef {{
 *   all: !Array<!api.Resource>,
 *   on: !Map<string, !Array<!api.Resource>>,
 *   moving: !Array<!api.Resource>
 * }}
 */
let Machines;

/** @type {!WeakMap<!Object, !Machines>} by `resources`, so that each picture counts them only once */
const known = new WeakMap();

/**
 * @param {!Cluster} cluster
 * @return {!Machines}
 */
function counted({resources}) {
    const before = known.get(resources);
    if (before) return before;
    const every = [...resources.values()];
    const vms = every.filter((resource) => resource.kind === 'vm');
    const all = vms.length ? vms : every.filter((resource) => resource.kind === 'service');
    const on = new Map();
    for (const vm of all)
        for (const host of new Set([vm.host, vm.migration?.from, vm.migration?.to, ...(vm.twiceOn ?? [])]))
            if (host) on.has(host) ? on.get(host).push(vm) : on.set(host, [vm]);
    const found = {all, on, moving: every.filter((resource) => resource.migration)};
    known.set(resources, found);
    return found;
}

/**
 * What the page draws as tiles.
 *
 * @param {!Cluster} cluster
 * @return {!Array<!api.Resource>}
 */
export function machines(cluster) {
    return counted(cluster).all;
}

/**
 * @param {!Cluster} cluster
 * @param {string} host
 * @return {!Array<!api.Resource>} what runs there, or arrives
 */
export function machinesOn(cluster, host) {
    return counted(cluster).on.get(host) ?? [];
}

/**
 * What stands under a host's VMs and carries them: storage, addresses, fence devices.
 *
 * @param {!Cluster} cluster
 * @param {string} host
 * @return {!Array<!api.Resource>}
 */
export function carriers(cluster, host) {
    const tiles = new Set(machines(cluster));
    return [...cluster.resources.values()].filter(
        (resource) => !tiles.has(resource) && isOn(resource, host));
}

/**
 * @param {!api.Resource} resource
 * @param {string} host
 * @return {boolean}
 */
export function isOn(resource, host) {
    return resource.host === host || resource.hosts.includes(host);
}

/**
 * @param {!Cluster} cluster
 * @return {!Array<!api.Resource>} those that migrate now
 */
export function migrating(cluster) {
    return counted(cluster).moving;
}

/**
 * @param {!Cluster} cluster
 * @param {string} host
 * @return {{used: number, arriving: number}} MB
 */
export function memoryOn(cluster, host) {
    let used = 0;
    let arriving = 0;
    for (const resource of machinesOn(cluster, host)) {
        if (resource.migration?.to === host) arriving += resource.memory ?? 0;
        else if (resource.host === host) used += resource.memory ?? 0;
    }
    return {used, arriving};
}

/**
 * @param {!Cluster} cluster
 * @param {string} host
 * @return {string} empty if the host does not report its load
 */
export function measuredLoad(cluster, host) {
    const load = cluster.loads.find((it) => it.host === host);
    return load ? `CPU ${load.cpu} %, memory ${load.memory} %` : '';
}

/**
 * @param {!api.Host} host on which nothing runs
 * @return {string} whether it may go
 */
export function permission({safeToPowerOff, mayShutDown, quorumNote}) {
    if (safeToPowerOff) return 'Safe to power off';
    if (mayShutDown) return 'May be shut down';
    return quorumNote ? 'Keep it on for the quorum' : 'Keep it on while VMs move';
}

/**
 * What leaves a drained host, or comes back to it. A group counts as its members, and what stays elsewhere after the drain doesn't count.
 *
 * @param {!Cluster} cluster
 * @param {string} name of the host
 * @return {{all: !Array<string>, moved: number}}
 */
export function drainProgress(cluster, name) {
    const host = cluster.hosts.get(name);
    const {ran = [], remaining = []} = host?.drain ?? {};
    const isReturn = host?.state === 'refilling';
    const isIn = (/** !Array<string> */ ids, /** !api.Resource */ it) => ids.includes(it.id) || ids.includes(it.group ?? '');
    const hasMoved = (/** !api.Resource */ it) =>
        Boolean(it.host) && !it.migration && it.state !== 'starting' && (it.host === name) === isReturn;
    const all = [...cluster.resources.values()].filter((it) => isIn(ran, it) && (!isReturn || hasMoved(it) || isIn(remaining, it)));
    return {all: all.map((it) => it.id), moved: all.filter(hasMoved).length};
}

/**
 * @param {!Cluster} cluster
 * @return {!Array<!api.Resource>}
 */
export function runningTwice(cluster) {
    return machines(cluster).filter((vm) => vm.twiceOn?.length);
}

/**
 * @param {!Array<!api.HostLoad>} loads not empty
 * @return {string} `kvm2 is the busiest, at 98 % of its memory`
 */
export function busiest(loads) {
    const {host, cpu, memory} = loads.reduce((a, b) => (Math.max(b.cpu, b.memory) > Math.max(a.cpu, a.memory) ? b : a));
    return `${host} is the busiest, at ${memory > cpu ? `${memory} % of its memory` : `${cpu} % CPU`}`;
}
