import {html, nothing, svg} from '../lib/lit-html/lit-html.js';
import {repeat} from '../lib/lit-html/directives/repeat.js';
import * as api from '../model/api.js';
import {ask} from '../live/answers.js';
import {page} from '../live/page.js';
import {Cluster, machines} from '../model/cluster.js';
import {Box, Group, groups, label, stem} from '../model/graph.js';
import {Needs} from '../model/needs.js';
import {address} from '../model/route.js';
import {Change, changes} from '../model/whatif.js';
import {clock, list, many} from '../model/words.js';
import {constraintForm, constraintList} from './constraints.js';
import {vars} from './vars.js';

/** More VMs than this share boxes. */
const MOST = 60;

/** Between two columns, in per cent of the width. */
const GAP = 10.5;
const FOLDED_GAP = 6;

const NARROW = matchMedia('(max-width: 700px)');

/**
 * What the boxes are drawn with: what is lit, if only a part is, and what would change in a what-if.
 *
 * @typedef {{cluster: !Cluster, needs: !Needs, lit: ?Set<string>, focus: string, changes: ?Map<string, !Change>, pitch: number}}
 */
let Light;

/**
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @return {!Object}
 */
export function dependencies(cluster, needs) {
    const vms = machines(cluster);
    const ids = vms.map((vm) => vm.id);
    const isLarge = ids.length > MOST;
    const {supposed} = page;
    const plan = supposed ? /** @type {?api.Plan} */ (ask('plan', supposed).value) : null;
    const focus = page.route.kind === 'of' ? page.route.id : '';
    const light = {cluster, needs, lit: lit(vms, needs, focus), focus, changes: plan && supposed ? changes(plan, cluster) : null, pitch: isLarge ? 28 : 52};
    const all = groups(ids, needs, isLarge);
    const drawn = all.filter((group) => group.boxes.length > 1);
    const lone = all.filter((group) => group.boxes.length === 1).map((group) => group.boxes[0]);
    return html`${head(cluster, needs, focus, isLarge)}${constraintForm(cluster)}
        ${NARROW.matches && !isLarge ? tree(vms, light) : html`<div class="graph ${isLarge ? 'folded' : ''}">
            ${isLarge ? nothing : ground(cluster, needs, ids)}
            <div class="groups">${drawn.map((group) => groupPart(group, drawn, light))}</div>
            ${lone.length ? html`<section class="lone"><h2>${drawn.length
                ? 'These need only the storage, and nothing needs them' : 'No VM needs another'}</h2>
                <ul>${lone.map((box) => html`<li>${boxPart(box, light)}</li>`)}</ul></section>` : nothing}</div>`}
        ${constraintList(cluster, focus)}`;
}

/**
 * @param {!Array<!api.Resource>} vms
 * @param {!Needs} needs
 * @param {string} focus
 * @return {?Set<string>}
 */
function lit(vms, needs, focus) {
    const {kind, id} = page.route;
    const of = (/** function(!api.Resource): boolean */ test) => new Set(vms.filter(test).map((vm) => vm.id));
    if (page.find) return of((vm) => vm.id.includes(page.find));
    if (focus) return new Set([focus, ...needs.allOf(focus), ...needs.allBy(focus)]);
    return kind === 'on' ? of((vm) => vm.host === id) : null;
}

/**
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @param {string} focus
 * @param {boolean} isLarge
 * @return {!Object}
 */
function head(cluster, needs, focus, isLarge) {
    const {kind, id} = page.route;
    const tiles = new Set(machines(cluster).map((vm) => vm.id));
    const below = [...needs.allOf(focus)].filter((it) => tiles.has(it));
    const above = [...needs.allBy(focus)];
    const said = focus
        ? html`${focus} needs ${below.length ? list(below, 3) : 'no other VM'}, and ${above.length
            ? `${many(above.length, 'VM needs it. When it migrates, it stays', 'VMs need it. When it migrates, they all stay')} up.`
            : 'nothing needs it.'} <a class="link" href=${address('dependencies', 'vm', focus)}>More</a>`
        : isLarge ? `${many(tiles.size, 'VM')}. VMs with the same dependencies share a box, with their number.`
            : NARROW.matches ? 'A VM needs the one above it that is less indented. A live migration stops neither.'
                : 'Start goes from left to right. A VM stops with the one to its left, unless the line is dashed. A live migration stops neither side.';
    const tab = (/** string */ label, /** string */ host) => html`<a href=${address('dependencies', host && 'on', host)}
        aria-current=${(kind === 'on' ? id : '') === host && !focus}>${label}</a>`;
    return html`<header class="head"><h1>What needs what</h1><p>${said}</p>
        ${focus ? html`<a class="link" href="#dependencies">Show all</a>` : nothing}
        ${isLarge ? nothing : html`<nav class="segments" aria-label="Hosts">${tab('All hosts', '')}
            ${[...cluster.hosts.keys()].map((host) => tab(host, host))}</nav>`}</header>`;
}

/**
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @param {!Array<string>} ids
 * @return {!Object} what carries all VMs
 */
