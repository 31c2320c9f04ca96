import * as api from './api.js';

/**
 * Migrations and interruptions that are close in time. `decisions` has the numbers of those that belong to it, the newest first.
 *
 * @typedef {{from: number, until: number, decisions: !Array<string>}}
 */
export let Episode;

/** For what is still under way, or was never heard of again. In seconds. */
const UNTOLD = 30;

/** After so much quiet something new begins, in milliseconds. */
const QUIET = 40 * 60e3;

/**
 * @param {!Array<!api.Decision>} decisions the newest first
 * @param {!Array<!api.Downtime>} downtimes
 * @return {!Array<!Episode>} the newest first
 */
export function episodes(decisions, downtimes) {
    const span = (/** string */ time, /** number= */ seconds = UNTOLD) => ({from: Date.parse(time), until: Date.parse(time) + seconds * 1000});
    // A VM may be down for weeks, so only the ends of that time count.
    const spans = [
        ...decisions.flatMap((it) => it.moves).filter((move) => move.how === 'migrated').map((move) => span(move.began, move.took)),
        ...downtimes.flatMap(({from, until}) => (until ? [span(from, 0), span(until, 0)] : [span(from)])),
    ].sort((a, b) => b.from - a.from);
    const found = [];
    for (const {from, until} of spans) {
        const latest = found.at(-1);
        if (latest && latest.from - until < QUIET) {
            latest.from = from;
            latest.until = Math.max(latest.until, until);
        } else found.push({from, until});
    }
    const isIn = (/** {from: number, until: number} */ it, /** string */ time) => Date.parse(time) > it.from - QUIET / 2 && Date.parse(time) < it.until + QUIET / 2;
    return found.map((it) => ({from: it.from, until: it.until, decisions: decisions.filter(({at}) => isIn(it, at)).map(({number}) => number)}));
}

/**
 * @param {!api.Move} move
 * @return {boolean} whether it interrupted what ran
 */
export function isOutage(move) {
    return move.how === 'restarted' || move.how === 'stopped';
}
