import {html, nothing, svg} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {draw, now} from '../live/page.js';
import * as api from '../model/api.js';
import {Cluster, runningTwice} from '../model/cluster.js';
import {command as commandLine} from '../model/commands.js';
import {address} from '../model/route.js';
import {supposing} from '../model/whatif.js';
import {list, many, when} from '../model/words.js';
import {command} from './parts.js';

/** The host whose loss is shown. */
let silent = '';

/**
 * How the cluster makes sure that nothing runs twice.
 *
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function fencing(cluster) {
    const {value, problem} = ask('fencings');
    const fencings = /** @type {?api.Fencings} */ (value);
    const twice = runningTwice(cluster).map((vm) => vm.id);
    return html`<header class="head"><h1>${twice.length
            ? html`<span class="bad">${list(twice, 3)} ${twice.length === 1 ? 'runs' : 'run'} twice</span>` : 'Fencing and quorum'}</h1>
            <p>${twice.length ? 'Fencing does not prevent a start from outside the cluster.'
                : fencings?.enabled ? 'A VM is recovered only when its old host is known to be off.' : ''}</p>${command(commandLine('fence', 'status'))}</header>
        ${problem ? html`<p class="warn">${problem.detail}</p>` : nothing}
        <div class="halves">${quorum(cluster)}${fencings ? devices(fencings) : nothing}
            ${loss(cluster)}${fencings ? past(fencings) : nothing}</div>`;
}

/**
 * @param {!Cluster} cluster
 * @return {!Object}
 */
function quorum(cluster) {
    const hosts = [...cluster.hosts.values()];
    const here = hosts.filter((host) => host.state !== 'lost' && host.state !== 'off').length;
    return html`<section><h2>${cluster.quorum ? `${here} of ${many(hosts.length, 'host')} are online: the cluster has quorum`
            : html`<span class="bad">The cluster has no quorum</span>`}</h2>
        <p>${cluster.quorum ? 'Without quorum, no-quorum-policy applies: by default, all VMs are stopped.'
            : 'Nothing is started until more hosts are back. By default, running VMs are stopped.'}</p>
        <table class="facts"><thead><tr><th>Host</th><th>State</th></tr></thead><tbody>${hosts.map(({name, state}) => html`<tr>
            <th scope="row"><a href=${address('fencing', 'host', name)}>${name}</a></th>
            <td>${state === 'lost' ? html`<span class="bad">lost</span>` : state === 'off' ? 'out of the cluster' : 'here'}${
                cluster.dc === name ? ', DC' : ''}</td></tr>`)}</tbody></table></section>`;
}

/**
 * @param {!api.Fencings} fencings
 * @return {!Object}
 */
function devices({enabled, hosts, historyUnknown}) {
    const without = hosts.filter((it) => !it.devices.length).map((it) => it.host);
    const untried = !historyUnknown && hosts.find((it) => it.devices.length && !it.proof);
    const heading = !enabled ? html`<span class="bad">Fencing is disabled</span>`
        : without.length ? html`<span class="warn">${list(without, 3)} can’t be switched off</span>` 
            : hosts.every((it) => it.proof) ? 'Every host has been switched off by its device' : 'Every host has a fence device, but not all are proven';
    return html`<section><h2>${heading}</h2>
        <p>${enabled && !without.length ? 'An unreachable host is fenced before its VMs start elsewhere.'
            : 'The VMs of such a host stay down when it fails, or may run twice.'}</p>
        <table class="facts"><thead><tr><th>Host</th><th>Device</th><th>Last proven</th></tr></thead><tbody>${hosts.map((it) => html`<tr>
            <th scope="row">${it.host}</th><td>${list(it.devices) || html`<span class="warn">none</span>`}</td>
            <td>${it.proof ? `${when(Date.parse(it.proof.at), now())}, by ${it.proof.by}` : historyUnknown ? 'unknown' : 'not yet'}</td></tr>`)}</tbody></table>
        ${enabled && untried ? html`<p>A test proves it, while the host is drained.
            ${command(commandLine('fence', 'test', untried.host))}</p>` : nothing}</section>`;
}

