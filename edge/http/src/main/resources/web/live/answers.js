import * as api from '../model/api.js';
import {draw, drawSoon, now, page} from './page.js';
import {Refusal, callWithTag} from './server.js';

/**
 * An answer of the server, as far as it is there. `at` is the cluster's time when it was asked, `tag` the ETag of the configuration that a plan is based on.
 *
 * @typedef {{value: ?, problem: ?api.Problem, at: number, tag: string}}
 */
export let Answer;

/** @typedef {{answer: !Answer, changes: number, asked: number, isAsking: boolean, used: number}} */
let Entry;

/** An answer is asked for again at most so often, in milliseconds. */
const PACE = 1500;

/** An answer that no view has used for so long is forgotten, in milliseconds. */
const KEPT = 60e3;

/** @type {!Map<string, !Entry>} */
const entries = new Map();

/**
 * What a view needs besides the state. The view asks each time it is drawn, and gets the last answer at once;
 * a new one is fetched after the cluster has changed, and drawn when it is there.
 *
 * @param {string} path below `/v1/`; `{now}` stands for the cluster's time
 * @param {*=} body makes it a POST
 * @param {number=} pace for an answer that costs much
 * @return {!Answer}
 */
export function ask(path, body, pace = PACE) {
    const key = keyOf(path, body);
    const here = performance.now();
    const entry = entries.get(key) ?? {
        answer: {value: null, problem: null, at: 0, tag: ''},
        changes: -1,
        asked: -pace,
        isAsking: false,
        used: here,
    };
    entries.set(key, entry);
    entry.used = here;
    if (entry.changes === page.changes || entry.isAsking || page.link !== 'live') return entry.answer;
    const pause = entry.asked + pace - here;
    if (pause > 0) drawSoon(Math.min(pause, PACE));
    else fetchAnswer(entry, path, body);
    return entry.answer;
}

/**
 * @param {!Entry} entry
 * @param {string} path
 * @param {*} body
 */
async function fetchAnswer(entry, path, body) {
    const at = now();
    entry.changes = page.changes;
    entry.asked = performance.now();
    entry.isAsking = true;
    try {
        const {value, tag} = await callWithTag(body === undefined ? 'GET' : 'POST', withTime(path, at), body);
        entry.answer = {value, problem: null, at, tag};
    } catch (refusal) {
        if (!(refusal instanceof Refusal)) throw refusal;
        entry.answer = {value: entry.answer.value, problem: refusal.problem, at: entry.answer.at, tag: entry.answer.tag};
        const {status} = refusal.problem;
        // A busy server may answer later, also if nothing changes in the cluster.
        if (!status || status >= 500) entry.changes = -1;
    }
    entry.isAsking = false;
    forgetUnused();
    draw();
}

/**
 * Replaces `{now}`. The page's clock may lag behind the cluster's, but a period must end after its beginning.
 *
 * @param {string} path
 * @param {number} at the cluster's time, in milliseconds
 * @return {string}
 */
function withTime(path, at) {
    const from = new URLSearchParams(path.split('?')[1] ?? '').get('from');
    const time = from ? Math.max(at, Date.parse(from) + 1000) : at;
    return path.replace('{now}', encodeURIComponent(new Date(time).toISOString()));
}

/**
 * So that the next answer is a new one.
 *
 * @param {string} path
 * @param {*} body
 */
export function forget(path, body) {
    entries.delete(keyOf(path, body));
}

/**
 * @param {string} path
 * @param {*} body
 * @return {string}
 */
function keyOf(path, body) {
    return body === undefined ? path : path + JSON.stringify(body);
}

function forgetUnused() {
    const oldest = performance.now() - KEPT;
    entries.forEach((entry, key) => {
        if (entry.used < oldest) entries.delete(key);
    });
}
