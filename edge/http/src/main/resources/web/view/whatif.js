import {html, nothing} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {draw, page} from '../live/page.js';
import * as api from '../model/api.js';
import {Cluster, machines} from '../model/cluster.js';
import {Supposition, applicable, parts, toggled} from '../model/whatif.js';
import {many} from '../model/words.js';
import {icon} from './icons.js';
import {command, planButton} from './parts.js';

/** @param {?Supposition} supposed */
export function suppose(supposed) {
    page.supposed = supposed && parts(supposed).length ? supposed : null;
    if (supposed) {
        location.hash = '#overview';
        scrollTo(0, 0);
    }
    draw();
}

/**
 * Chooses a failure or a change to suppose; one more, if there are some.
 *
 * @param {!Cluster} cluster
 * @param {string} label
 * @return {!Object}
 */
export function choice(cluster, label) {
    const hosts = [...cluster.hosts.values()].map((host) => host.name);
    const active = hosts.filter((name) => cluster.hosts.get(name).state === 'active');
    const group = (/** string */ name, /** string */ title, /** !Array<string> */ ids, /** string */ verb) =>
        ids.length ? html`<optgroup label=${title}>${ids.map((id) =>
            html`<option value="${name} ${id}">${id} ${verb}</option>`)}</optgroup>` : nothing;
    return html`<select class="choice" aria-label="What if" @change=${choose}>
        <option value="">${label}</option>
        ${group('lose', 'A host fails', hosts, 'fails')}
        ${group('drain', 'A host is drained', active, 'is drained')}
        ${group('failMigrations', 'A live migration fails', machines(cluster).map((vm) => vm.id), 'fails to migrate')}
        </select>`;
}

/** @param {!Event} event */
function choose(event) {
    const select = /** @type {!HTMLSelectElement} */ (event.target);
    const [name, id] = select.value.split(' ');
    select.value = '';
    if (id) suppose(toggled(page.supposed, name, id));
}

/**
 * What is supposed now.
 *
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function supposedStrip(cluster) {
    const {supposed} = page;
    if (!supposed) return html``;
    const {value, problem} = ask('plan', supposed);
    const plan = /** @type {?api.Plan} */ (value);
    const count = applicable(supposed, plan);
    return html`<section class="strip if" aria-label="What if">
        <p><b>What if</b> ${parts(supposed).map(({list, id, text}) => html`<span class="part">${text}<button
            type="button" aria-label="Without: ${text}" @click=${() => suppose(toggled(supposed, list, id))}
            >${icon('close')}</button></span>`)} ${choice(cluster, 'and…')}
            <span class="said">${problem ? problem.detail : 'This is only a simulation.'}</span></p>
        ${count ? command(plan?.command) : nothing}
        <div class="actions"><button class="button" type="button" @click=${() => suppose(null)}>Discard</button>
        ${count && plan?.command ? planButton(`Apply ${many(count, 'change')}`, plan.command ?? '', 'button main', () => (page.supposed = null)) : nothing}</div></section>`;
}
