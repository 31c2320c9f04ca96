import {html, nothing} from '../lib/lit-html/lit-html.js';
import {draw} from '../live/page.js';
import * as api from '../model/api.js';
import {Cluster} from '../model/cluster.js';
import {command as commandLine} from '../model/commands.js';
import {supposing} from '../model/whatif.js';
import {command, smallAction} from './parts.js';
import {suppose} from './whatif.js';

/** What the fields hold, and for which VM. */
let draft = {vm: '', host: '', check: ''};

/**
 * The migrations whose cancel has been requested here, by VM: when each began, and whether its abort is overdue.
 *
 * @type {!Map<string, {began: string, isOverdue: boolean}>}
 */
export const cancelling = new Map();

/** How long an abort may take, in milliseconds. */
const ABORT_LIMIT = 15000;

/**
 * What can be done to a VM in its present state. Each button opens its plan.
 *
 * @param {!api.Resource} vm
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function vmActions(vm, cluster) {
    const {id, state, host, managed, twiceOn} = vm;
    if (draft.vm !== id) draft = {vm: id, host: '', check: ''};
    const isUsable = managed !== false && !twiceOn?.length;
    const runs = isUsable && (state === 'running' || state === 'unhealthy');
    const isAnswering = Boolean(host) && cluster.hosts.get(host ?? '')?.state !== 'lost';
    const began = vm.migration?.began;
    const service = cluster.services.find((it) => it.vm === id);
    const rows = [
        ...(runs ? moves(vm, cluster) : []),
        vm.wishes.length > 0 && row('Unpin it', 'unpin', vm.group ?? id),
        runs && row('Restart it', 'restart', id),
        runs && row('Stop it', 'stop', id),
        began && cancelling.get(id)?.began !== began
            && line(smallAction('Cancel the migration', commandLine('cancel', id), () => awaitAbort(id, began)), commandLine('cancel', id)),
        state === 'disabled' && row('Start it', 'start', id),
        vm.waitsFor && row(`Start ${vm.waitsFor}`, 'start', vm.waitsFor),
        state === 'unhealthy' && !service?.regular && row('Dismiss the failed check', 'cleanup', id),
        (state === 'failed' || (state === 'unknown' && isAnswering)) && row('Clear its failures, and retry', 'cleanup', id),
        managed === false ? row('Manage it again', 'maintenance', 'off', id) : row('Stop managing it', 'maintenance', 'on', id),
        line(html`<span class="dim">Read this on a terminal</span>`, commandLine('why', id)),
    ];
    return html`<section><h3>What you can do</h3><table class="acts"><tbody>${rows.filter(Boolean)}</tbody></table></section>
        ${vm.kind === 'vm' ? serviceCheck(vm, service) : nothing}`;
}

/**
 * @param {!Object} control
 * @param {string=} text of the command that does the same
 * @return {!Object}
 */
function line(control, text) {
    return html`<tr><td>${control}</td><td>${command(text)}</td></tr>`;
}

/**
 * @param {string} label
 * @param {...string} words of the command
 * @return {!Object}
 */
function row(label, ...words) {
    return line(smallAction(label, commandLine(...words)), commandLine(...words));
}

/**
 * @param {!api.Resource} vm
 * @param {!Cluster} cluster
 * @return {!Array<!Object>} a group moves as a whole
 */
function moves({id, group, host = '', wishes}, cluster) {
    const name = group ?? id;
    const targets = [...cluster.hosts.values()].filter((it) => it.state === 'active' && it.name !== host).map((it) => it.name);
    if (!targets.length) return [];
    const target = targets.includes(draft.host) ? draft.host : targets[0];
    const choose = (/** !Event */ event) => {
        draft.host = /** @type {!HTMLSelectElement} */ (event.target).value;
        draw();
    };
    const whatIf = (/** string */ label, /** !Object */ supposed) =>
        html`<button class="link" type="button" @click=${() => suppose(supposing(supposed))}>${label}</button>`;
    return [
        html`<tr><td colspan="2"><label class="field">Other host<select aria-label="Other host" @change=${choose}>${targets.map((it) =>
            html`<option .selected=${it === target}>${it}</option>`)}</select></label></td></tr>`,
        row(`Migrate it live to ${target}`, 'migrate', name, target),
        row(`Keep it away from ${target} for a day`, 'avoid', name, target, '--until', '1d'),
        ...(wishes.some((it) => it.kind === 'pin') ? [] : [row(`Pin it to ${host} for a day`, 'pin', name, host, '--until', '1d')]),
        line(whatIf(`What if it migrates to ${target}?`, {migrate: {[name]: target}})),
        line(whatIf('What if it fails to migrate?', {drain: [host], failMigrations: [name]})),
    ];
}

/**
 * @param {!api.Resource} vm
 * @param {!api.ServiceStatus|undefined} service
 * @return {!Object}
 */
function serviceCheck({id, check}, service) {
    const note = (/** !Event */ event) => {
        draft.check = /** @type {!HTMLInputElement} */ (event.target).value.trim();
        draw();
    };
    return html`<section><h3>Service check</h3>
        <p class="dim">${check ? html`Its service is up when <b>${check}</b> passes.` : 'It has none, so its dependants start as soon as it boots.'}</p>
        ${service?.regular ? html`<p>Its service is <b>${service.state.replace('-', ' ')}</b>${service.note ? `: ${service.note}` : ''}.
            ${service.restarts ? 'The VM is restarted if the check keeps failing.' : nothing}</p>` : nothing}
        <table class="acts"><tbody><tr><td colspan="2"><label class="field">New check<input .value=${draft.check}
                placeholder="mysql://HOST, tcp://HOST:PORT, https://… or agent" autocomplete="off" spellcheck="false" @input=${note}></label></td></tr>
            ${draft.check ? row('Set the check', 'check', id, draft.check) : nothing}
            ${check ? row('Remove the check', 'check', id, '--remove') : nothing}</tbody></table></section>`;
}

/**
 * @param {string} id
 * @param {string} began
 */
function awaitAbort(id, began) {
    const request = {began, isOverdue: false};
    cancelling.set(id, request);
    setTimeout(() => {
        request.isOverdue = true;
        draw();
    }, ABORT_LIMIT);
}