/**
 * @param {!Cluster} cluster
 * @return {!Object} what would come back when, after the loss of a host
 */
function loss(cluster) {
    const hosts = [...cluster.hosts.values()].filter((host) => host.state === 'active').map((host) => host.name);
    if (!hosts.length) return html``;
    const host = hosts.includes(silent) ? silent : hosts[0];
    const plan = /** @type {?api.Plan} */ (ask('plan', supposing({lose: [host]})).value);
    const back = (plan?.outages ?? []).filter((outage) => outage.to).sort((a, b) => a.seconds - b.seconds);
    return html`<section class="whole"><h2>What happens when <select class="choice" aria-label="Host" @change=${(/** !Event */ event) => {
            silent = /** @type {!HTMLSelectElement} */ (event.target).value;
            draw();
        }}>${hosts.map((name) => html`<option ?selected=${name === host}>${name}</option>`)}</select> fails</h2>
        <p>Estimated for what runs now, from the moment the cluster notices the loss.
            Corosync’s timeouts and a slow fence device add to it.</p>${back.length ? recovery(back)
            : html`<p>${plan ? 'No VM would be interrupted.' : 'Asking the scheduler.'}</p>`}</section>`;
}

const NARROW = matchMedia('(max-width: 700px)');

/** Between the edges of the page, in pixels; less than the least is scrolled. */
const WIDTH = {least: 900, most: 1360, edges: 80};
const LABEL = 88;

/**
 * @param {!Array<!api.Outage>} back sorted by time
 * @return {!Object}
 */
function recovery(back) {
    if (NARROW.matches)
        return html`<table class="facts"><tbody>${back.map(({vm, seconds}) => html`<tr><th scope="row">${vm}</th>
            <td>back after ${seconds} s</td></tr>`)}</tbody></table>`;
    const width = Math.max(WIDTH.least, Math.min(WIDTH.most, innerWidth - WIDTH.edges));
    const last = back[back.length - 1].seconds;
    const x = (/** number */ seconds) => 6 + (seconds / last) * (width - 60);
    let free = LABEL;
    return html`<div class="scroll"><svg class="recovery" viewBox="0 0 ${width} 78" role="img"
        aria-label="${many(back.length, 'VM')} would be back after ${back[0].seconds} to ${last} seconds">
        <path class="silence" d="M6 18H${x(back[0].seconds)}"/><path class="return" d="M${x(back[0].seconds)} 18H${x(last)}"/>
        <path class="start" d="M6 4V32"/><text class="strong" x="6" y="52">0 s</text><text x="6" y="71">silent</text>
        ${back.map(({vm, seconds}) => {
            const hasRoom = x(seconds) >= free;
            if (hasRoom) free = x(seconds) + LABEL;
            return svg`<circle cx=${x(seconds)} cy="18" r="5"><title>${vm}</title></circle>${hasRoom ? svg`<text class="strong middle"
                x=${x(seconds)} y="52">${seconds} s</text><text class="middle" x=${x(seconds)} y="71">${vm}</text>` : nothing}`;
        })}</svg></div>`;
}

/**
 * @param {!api.Fencings} fencings
 * @return {!Object}
 */
function past({history, historyUnknown}) {
    return html`<section class="whole"><h2>Hosts that were fenced</h2>${history.length ? html`<table class="facts"><thead><tr>
        <th>When</th><th>Host</th><th>How</th><th>Result</th></tr></thead><tbody>${history.slice(0, 20).map(({at, host, action, worked}) =>
            html`<tr><td>${when(Date.parse(at), now())}</td><th scope="row">${host}</th><td>${action}</td>
                <td>${worked ? 'worked' : html`<span class="bad">failed</span>`}</td></tr>`)}</tbody></table>`
        : html`<p>${historyUnknown ? `Unknown: ${historyUnknown}` : 'None.'}</p>`}</section>`;
}
