import {html, nothing, svg} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {now, page} from '../live/page.js';
import * as api from '../model/api.js';
import {Cluster, busiest, cutOff, machines, migrating} from '../model/cluster.js';
import {command as commandLine} from '../model/commands.js';
import {Needs} from '../model/needs.js';
import {address, isPanel} from '../model/route.js';
import {statement, supposedStatement, toUndrain} from '../model/statement.js';
import {title} from '../model/titles.js';
import {besides, changes, supposing} from '../model/whatif.js';
import {clock, list, many, rate, sentence, when} from '../model/words.js';
import {hostColumns, stopped} from './hosts.js';
import {threadLines} from './lines.js';
import {command, statementPart, suggestion} from './parts.js';
import {skyline} from './skyline.js';
import {decisions, pastEpisodes, story} from './story.js';
import {vars} from './vars.js';
import {suppose} from './whatif.js';

/** More hosts, or more VMs, have no room for names on their tiles. */
const MOST_COLUMNS = 8;
const MOST_TILES = 200;

/** More hosts leave no room for the news beside them. */
const MOST_BESIDE = 6;

/** On a phone. */
const MOST_NARROW = 3;

const NARROW = matchMedia('(max-width: 700px)');

/**
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @return {!Object}
 */
export function overview(cluster, needs) {
    const {supposed, route} = page;
    const plan = supposed ? ask('plan', supposed).value : null;
    const found = plan && supposed ? changes(plan, cluster) : null;
    const outlook = {now: now(), stuck: stuckInPlan(cluster), supposed, changes: found};
    const isLarge = cluster.hosts.size > (NARROW.matches ? MOST_NARROW : MOST_COLUMNS) || machines(cluster).length > MOST_TILES;
    const isOpen = isPanel(route);
    const isBusy = isOpen || Boolean(supposed) || [...cluster.hosts.values()].some((host) => host.drain);
    const said = supposed && found
        ? supposedStatement(supposed, found, cluster)
        : statement(cluster);
    if (plan) said.facts.push(...besides(plan, cluster));
    if (!supposed && cluster.protection.level === 'protected') said.facts.push(...facts(cluster, isLarge));
    const hosts = isLarge ? skyline(cluster, needs, outlook) : hostColumns(cluster, outlook, isBusy);
    return html`${statementPart(said, supposed ? nothing : remedy(cluster, isOpen))}${cluster.failures.map(taskFailure)}
        <div class="overview ${isLarge || cluster.hosts.size > MOST_BESIDE ? 'large' : ''}"><div>${hosts}${stopped(cluster)}
            ${isBusy || isLarge ? nothing : lately()}</div>${isOpen && !isLarge ? nothing : rail(cluster)}</div>`;
}

/**
 * @param {!api.TaskFailure} failure
 * @return {!Object}
 */
function taskFailure({host, problem, advice}) {
    return html`<p class="blocker"><span>${host ? html`<b>systoled on ${host}:</b> ` : nothing}${problem} ${advice}</span></p>`;
}

/**
 * @param {!Cluster} cluster
 * @return {!Set<string>} what could not leave in the drain that the panel plans
 */
function stuckInPlan(cluster) {
    const {kind, id} = page.route;
    if (kind !== 'drain' || cluster.hosts.get(id)?.state !== 'active') return new Set();
    const plan = /** @type {?api.Plan} */ (ask('plan', {drain: [id]}).value);
    return new Set((plan?.blockers ?? []).map((blocker) => blocker.vm));
}

/**
 * @param {!Cluster} cluster
 * @param {boolean} isLarge
 * @return {!Array<string>}
 */
function facts(cluster, isLarge) {
    const said = isLarge ? [`${many(cluster.hosts.size, 'host')}, ${many(machines(cluster).length, 'VM')}`] : [];
    const moves = decisions().flatMap((decision) => decision.moves);
    const live = moves.filter((move) => move.how === 'migrated' && !move.failure);
    const first = live.map((move) => Date.parse(move.began)).sort((a, b) => a - b)[0];
    if (live.length) said.push(`${many(live.length, 'live migration')} since ${when(first, now())}`);
    return said;
}

/**
 * What mends the state of the cluster, or shows how well it is.
 *
 * @param {!Cluster} cluster
 * @param {boolean} isOpen
 * @return {!Object}
 */
function remedy(cluster, isOpen) {
    const {protection} = cluster;
    if (protection.command === commandLine('shutdown', '--cancel')) return suggestion(protection.command);
    const away = toUndrain(cluster);
    const stateOf = (/** string */ name) => cluster.hosts.get(name)?.state;
    const drained = away.find((name) => stateOf(name) === 'empty' || stateOf(name) === 'off') ?? away[0];
    const state = stateOf(drained);
    if (state === 'draining' || state === 'blocked')
        return html`<a class="button" href=${address('overview', 'drain', drained)}>Watch the drain</a>`;
    if (state)
        return isOpen ? nothing : html`<a class="button main" href=${address('overview', 'undrain', drained)}
            >Undrain ${drained}</a>${command(commandLine('undrain', drained))}`;
    // Otherwise the sentence of the remedy has it.
    if (protection.command) return protection.urgency === 'requested' || !protection.remedy?.includes(protection.command) ? suggestion(protection.command) : nothing;
    const tried = fullest(cluster, protection.mayLose);
    return tried && !isOpen ? html`<button class="button" type="button"
        @click=${() => suppose(supposing({lose: [tried]}))}>Try it: what if ${tried} fails?</button>` : nothing;
}

/**
 * @param {!Cluster} cluster
 * @param {!Array<string>} hosts
 * @return {string|undefined} the one with most VMs
 */
function fullest(cluster, hosts) {
    const count = (/** string */ host) => machines(cluster).filter((vm) => vm.host === host).length;
    return [...hosts].sort((a, b) => count(b) - count(a))[0];
}

