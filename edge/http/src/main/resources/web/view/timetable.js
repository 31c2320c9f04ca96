import {html, nothing} from '../lib/lit-html/lit-html.js';
import {repeat} from '../lib/lit-html/directives/repeat.js';
import {Row, Timetable} from '../model/timetable.js';
import {clock, sentence, span} from '../model/words.js';
import {icon} from './icons.js';
import {vars} from './vars.js';

/**
 * The rows of a drain, with their bars on a common axis of time.
 *
 * @param {!Timetable} table
 * @param {string} phase
 * @param {boolean} isObvious whether the reasons go without saying
 * @return {!Object}
 */
export function timetablePart({rows, start, end, now}, phase, isObvious) {
    const at = (/** number */ time) => (time - start) / (end - start);
    const isRunning = phase === 'running';
    const usual = usualReason(rows);
    // The reason of an outage stands above the table.
    const isBrief = isObvious || rows.every((row) => !row.reason || row.reason === usual || row.outage);
    return html`<table class="timetable ${isBrief ? 'brief' : ''}" ${vars({'--now': isRunning ? at(now) : 0})}>
        <thead><tr><th>VM</th><th>To</th><th>How</th><th class="number">Takes</th>
            <th class="axis"><span class="unseen">When</span></th><th class="reason">Why so</th></tr></thead>
        <tbody>${repeat(rows, (row) => row.vm, (row) => rowPart(row, at, usual))}</tbody></table>`;
}

/**
 * @param {!Array<!Row>} rows
 * @return {string} that of most rows, which therefore says nothing
 */
function usualReason(rows) {
    const count = (/** string */ reason) => rows.filter((row) => row.reason === reason).length;
    return rows.map((row) => row.reason).find((reason) => count(reason) > rows.length / 2) ?? '';
}

/**
 * @param {!Row} row
 * @param {function(number): number} at
 * @param {string} usual
 * @return {!Object}
 */
function rowPart(row, at, usual) {
    const {vm, to, phase, takes, reason, bars} = row;
    return html`<tr class=${phase}><th scope="row">${vm}</th><td>${to}</td><td>${how(row)}</td>
        <td class="number">${takes ? clock(takes) : ''}</td>
        <td class="axis"><span>${bars.map((bar) => html`<i class=${bar.phase}
            ${vars({'--start': at(bar.start), '--length': at(bar.end) - at(bar.start), '--share': bar.share})}></i>`)}</span></td>
        <td class="reason">${phase === 'stays' ? 'Can’t leave yet, see above.' : reason && reason !== usual ? sentence(reason) : nothing}</td></tr>`;
}

/**
 * @param {!Row} row
 * @return {!Object|string}
 */
function how({phase, how: way, outage, bars}) {
    if (phase === 'stays') return html`<span class="warn">blocked</span>`;
    if (outage) return html`<span class="warn">outage ${span(outage)}</span>`;
    if (phase === 'there') return html`${icon('check')}<span class="unseen">arrived</span>`;
    const moving = bars.find((bar) => bar.phase === 'moves');
    if (moving) return `${Math.floor(Math.min(1, moving.share) * 100)} %`;
    if (bars.some((bar) => bar.phase === 'failed')) return html`<span class="warn">again</span>`;
    return way === 'live' ? 'live' : way;
}
