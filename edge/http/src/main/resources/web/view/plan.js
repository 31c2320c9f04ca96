import {html, nothing} from '../lib/lit-html/lit-html.js';
import {confirm, consider} from '../live/actions.js';
import {ask} from '../live/answers.js';
import {page} from '../live/page.js';
import {Action, confirmation} from '../model/actions.js';
import * as api from '../model/api.js';
import {words} from '../model/commands.js';
import {list, span} from '../model/words.js';
import {command, confirmButton, difference, prose} from './parts.js';

/** The type of a problem that is gone when its outage or risk is accepted. */
const NEEDS_CONSENT = 'urn:systole:would-interrupt';

/** Further steps are only counted. Outages are all named. */
const MOST_STEPS = 12;

/** Of the resources that a shutdown stops. */
const MOST_NAMES = 40;

/** @return {!Object} the plan of the action that is being considered */
export function planDialog() {
    const action = page.considered?.action;
    return html`<dialog id="plan" aria-labelledby="plan-title" @cancel=${() => consider(null)}>${action ? content(action) : nothing}</dialog>`;
}

/** Opens or closes the dialog after it was drawn. The focus begins on its title, so that no key confirms by accident. */
export function showPlan() {
    const dialog = /** @type {?HTMLDialogElement} */ (document.getElementById('plan'));
    if (!dialog) return;
    if (page.considered && !dialog.open) dialog.showModal();
    if (!page.considered && dialog.open) dialog.close();
    if (dialog.open && !dialog.contains(document.activeElement)) document.getElementById('plan-title').focus();
}

/**
 * @param {!Action} action
 * @return {!Object}
 */
function content(action) {
    const answer = action.question ? ask('plan', action.question) : null;
    const plan = /** @type {?api.Plan} */ (answer && !answer.problem ? answer.value : null);
    const needsConsent = page.problem?.type === NEEDS_CONSENT;
    const problem = page.problem ?? answer?.problem;
    const refusals = problem ? [problem.detail] : plan?.refusals ?? [];
    const isPossible = needsConsent || (!refusals.length && (!answer || (plan && plan.verdict !== 'nothing')));
    return html`<h2 id="plan-title" tabindex="-1" autofocus>${action.title}</h2>
        <div class="plan" aria-live="polite">
            ${refusals.map((it) => html`<p class="refusal" role="alert"><span>${prose(it)}</span></p>`)}
            ${answer && !plan && !problem ? html`<p class="dim">Making the plan.</p>` : nothing}
            ${action.remark && isPossible ? html`<p>${action.remark}</p>` : nothing}
            ${plan && !plan.refusals.length ? effects(plan, action) : nothing}</div>
        <div class="actions">${isPossible
            ? confirmButton(needsConsent ? 'Accept that, and continue' : confirmation(action.title, plan),
                () => confirm(action, plan, needsConsent, answer?.tag), needsConsent || Boolean(plan?.outages.length))
            : nothing}
            <button class="button" type="button" @click=${() => consider(null)}>${isPossible ? 'Cancel' : 'Close'}</button></div>
        ${command(action.line)}`;
}

/**
 * @param {!api.Plan} plan
 * @param {!Action} action
 * @return {!Object} the outages first
 */
function effects({verdict, takes, steps, outages, blockers: all, notes, changes = []}, {line}) {
    // The others are those of a drain that is under way anyway.
    const blockers = all.filter(({vm, host}) => words(line).includes(vm) || words(line).includes(host));
    const others = steps.filter((step) => !outages.some((it) => it.vm === step.vm));
    const isShutdown = words(line)[1] === 'shutdown' && outages.every((it) => !it.to);
    const rest = others.length - MOST_STEPS;
    return html`${outages.length ? html`<ul class="outages">${isShutdown ? everything(outages) : outages.map(outage)}</ul>`
            : html`<p><b>${verdict === 'nothing' ? 'There is nothing to change.' : 'Nothing is interrupted.'}</b></p>`}
        ${blockers.map((it) => html`<p class="blocker"><span><b>${it.vm} stays on ${it.host}:</b> ${prose(it.reason)}</span></p>`)}
        ${others.length ? html`<ul>${others.slice(0, MOST_STEPS).map(step)}${rest > 0 ? html`<li>and ${rest} more</li>` : nothing}</ul>` : nothing}
        ${takes ? html`<p class="dim">It takes about ${span(takes)}.</p>` : nothing}
        ${notes.map((it) => html`<p>${prose(it)}</p>`)}${changes.length ? difference(changes) : nothing}`;
}

/**
 * @param {!Array<!api.Outage>} outages
 * @return {!Object} one item, because they all have the same cause
 */
function everything(outages) {
    return html`<li><b>These stop:</b> ${list([...new Set(outages.map((it) => it.vm.split(':')[0]))], MOST_NAMES)}.</li>`;
}

/**
 * @param {!api.Outage} planned
 * @return {!Object}
 */
function outage({vm, from, to, seconds, reason}) {
    const what = !to ? 'stops, and stays down'
        : `is interrupted${seconds ? ` for about ${span(seconds)}` : ''}${to === from ? '' : `, and starts on ${to}`}`;
    return html`<li><b>${vm} ${what}.</b> ${prose(reason)}</li>`;
}

/**
 * @param {!api.Step} planned
 * @return {!Object}
 */
function step({vm, from, to, how}) {
    return html`<li>${vm} ${how === 'live' ? `migrates live from ${from} to ${to}` : how === 'stop' ? `stops on ${from}` : `starts on ${to}`}.</li>`;
}
