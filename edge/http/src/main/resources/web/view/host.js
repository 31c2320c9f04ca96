import {html, nothing} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {Action, actionOf} from '../model/actions.js';
import * as api from '../model/api.js';
import {changed} from '../model/changed.js';
import {Cluster, machines, measuredLoad, permission} from '../model/cluster.js';
import {command as commandLine} from '../model/commands.js';
import {Needs} from '../model/needs.js';
import {address} from '../model/route.js';
import {load} from '../model/tiles.js';
import {changes, consequences, supposing} from '../model/whatif.js';
import {list, many, memory, range} from '../model/words.js';
import {action, because, command, panelHeader, smallAction} from './parts.js';
import {suppose} from './whatif.js';

/**
 * The state of a host, what would happen without it, and what runs there.
 *
 * @param {!api.Host} host
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @return {!Object}
 */
export function hostPanel(host, cluster, needs) {
    const {name, state} = host;
    const vms = machines(cluster).filter((vm) => vm.host === name);
    const why = /** @type {?api.Why} */ (ask(`why/${encodeURIComponent(name)}`).value);
    const measured = measuredLoad(cluster, name);
    const isAway = state === 'empty' || state === 'off';
    const kind = isAway ? 'undrain' : 'drain';
    const isGone = state === 'off' && !host.drain;
    return html`${panelHeader(name)}<p class="lead">${lead(host, vms.length, cluster)}</p>
        ${measured ? html`<p>Measured load: ${measured}.</p>` : nothing}
        ${state === 'lost' ? recovery(name) : isGone ? html`<p>Switch it on, and start Pacemaker there.</p>` : html`<div class="actions"><a class="button main"
            href=${address('overview', kind, name)}>${isAway ? 'Undrain' : 'Drain'} ${name}</a>${command(commandLine(kind, name))}</div>`}
        ${why && (state === 'blocked' || state === 'lost' || state === 'off') ? html`<section><h3>Why?</h3>${because(why.answer, why.because)}</section>` : nothing}
        ${vms.length && state !== 'lost' ? failure(name, cluster) : nothing}
        ${vms.length ? html`<section><h3>What ${state === 'lost' ? 'ran' : 'runs'} here</h3><table class="facts"><tbody>${byImportance(vms, needs).map((vm) =>
            html`<tr><td><a class="link" href=${address('overview', 'vm', vm.id)}>${vm.id}</a></td>
                <td class="dim">${needs.allBy(vm.id).size ? `needed by ${needs.allBy(vm.id).size}` : ''}</td>
                <td class="number">${vm.memory ? memory(vm.memory) : ''}</td></tr>`)}</tbody></table></section>` : nothing}`;
}

/**
 * @param {!api.Host} host
 * @param {number} count
 * @param {!Cluster} cluster
 * @return {!Object}
 */
function lead(host, count, cluster) {
    const {tone, text} = load(host, cluster, {now: 0, stuck: new Set(), supposed: null, changes: null});
    if (host.state === 'off' && !host.drain) return html`<span class="warn">Out of the cluster.</span> Nothing runs there.`;
    if (host.safeToPowerOff) return html`<span class="safe">Empty, and safe to power off.</span>`;
    if (host.mayShutDown) return html`<span class="safe">Empty.</span> It may be shut down. ${host.quorumNote}`;
    if (host.quorumNote || host.state === 'empty') return html`Empty. <b>${permission(host)}.</b> ${host.quorumNote}`;
    if (host.state === 'active') return html`Runs <b>${many(count, 'VM')}</b>${host.memory ? ` in ${text}` : ''}.`;
    return html`<span class=${tone}>${text[0].toUpperCase()}${text.slice(1)}.</span>`;
}

/**
 * @param {!Array<!api.Resource>} vms
 * @param {!Needs} needs
 * @return {!Array<!api.Resource>} what is needed most comes first
 */
function byImportance(vms, needs) {
    return [...vms].sort((a, b) => needs.allBy(b.id).size - needs.allBy(a.id).size
        || (b.memory ?? 0) - (a.memory ?? 0));
}

/**
 * @param {string} name
 * @param {!Cluster} cluster
 * @return {!Object} what its loss would mean, as the scheduler reckons it
 */
function failure(name, cluster) {
    const supposed = supposing({lose: [name]});
    const plan = /** @type {?api.Plan} */ (ask('plan', supposed).value);
    if (!plan) return html`<section><h3>If it fails</h3><p class="dim">Asking the scheduler.</p></section>`;
    const found = changes(plan, cluster);
    const outages = plan.outages.filter((outage) => found.has(outage.vm));
    const back = outages.filter((outage) => outage.to);
    const down = outages.filter((outage) => !outage.to).map((outage) => outage.vm);
    const answer = !outages.length
        ? 'Nothing would be interrupted'
        : back.length
            ? `${many(back.length, 'VM')} would be interrupted for ${range(back.map((outage) => outage.seconds))}`
            : 'Its VMs would stay down';
    const more = [...(down.length ? [`${list(down)} would stay down`] : []), ...consequences(found, cluster)];
    return html`<section><h3>If it fails</h3>${because(answer, more)}
        <div class="actions"><button class="link" type="button" @click=${() => suppose(supposed)}>See where they would go</button>
        ${smallAction('Fence it now', commandLine('fence', name))}</div></section>`;
}

/**
 * @param {string} name
 * @return {!Object} how the VMs of a lost host come back
 */
function recovery(name) {
    const fencings = /** @type {?api.Fencings} */ (ask('fencings').value);
    // Its VMs are down already.
    const fence = changed(/** @type {!Action} */ (actionOf(commandLine('fence', name))), {question: null});
    const isReached = fencings?.devices.some((device) => device.hosts.includes(name));
    return html`<section class="blocker"><p><b>Its VMs start elsewhere as soon as it is known to be off.</b> ${isReached
            ? 'Fencing makes sure of that.' : fencings ? 'No fence device can switch it off.' : 'Its fence devices are not known yet.'}</p>
        ${isReached ? action(`Fence ${name}`, fence, true) : nothing}
        <p>${isReached ? 'If that fails, look' : 'Look'} at the machine yourself. A VM that still runs there would run twice.</p>
        ${action(`I have seen that ${name} is off`, commandLine('fence', 'confirm', name))}</section>`;
}
