import {html, nothing} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {draw} from '../live/page.js';
import * as api from '../model/api.js';
import {Cluster} from '../model/cluster.js';
import {Constraint, KINDS, commandFor, described, isSeparation, removable} from '../model/constraints.js';
import {planButton, smallAction} from './parts.js';

/** More constraints than this are listed only for one VM. */
const MOST = 60;

/** What the form holds. */
const draft = {vm: '', kind: 'depends', other: ''};

/**
 * Adds a dependency or a separation.
 *
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function constraintForm(cluster) {
    const names = [...new Set([...cluster.resources.values()].filter((it) => it.kind !== 'fence-device').map((it) => it.group ?? it.id))].sort();
    const select = (/** string */ field, /** string */ label, /** !Array<!Array<string>> */ options) =>
        html`<select aria-label=${label} @change=${(/** !Event */ event) => {
            draft[field] = /** @type {!HTMLSelectElement} */ (event.target).value;
            draw();
        }}>${options.map(([value, text]) => html`<option value=${value} .selected=${draft[field] === value}>${text}</option>`)}</select>`;
    const vms = (/** string */ none) => [['', none], ...names.map((name) => [name, name])];
    const {vm, kind, other} = draft;
    const chosen = {kind, vms: [vm, other], remove: false};
    // In a separation the later one gives way.
    if (isSeparation(chosen)) chosen.vms.reverse();
    return html`<section class="new-constraint"><h2>Add</h2>${select('vm', 'VM', vms('Choose a VM'))}
        ${select('kind', 'Kind of constraint', [...KINDS])}${select('other', 'Other VM', vms('Choose another'))}
        ${vm && other ? planButton('Add', commandFor(chosen), 'button', clear) : nothing}</section>`;
}

/**
 * @param {!Cluster} cluster
 * @param {string} focus the VM whose constraints are listed; empty for all
 * @return {!Object}
 */
export function constraintList(cluster, focus) {
    const all = /** @type {?api.Dependencies} */ (ask('dependencies').value);
    const own = [focus, cluster.resources.get(focus)?.group];
    const listed = (all ? removable(all) : []).filter((it) => !focus || it.vms.some((name) => own.includes(name)));
    if (!listed.length) return html``;
    return html`<section class="constraints"><h2>Constraints${focus ? ` of ${focus}` : ''}</h2>${!focus && listed.length > MOST
        ? html`<p class="dim">There are ${listed.length}. Choose a VM to see and remove its own.</p>`
        : html`<ul>${listed.map(row)}</ul>`}</section>`;
}

/**
 * @param {!Constraint} constraint
 * @return {!Object}
 */
function row(constraint) {
    return html`<li><span>${described(constraint)}</span>${smallAction('Remove', commandFor(constraint))}</li>`;
}

function clear() {
    draft.vm = draft.other = '';
}