function ground(cluster, needs, ids) {
    const carriers = [...cluster.resources.values()].filter((it) => it.kind === 'clone' && needs.allBy(it.id).size)
        .map((it) => it.id);
    if (!carriers.length) return html``;
    const isUnderAll = ids.every((id) => carriers.some((carrier) => needs.allOf(id).has(carrier)));
    return html`<p class="ground"><span>${list(carriers, 3)}, under ${isUnderAll ? 'every VM' : 'the VMs'}</span></p>`;
}

/**
 * @param {!Group} group
 * @param {!Array<!Group>} all
 * @param {!Light} light
 * @return {!Object}
 */
function groupPart({boxes, columns, rows}, all, light) {
    const name = light.pitch < 40 ? stem(boxes.flatMap((box) => box.ids)) : '';
    const count = name ? Math.max(columns, 3) : Math.max(4, ...all.map((group) => group.columns));
    const gap = name ? FOLDED_GAP : GAP;
    const width = (100 - (count - 1) * gap) / count;
    const height = rows * light.pitch;
    const x = (/** !Box */ box) => box.column * (width + gap);
    const y = (/** !Box */ box) => box.row * light.pitch;
    const lines = boxes.flatMap((box) => box.needs.map((below) => ({below, box})));
    const isOn = (/** !Box */ box) => !light.lit || box.ids.some((id) => light.lit.has(id));
    return html`<section class="group" ${vars({'--height': `${height}px`, '--width': `${width}%`})}>
        ${name ? html`<h2>${name}</h2>` : nothing}<div>
        <svg viewBox="0 0 100 ${height}" preserveAspectRatio="none" aria-hidden="true">${lines.map(({below, box}) => {
            const from = x(below) + width;
            const to = x(box);
            const middle = (from + to) / 2;
            const look = light.lit ? (isOn(below) && isOn(box) ? 'on' : 'off') : '';
            const isStartOnly = below.ids.every((id) => light.needs.isStartOnly(box.ids[0], id));
            return svg`<path class="${look} ${isStartOnly ? 'start-only' : ''} ${isMoving(below, light) || isMoving(box, light) ? 'moves' : ''}"
                d="M${from} ${y(below)}C${middle} ${y(below)} ${middle} ${y(box)} ${to} ${y(box)}"/>`;
        })}</svg>
        <ul>${repeat(boxes, (box) => box.ids[0], (box) => html`<li class=${box.needs.length ? '' : 'root'}
            ${vars({'--x': `${x(box)}%`, '--y': `${y(box)}px`})}>${boxPart(box, light, name)}</li>`)}</ul></div></section>`;
}

/**
 * @param {!Box} box
 * @param {!Light} light
 * @return {boolean}
 */
function isMoving({ids}, {cluster}) {
    return ids.some((id) => cluster.resources.get(id)?.migration);
}

/**
 * @param {!Box} box
 * @param {!Light} light
 * @param {string=} prefix that is written before the group
 * @return {!Object}
 */
function boxPart(box, light, prefix = '') {
    const {ids} = box;
    const id = ids[0];
    const {lit: shown, focus, cluster} = light;
    const vm = cluster.resources.get(id);
    const change = light.changes?.get(id);
    const share = vm?.migration?.share;
    const note = prefix ? (ids.length > 1 ? String(ids.length) : '')
        : change?.seconds ? `out ${clock(change.seconds)}`
            : vm?.migration ? `to ${vm.migration.to}${share === undefined ? '' : ` ${Math.floor(share * 100)} %`}` : vm?.host ?? vm?.state;
    const look = [
        isMoving(box, light) ? 'leaves' : change?.seconds ? 'would' : 'rests',
        shown && !ids.some((it) => shown.has(it)) ? 'off' : '',
        focus === id ? 'hit' : '',
    ].join(' ');
    return html`<a class="vm ${look}" href=${focus === id ? '#dependencies' : address('dependencies', 'of', id)}
        title=${ids.length > 1 ? list(ids, 20) : ''} ${vars({'--share': share ?? 0})}
        ><span class="name">${label(box, prefix)}</span><small>${note}</small></a>`;
}

/**
 * A phone has no room for columns: the same as an indented list.
 *
 * @param {!Array<!api.Resource>} vms
 * @param {!Light} light
 * @return {!Object}
 */
function tree(vms, light) {
    const {needs} = light;
    const tiles = new Set(vms.map((vm) => vm.id));
    const seen = new Set();
    const rows = [];
    const add = (/** string */ id, /** number */ depth) => {
        if (seen.has(id)) return;
        seen.add(id);
        rows.push(html`<li ${vars({'--depth': depth})}>${boxPart({ids: [id], needs: [], column: 0, row: 0}, light)}</li>`);
        for (const next of needs.by(id)) if (tiles.has(next)) add(next, depth + 1);
    };
    const roots = vms.filter((vm) => !needs.of(vm.id).some((id) => tiles.has(id)));
    roots.sort((a, b) => needs.allBy(b.id).size - needs.allBy(a.id).size);
    for (const vm of roots) add(vm.id, 0);
    return html`<ul class="tree">${rows}</ul>`;
}
