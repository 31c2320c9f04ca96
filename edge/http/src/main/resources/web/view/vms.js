import {html, nothing} from '../lib/lit-html/lit-html.js';
import {repeat} from '../lib/lit-html/directives/repeat.js';
import {ask} from '../live/answers.js';
import {draw, page} from '../live/page.js';
import {Cluster, machines} from '../model/cluster.js';
import {Needs} from '../model/needs.js';
import {address} from '../model/route.js';
import {Order, TableRow, tableRows} from '../model/table.js';
import {list, many, memory} from '../model/words.js';
import {filterField} from './parts.js';

const COLUMNS = {name: 'VM', state: 'State', host: 'Host', memory: 'Memory', load: 'CPU load', check: 'Service check', needs: 'Needs', neededBy: 'Needed by'};

/** Rows that are added at a time. A table with all of a thousand would be drawn too slowly while they migrate. */
const PAGE = 200;

/** Between two questions for the load, in milliseconds. */
const LOAD_PACE = 10e3;

/** @type {!Order} */
let order = {column: 'state', isReversed: false};

let shown = PAGE;

/**
 * All VMs, sorted and filtered.
 *
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @return {!Object}
 */
export function vms(cluster, needs) {
    const rows = tableRows(cluster, needs, ask('checks', undefined, LOAD_PACE).value?.loads ?? [], page.find, order);
    const all = machines(cluster).length;
    return html`<header class="head"><h1>${rows.length < all ? `${rows.length} of ` : ''}${many(all, 'VM')}</h1><p></p>
            ${filterField('Filter by name, host or state')}</header>
        <table class="vm-table"><thead><tr>${Object.keys(COLUMNS).map(heading)}</tr></thead>
            <tbody>${repeat(rows.slice(0, shown), ({vm}) => vm.id, row)}</tbody></table>
        ${rows.length ? nothing : html`<p class="dim">No VM has “${page.find}” in its name, host or state.</p>`}
        ${rows.length > shown ? html`<p class="foot"><button class="link" type="button" @click=${showMore}
            >Show ${Math.min(PAGE, rows.length - shown)} more</button></p>` : nothing}`;
}

function showMore() {
    shown += PAGE;
    draw();
}

/**
 * @param {string} column
 * @return {!Object}
 */
function heading(column) {
    const isChosen = order.column === column;
    const sort = () => {
        order = {column, isReversed: isChosen && !order.isReversed};
        draw();
    };
    return html`<th scope="col" class="column-${column}" aria-sort=${!isChosen ? 'none' : order.isReversed ? 'descending' : 'ascending'}
        ><button type="button" aria-label="Sort by ${COLUMNS[column]}" @click=${sort}>${COLUMNS[column]}</button></th>`;
}

/**
 * @param {!TableRow} shownRow
 * @return {!Object}
 */
function row({vm, state, cores, needs, neededBy}) {
    const {id, host, check} = vm;
    return html`<tr class=${page.route.id === id ? 'hit' : ''}><th scope="row" class="column-name"><a href=${address('vms', 'vm', id)}>${id}</a></th>
        <td class="column-state"><span class=${state.tone}>${state.text}</span></td>
        <td class="column-host">${host ? html`<a href=${address('vms', 'host', host)} tabindex="-1">${host}</a>` : nothing}</td>
        <td class="column-memory">${vm.memory ? memory(vm.memory) : nothing}</td>
        <td class="column-load">${cores === undefined ? nothing : `${cores.toFixed(1)} cores`}</td>
        <td class="column-check" title=${check ?? ''}>${vm.state === 'unhealthy' ? html`<span class="bad">failed</span> ` : nothing}${check ?? nothing}</td>
        <td class="column-needs">${list(needs, 2) || nothing}</td><td class="column-neededBy">${list(neededBy, 2) || nothing}</td></tr>`;
}
