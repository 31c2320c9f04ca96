import {html, nothing} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {balancing} from '../model/actions.js';
import * as api from '../model/api.js';
import {Cluster} from '../model/cluster.js';
import {list, many} from '../model/words.js';
import {action, panelHeader, prose, way} from './parts.js';

/**
 * The measured load of the hosts, and the moves that would relieve the fullest. They are made one at a time.
 *
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function balancePanel(cluster) {
    const {value, problem} = ask('balance');
    const plan = /** @type {?api.BalancePlan} */ (value);
    return html`${panelHeader('Balance')}${plan ? proposal(plan, cluster.settled)
            : html`<p class="lead">${problem?.detail ?? 'Asking the scheduler.'}</p>`}
        <section><h3>Measured load</h3><table class="facts">
            <thead><tr><th>Host</th><th class="number">CPU</th><th class="number">Memory</th></tr></thead>
            <tbody>${cluster.loads.map(({host, cpu, memory}) => html`<tr><th scope="row">${host}</th>
                <td class="number">${cpu} %</td><td class="number">${memory} %</td></tr>`)}</tbody></table></section>`;
}

/**
 * @param {!api.BalancePlan} plan
 * @param {boolean} isIdle
 * @return {!Object}
 */
function proposal({moves, notes}, isIdle) {
    const lead = !isIdle ? 'Waiting until the cluster is idle.'
        : moves.length ? `${many(moves.length, 'move')} would relieve the fullest hosts. Nothing is interrupted.` : 'Nothing to move.';
    return html`<p class="lead">${lead}</p>
        ${isIdle && moves.length ? html`${action(`Move ${moves[0].resource}`, balancing(moves[0]), true)}
            <section><h3>Moves</h3><table class="facts"><tbody>${moves.map(move)}</tbody></table></section>` : nothing}
        ${isIdle ? notes.map((note) => html`<p class="dim">${prose(note)}</p>`) : nothing}`;
}

/**
 * @param {!api.BalanceMove} planned
 * @return {!Object}
 */
function move({resource, companions, from, to}) {
    return html`<tr><th scope="row">${list([resource, ...companions])}</th>
        <td>${way(from.host, to.host)}${[from, to].map(effect)}</td></tr>`;
}

/**
 * @param {!api.LoadChange} load
 * @return {!Object}
 */
function effect({host, cpuBefore, cpuAfter, memoryBefore, memoryAfter}) {
    return html`<div class="dim">${host} CPU ${cpuBefore} → ${cpuAfter} %, memory ${memoryBefore} → ${memoryAfter} %</div>`;
}
