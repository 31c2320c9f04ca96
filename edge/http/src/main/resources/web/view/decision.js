import {html, nothing} from '../lib/lit-html/lit-html.js';
import * as api from '../model/api.js';
import {ask} from '../live/answers.js';
import {now} from '../live/page.js';
import {command as commandLine} from '../model/commands.js';
import {clock, exactly, list, sentence, when} from '../model/words.js';
import {because, command, way} from './parts.js';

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
        ${changed.length ? html`<h3>What had changed</h3><pre class="difference">${changed.map((line) =>
            html`<span class=${line[0] === '-' ? 'less' : line[0] === '+' ? 'more' : ''}>${line}</span>`)}</pre>` : nothing}</section>`;
}

/**
 * @param {!Array<!api.Move>} moves
 * @return {!Object} VMs with the same reasons are named together
 */
function reasons(moves) {
    const alike = new Map();
    for (const {resource, because: why = []} of moves) {
        const key = why.join('\n');
        if (!alike.has(key)) alike.set(key, {names: [], why});
        alike.get(key).names.push(resource);
    }
    const groups = [...alike].filter(([key]) => key).sort(([, a], [, b]) => b.names.length - a.names.length);
    return html`${groups.map(([, {names, why}]) => (names.length === 1
        ? because(`${names[0]} moves:`, why)
        : because(`${list(names, 4)} move:`, why)))}`;
}

/**
 * @param {!api.Move} move
 * @return {!Object}
 */
function row({resource, how, from, to, began, took, failure}) {
    const place = from && to && from !== to ? way(from, to) : html`on ${to ?? from}`;
    const planned = how === 'migrated' ? html`live, ${place}` : html`${how}, ${place}`;
    const result = failure
        ? html`<span class="warn">${how === 'migrated' ? `It kept running on ${from}: ` : ''}${failure}</span>`
        : took === undefined ? html`<span class="move">under way</span>`
            : how === 'migrated' ? 'arrived, never interrupted'
                : how === 'restarted' ? html`<span class="warn">interrupted for ${clock(took)}</span>` : how;
    return html`<tr><th scope="row">${resource}</th><td>${planned}</td><td>${exactly(Date.parse(began))}</td>
        <td class="number">${took === undefined ? '' : clock(took)}</td><td>${result}</td></tr>`;
}
