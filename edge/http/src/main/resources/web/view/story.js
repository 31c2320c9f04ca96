import {ask} from '../live/answers.js';
import {now, page} from '../live/page.js';
import * as api from '../model/api.js';
import {changed} from '../model/changed.js';
import {machines} from '../model/cluster.js';
import {Episode, episodes} from '../model/episodes.js';
import {gist} from '../model/gist.js';
import {Incident, incidents} from '../model/incidents.js';
import {Weave, weave} from '../model/threads.js';

/** What the timeline and the strip on the overview have in common: which decisions, which moves. */

/** More VMs than this are drawn only if they moved. */
const MOST = 60;

/** Room before and after an episode, as a share of it. */
const MARGIN = 0.03;

/** @return {!Array<!api.Decision>} the newest first, each with a short summary */
export function decisions() {
    const known = /** @type {!Array<!api.Decision>} */ (ask('decisions?limit=50').value?.decisions ?? []);
    if (known !== raw && page.cluster) {
        const vms = new Set(machines(page.cluster).map((vm) => vm.id));
        told = known.map((decision) => changed(decision, {summary: gist(decision, vms)}));
        raw = known;
    }
    return told;
}

/** The last answer, and what was made of it. @type {!Array<!api.Decision>} */
let raw = [];
/** @type {!Array<!api.Decision>} */
let told = [];

/** @return {!Array<!Incident>} what happened to hosts, crashes, false alarms and failed checks of the same time */
export function pastIncidents() {
    return incidents(ask('decisions?limit=50').value ?? {});
}

/** @return {!Array<!Episode>} the newest first */
export function pastEpisodes() {
    const vms = new Set(page.cluster ? machines(page.cluster).map((vm) => vm.id) : []);
    const downtimes = /** @type {!Array<!api.Downtime>} */ (ask('decisions?limit=50').value?.downtimes ?? []);
    return episodes(decisions(), downtimes.filter((it) => vms.has(it.resource)));
}

/**
 * A drawn episode: who was where, and how many VMs are left out because they did not move.
 *
 * @typedef {{history: !api.Moves, weave: !Weave, resting: number}}
 */
export let Story;

/**
 * @param {!Episode} episode
 * @return {?Story} null until the server has answered
 */
export function story(episode) {
    const margin = Math.max(5000, (episode.until - episode.from) * MARGIN);
    const from = time(episode.from - margin);
    const until = time(Math.min(now(), episode.until + margin));
    const isPast = now() - episode.until > margin;
    const answer = /** @type {?api.Moves} */ (ask(`moves?from=${from}&until=${isPast ? until : '{now}'}`).value);
    if (!answer || !page.cluster) return null;
    const all = machines(page.cluster).map((vm) => vm.id);
    const known = new Set(all);
    const isVm = (/** {resource: string} */ it) => known.has(it.resource);
    const history = changed(answer, {moves: answer.moves.filter(isVm), downtimes: answer.downtimes.filter(isVm)});
    const moved = new Set([...history.moves, ...history.downtimes].map((it) => it.resource));
    const drawn = all.length > MOST ? all.filter((id) => moved.has(id)) : all;
    const touched = new Set([...history.moves.flatMap((move) => [move.from, move.to]), ...history.downtimes.map((it) => it.host)]);
    const hosts = [...page.cluster.hosts.keys()].filter((host) => all.length <= MOST || touched.has(host));
    return {history, weave: weave(history, drawn, hosts), resting: all.length - drawn.length};
}

/**
 * @param {number} milliseconds
 * @return {string} whole seconds, so that the same question is asked again
 */
function time(milliseconds) {
    return encodeURIComponent(new Date(Math.round(milliseconds / 1000) * 1000).toISOString());
}
