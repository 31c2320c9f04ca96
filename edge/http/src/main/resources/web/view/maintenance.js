import {html, nothing} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {draw, now} from '../live/page.js';
import {workDone} from '../model/actions.js';
import * as api from '../model/api.js';
import {Cluster, permission} from '../model/cluster.js';
import {command as commandLine} from '../model/commands.js';
import {address} from '../model/route.js';
import {many, when} from '../model/words.js';
import {icon} from './icons.js';
import {action, command, panelHeader, prose, smallAction} from './parts.js';

/**
 * The hosts of the next run, in its order.
 *
 * @type {!Array<string>}
 */
let chosen = [];

const REMARKS = {failed: 'the work has failed', interrupted: 'the work was interrupted', aborted: 'the run was aborted'};

const STATES = {
    waiting: 'waits',
    paused: 'waits, the run is paused',
    draining: 'is being drained',
    working: 'is empty, and waits for your work',
    returning: 'gets its VMs back',
    done: 'done',
    skipped: 'left out',
};

/**
 * Host after host: drained, worked on, refilled.
 *
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function maintenancePanel(cluster) {
    const run = /** @type {?api.Maintenance} */ (ask('maintenance').value);
    const isOpen = run && (run.state === 'running' || run.state === 'paused');
    return html`${panelHeader('Maintenance run')}
        <p class="lead">Drains a host, waits for your work, and refills it. Then the next one.</p>
        ${!run ? html`<p class="dim">Asking the cluster.</p>` : isOpen ? progress(run, cluster) : preparation(cluster, run)}`;
}

/**
 * @param {!Cluster} cluster
 * @param {!api.Maintenance} last
 * @return {!Object}
 */
function preparation(cluster, last) {
    const names = [...cluster.hosts.keys()];
    chosen = chosen.filter((name) => names.includes(name));
    const toggle = (/** string */ name) => {
        chosen = chosen.includes(name) ? chosen.filter((it) => it !== name) : [...chosen, name];
        draw();
    };
    return html`${last.state === 'done' ? html`<p class="safe">${icon('check')} The last run is done: ${many(last.hosts.length, 'host')}.</p>` : nothing}
        <fieldset class="order"><legend>Choose the hosts in the order of the work</legend>
            ${names.map((name) => html`<label><input type="checkbox" .checked=${chosen.includes(name)} @change=${() => toggle(name)}>
                <span>${name}</span><b>${chosen.includes(name) ? `${chosen.indexOf(name) + 1}.` : ''}</b></label>`)}</fieldset>
        ${chosen.length ? action(`Begin with ${chosen[0]}`, commandLine('maintenance', 'run', ...chosen), true)
            : html`<div class="actions"><button class="button" type="button" @click=${() => {
                chosen = names;
                draw();
            }}>Choose all</button>${command(commandLine('maintenance', 'run', ...names))}</div>`}`;
}

/**
 * @param {!api.Maintenance} run
 * @param {!Cluster} cluster
 * @return {!Object}
 */
function progress({state, hosts, reboots, interrupted, next, resume}, cluster) {
    const current = hosts.find((host) => ['draining', 'working', 'returning'].includes(host.state));
    const emptied = cluster.hosts.get(current?.name ?? '');
    const more = (/** string */ label, /** string */ name) =>
        html`<tr><td>${smallAction(label, commandLine('maintenance', name))}</td><td>${command(commandLine('maintenance', name))}</td></tr>`;
    return html`<ol class="run">${hosts.map((host) => html`<li class=${host.state}><a href=${address('overview', 'host', host.name)}
            >${host.name}</a><span>${host.remarks.map((it) => REMARKS[it]).join(', ') || (host.rebootBegan
                ? `is rebooting since ${when(Date.parse(host.rebootBegan), now())}`
                : reboots && host.state === 'working' ? 'is empty, and has yet to reboot' : STATES[host.state])}</span></li>`)}</ol>
        ${interrupted ? html`<section class="blocker"><p><b>The run is interrupted:</b> its command has ended. Continue it on a terminal.</p>
            ${command(resume)}</section>` : nothing}
        ${next && !interrupted ? html`<section class="blocker calm"><p>${prose(next)}</p></section>` : nothing}
        ${emptied?.quorumNote ? html`<section class="blocker"><p><b>${emptied.name}: ${permission(emptied)}.</b> ${emptied.quorumNote}</p></section>` : nothing}
        ${current?.state === 'working' && !reboots ? html`<section class="blocker calm"><p><b>${current.name} is empty.</b> Do your work, and
            say so when ${current.name} is in the cluster again.</p>
            ${action(`The work on ${current.name} is done`, workDone(current.name, resume), true)}</section>` : nothing}
        <table class="acts"><tbody>${state === 'paused' ? more('Resume the run', 'resume') : more('Pause after this host', 'pause')}
            ${current ? more(`Leave out ${current.name}`, 'skip') : nothing}${more('Skip all remaining hosts', 'abort')}</tbody></table>`;
}
