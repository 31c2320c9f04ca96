import {html, nothing} from '../lib/lit-html/lit-html.js';
import * as api from '../model/api.js';
import {constrain} from '../live/actions.js';
import {ask} from '../live/answers.js';
import {draw} from '../live/page.js';
import {Cluster} from '../model/cluster.js';
import {Constraint, KINDS, described, isSeparation, question, removable} from '../model/constraints.js';
import {sentence} from '../model/words.js';
import {action, note, prose} from './parts.js';

/** More constraints than this are listed only for one VM. */
const MOST = 60;

/** What the form holds. */
const draft = {vm: '', kind: 'depends', other: ''};

/** The words of the constraint whose removal is being planned. */
let leaving = '';

/**
 * Adds a dependency or a separation. Its plan is shown as soon as both VMs are chosen.
 *
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function constraintForm(cluster) {
    const names = [...new Set([...cluster.resources.values()].filter((it) => it.kind !== 'fence-device').map((it) => it.group ?? it.id))].sort();
    const select = (/** string */ field, /** string */ label, /** !Array<!Array<string>> */ options) =>
        html`<select aria-label=${label} @change=${(/** !Event */ event) => {
            draft[field] = /** @type {!HTMLSelectElement} */ (event.target).value;
            leaving = '';
            draw();
        }}>${options.map(([value, text]) => html`<option value=${value} .selected=${draft[field] === value}>${text}</option>`)}</select>`;
    const vms = (/** string */ none) => [['', none], ...names.map((name) => [name, name])];
    const {vm, kind, other} = draft;
    const chosen = {kind, vms: [vm, other], remove: false};
    // In a separation the later one gives way.
    if (isSeparation(chosen)) chosen.vms.reverse();
    return html`<section class="new-constraint"><h2>Add</h2>${select('vm', 'VM', vms('Choose a VM'))}
        ${select('kind', 'Kind of constraint', [...KINDS])}${select('other', 'Other VM', vms('Choose another'))}</section>
        ${vm && other ? proposal(chosen) : nothing}`;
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
    const words = described(constraint);
    const plan = () => {
        close();
        leaving = words;
    };
    return html`<li><span>${words}</span><button class="link" type="button" aria-label="Remove: ${words}"
        aria-expanded=${leaving === words} @click=${plan}>Remove…</button>${leaving === words ? proposal(constraint) : nothing}</li>`;
}

function close() {
    draft.vm = draft.other = leaving = '';
    draw();
}

/**
 * @param {!Constraint} constraint
 * @return {!Object} its plan, and the button that carries it out
 */
function proposal(constraint) {
    const {value, problem} = ask('plan', question(constraint));
    const plan = problem ? null : /** @type {?api.Plan} */ (value);
    const isRefused = Boolean(plan?.refusals.length);
    const lines = isRefused ? plan.refusals : plan ? [
        ...plan.notes,
        ...plan.steps.filter((it) => it.how === 'live').map((it) => `${it.vm} migrates live from ${it.from} to ${it.to}.`),
        ...plan.blockers.map((it) => `${it.vm} stays on ${it.host}: ${it.reason}`),
    ] : [problem?.detail ?? 'Asking the scheduler.'];
    const outages = plan && !isRefused ? plan.outages : [];
    const label = `${constraint.remove ? 'Remove' : 'Add'}${outages.length ? ', and accept the interruption' : ''}`;
    const apply = async () => {
        if (!(await constrain(constraint, outages.length > 0))) return;
        close();
        note(constraint.remove ? 'Removed' : 'Added');
    };
    return html`<div class="proposal" role="group" aria-label="Plan" aria-live="polite">
        ${plan && !isRefused ? html`<p><b>${plan.verdict === 'nothing' ? 'Nothing to change.' : sentence(plan.summary)}</b></p>` : nothing}
        ${outages.map((it) => html`<p><b>${it.vm} is interrupted:</b> ${prose(it.reason)}</p>`)}
        ${lines.map((line) => html`<p>${isRefused ? line : prose(line)}</p>`)}
        ${plan && !isRefused && plan.verdict !== 'nothing' ? action(label, apply, plan.command, true) : nothing}
        <div><button class="link" type="button" @click=${close}>Cancel</button></div></div>`;
}
