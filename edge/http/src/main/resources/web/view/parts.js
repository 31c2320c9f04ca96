import {html, nothing} from '../lib/lit-html/lit-html.js';
import {hindrance} from '../live/actions.js';
import {draw, now, page} from '../live/page.js';
import {tell} from '../live/tell.js';
import {Statement} from '../model/statement.js';
import {sentence, withFirstCommand, withLocalTimes} from '../model/words.js';
import {icon} from './icons.js';

/**
 * A command line that does the same as what stands beside it. A click copies it.
 *
 * @param {string|undefined} text
 * @return {!Object}
 */
export function command(text) {
    return text ? html`<button class="command" type="button" title="Copy this command" @click=${() => copy(text)}
        ><span>${text}</span>${icon('copy')}<span class="unseen">, copy</span></button>` : nothing;
}

/** @param {string|undefined} text */
async function copy(text) {
    try {
        await navigator.clipboard.writeText(text ?? '');
        note('Copied');
    } catch (forbidden) {
        note('The browser does not allow copying');
    }
}

/** @param {string} text shown for a moment */
export function note(text) {
    page.note = text;
    tell(text);
    setTimeout(() => {
        if (page.note === text) page.note = '';
        draw();
    }, 2000);
    draw();
}

/**
 * A button that changes the cluster, and the command for it; or why it can't be changed now.
 *
 * @param {string} label
 * @param {function()} act
 * @param {string|undefined} line
 * @param {boolean=} isMain
 * @return {!Object}
 */
export function action(label, act, line, isMain = false) {
    const reason = hindrance();
    return html`<div class="actions">
        <button class="button ${isMain ? 'main' : ''}" type="button" ?disabled=${reason !== ''} @click=${act}
            >${label}</button>
        ${reason ? html`<span class="dim">${reason}</span>` : command(line)}</div>`;
}

/**
 * An action in the midst of text or in a table.
 *
 * @param {string} label
 * @param {function()} act
 * @return {!Object}
 */
export function smallAction(label, act) {
    return html`<button class="link" type="button" ?disabled=${hindrance() !== ''} title=${hindrance()} @click=${act}
        >${label}</button>`;
}

/**
 * The answer, and its reasons below it.
 *
 * @param {string} answer
 * @param {!Array<string>} reasons
 * @return {!Object}
 */
export function because(answer, reasons) {
    return html`<ul class="because"><li>${sentence(answer)}</li>${reasons.map((it) => html`<li>${withCommands(withLocalTimes(it, now()))}</li>`)}</ul>`;
}

/**
 * @param {string} from
 * @param {string} to
 * @return {!Object}
 */
export function way(from, to) {
    return html`${from} ${icon('to')}<span class="unseen"> to </span> ${to}`;
}

/**
 * The state of the cluster in a sentence.
 *
 * @param {!Statement} said
 * @param {!Object=} remedy
 * @return {!Object}
 */
export function statementPart({tone, parts, facts}, remedy) {
    const words = parts.map(([text, weight], index) => {
        const space = !index || /^[,.]/.test(text) ? '' : ' ';
        return weight === 'strong' ? html`${space}<b>${text}</b>`
            : weight === 'mark' ? html`${space}<em>${text}</em>` : space + text;
    });
    return html`<section class="statement" aria-label="State of the cluster">
        <h1><span class=${tone}>${icon(tone)}</span>${words}</h1>
        <p class="facts">${facts.map((fact) => html`<span>${withCommands(withLocalTimes(fact, now()))}</span>`)}</p>
        <div class="remedy">${remedy ?? nothing}</div></section>`;
}

/**
 * @param {string} text a sentence from the server
 * @return {!Array<!Object|string>} with local times, and one command that can be copied
 */
export function prose(text) {
    return withCommands(sentence(withLocalTimes(withFirstCommand(text), now())));
}

/**
 * @param {string} text a command stands between backquotes
 * @return {!Array<!Object|string>}
 */
function withCommands(text) {
    return text.split('`').map((part, index) => (index % 2 ? command(part) : part));
}

/**
 * @param {string} title
 * @return {!Object}
 */
export function panelHeader(title) {
    return html`<header><h2 id="panel-title">${title}</h2>
        <a class="square" href="#${page.route.view}" aria-label="Close">${icon('close')}</a></header>`;
}

/** @return {!Object} what the server has refused last */
export function refusal() {
    const {problem, insist} = page;
    if (!problem) return html``;
    return html`<div class="refusal" role="alert"><p><b>${sentence(problem.title)}</b> ${withCommands(problem.detail)}
        ${insist ? nothing : problem.remedy}</p><div class="actions">${insist
            ? html`<button class="button main" type="button" @click=${insist}>Accept, and continue</button>` : nothing}
        <button class="link" type="button" @click=${forget}>Close</button></div></div>`;
}

function forget() {
    page.problem = null;
    draw();
}
