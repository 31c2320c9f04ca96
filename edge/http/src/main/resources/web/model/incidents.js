import * as api from './api.js';

/**
 * Something that happened without a decision. `kinds` are those of the timeline’s filters.
 *
 * @typedef {{at: string, text: string, kinds: !Array<string>}}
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
 * @param {{hosts: !Array<!api.HostEvent>, alarms: !Array<!api.FalseAlarm>, failedChecks: !Array<!api.FailedCheck>,
 *     downtimes: !Array<!api.Downtime>, drains: !Array<!api.PastDrain>, serviceOutages: !Array<!api.ServiceOutage>}} history
 * @return {!Array<!Incident>}
 */
export function incidents({hosts = [], alarms = [], failedChecks = [], downtimes = [], drains = [], serviceOutages = []}) {
    const ofHost = (/** string|undefined */ at, /** string */ text) => (at ? [{at, text, kinds: ['hosts']}] : []);
    return [
        ...hosts.map((it) => ({
            at: it.at,
            text: `${it.host} ${WORDS.get(it.what) ?? it.what}${it.resources.length ? `; ${it.resources.join(', ')} went down with it` : ''}`,
            kinds: it.resources.length ? ['hosts', 'interruptions'] : ['hosts'],
        })),
        ...drains.flatMap(({host, from, emptied, until}) =>
            [...ofHost(from, `the drain of ${host} began`), ...ofHost(emptied, `${host} was empty`), ...ofHost(until, `the drain of ${host} ended`)]),
        ...downtimes.filter((it) => it.cause === 'crashed')
            .map((it) => ({at: it.from, text: `${it.resource} was found dead on ${it.host}`, kinds: ['interruptions', 'failures']})),
        ...downtimes.filter((it) => it.cause === 'unknown')
            .map((it) => ({at: it.from, text: `${it.resource} went down; the cluster’s records don’t show why`, kinds: ['interruptions']})),
        ...serviceOutages.flatMap(({resource, from, until}) => (until ? [{
            at: until,
            text: `the service of ${resource} was down for ${Math.round((Date.parse(until) - Date.parse(from)) / 1000)} s`,
            kinds: ['interruptions'],
        }] : [])),
        ...alarms.map((it) => ({at: it.at, text: `${it.resource} kept running on ${it.host} after a false alarm (${it.failure})`, kinds: ['failures']})),
        ...failedChecks.map((it) => ({
            at: it.at,
            text: `${it.resource} became unhealthy on ${it.host}: its check ${it.hasRun ? 'has failed' : 'could not run'}${it.output ? ` (${it.output})` : ''}`,
            kinds: ['failures'],
        })),
    ];
}
