import {html, nothing} from '../lib/lit-html/lit-html.js';
import * as api from '../model/api.js';
import {forgetWish, hindrance, move, operate, wish} from '../live/actions.js';
import {ask} from '../live/answers.js';
import {draw, now, page} from '../live/page.js';
import {Cluster} from '../model/cluster.js';
import {command as commandLine} from '../model/commands.js';
import {Needs} from '../model/needs.js';
import {address} from '../model/route.js';
import {supposing} from '../model/whatif.js';
import {comparison} from '../model/why.js';
import {clock, list, many, memory, range, sentence, when, withLocalTimes} from '../model/words.js';
import {lifeLine} from './life.js';
import {because, command, panelHeader, prose, refusal, smallAction} from './parts.js';
import {suppose} from './whatif.js';

/**
 * An action with an outage, waiting for consent.
 *
 * @type {?{vm: string, action: string}}
 */
let asked = null;

/**
 * The migrations whose cancel has been requested here, by VM: when each began, and whether its abort is overdue.
 *
 * @type {!Map<string, {began: string, isOverdue: boolean}>}
 */
const cancelling = new Map();

/** How long an abort may take, in milliseconds. */
const ABORT_LIMIT = 15000;

/**
 * Why a VM is where it is, what depends on it, and what can be done.
 *
 * @param {!api.Resource} vm
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @return {!Object}
 */
export function vmPanel(vm, cluster, needs) {
    const {id} = vm;
    if (asked?.vm !== id) asked = null;
    const {value, problem} = ask(`why/${encodeURIComponent(id)}`);
    const why = /** @type {?api.Why} */ (value);
    const {reasons, others} = why ? comparison(why, vm.host) : {reasons: [], others: []};
    const isMovable = vm.kind === 'vm' || vm.kind === 'service';
    return html`${panelHeader(id)}<p class="lead">${lead(vm)}</p>${refusal()}
        ${isMovable ? lifeLine(id, cluster) : nothing}
        <section><h3>${vm.host ? `Why is it on ${vm.host}?` : 'Why is it not running?'}</h3>
            ${why ? because(reasons[0], reasons.slice(1)) : html`<p class="dim">${problem?.detail ?? 'Asking the scheduler.'}</p>`}
            ${why?.advice.slice(0, 1).map((advice) => html`<p class="dim">${prose(advice)}</p>`)}</section>
        ${others.length ? html`<section><h3>Why not elsewhere?</h3><table class="facts"><tbody>${others.slice(0, 8).map((host) =>
            html`<tr><th scope="row">${host.name}</th><td>${sentence(host.reason)}</td></tr>`)}
            </tbody></table></section>` : nothing}
        ${isMovable ? html`${connected(id, needs)}${actions(vm, cluster)}` : nothing}`;
}

/**
 * @param {!api.Resource} vm
 * @return {!Object}
 */
function lead({id, state, host, hosts, migration, memory: size, since, home, kind, note}) {
    const request = cancelling.get(id);
    if (migration && request && request.began === migration.began)
        return request.isOverdue
            ? html`<span class="warn">The migration to ${migration.to} continues, although it was cancelled.</span>
                It is about to end, or systoled on ${migration.from} has not aborted it.`
            : html`<span class="move">Cancelling the migration to ${migration.to}.</span> This takes a few seconds.`;
    if (migration)
        return html`<span class="move">Runs on ${migration.from} and migrates to ${migration.to}.</span> It may be slower meanwhile,
            and pauses briefly at the end.${migration.limit === undefined ? '' : ` This attempt times out after ${clock(migration.limit)}.`}`;
    const time = since ? when(Date.parse(since), now()) : '';
    switch (state) {
        case 'running':
            return html`Runs on <b>${kind === 'clone' ? list(hosts) : host}</b>${size ? ` with ${memory(size)}` : ''}${time
                ? `, since ${time}` : ''}. ${home && home !== host ? `It goes back to ${home}.` : ''} ${note ? sentence(withLocalTimes(note, now())) : ''}`;
        case 'unhealthy':
            return html`<span class="bad">Runs on ${host}, but is unhealthy.</span> ${note ? sentence(note) : ''}`;
        case 'unknown':
            return html`<span class="warn">Its state is unknown.</span> ${host ? `It may still run on ${host}.` : ''}
                ${note ? sentence(withLocalTimes(note, now())) : ''}`;
        case 'disabled':
            return html`Stopped on request.`;
        default:
            return html`<span class="bad">${sentence(state[0].toUpperCase() + state.slice(1))}</span>`;
    }
}

/**
 * @param {string} id
 * @param {!Needs} needs
 * @return {!Object} what happens to the resources that are connected with it
 */
function connected(id, needs) {
    const direct = needs.by(id);
    const all = [...needs.stoppedWith(id)];
    const below = needs.of(id);
    const apart = needs.apartFrom(id);
    const row = (/** string */ title, /** string */ text) =>
        html`<tr><th scope="row">${title}</th><td>${text}</td></tr>`;
    return html`<section><h3>What happens to the others?</h3><table class="facts"><tbody>
        ${row('If it migrates', direct.length
            ? `${list(direct)} ${direct.length > 1 ? 'stay' : 'stays'} up and connected.` : 'Nothing else needs it.')}
        ${row('If it stops', all.length ? `${list(all)} ${all.length > 1 ? 'stop' : 'stops'} first.` : 'Nothing else stops.')}
        ${row('Before it starts', below.length ? `${list(below)} must run.` : 'Nothing else must run.')}
        ${apart.length ? row('Kept apart from', `${list(apart)}.`) : nothing}</tbody></table></section>`;
}

