import {html, svg} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {now} from '../live/page.js';
import * as api from '../model/api.js';
import {changed} from '../model/changed.js';
import {Cluster} from '../model/cluster.js';
import {weave} from '../model/threads.js';
import {when} from '../model/words.js';
import {threadLines} from './lines.js';

const DAYS = 30;
const LEFT = 64;
const PITCH = 14;

/**
 * Where a VM was in the last weeks: one line, and a gap would be an outage.
 *
 * @param {string} id
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function lifeLine(id, cluster) {
    const first = new Date(Math.floor(now() / 86400e3 - DAYS) * 86400e3).toISOString();
    const {value} = ask(`moves?from=${first}&until={now}&resource=${encodeURIComponent(id)}`);
    const history = /** @type {?api.Moves} */ (value);
    const moves = (history?.moves ?? []).filter((move) => move.resource === id);
    const downtimes = (history?.downtimes ?? []).filter((it) => it.resource === id);
    if (!history || !moves.length) return html``;
    // Old quiet weeks would press the moves together.
    const start = Date.parse(moves[0].began);
    const from = Math.max(Date.parse(history.from), start - Math.max(60e3, (now() - start) * 0.08));
    const visited = new Set(moves.flatMap((move) => [move.from, move.to]));
    const hosts = [...cluster.hosts.keys()].filter((host) => visited.has(host));
    const past = changed(history, {moves, downtimes, from: new Date(from).toISOString()});
    const {threads, until} = weave(past, [id], hosts);
    const width = Math.min(576, innerWidth - 32);
    const x = (/** number */ time) => LEFT + ((time - from) / (until - from)) * (width - LEFT);
    const y = (/** {host: string} */ place) => 8 + hosts.indexOf(place.host) * PITCH;
    const bottom = hosts.length * PITCH + 12;
    return html`<svg class="life" viewBox="0 0 ${width} ${bottom + 4}" role="img"
        aria-label="Where ${id} ran since ${when(from, now())}">${hosts.map((host) => svg`<text x="0" y=${y({host}) + 4}>${host}</text>
        <path class="rail" d="M${LEFT} ${y({host})}H${width}"/>`)}${threads.map((thread) => threadLines(thread, x, y))}
        <text x=${LEFT} y=${bottom + 2}>${when(from, now())}</text><text x=${width} y=${bottom + 2} text-anchor="end">now</text></svg>`;
}
