import {html, nothing} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {draw, now} from '../live/page.js';
import * as api from '../model/api.js';
import {command as commandLine} from '../model/commands.js';
import {when} from '../model/words.js';
import {command, difference, smallAction} from './parts.js';

/** It reads the whole history, so it is asked at most so often, in milliseconds. */
const PACE = 5000;

/** Changes that are added at a time. */
const PAGE = 30;

let shown = PAGE;

/** @return {!Object} who has changed what, the newest first. Systole's own notes during drains and moves are left out */
export function configuration() {
    const {value, problem} = ask('configurations', undefined, PACE);
    const all = /** @type {!Array<!api.ConfigurationChange>} */ (value?.configurations ?? []);
    const changes = all.filter((it, index) => it.edits.length || !index).reverse();
    return html`<header class="head"><h1>History of the configuration</h1>
            <p>Going back leaves drains, and the files of the VMs’ definitions, as they are.</p>${command(commandLine('config', 'history'))}</header>
        ${problem ? html`<p class="warn">${problem.detail}</p>` : value ? nothing : html`<p class="dim">Reading the history.</p>`}
        <ol class="changes">${changes.slice(0, shown).map(change)}</ol>
        ${changes.length > shown ? html`<p class="foot"><button class="link" type="button" @click=${showMore}
            >Show ${Math.min(PAGE, changes.length - shown)} more</button></p>` : nothing}`;
}

function showMore() {
    shown += PAGE;
    draw();
}

/**
 * @param {!api.ConfigurationChange} changed
 * @param {number} index
 * @return {!Object}
 */
function change({number, at, by, edits}, index) {
    return html`<li><header><h2>${number}</h2><span class="dim">${when(Date.parse(at), now())}${by ? `, by ${by}` : ''}</span>
            ${index ? smallAction(`Go back to ${number}`, commandLine('config', 'rollback', number)) : html`<span>The present one</span>`}</header>
        ${edits.length ? difference(edits) : html`<p class="dim">The oldest that is known.</p>`}</li>`;
}
