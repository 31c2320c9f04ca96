import {html, nothing} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {now} from '../live/page.js';
import * as api from '../model/api.js';
import {Cluster} from '../model/cluster.js';
import {Needs} from '../model/needs.js';
import {comparison} from '../model/why.js';
import {clock, list, memory, sentence, when} from '../model/words.js';
import {lifeLine} from './life.js';
import {because, panelHeader, prose} from './parts.js';
import {cancelling, vmActions} from './vm-actions.js';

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
    const {value, problem} = ask(`why/${encodeURIComponent(id)}`);
    const why = /** @type {?api.Why} */ (value);
    const {reasons, others} = why ? comparison(why, vm.host) : {reasons: [], others: []};
    const isMovable = vm.kind === 'vm' || vm.kind === 'service';
    return html`${panelHeader(id)}<p class="lead">${lead(vm)}</p>
        ${isMovable ? lifeLine(id, cluster) : nothing}
        <section><h3>${vm.host ? `Why is it on ${vm.host}?` : 'Why is it not running?'}</h3>
            ${why ? because(reasons[0], reasons.slice(1)) : html`<p class="dim">${problem?.detail ?? 'Asking the scheduler.'}</p>`}
            ${why?.advice.slice(0, 1).map((advice) => html`<p class="dim">${prose(advice)}</p>`)}</section>
        ${others.length ? html`<section><h3>Why not elsewhere?</h3><table class="facts"><tbody>${others.slice(0, 8).map((host) =>
            html`<tr><th scope="row">${host.name}</th><td>${sentence(host.reason)}</td></tr>`)}
            </tbody></table></section>` : nothing}
        ${isMovable ? html`${connected(id, needs)}${vmActions(vm, cluster)}` : nothing}`;
}

/**
 * @param {!api.Resource} vm
 * @return {!Object}
 */
function lead({id, state, host, hosts, migration, memory: size, since, home, kind, note, twiceOn, waitsFor}) {
    if (twiceOn?.length) return html`<b class="bad">It runs twice, on ${list(twiceOn)}.</b> Two copies can ruin its disks: end the wrong one now.`;
    if (waitsFor) return html`Not running. It waits for ${waitsFor}, which is stopped on request.`;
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
                ? `, since ${time}` : ''}. ${home && home !== host ? `It goes back to ${home}.` : ''} ${note ? prose(note) : ''}`;
        case 'unhealthy':
            return html`<span class="bad">Runs on ${host}, but is unhealthy.</span> ${note ? sentence(note) : ''}`;
        case 'unknown':
            return html`<span class="warn">Its state is unknown.</span> ${host ? `It may still run on ${host}.` : ''}
                ${note ? prose(note) : ''}`;
        case 'disabled':
            return html`Stopped on request.`;
        default:
            return html`<span class="bad">${sentence(state[0].toUpperCase() + state.slice(1))}</span> ${note ? prose(note) : ''}`;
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
