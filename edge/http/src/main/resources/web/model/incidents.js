import * as api from './api.js';

/**
 * Something that happened without a decision.
 *
 * @typedef {{at: string, text: string}}
 */
export let Incident;

/** @type {!Map<string, string>} */
const WORDS = new Map([
    ['lost', 'was lost'],
    ['fenced', 'was fenced'],
    ['fencing-failed', 'could not be fenced'],
    ['confirmed-off', 'was confirmed to be off'],
    ['left', 'left the cluster'],
    ['joined', 'joined the cluster'],
]);

/**
 * @param {!Array<!api.HostEvent>} hosts
 * @param {!Array<!api.FalseAlarm>} alarms
 * @param {!Array<!api.FailedCheck>=} checks
 * @return {!Array<!Incident>}
 */
export function incidents(hosts, alarms, checks = []) {
    return [
        ...hosts.map((it) => ({
            at: it.at,
            text: `${it.host} ${WORDS.get(it.what) ?? it.what}${it.resources.length ? `; ${it.resources.join(', ')} went down with it` : ''}`,
        })),
        ...alarms.map((it) => ({at: it.at, text: `${it.resource} kept running on ${it.host} after a false alarm (${it.failure})`})),
        ...checks.map((it) => ({
            at: it.at,
            text: `${it.resource} became unhealthy on ${it.host}: its check ${it.hasRun ? 'has failed' : 'could not run'}${it.output ? ` (${it.output})` : ''}`,
        })),
    ];
}
