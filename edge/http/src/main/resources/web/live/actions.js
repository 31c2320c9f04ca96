import {Constraint, isSeparation} from '../model/constraints.js';
import {address} from '../model/route.js';
import {list} from '../model/words.js';
import {Supposition} from '../model/whatif.js';
import {draw, page} from './page.js';
import {connect} from './events.js';
import {Refusal, call} from './server.js';
import {tell} from './tell.js';

/** @return {string} why nothing can be changed now; empty if it can */
export function hindrance() {
    if (page.link !== 'live') return 'Not connected.';
    if (page.session && !page.session.mayChange) return page.session.reason ?? 'You have read-only access.';
    if (page.cluster?.isElecting) return 'Waits until the hosts have chosen a new DC.';
    return '';
}

/** The type of a problem that is gone when the outages are accepted. */
const WOULD_INTERRUPT = 'urn:systole:would-interrupt';

/**
 * Asks the server for a change. Its course is told by events; a refusal is shown.
 *
 * @param {string} method
 * @param {string} path
 * @param {*=} body
 * @param {function()=} insist does it in spite of an outage
 * @return {!Promise<boolean>} whether it was accepted
 */
export async function change(method, path, body, insist) {
    page.problem = null;
    page.insist = null;
    try {
        await call(method, path, body);
        return true;
    } catch (refusal) {
        if (!(refusal instanceof Refusal)) throw refusal;
        page.problem = refusal.problem;
        if (refusal.problem.type === WOULD_INTERRUPT) page.insist = insist ?? null;
        tell(refusal.problem.detail);
        return false;
    } finally {
        draw();
    }
}

/**
 * @param {string} part
 * @return {string} for a path
 */
const escaped = (part) => encodeURIComponent(part);

/**
 * @param {!Array<string>} hosts
 * @param {string} reason
 * @param {boolean} acceptOutages
 * @param {boolean=} partly even if the hosts can't be emptied
 * @return {!Promise<boolean>}
 */
export function drain(hosts, reason, acceptOutages, partly = false) {
    const body = {hosts, reason: reason || undefined, acceptOutages, partly};
    return change('POST', 'drains', body, () => drain(hosts, reason, true, partly));
}

/**
 * @param {string} host
 * @param {boolean} acceptOutages
 * @param {boolean=} stay whether the VMs stay where they are
 * @return {!Promise<boolean>}
 */
export async function undrain(host, acceptOutages, stay = false) {
    const path = `drains/${escaped(host)}?stay=${stay}&acceptOutages=${acceptOutages}`;
    const isAccepted = await change('DELETE', path, undefined, () => undrain(host, true, stay));
    if (isAccepted) location.hash = address('overview', 'undrain', host);
    return isAccepted;
}

/**
 * @param {string} vm
 * @param {string|undefined} to
 * @param {string} how `live` or `relocate`
 * @param {boolean=} acceptOutages of others
 * @return {!Promise<boolean>}
 */
export function move(vm, to, how, acceptOutages = false) {
    return change('POST', 'moves', {vm, to, how, acceptOutages}, () => move(vm, to, how, true));
}

/**
 * @param {string} vm
 * @param {string} action `start`, `stop`, `restart`, `cancel` or `cleanup`
 * @return {!Promise<boolean>}
 */
export function operate(vm, action) {
    const path = `resources/${escaped(vm)}/${action}`;
    return change('POST', path, undefined, () => change('POST', `${path}?acceptOutages=true`));
}

/**
 * @param {string} vm
 * @param {string} kind `pin` or `avoid`
 * @param {string|undefined} host
 * @param {string} until
 * @return {!Promise<boolean>}
 */
export function wish(vm, kind, host, until) {
    return change('PUT', `wishes/${escaped(vm)}`, {kind, host, until});
}

/**
 * @param {string} vm
 * @return {!Promise<boolean>}
 */
export function forgetWish(vm) {
    return change('DELETE', `wishes/${escaped(vm)}`);
}

/**
 * Adds or removes a dependency or a separation.
 *
 * @param {!Constraint} constraint
 * @param {boolean} acceptOutages
 * @return {!Promise<boolean>}
 */
export function constrain(constraint, acceptOutages) {
    const {kind, vms, remove} = constraint;
    const insist = () => constrain(constraint, true);
    const isApart = isSeparation(constraint);
    const path = isApart ? 'separations' : 'dependencies';
    if (remove)
        return change('DELETE', `${path}/${vms.map(escaped).join(isApart ? ',' : '/')}?acceptOutages=${acceptOutages}`, undefined, insist);
    const body = isApart ? {vms, always: kind === 'always-apart', acceptOutages}
        : {vm: vms[0], on: vms[1], startOnly: kind === 'start-only', acceptOutages};
    return change('POST', path, body, insist);
}

/**
 * Makes the changes of a supposition real. Supposed failures stay suppositions.
 *
 * @param {?Supposition} supposed
 */
export async function apply(supposed) {
    if (!supposed) return;
    const {drain: drained, undrain: undrained, migrate} = supposed;
    page.supposed = null;
    if (drained.length && !(await drain(drained, '', true))) return;
    for (const host of undrained) if (!(await undrain(host, true))) return;
    for (const [vm, host] of Object.entries(migrate)) if (!(await move(vm, host, 'live'))) return;
    tell(`Applied: ${list([...drained, ...undrained, ...Object.keys(migrate)])}.`);
}

/**
 * @param {string} user
 * @param {string} password
 */
export async function signIn(user, password) {
    if (!(await change('POST', 'session', {user, password}))) return;
    page.link = 'opening';
    await connect();
}

export async function signOut() {
    await change('DELETE', 'session');
    location.reload();
}
