import * as api from './api.js';
import {day, list, many} from './words.js';

const NUMBERS = ['no', 'one', 'two', 'three', 'four', 'five', 'six'];

/** By the cause of a downtime: of one VM, and of several. */
const INTERRUPTIONS = {
    lost: ['went down with its host', 'went down with their host'],
    crashed: ['crashed', 'crashed'],
    stopped: ['was stopped', 'were stopped'],
    unknown: ['went down for an unknown reason', 'went down for unknown reasons'],
};

/**
 * @param {!api.Moves} history of the VMs
 * @param {number} now
 * @return {string} `Last night: three hosts emptied, no VM stopped`
 */
export function title({from, moves, downtimes, drains}, now) {
    const emptied = new Set(drains.filter((it) => it.emptied && Date.parse(it.emptied) > Date.parse(from)).map((it) => it.host)).size;
    const arrived = moves.filter((move) => move.how === 'migrated' && !move.failure && move.took !== undefined).length;
    const said = emptied ? [`${NUMBERS[emptied] ?? emptied} ${emptied === 1 ? 'host' : 'hosts'} emptied`]
        : arrived || !downtimes.length ? [many(arrived, 'live move')] : [];
    for (const [cause, verbs] of Object.entries(INTERRUPTIONS)) {
        const names = [...new Set(downtimes.filter((it) => it.cause === cause).map((it) => it.resource))];
        if (names.length) said.push(`${names.length > 2 ? many(names.length, 'VM') : list(names)} ${verbs[names.length === 1 ? 0 : 1]}`);
    }
    return `${daytime(Date.parse(from), now)}: ${[...said, ...(downtimes.length ? [] : ['no VM stopped'])].join(', ')}`;
}

/**
 * @param {number} time
 * @param {number} now
 * @return {string}
 */
function daytime(time, now) {
    const date = new Date(time);
    const hours = (now - time) / 3600e3;
    const isSame = date.toDateString() === new Date(now).toDateString();
    const isNight = date.getHours() < 6 || date.getHours() >= 22;
    if (isNight && hours > 2 && hours < 22) return 'Last night';
    if (isSame) return 'Today';
    if (new Date(now - 86400e3).toDateString() === date.toDateString()) return 'Yesterday';
    return day(date);
}