/**
 * @param {!api.Resource} vm
 * @param {!Cluster} cluster
 * @return {!Object}
 */
function actions(vm, cluster) {
    const {id, state, host} = vm;
    const line = (/** !Object|string */ act, /** string|undefined */ text) =>
        html`<tr><td>${act}</td><td>${command(text)}</td></tr>`;
    const tomorrow = new Date(now() + 86400e3).toISOString().slice(0, 16) + 'Z';
    const targets = [...cluster.hosts.values()].filter((it) => it.state === 'active' && it.name !== host);
    const rows = [];
    const runs = state === 'running' || state === 'unhealthy';
    if (runs && host && targets.length) {
        rows.push(line(migrateChoice(id, targets), commandLine('migrate', id, targets[0].name)));
        rows.push(vm.wishes.length
            ? line(smallAction(`Unpin it from ${vm.wishes[0].host}`, () => forgetWish(id)), commandLine('unpin', id))
            : line(smallAction(`Pin it to ${host} until tomorrow`, () => wish(id, 'pin', host, tomorrow)),
                commandLine('pin', id, host, '--until', '1d')));
        rows.push(line(whatIf(id, host, targets), undefined));
    }
    if (runs) for (const action of ['restart', 'stop'])
        rows.push(line(smallAction(`${action === 'stop' ? 'Stop' : 'Restart'} it…`, () => consider(id, action)), commandLine(action, id)));
    const began = vm.migration?.began;
    if (began && cancelling.get(id)?.began !== began)
        rows.push(line(smallAction('Cancel the migration', () => cancel(id, began)), commandLine('cancel', id)));
    if (state === 'disabled') rows.push(line(smallAction('Start it', () => operate(id, 'start')), commandLine('start', id)));
    if (state === 'unhealthy')
        rows.push(line(smallAction('Dismiss the failed check', () => operate(id, 'cleanup')), commandLine('cleanup', id)));
    if (state === 'failed' || state === 'down' || (state === 'unknown' && host && cluster.hosts.get(host)?.state !== 'lost'))
        rows.push(line(smallAction('Clear its failures, and retry', () => operate(id, 'cleanup')), commandLine('cleanup', id)));
    rows.push(line(html`<span class="dim">Read this on a terminal</span>`, commandLine('why', id)));
    return html`<section><h3>What you can do</h3>${asked ? consent(asked) : nothing}
        <table class="acts"><tbody>${rows}</tbody></table></section>`;
}

/**
 * Shows at once that it is under way: planning the request and aborting the migration take seconds.
 *
 * @param {string} id
 * @param {string} began
 */
async function cancel(id, began) {
    const request = {began, isOverdue: false};
    cancelling.set(id, request);
    draw();
    if (await operate(id, 'cancel')) {
        await new Promise((resume) => setTimeout(resume, ABORT_LIMIT));
        request.isOverdue = true;
    } else cancelling.delete(id);
    draw();
}

/**
 * @param {string} id
 * @param {!Array<!api.Host>} targets
 * @return {!Object}
 */
function migrateChoice(id, targets) {
    return html`<select class="choice" aria-label="Migrate ${id} live" ?disabled=${hindrance() !== ''} title=${hindrance()}
        @change=${(/** !Event */ event) => {
            const select = /** @type {!HTMLSelectElement} */ (event.target);
            const host = select.value;
            select.value = '';
            if (host) move(id, host, 'live');
        }}><option value="">Migrate it live to…</option>${targets.map(({name}) => html`<option>${name}</option>`)}</select>`;
}

/**
 * @param {string} id
 * @param {string} host
 * @param {!Array<!api.Host>} targets
 * @return {!Object} what can be supposed of a VM
 */
function whatIf(id, host, targets) {
    return html`<select class="choice" aria-label="What if ${id}" @change=${(/** !Event */ event) => {
        const {value} = /** @type {!HTMLSelectElement} */ (event.target);
        suppose(supposing(value ? {migrate: {[id]: value}} : {drain: [host], failMigrations: [id]}));
    }}><option value="" disabled selected>What if it…</option>${targets.map(({name}) => html`<option value=${name}
        >migrates to ${name}</option>`)}<option value="">fails to migrate</option></select>`;
}

/**
 * @param {string} vm
 * @param {string} action
 */
function consider(vm, action) {
    asked = {vm, action};
    draw();
}

/**
 * Names what an action interrupts before it is done.
 *
 * @param {{vm: string, action: string}} question
 * @return {!Object}
 */
function consent({vm, action}) {
    const plan = /** @type {?api.Plan} */ (ask('plan', {[action]: [vm]}).value);
    const verb = action === 'stop' ? 'Stop' : 'Restart';
    const close = () => {
        asked = null;
        draw();
    };
    if (!plan) return html`<section class="blocker"><p>Making the plan.</p></section>`;
    const names = plan.outages.map((outage) => outage.vm);
    const times = plan.outages.filter((outage) => outage.to).map((outage) => outage.seconds);
    return html`<section class="blocker"><p><b>${list(names.length ? names : [vm])} ${names.length > 1 ? 'are' : 'is'}
        interrupted${times.length ? ` for ${range(times)}` : ''}.</b></p>
        <div class="actions"><button class="button main" type="button" @click=${() => {
            close();
            operate(vm, action);
        }}>${verb} ${names.length > 1 ? many(names.length, 'VM') : vm}</button>
        <button class="link" type="button" @click=${close}>Leave it running</button></div></section>`;
}
