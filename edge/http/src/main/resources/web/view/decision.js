import {html, nothing} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {now} from '../live/page.js';
import * as api from '../model/api.js';
import {command as commandLine} from '../model/commands.js';
import {clock, exactly, list, sentence, when} from '../model/words.js';
import {because, command, difference, way} from './parts.js';

/**
 * A decision: why, what was planned, what came of it, and what had changed.
 *
 * @param {!api.Decision} decision
 * @return {!Object}
 */
export function decisionPart({number, at, summary = '', moves: known}) {
    const {value, problem} = ask(`decisions/${encodeURIComponent(number)}`);
    const details = /** @type {?api.Decision} */ (value);
    const moves = details?.moves ?? known;
    const changed = details?.configuration ?? [];
    return html`<section class="decision" aria-live="off"><h2>${sentence(summary)}</h2>
        <p class="dim">${when(Date.parse(at), now())}</p>${command(commandLine('history', 'show', number))}
        ${problem ? html`<p class="warn">${problem.detail}</p>` : nothing}
        ${moves.length ? html`<h3>Why</h3>${reasons(moves)}
            <h3>Plan and result</h3><div class="scroll"><table class="result"><thead><tr><th>VM</th><th>Planned</th><th>Began</th>
                <th class="number">Took</th><th>Result</th></tr></thead><tbody>${moves.map(row)}</tbody></table></div>`
            : html`<p class="lead">Nothing had to be done.</p>`}
        ${changed.length ? html`<h3>What had changed</h3>${difference(changed)}` : nothing}</section>`;
}

/** What a move does: of one VM, and of several. */
const VERBS = {
    migrated: ['migrates', 'migrate'],
    restarted: ['restarts', 'restart'],
    started: ['starts', 'start'],
    stopped: ['stops', 'stop'],
    promoted: ['is promoted', 'are promoted'],
    demoted: ['is demoted', 'are demoted'],
};

/**
 * @param {!Array<!api.Move>} moves
 * @return {!Object} VMs that do the same for the same reasons are named together, with the reasons of the first
 */
function reasons(moves) {
    const alike = new Map();
    for (const {resource, how, because: why = []} of moves) {
        const key = [how, ...why].join('\n').replaceAll(resource, '');
        if (!alike.has(key)) alike.set(key, {names: [], how, why});
        alike.get(key).names.push(resource);
    }
    const groups = [...alike.values()].filter(({why}) => why.length).sort((a, b) => b.names.length - a.names.length);
    return html`${groups.map(({names, how, why}) => because(`${list(names, 4)} ${VERBS[how][names.length === 1 ? 0 : 1]}:`, why))}`;
}

/**
 * @param {!api.Move} move
 * @return {!Object}
 */
function row({resource, how, from, to, began, took, failure}) {
    const place = from && to && from !== to ? way(from, to) : html`on ${to ?? from}`;
    const planned = how === 'migrated' ? html`live, ${place}` : html`${how}, ${place}`;
    const result = failure
        ? html`<span class="warn">Failed: ${failure}</span>`
        : took === undefined ? html`<span class="move">under way</span>`
            : how === 'migrated' ? 'arrived, never interrupted'
                : how === 'restarted' ? html`<span class="warn">interrupted for ${clock(took)}</span>` : how;
    return html`<tr><th scope="row">${resource}</th><td>${planned}</td><td>${exactly(Date.parse(began))}</td>
        <td class="number">${took === undefined ? '' : clock(took)}</td><td>${result}</td></tr>`;
}
