import * as api from './api.js';
import {list} from './words.js';

/**
 * The state of a resource in a few words. `rank` is 0 for the worst.
 *
 * @typedef {{text: string, tone: string, rank: number}}
 */
export let StateWords;

/**
 * @param {!api.Resource} vm
 * @return {boolean} whether it is down only because it, or what it needs, is stopped on request
 */
export function isDeliberate({state, waitsFor}) {
    return state === 'disabled' || Boolean(waitsFor);
}

/**
 * @param {!api.Resource} vm
 * @return {!StateWords}
 */
export function stateWords({state, migration, twiceOn, waitsFor, managed}) {
    if (twiceOn?.length) return {text: `runs twice, on ${list(twiceOn)}`, tone: 'bad', rank: 0};
    if (waitsFor) return {text: `waits for ${waitsFor}`, tone: 'dim', rank: 5};
    switch (state) {
        case 'failed':
        case 'unhealthy':
            return {text: state, tone: 'bad', rank: 1};
        case 'down':
            return {text: 'not running', tone: 'bad', rank: 1};
        case 'unknown':
            return {text: state, tone: 'warn', rank: 2};
        case 'disabled':
            return {text: 'stopped on request', tone: 'dim', rank: 5};
        case 'running':
            return managed === false ? {text: 'unmanaged', tone: 'warn', rank: 3} : {text: state, tone: '', rank: 6};
        default:
            return {text: migration ? `migrating to ${migration.to}` : state, tone: 'move', rank: 4};
    }
}
