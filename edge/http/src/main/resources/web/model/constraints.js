import * as api from './api.js';
import {command} from './commands.js';
import {list} from './words.js';

/**
 * A dependency of the first VM on the second, or a separation of all; to be added, or to be removed.
 * `kind` is a key of `KINDS`, or `optional`, which only other tools write.
 *
 * @typedef {{kind: string, vms: !Array<string>, remove: boolean}}
 */
export let Constraint;

/** @type {!Map<string, string>} the words between the names */
export const KINDS = new Map([
    ['depends', 'starts after and restarts with'],
    ['start-only', 'starts after, but does not restart with'],
    ['apart', 'avoids, if possible, the host of'],
    ['always-apart', 'never shares a host with'],
]);

/**
 * @param {!Constraint} constraint
 * @return {boolean}
 */
export function isSeparation({kind}) {
    return kind === 'apart' || kind === 'always-apart';
}

/**
 * @param {!Constraint} constraint
 * @return {string}
 */
export function described({kind, vms}) {
    return vms.length > 2 ? `${list(vms)} ${kind === 'apart' ? 'are kept on different hosts if possible' : 'never share a host'}`
        : `${vms[0]} ${KINDS.get(kind) ?? 'starts, if both are starting, after'} ${vms[1]}`;
}

/**
 * @param {!Constraint} constraint
 * @return {string} the command that adds or removes it
 */
export function commandFor(constraint) {
    const {kind, vms, remove} = constraint;
    const options = remove ? ['--remove'] : kind === 'always-apart' ? ['--always'] : kind === 'start-only' ? ['--start-only'] : [];
    return isSeparation(constraint) ? command('separate', ...vms, ...options) : command('depend', vms[0], '--on', vms[1], ...options);
}

/**
 * @param {!api.Dependencies} dependencies
 * @return {!Array<!Constraint>} what can be removed: not an ordering that applies to several pairs
 */
export function removable({orderings, colocations}) {
    const pairs = new Map();
    for (const {id} of orderings) pairs.set(id, (pairs.get(id) ?? 0) + 1);
    const isStart = (/** string */ action) => action === 'start' || action === 'promote';
    const dependencies = orderings
        .filter((it) => pairs.get(it.id) === 1 && it.kind !== 'serialize' && isStart(it.firstAction) && isStart(it.thenAction))
        .map((it) => ({kind: it.kind === 'optional' ? 'optional' : it.symmetrical ? 'depends' : 'start-only', vms: [it.then, it.first], remove: true}));
    /** @type {!Map<string, !Constraint>} */
    const separations = new Map();
    for (const it of colocations) {
        if (!it.score.startsWith('-')) continue;
        const vms = [...new Set([...(separations.get(it.id)?.vms ?? []), it.resource, it.with])];
        separations.set(it.id, {kind: it.score === '-INFINITY' ? 'always-apart' : 'apart', vms, remove: true});
    }
    return [...dependencies, ...separations.values()];
}
