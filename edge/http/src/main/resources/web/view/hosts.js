import {html, nothing, svg} from '../lib/lit-html/lit-html.js';
import {repeat} from '../lib/lit-html/directives/repeat.js';
import {page} from '../live/page.js';
import * as api from '../model/api.js';
import {Cluster, carriers, machines, measuredLoad, permission} from '../model/cluster.js';
import {address} from '../model/route.js';
import {isDeliberate, stateWords} from '../model/states.js';
import {Outlook, load, room, tilesOn} from '../model/tiles.js';
import {gigabytes, many} from '../model/words.js';
import {icon} from './icons.js';
import {tilePart} from './tile.js';
import {vars} from './vars.js';

/**
 * The hosts as columns, their VMs as tiles.
 *
 * @param {!Cluster} cluster
 * @param {!Outlook} outlook
 * @param {boolean} isBusy whether tiles may move, so that the columns must keep their height
 * @return {!Object}
 */
export function hostColumns(cluster, outlook, isBusy) {
    const hosts = [...cluster.hosts.values()];
    const space = isBusy ? `${room(cluster)}px` : '0px';
    return html`<div class="hosts ${page.find ? 'finding' : ''} ${outlook.changes ? 'supposed' : ''}"
        ${vars({'--count': hosts.length, '--room': space})}>
        ${repeat(hosts, (host) => host.name, (host) => column(host, cluster, outlook))}
        ${svg`<svg class="wires" aria-hidden="true"></svg>`}</div>`;
}

/**
 * @param {!api.Host} host
 * @param {!Cluster} cluster
 * @param {!Outlook} outlook
 * @return {!Object}
 */
function column(host, cluster, outlook) {
    const {name} = host;
    const {tone, text, used, arriving, size} = load(host, cluster, outlook);
    const tiles = tilesOn(host, cluster, outlook);
    const share = (/** number */ part) => (size ? Math.min(1, part / size) : 0);
    return html`<section class="host" data-host=${name} aria-labelledby="host-${name}"><header>
        <h2 id="host-${name}"><a href=${address('overview', 'host', name)}>${name}</a></h2>
        ${outlook.changes ? nothing : drainLink(host)}
        <p class="state ${tone}">${text}</p>
        ${cluster.loads.length ? html`<p class="measured">${(!outlook.changes && measuredLoad(cluster, name)) || '\u00a0'}</p>` : nothing}
        ${size ? html`<div class="memory" role="img" aria-label="${gigabytes(used)} of ${gigabytes(size)} GB memory used"
            ${vars({'--used': share(used), '--arriving': share(used + arriving)})}></div>` : nothing}
        </header>
        <ul class="vms">${repeat(tiles, (tile) => tile.place, tilePart)}
            ${tiles.length ? nothing : html`<li class="vacant">${vacancy(host, cluster)}</li>`}</ul>
        <ul class="carriers">${carriers(cluster, name).map(carrier)}</ul></section>`;
}

/**
 * @param {!api.Host} host
 * @return {!Object}
 */
function drainLink({name, state, drain}) {
    const isOpen = page.route.id === name && page.route.kind.endsWith('drain');
    const link = (/** string */ kind, /** string */ label) => html`<a class="link"
        href=${address('overview', kind, name)} aria-label="${label} ${name}">${label}</a>`;
    switch (state) {
        case 'active':
            return link('drain', 'Drain');
        case 'draining':
        case 'blocked':
            return isOpen ? html`` : link('drain', 'Watch');
        case 'refilling':
            return isOpen ? html`` : link('undrain', 'Watch');
        case 'empty':
        case 'off':
            return drain ? link('undrain', 'Undrain') : html``;
        default:
            return html``;
    }
}

/**
 * What an empty column says.
 *
 * @param {!api.Host} host
 * @param {!Cluster} cluster
 * @return {!Object}
 */
function vacancy(host, cluster) {
    const {name, state, drain} = host;
    if (state === 'lost')
        return html`<strong class="bad">Lost</strong><p>The other hosts can’t reach ${name}.</p>`;
    if (state === 'active' || state === 'refilling') return html`<p>Nothing runs here.</p>`;
    if (state !== 'empty' && state !== 'off') return html``;
    if (!drain) return html`<p>Switch ${name} on, and start Pacemaker there.</p>`;
    const ran = machines(cluster).filter((vm) => drain.ran.includes(vm.id)).length;
    return html`${icon('power')}<strong>${permission(host)}</strong>
        <p>${name} is empty${drain.reason ? `: ${drain.reason}` : ''}. ${ran ? `${many(ran, 'VM')} ${ran === 1 ? 'comes' : 'come'} back when it is undrained.` : ''}</p>`;
}

/**
 * @param {!api.Resource} resource
 * @return {!Object}
 */
function carrier({id, state}) {
    const tone = {running: '', failed: 'bad', unhealthy: 'bad', down: 'bad', unknown: 'warn'}[state] ?? 'move';
    return html`<li><a class=${tone} href=${address('overview', 'vm', id)}>${id}${state === 'running'
        ? nothing : html` ${state}`}</a></li>`;
}

/**
 * What runs nowhere.
 *
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function stopped(cluster) {
    const vms = machines(cluster).filter((vm) => !vm.host && !vm.migration);
    if (!vms.length) return html``;
    return html`<section class="stopped"><h2>Not running</h2><ul>${repeat(vms, (vm) => vm.id, (vm) => html`<li>
        <a class="vm ${isDeliberate(vm) || !cluster.settled ? 'disabled' : 'failed'}" href=${address('overview', 'vm', vm.id)}
            data-place=${vm.id}><span class="name">${vm.id}</span><small>${isDeliberate(vm) || cluster.settled
                ? stateWords(vm).text : 'not started yet'}</small></a></li>`)}</ul></section>`;
}
