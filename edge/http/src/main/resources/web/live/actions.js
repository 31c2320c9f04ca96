import {Action, Request} from '../model/actions.js';
import * as api from '../model/api.js';
import {forget} from './answers.js';
import {connect} from './events.js';
import {draw, now, page} from './page.js';
import {Refusal, call} from './server.js';
import {tell} from './tell.js';

/** @return {string} why nothing can be changed now; empty if it can */
export function hindrance() {
    if (page.link !== 'live') return 'Not connected.';
    if (page.session && !page.session.mayChange) return page.session.reason ?? 'You have read-only access.';
    if (page.cluster?.isElecting) return 'Waits until the hosts have chosen a new DC.';
    return '';
}

/**
 * Shows the plan of an action, and the button that confirms it.
 *
 * @param {?Action} action null closes it
 * @param {function()=} done called when the server has accepted it
 */
export function consider(action, done) {
    if (action?.question) forget('plan', action.question);
    page.considered = action && {action, done: done ?? null};
    page.problem = null;
    draw();
}

/**
 * Carries out what the operator has confirmed. Its course is told by events. A refusal is shown with the plan.
 *
 * @param {!Action} action
 * @param {?api.Plan} plan as it was shown
 * @param {boolean=} acceptsRefusal whether the outage or risk that the server has named is accepted, too
 * @param {string=} tag the ETag of the configuration that the plan is based on
 */
export async function confirm(action, plan, acceptsRefusal = false, tag = '') {
    if (page.isSending) return;
    const accepts = acceptsRefusal || Boolean(plan?.outages.length || plan?.pinned?.length);
    const done = page.considered?.done ?? null;
    page.isSending = true;
    draw();
    /** @type {!Object<string, string>} */
    const headers = {};
    if (plan && accepts && !acceptsRefusal) headers['Systole-Accepted-Outages'] = plan.outages.map((it) => encodeURIComponent(it.vm)).join(',') || '-';
    if (plan?.changes?.length && tag) headers['If-Match'] = tag;
    const isAccepted = await send(action.requests({plan, accepts, now: now()}), headers);
    page.isSending = false;
    page.considered = isAccepted ? null : {action, done};
    if (isAccepted) {
        tell(`Requested: ${action.title}.`);
        if (action.shows) location.hash = action.shows;
        done?.();
    }
    draw();
}

/**
 * @param {!Array<!Request>} requests
 * @param {!Object<string, string>=} headers for each of them
 * @return {!Promise<boolean>} whether all were accepted. The first refusal ends it
 */
async function send(requests, headers) {
    page.problem = null;
    try {
        for (const {method, path, body} of requests) await call(method, path, body, headers);
        return true;
    } catch (refusal) {
        if (!(refusal instanceof Refusal)) throw refusal;
        page.problem = refusal.problem;
        tell(refusal.problem.detail);
        return false;
    } finally {
        draw();
    }
}

/**
 * @param {string} user
 * @param {string} password
 */
export async function signIn(user, password) {
    if (!(await send([{method: 'POST', path: 'session', body: {user, password}}]))) return;
    page.link = 'opening';
    await connect();
}

export async function signOut() {
    await send([{method: 'DELETE', path: 'session', body: undefined}]);
    location.reload();
}
