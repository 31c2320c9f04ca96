import {html} from '../lib/lit-html/lit-html.js';
import {page} from '../live/page.js';
import {address, isPanel} from '../model/route.js';
import {suppose} from './whatif.js';

const VIEWS = {o: 'overview', v: 'vms', d: 'dependencies', t: 'timeline', f: 'fencing', r: 'doctor', c: 'configuration'};

const HELP = [
    ['/', 'find a VM, Enter opens it'],
    ['g, then o v d t f r c', 'overview, VMs, dependencies, timeline, fencing, doctor, configuration'],
    ['arrows', 'from VM to VM, from host to host'],
    ['Enter', 'why is it there'],
    ['D', 'drain the host you are on'],
    ['Esc', 'close, discard'],
    ['?', 'this list'],
];

/** @return {!Object} */
export function help() {
    return html`<dialog id="help" aria-labelledby="help-title" @click=${closeHelp}><h2 id="help-title">Keys</h2><table class="facts"><tbody>
        ${HELP.map(([key, text]) => html`<tr><th scope="row"><kbd>${key}</kbd></th><td>${text}</td></tr>`)}</tbody></table>
        <button class="button" type="button">Close</button></dialog>`;
}

/** @param {!Event} event on the button, or beside the dialog, which hits the dialog itself */
function closeHelp(event) {
    const dialog = /** @type {!HTMLDialogElement} */ (event.currentTarget);
    if (event.target === dialog || /** @type {!Element} */ (event.target).matches('button')) dialog.close();
}

/** Whether the last key was g. */
let isGoing = false;

/** @param {!KeyboardEvent} event */
export function onKey(event) {
    const target = /** @type {!HTMLElement} */ (event.target);
    if (event.ctrlKey || event.metaKey || event.altKey || target.closest('input, select, dialog')) return;
    const view = isGoing ? VIEWS[event.key] : undefined;
    isGoing = event.key === 'g';
    if (view) location.hash = `#${view}`;
    else if (event.key === '/') focus('find', event);
    else if (event.key === '?') /** @type {!HTMLDialogElement} */ (document.getElementById('help')).showModal();
    else if (event.key === 'Escape') leave();
    else if (event.key === 'D') drainHere(target);
    else if (target.closest('.vm-table tbody')) stepInTable(target, event);
    else if (event.key.startsWith('Arrow')) step(target, event);
}

/**
 * @param {string} id
 * @param {!Event} event
 */
function focus(id, event) {
    event.preventDefault();
    document.getElementById(id)?.focus();
}

/** Closes what was opened last. */
function leave() {
    if (page.route.kind) location.hash = address(page.route.view);
    else if (page.supposed) suppose(null);
}

/** @param {!HTMLElement} target */
function drainHere(target) {
    const name = target.closest('.host, .tower')?.getAttribute('data-host');
    if (name) location.hash = address('overview', 'drain', name);
}

/**
 * @param {!HTMLElement} target
 * @param {!KeyboardEvent} event
 */
function step(target, event) {
    const column = target.closest('.host, .tower');
    if (!column) return;
    const links = (/** !Element */ it) => [...it.querySelectorAll('h2 a, .vms a, .tower > a')];
    const columns = [...column.parentElement.querySelectorAll('.host, .tower')];
    const side = {ArrowLeft: -1, ArrowRight: 1}[event.key];
    const index = links(column).indexOf(target);
    const next = columns[columns.indexOf(column) + (side ?? 0)];
    if (!next) return;
    const all = links(next);
    const to = side ? Math.min(index, all.length - 1) : index + (event.key === 'ArrowDown' ? 1 : -1);
    if (!all[to]) return;
    event.preventDefault();
    /** @type {!HTMLElement} */ (all[to]).focus();
}

/**
 * @param {!HTMLElement} target
 * @param {!KeyboardEvent} event
 */
function stepInTable(target, event) {
    const rows = [...target.closest('tbody').children];
    const index = rows.indexOf(target.closest('tr'));
    const next = rows[{ArrowUp: index - 1, ArrowDown: index + 1, Home: 0, End: rows.length - 1}[event.key]];
    if (!next) return;
    event.preventDefault();
    /** @type {!HTMLElement} */ (next.querySelector('a')).focus();
}

/**
 * What had the focus when the panel was opened.
 *
 * @type {string}
 */
let opener = '';

/**
 * Moves the focus into a panel that opens, and back where it was when it closes.
 *
 * @param {string} before the address until now
 */
export function followFocus(before) {
    const panel = /** @type {?HTMLElement} */ (document.querySelector('.panel'));
    if (isPanel(page.route)) {
        const held = document.activeElement;
        if (!panel?.contains(held)) opener = held?.getAttribute('href') ?? before;
        panel?.focus({preventScroll: true});
    } else if (opener) {
        const link = /** @type {?HTMLElement} */ (
            document.querySelector(`main a[href="${CSS.escape(opener)}"]`));
        link?.focus();
        opener = '';
    }
}
