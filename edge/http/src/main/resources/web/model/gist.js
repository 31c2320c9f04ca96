import * as api from './api.js';
import {list, many} from './words.js';

/** The `failure` of a migration that an operator has cancelled. */
const CANCELLED = 'it was cancelled';

const ATTEMPTS = {migrated: 'migrate', restarted: 'restart', started: 'start', stopped: 'stop'};

/** Fewer moves are told one by one, as the server does. */
const LEAST = 3;

/**
 * @param {!api.Decision} decision
 * @param {!Set<string>} vms what carries them is left out
 * @return {string} `8 VMs leave xen2 live`
 */
export function gist({summary = '', moves}, vms) {
    const ours = moves.filter((move) => vms.has(move.resource));
    if (ours.length < LEAST) return summary;
    const of = (/** string */ how) => ours.filter((move) => move.how === how && !move.failure);
    const names = (/** !Array<!api.Move> */ some) => list([...new Set(some.map((move) => move.resource))], 2);
    const cancelled = ours.filter((move) => move.failure === CANCELLED);
    const failed = ours.filter((move) => move.failure && move.failure !== CANCELLED);
    const said = [];
    if (of('migrated').length) said.push(`${many(of('migrated').length, 'VM')} ${direction(of('migrated'))} live`);
    if (of('restarted').length) said.push(`${names(of('restarted'))} ${of('restarted').length === 1 ? 'restarts' : 'restart'}`);
    if (of('started').length) said.push(many(of('started').length, 'VM starts', 'VMs start'));
    if (of('stopped').length) said.push(`${names(of('stopped'))} ${of('stopped').length === 1 ? 'stops' : 'stop'}`);
    if (cancelled.length) said.push(`the migration of ${names(cancelled)} was cancelled`);
    for (const [how, verb] of Object.entries(ATTEMPTS))
        if (failed.some((move) => move.how === how)) said.push(`${names(failed.filter((move) => move.how === how))} could not ${verb}`);
    return said.join(', ');
}

/**
 * @param {!Array<!api.Move>} moves
 * @return {string} `leave xen2`
 */
function direction(moves) {
    const from = new Set(moves.map((move) => move.from));
    const to = new Set(moves.map((move) => move.to));
    const [verbs, host] = from.size === 1
        ? [['leaves', 'leave'], [...from][0]]
        : to.size === 1 ? [['goes to', 'go to'], [...to][0]] : [['moves', 'move'], ''];
    return `${verbs[moves.length === 1 ? 0 : 1]} ${host}`.trim();
}
