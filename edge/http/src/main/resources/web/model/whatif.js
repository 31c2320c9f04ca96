import * as api from './api.js';
import {changed} from './changed.js';
import {Cluster, machines} from './cluster.js';
import {list, many, range, sentence} from './words.js';

/**
 * What is supposed: failures, which can only be discarded, and changes, which can be applied.
 * It is the body of `POST /v1/plan`.
 *
 * @typedef {{
 *   lose: !Array<string>,
 *   failMigrations: !Array<string>,
 *   drain: !Array<string>,
 *   undrain: !Array<string>,
 *   migrate: !Object<string, string>
 * }}
 */
export let Supposition;

/** @type {!Supposition} */
const NOTHING = {lose: [], failMigrations: [], drain: [], undrain: [], migrate: {}};

/**
 * @param {!Object} some of the parts
 * @return {!Supposition}
 */
export function supposing(some) {
    return changed(NOTHING, some);
}

/**
 * What would happen to a VM. `kind`: `live`, `later` for a live migration at the second try, `outage`, `down` for good, or
 * `stays` where it should leave.
 *
 * @typedef {{kind: string, from: string, to: string, seconds: number, reason: string}}
 */
export let Change;

/**
 * @param {!api.Plan} plan
 * @param {!Cluster} cluster
 * @return {!Map<string, !Change>} by VM; what carries the VMs is left out
 */
export function changes(plan, cluster) {
    const found = new Map();
    const vms = new Set(machines(cluster).map((vm) => vm.id));
    for (const {vm, from = '', to = '', how, fails, reason} of plan.steps)
        if (fails) found.set(vm, {kind: 'stays', from, to: from, seconds: 0, reason: 'its migration would fail'});
        else if (how === 'live')
            found.set(vm, {kind: found.has(vm) ? 'later' : 'live', from, to, seconds: 0, reason: reason.at(-1) ?? ''});
    for (const {vm, from = '', to = '', seconds, reason} of plan.outages)
        found.set(vm, {kind: to ? 'outage' : 'down', from, to, seconds, reason});
    for (const {vm, host, reason} of plan.blockers)
        if (!found.has(vm)) found.set(vm, {kind: 'stays', from: host, to: host, seconds: 0, reason});
    for (const id of [...found.keys()]) if (!vms.has(id)) found.delete(id);
    return found;
}

/**
 * @param {!Supposition} supposed
 * @return {!Array<{list: string, id: string, text: string}>} a short sentence for each part
 */
export function parts(supposed) {
    const each = (/** string */ name, /** !Array<string> */ ids, /** function(string): string */ say) =>
        ids.map((id) => ({list: name, id, text: say(id)}));
    return [
        ...each('lose', supposed.lose, (id) => `${id} fails`),
        ...each('drain', supposed.drain, (id) => `${id} is drained`),
        ...each('undrain', supposed.undrain, (id) => `${id} is undrained`),
        ...each('migrate', Object.keys(supposed.migrate), (id) => `${id} migrates to ${supposed.migrate[id]}`),
        ...each('failMigrations', supposed.failMigrations, (id) => `${id} fails to migrate`),
    ];
}

/**
 * @param {?Supposition} supposed
 * @param {string} name
 * @param {string} id
 * @return {!Supposition} with the part, or without it if it was there
 */
export function toggled(supposed, name, id) {
    if (!supposed) return toggled(NOTHING, name, id);
    if (name === 'migrate') {
        const {[id]: _, ...rest} = supposed.migrate;
        return changed(supposed, {migrate: rest});
    }
    const ids = supposed[name];
    return changed(supposed, {[name]: ids.includes(id) ? ids.filter((it) => it !== id) : [...ids, id]});
}

/**
 * @param {!Supposition} supposed
 * @param {?api.Plan} plan
 * @return {number} how many parts can be applied
 */
export function applicable(supposed, plan) {
    const refused = new Set((plan?.blockers ?? []).map((blocker) => blocker.vm));
    const moves = Object.keys(supposed.migrate).filter((vm) => !refused.has(vm));
    return supposed.drain.length + supposed.undrain.length + moves.length;
}

/**
 * @param {!api.Plan} plan
 * @param {!Cluster} cluster
 * @return {!Array<string>} what happens to services beside the VMs
 */
export function besides(plan, cluster) {
    const vms = new Set(machines(cluster).map((vm) => vm.id));
    const others = plan.outages.filter(({vm, to}) => to && !vms.has(vm) && cluster.resources.get(vm)?.kind === 'service');
    return others.length
        ? [`${list(others.map((outage) => outage.vm), 3)} would be interrupted for ${range(others.map((outage) => outage.seconds))}`]
        : [];
}

/**
 * @param {!Supposition} supposed
 * @return {string} `If xen2 failed and db failed to migrate,`
 */
export function condition(supposed) {
    const said = [];
    const {lose, drain, undrain, migrate, failMigrations} = supposed;
    if (lose.length) said.push(`${list(lose)} failed`);
    if (drain.length) said.push(`${list(drain)} ${drain.length > 1 ? 'were' : 'was'} drained`);
    if (undrain.length) said.push(`${list(undrain)} took part again`);
    for (const [vm, host] of Object.entries(migrate)) said.push(`${vm} migrated to ${host}`);
    if (failMigrations.length) said.push(`${list(failMigrations)} failed to migrate`);
    return `If ${list(said)},`;
}

/**
 * @param {!Map<string, !Change>} found
 * @param {!Cluster} cluster
 * @return {!Array<string>} what else is worth a sentence
 */
export function consequences(found, cluster) {
    const of = (/** string */ kind) => [...found].filter(([, change]) => change.kind === kind);
    const said = [];
    const live = of('live');
    const later = of('later');
    const stays = of('stays');
    const inPlace = of('outage').filter(([, change]) => change.from === change.to);
    const vms = machines(cluster);
    const unaware = vms.filter((vm) => !['outage', 'down'].includes(found.get(vm.id)?.kind ?? '')).length;
    if (live.length && of('outage').length) said.push(`${many(live.length, 'VM')} would move live`);
    if (later.length)
        said.push(`${names(later)} would stay on ${later[0][1].from} and run on, and migrate at the second try`);
    if (stays.length)
        said.push(`${names(stays)} would stay on ${stays[0][1].from} and run on${stays.length > 1 ? '' : `. ${sentence(stays[0][1].reason)}`}`);
    if (unaware && unaware < vms.length) said.push(`${many(unaware, 'VM')} would keep running`);
    if (inPlace.length) said.push(`${names(inPlace)} would restart in place`);
    return said;
}

/**
 * @param {!Array<!Array>} entries
 * @return {string}
 */
function names(entries) {
    return list(entries.map(([id]) => id), 3);
}
