import {html, nothing, svg} from '../lib/lit-html/lit-html.js';
import {repeat} from '../lib/lit-html/directives/repeat.js';
import {draw, page} from '../live/page.js';
import * as api from '../model/api.js';
import {Cluster, machines, machinesOn, permission} from '../model/cluster.js';
import {Needs} from '../model/needs.js';
import {address} from '../model/route.js';
import {Outlook, Tile, load, tilesOn} from '../model/tiles.js';
import {many, memory} from '../model/words.js';
import {vars} from './vars.js';

/** So many dependants make the lightest or darkest block. */
const MANY_NEED_IT = 24;

/** Memory of a VM that does not tell it, in MB. */
const UNKNOWN = 4096;

/** A gap after so many hosts helps to count them. */
const STRIDE = 8;

/** The table of VMs has all that is found. */
const MOST_FOUND = 36;

/** What the pointer is on. */
let pointed = '';

/**
 * Many hosts: a column is a host, a block is a VM, as high as its memory.
 *
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @param {!Outlook} outlook
 * @return {!Object}
 */
export function skyline(cluster, needs, outlook) {
    const hosts = [...cluster.hosts.values()];
    const largest = Math.max(...hosts.map((host) => sizeOf(host, cluster)));
    const prefix = commonPrefix(hosts.map((host) => host.name));
    const legend = (/** number */ weight, /** string */ text) =>
        html`<span><i ${vars({'--weight': weight})}></i>${text}</span>`;
    return html`<div class="skyline ${page.find ? 'finding' : ''}" @pointerover=${point} @pointerleave=${point}
            ${vars({'--count': hosts.length})}>
        ${repeat(hosts, (host) => host.name, (host, index) =>
            column(host, index, {cluster, needs, outlook, largest, prefix}))}
        ${svg`<svg class="wires" aria-hidden="true"></svg>`}</div>
        <div class="legend"><p>${reading(cluster, needs)}</p>${legend(0, 'nothing needs it')}
            ${legend(0.5, `${MANY_NEED_IT / 2} VMs need it`)}${legend(1, `${MANY_NEED_IT} or more`)}
            <a class="link" href="#vms">All VMs by name</a></div>${found(cluster)}`;
}

/**
 * @param {!api.Host} host
 * @param {!Cluster} cluster
 * @return {number} MB; more than the host has, if its VMs take more
 */
function sizeOf(host, cluster) {
    const taken = machinesOn(cluster, host.name).reduce((sum, vm) => sum + (vm.memory ?? UNKNOWN), 0);
    return Math.max(host.memory ?? 0, taken);
}

/**
 * @param {!Array<string>} names
 * @return {string} `xen` of `xen01` and `xen12`
 */
function commonPrefix(names) {
    let common = names[0];
    for (const name of names) while (!name.startsWith(common)) common = common.slice(0, -1);
    return common.replace(/\d+$/, '');
}

/**
 * @param {!api.Host} host
 * @param {number} index
 * @param {{cluster: !Cluster, needs: !Needs, outlook: !Outlook, largest: number, prefix: string}} all
 * @return {!Object}
 */
function column(host, index, {cluster, needs, outlook, largest, prefix}) {
    const {name} = host;
    const tiles = tilesOn(host, cluster, outlook)
        .sort((a, b) => Number(a.look === 'arrives') - Number(b.look === 'arrives')
            || (b.memory ?? 0) - (a.memory ?? 0));
    const {tone, text} = load(host, cluster, outlook);
    const isVacant = host.state === 'empty' || host.state === 'off';
    const note = isVacant ? permission(host).toLowerCase() : host.state === 'lost' ? 'lost' : '';
    const {ran = [], remaining = []} = host.drain ?? {};
    const isMoving = host.state === 'draining' || host.state === 'refilling';
    return html`<section data-host=${name} class="tower ${tone} ${index && index % STRIDE === 0 ? 'apart' : ''}">
        <a href=${address('overview', 'host', name)} aria-label="${name}: ${many(tiles.length, 'VM')}, ${text}">
            <span class="stack">${repeat(tiles, (tile) => tile.place, (tile) => block(tile, needs, largest))}</span>
            ${note ? html`<span class="note">${note}</span>` : nothing}
            <span class="number">${name.slice(prefix.length) || name}${isMoving && ran.length
                ? html`<b>${ran.length - remaining.length} of ${ran.length}</b>` : nothing}</span></a></section>`;
}

/**
 * @param {!Tile} tile
 * @param {!Needs} needs
 * @param {number} largest
 * @return {!Object}
 */
function block({id, place, look, memory: size}, needs, largest) {
    const weight = Math.min(1, needs.allBy(id).size / MANY_NEED_IT);
    const isHit = page.find && id.includes(page.find);
    return html`<i class="${look} ${isHit ? 'hit' : ''}" data-place=${place}
        ${vars({'--part': (size ?? UNKNOWN) / largest, '--weight': weight.toFixed(2)})}></i>`;
}

/** @param {!Event} event */
function point(event) {
    const block = /** @type {!HTMLElement} */ (event.target);
    const place = block.dataset['place'] ?? '';
    const id = event.type === 'pointerleave' ? '' : place.replace('>', '');
    if (id === pointed) return;
    pointed = id;
    draw();
}

/**
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @return {string} what is found or pointed at
 */
function reading(cluster, needs) {
    const vm = cluster.resources.get(pointed);
    if (vm) {
        const size = vm.memory ? `, ${memory(vm.memory)}` : '';
        const count = needs.allBy(vm.id).size;
        return `${vm.id} on ${vm.host ?? 'no host'}${size}${count ? `, needed by ${many(count, 'VM')}` : ''}`;
    }
    if (page.find) {
        const hits = machines(cluster).filter((it) => it.id.includes(page.find));
        const hosts = new Set(hits.map((it) => it.host));
        return `${many(hits.length, 'VM')} with “${page.find}” on ${many(hosts.size, 'host')}`;
    }
    return 'A column is a host, a block is a VM, as high as its memory.';
}

/**
 * @param {!Cluster} cluster
 * @return {!Object} the first VMs that Find has found
 */
function found(cluster) {
    const hits = page.find ? machines(cluster).filter((vm) => vm.id.includes(page.find)) : [];
    return html`<ul class="found">${hits.slice(0, MOST_FOUND).map(({id, host}) =>
        html`<li><a class="vm" href=${address('overview', 'vm', id)}><span class="name">${id}</span><small>${host}</small></a></li>`)}</ul>`;
}