/**
 * @param {!Cluster} cluster
 * @return {!Object} what is under way, and what was decided
 */
function rail(cluster) {
    const moving = migrating(cluster);
    const latest = decisions().slice(0, 5);
    const run = ask('maintenance').value;
    return html`<aside class="rail" aria-label="News"><section><h2>Under way</h2>
            ${run && ['running', 'paused'].includes(run.state) ? maintenanceLink(run) : nothing}
            ${moving.length ? html`<ul>${moving.slice(0, 8).map(moveUnderWay)}
                ${moving.length > 8 ? html`<li>and ${moving.length - 8} more</li>` : nothing}</ul>`
                : nothing}${otherWork(cluster).map((it) => html`<p>${it}</p>`)}
            ${cluster.settled && !moving.length ? html`<p class="dim">Nothing is under way.</p>` : nothing}</section>
        ${cluster.loads.length > 1 ? busiestHost(cluster.loads) : nothing}
        <section><h2>Decided lately</h2>${latest.length ? html`<ul>${latest.map(decided)}</ul>`
            : html`<p class="dim">Nothing yet.</p>`}</section>
        <section><h2>Power</h2><p><a class="link" href=${address('overview', 'shutdown')}>Shut down the cluster</a></p></section></aside>`;
}

/**
 * @param {!Cluster} cluster
 * @return {!Array<string>} what it does or waits for, besides migrations
 */
function otherWork(cluster) {
    const lost = [...cluster.hosts.values()].filter((host) => host.state === 'lost').map((host) => host.name);
    const said = lost.length && !cluster.settled ? [`Waiting for the fencing of ${list(lost)}.`] : [];
    for (const [state, word] of [['stopping', 'Stopping'], ['starting', 'Starting']]) {
        const names = machines(cluster).filter((vm) => vm.state === state).map((vm) => vm.id);
        if (names.length) said.push(`${word} ${list(names, 4)}.`);
    }
    return said.length || cluster.settled || migrating(cluster).length ? said : ['The cluster is carrying out its plan.'];
}

/**
 * @param {!Array<!api.HostLoad>} loads
 * @return {!Object}
 */
function busiestHost(loads) {
    return html`<section><h2>Load</h2><p>${busiest(loads)}.
        <a class="link" href=${address('overview', 'balance')}>Balance</a></p></section>`;
}

/**
 * @param {!api.Maintenance} run
 * @return {!Object}
 */
function maintenanceLink({hosts, interrupted, resume}) {
    const over = hosts.filter((host) => host.state === 'done' || host.state === 'skipped').length;
    return html`<p><a href=${address('overview', 'maintenance')}>Maintenance run, ${over} of ${many(hosts.length, 'host')}
        done</a>${interrupted ? html`, <span class="warn">interrupted:</span> ${command(resume)}` : nothing}</p>`;
}

/**
 * @param {!api.Resource} vm
 * @return {!Object}
 */
function moveUnderWay({id, migration}) {
    const move = /** @type {!api.Migration} */ (migration);
    const {to, share, rate: speed, left, limit, round, throttle} = move;
    const rest = cutOff(move, now());
    const end = rest !== undefined ? `times out in ${clock(rest)}`
        : left !== undefined ? `${clock(left)} left`
        : limit !== undefined ? `timeout ${clock(limit)}` : '';
    const said = [
        share === undefined ? '' : `${Math.floor(share * 100)} %`,
        speed === undefined ? '' : `at ${rate(speed)}`,
    ].filter(Boolean).join(' ');
    const effort = [round === undefined ? '' : `round ${round}`, throttle === undefined ? '' : `throttled by ${throttle} %`];
    return html`<li>${id} migrates to ${to}${share === undefined ? nothing
        : html`<span class="bar" ${vars({'--share': share})}></span>`}
        <span class="when">${[said, ...effort, end].filter(Boolean).join(', ')}</span></li>`;
}

/**
 * @param {!api.Decision} decision
 * @return {!Object}
 */
function decided({number, at, summary = ''}) {
    return html`<li><span class="when">${when(Date.parse(at), now())}</span>
        <a href=${address('timeline', 'decision', number)}>${sentence(summary)}</a></li>`;
}

/** @return {!Object} the last moves, as lines over the hosts */
function lately() {
    const episode = pastEpisodes()[0];
    const shown = episode && story(episode);
    if (!shown) return html``;
    const {from, until, threads, seats} = shown.weave;
    const pitch = threads.length > 40 ? 2 : 3.6;
    const left = 46;
    const width = 1000;
    const tops = new Map();
    let bottom = 0;
    for (const [host, count] of seats) {
        tops.set(host, bottom);
        bottom += Math.max(1, count) * pitch + 12;
    }
    const x = (/** number */ time) => left + ((time - from) / (until - from)) * (width - left);
    const y = (/** {host: string, seat: number} */ place) => tops.get(place.host) + 5 + (place.seat + 0.5) * pitch;
    return html`<a class="lately" href="#timeline"><h2>${title(shown.history, now())}</h2>
        <svg viewBox="0 0 ${width} ${bottom + 14}" role="img" aria-label="Each line shows where a VM ran.">
        ${[...seats].map(([host, count]) => svg`<rect x=${left} y=${tops.get(host)} width=${width - left}
            height=${Math.max(1, count) * pitch + 7} rx="3"/><text x="0" y=${tops.get(host) + (count * pitch) / 2 + 8}>${host}</text>`)}
        ${threads.map((thread) => threadLines(thread, x, y))}
        <text x=${left} y=${bottom + 10}>${when(from, now())}</text>
        <text x=${width} y=${bottom + 10} text-anchor="end">${when(until, now())}</text></svg></a>`;
}
