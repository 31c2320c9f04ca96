import {Cluster, machines} from './cluster.js';
import {Change, Supposition, condition, consequences} from './whatif.js';
import {list, many, range, sentence} from './words.js';

/**
 * The one sentence about the cluster. A part is `[text, weight]`, where the weight is `strong`, `mark` or empty.
 *
 * @typedef {{
 *   tone: string,
 *   parts: !Array<!Array<string>>,
 *   facts: !Array<string>
 * }}
 */
export let Statement;

/**
 * @param {!Cluster} cluster
 * @return {!Statement}
 */
export function statement(cluster) {
    const {level, urgency, reason, remedy, mayLose, unknown = [], accepted = []} = cluster.protection;
    const facts = remedy && level !== 'in-maintenance' ? [remedy] : [];
    if (urgency === 'emergency') return {tone: 'emergency', parts: [['Emergency.', 'strong'], [sentence(reason)]], facts};
    if (urgency === 'requested') return {tone: 'kept', parts: [['Stopped on request.', 'strong'], [sentence(reason)]], facts: []};
    switch (level) {
        case 'protected':
            if (accepted.length) facts.push(`Apart from what is accepted: ${list(accepted)}.`);
            if (unknown.length)
                return {tone: 'safe', parts: [['Protected, as far as is known.', 'strong']], facts: [...unknown.map((it) => `Not known: ${it}.`), ...facts]};
            return {tone: 'safe', parts: [['Protected.', 'strong'], ...reserve(cluster, mayLose, reason)], facts};
        case 'in-maintenance':
            return {tone: 'kept', parts: [['In maintenance.', 'strong'], ...maintained(cluster)], facts};
        case 'at-risk':
            return {tone: 'warn', parts: [['At risk.', 'strong'], [sentence(reason)]], facts};
        default:
            return {tone: 'bad', parts: [['Unprotected.', 'strong'], [sentence(reason)]], facts};
    }
}

/**
 * @param {!Cluster} cluster
 * @param {!Array<string>} mayLose
 * @param {string} reason
 * @return {!Array<!Array<string>>}
 */
function reserve(cluster, mayLose, reason) {
    if (!mayLose.length) return [[sentence(reason)]];
    const what = machines(cluster)[0]?.kind === 'service' ? 'every service' : 'every VM';
    return [['The cluster can lose'], [anyOf(mayLose, cluster), 'mark'], [`now, and ${what} would come back.`]];
}

/**
 * @param {!Array<string>} mayLose one at a time
 * @param {!Cluster} cluster
 * @return {string}
 */
function anyOf(mayLose, cluster) {
    const active = [...cluster.hosts.values()].filter((host) => host.state === 'active');
    if (mayLose.length >= active.length) return 'any one host';
    return mayLose.length <= 3 ? list(mayLose, 3, 'or') : `one of ${mayLose.length} hosts`;
}

/**
 * States of hosts, and their words.
 *
 * @type {!Array<!Array>}
 */
const MAINTAINED = [
    [['empty', 'off'], 'drained'],
    [['draining'], 'being drained'],
    [['shutting-down'], 'shutting down'],
    [['blocked'], 'not empty yet'],
    [['refilling'], 'being refilled'],
];

/**
 * @param {!Cluster} cluster
 * @return {!Array<!Array<string>>}
 */
function maintained(cluster) {
    const said = [];
    const names = [];
    for (const [states, words] of MAINTAINED) {
        const these = [...cluster.hosts.values()].filter((host) => states.includes(host.state)).map((host) => host.name);
        names.push(...these);
        if (these.length) said.push(`${list(these)} ${these.length === 1 ? 'is' : 'are'} ${words}`);
    }
    const isOne = names.length === 1;
    const {reason, mayLose} = cluster.protection;
    if (!names.length) return [[sentence(reason)]];
    return [
        [`${list(said)}.`, 'mark'],
        [mayLose.length
            ? `The cluster can still lose ${anyOf(mayLose, cluster)}.`
            : `Until ${isOne ? 'it is' : 'they are'} back, the cluster can lose no other host.`],
    ];
}

/**
 * @param {!Supposition} supposed
 * @param {!Map<string, !Change>} found
 * @param {!Cluster} cluster
 * @return {!Statement}
 */
export function supposedStatement(supposed, found, cluster) {
    const kinds = (/** string */ kind) => [...found.values()].filter((change) => change.kind === kind);
    const outages = kinds('outage');
    const down = kinds('down');
    const live = [...kinds('live'), ...kinds('later')];
    const refused = Object.entries(supposed.migrate).filter(([vm]) => found.get(vm)?.kind === 'stays');
    if (refused.length && refused.length === found.size)
        return {
            tone: 'if',
            parts: [[`${list(refused.map(([vm, host]) => `${vm} can’t migrate to ${host}`))}.`, 'strong']],
            facts: refused.map(([vm]) => sentence(found.get(vm).reason)),
        };
    const parts = [[condition(supposed), 'strong']];
    if (outages.length) {
        parts.push([`${many(outages.length, 'VM')} would be interrupted for`]);
        parts.push([range(outages.map((change) => change.seconds)), 'mark']);
        if (!down.length) parts.push([outages.length > 1 ? ', and all of them would come back.' : ', and come back.']);
    }
    if (down.length) {
        const which = list([...found].filter(([, change]) => change.kind === 'down').map(([id]) => id), 3);
        parts.push([outages.length ? 'and' : '']);
        parts.push([`${which} would stay down.`, 'mark']);
    }
    if (!outages.length && !down.length) {
        if (live.length) parts.push([`${many(live.length, 'VM')} would move live, and`]);
        parts.push(['no VM would be interrupted.', 'mark']);
    }
    return {tone: 'if', parts: parts.filter(([text]) => text), facts: consequences(found, cluster)};
}

/**
 * @param {!Cluster} cluster
 * @return {!Array<string>} the drained hosts, unless something more urgent is to be done
 */
export function toUndrain({protection, hosts}) {
    if (protection.level !== 'in-maintenance') return [];
    return [...hosts.values()].filter((host) => host.drain && host.state !== 'refilling').map((host) => host.name);
}
