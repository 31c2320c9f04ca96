import {html, nothing} from '../lib/lit-html/lit-html.js';
import {consider, hindrance} from '../live/actions.js';
import {draw, now, page} from '../live/page.js';
import {tell} from '../live/tell.js';
import {Action, actionOf} from '../model/actions.js';
import {splitAtCommands} from '../model/commands.js';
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
function note(text) {
    page.note = text;
    tell(text);
    setTimeout(() => {
        if (page.note === text) page.note = '';
        draw();
    }, 2000);
    draw();
}

/**
 * A button that shows the plan of a change, and the command for it; or why nothing can be changed now.
 *
 * @param {string} label
 * @param {!Action|string} what the action, or its command line
 * @param {boolean=} isMain
 * @return {!Object}
 */
export function action(label, what, isMain = false) {
    const reason = hindrance();
    return html`<div class="actions">${planButton(label, what, isMain ? 'button main' : 'button')}
        ${reason ? html`<span class="dim">${reason}</span>` : command(typeof what === 'string' ? what : what.line)}</div>`;
}

/**
 * The same button in the midst of text or in a table.
 *
 * @param {string} label
 * @param {!Action|string} what
 * @param {function()=} done called when the server has accepted it
 * @return {!Object}
 */
export function smallAction(label, what, done) {
    return planButton(label, what, 'link', done);
}

/**
 * @param {string} label
 * @param {!Action|string} what
 * @param {string} look
 * @param {function()=} done
 * @return {!Object}
 */
export function planButton(label, what, look, done) {
    const chosen = typeof what === 'string' ? actionOf(what) : what;
    return html`<button class=${look} type="button" aria-haspopup="dialog" ?disabled=${hindrance() !== '' || !chosen} title=${hindrance()}
        @click=${() => consider(chosen, done)}>${label}…</button>`;
}

/**
 * The only kind of button that changes the cluster. It stands below the plan.
 *
 * @param {string} label
 * @param {function()} confirm
 * @param {boolean} interrupts
 * @return {!Object}
 */
export function confirmButton(label, confirm, interrupts) {
    return html`<button class="button main confirm ${interrupts ? 'interrupts' : ''}" type="button"
        ?disabled=${hindrance() !== '' || page.isSending} @click=${confirm}>${label}</button>
        ${hindrance() ? html`<span class="dim">${hindrance()}</span>` : nothing}`;
}

/**
 * @param {string} line a command that the server suggests
 * @return {!Object} with a button, if the API can carry it out
 */
export function suggestion(line) {
    const suggested = actionOf(line);
    return html`${suggested ? html`${planButton(suggested.title, suggested, 'button suggested')} ` : nothing}${command(line)}`;
}

/**
 * @param {!Array<string>} lines each begins with `+` or `-`, or with neither
 * @return {!Object}
 */
export function difference(lines) {
    return html`<pre class="difference">${lines.map((line) =>
        html`<span class=${line[0] === '-' ? 'less' : line[0] === '+' ? 'more' : ''}>${line}</span>`)}</pre>`;
}

/**
 * @param {string} label
 * @return {!Object} a field with the same text as Find
 */
export function filterField(label) {
    const filter = (/** !Event */ event) => {
        page.find = /** @type {!HTMLInputElement} */ (event.target).value;
        draw();
    };
    return html`<label class="filter">${icon('find')}<input type="search" aria-label=${label} placeholder=${label} autocomplete="off"
        spellcheck="false" .value=${page.find} @input=${filter}></label>`;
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
    return html`<section class="statement ${tone === 'emergency' ? 'emergency' : ''}" aria-label="State of the cluster">
        <h1><span class=${tone}>${icon(tone === 'emergency' ? 'bad' : tone)}</span>${words}</h1>
        <p class="facts">${facts.map((fact) => html`<span>${withCommands(withLocalTimes(fact, now()))}</span>`)}</p>
        <div class="remedy">${remedy ?? nothing}</div></section>`;
}

/**
 * @param {string} text a sentence from the server
 * @return {!Array<!Object|string>} with local times, and one command
 */
export function prose(text) {
    return withCommands(sentence(withLocalTimes(withFirstCommand(text), now())));
}

/**
 * @param {string} text
 * @return {!Array<!Object|string>}
 */
function withCommands(text) {
    return splitAtCommands(text).map((part, index) => (index % 2 ? suggestion(part) : part));
}

/**
 * @param {string} title
 * @return {!Object}
 */
export function panelHeader(title) {
    return html`<header><h2 id="panel-title">${title}</h2>
        <a class="square" href="#${page.route.view}" aria-label="Close">${icon('close')}</a></header>`;
}
