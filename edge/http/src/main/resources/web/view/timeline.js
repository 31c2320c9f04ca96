import {html, nothing, svg} from '../lib/lit-html/lit-html.js';
import {repeat} from '../lib/lit-html/directives/repeat.js';
import {draw, now, page} from '../live/page.js';
import * as api from '../model/api.js';
import {Cluster} from '../model/cluster.js';
import {command as commandLine} from '../model/commands.js';
import {Episode, isOutage} from '../model/episodes.js';
import {address} from '../model/route.js';
import {Place, Thread} from '../model/threads.js';
import {title} from '../model/titles.js';
import {clock, many, sentence, when} from '../model/words.js';
import {decisionPart} from './decision.js';
import {icon} from './icons.js';
import {threadLines} from './lines.js';
import {command, filterField} from './parts.js';
import {Story, decisions, pastEpisodes, pastIncidents, story} from './story.js';

const LEFT = 148;
const TOP = 24;
const PITCH = 11.5;
const PADDING = 12;
const BETWEEN = 14;

/** Of a letter in the labels of decisions, in pixels. */
const LETTER = 6;

const FILTERS = {'': 'All', 'interruptions': 'Interruptions', 'migrations': 'Migrations', 'failures': 'Failures', 'hosts': 'Hosts'};

/** The kind of entries that the list shows; empty for all. */
let filter = '';

/** Of the picture, in pixels. */
let width = 1200;

/** Draws the picture anew when there is more or less room for it. */
export function fitPicture() {
    const box = document.querySelector('.story');
    const room = Math.max(900, box ? box.clientWidth : width);
    if (room === width) return;
    width = room;
    draw();
}

/**
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function timeline(cluster) {
    const all = decisions();
    const past = pastEpisodes();
    const chosen = page.route.kind === 'decision'
        ? all.find((it) => it.number === page.route.id)
        : all.find((it) => it.moves.length) ?? all[0];
    const index = Math.max(0, page.route.kind === 'decision' ? past.findIndex((it) => it.decisions.includes(page.route.id)) : 0);
    const episode = past[index];
    const shown = episode && story(episode);
    const heading = shown ? title(shown.history, now()) : episode ? 'Reading the history' : all.length ? 'Nothing has moved yet' : 'Nothing has been decided yet';
    return html`<header class="head"><h1>${heading}</h1>
            <p>Each line is a VM. It is dotted while the VM is down.${shown?.resting
                ? ` ${many(shown.resting, 'VM')} stayed in place.` : ''}</p>
            ${past.length > 1 ? html`<nav class="pages" aria-label="Earlier and later">${neighbour(past[index + 1], 'back', 'Earlier')}
                ${neighbour(past[index - 1], 'on', 'Later')}</nav>` : nothing}
            ${command(episode && commandLine('history', '--since', `${Math.ceil((now() - episode.from) / 3600e3)}h`))}</header>
        ${shown ? picture(shown, all, chosen) : nothing}${shown ? services(shown, cluster) : nothing}
        <div class="filters"><div class="segments" role="group" aria-label="Kind of entries">${Object.keys(FILTERS).map(filterButton)}</div>
            ${filterField('Filter by VM or host')}</div>
        <div class="log"><ol aria-label="Decisions">${log(all, chosen)}</ol>
        ${chosen ? decisionPart(chosen) : nothing}</div>`;
}

/**
 * @param {!Array<!api.Decision>} all
 * @param {!api.Decision|undefined} chosen
 * @return {!Object} the decisions, and what happened between them, the newest first
 */
function log(all, chosen) {
    const line = (/** string */ at, /** string */ text) =>
        html`<time datetime=${at}>${when(Date.parse(at), now())}</time><span>${sentence(text)}</span>`;
    const isShown = (/** !Array<string> */ kinds, /** string */ names) => (!filter || kinds.includes(filter)) && names.includes(page.find.trim());
    const rows = [
        ...all.filter((it) => isShown(kindsOf(it), it.moves.map(({resource, from, to}) => `${resource} ${from ?? ''} ${to ?? ''}`).join(' ')))
            .map((it) => ({key: it.number, at: it.at, view: html`<a href=${address('timeline', 'decision', it.number)}
            aria-current=${it === chosen}>${line(it.at, it.summary ?? '')}</a>`})),
        ...pastIncidents().filter((it) => isShown(it.kinds, it.text)).reverse()
            .map((it) => ({key: it.at + it.text, at: it.at, view: html`<p>${line(it.at, it.text)}</p>`})),
    ].sort((one, other) => Date.parse(other.at) - Date.parse(one.at));
    return rows.length ? repeat(rows, (row) => row.key, (row) => html`<li>${row.view}</li>`) : html`<li class="dim">There is no such entry.</li>`;
}

/**
 * @param {!api.Decision} decision
 * @return {!Array<string>} the filters that show it
 */
function kindsOf({moves}) {
    return moves.flatMap((move) => [isOutage(move) ? 'interruptions' : '', move.how === 'migrated' ? 'migrations' : '', move.failure ? 'failures' : '']);
}

/**
 * @param {string} kind
 * @return {!Object}
 */
function filterButton(kind) {
    const choose = () => {
        filter = kind;
        draw();
    };
    return html`<button type="button" aria-pressed=${filter === kind} @click=${choose}>${FILTERS[kind]}</button>`;
}

/**
 * @param {!Episode|undefined} episode
 * @param {string} symbol
 * @param {string} label
 * @return {!Object}
 */
function neighbour(episode, symbol, label) {
    const number = episode?.decisions.at(-1);
    return number ? html`<a class="square" href=${address('timeline', 'decision', number)} aria-label=${label}
        title=${label}>${icon(symbol)}</a>` : html`<span class="square off">${icon(symbol)}</span>`;
}

/**
 * @param {!Story} story
 * @param {!Array<!api.Decision>} all
 * @param {!api.Decision|undefined} chosen
 * @return {!Object}
 */
function picture({weave, history}, all, chosen) {
    const {from, until, threads, seats} = weave;
    const vacancies = history.drains.filter((it) => it.emptied && seats.has(it.host))
        .map((it) => ({host: it.host, start: Date.parse(it.emptied ?? ''), end: it.until ? Date.parse(it.until) : until}));
    const tops = new Map();
    let bottom = TOP;
    for (const [host, count] of seats) {
        tops.set(host, bottom);
        bottom += (Math.max(3, count) - 1) * PITCH + 2 * PADDING + BETWEEN;
    }
    const heightOf = (/** string */ host) => (Math.max(3, seats.get(host)) - 1) * PITCH + 2 * PADDING;
    // The names of the VMs get the room that the names of the hosts leave.
    const letters = Math.max(4, Math.floor(LEFT / LETTER) - 2 * Math.max(...[...seats.keys()].map((host) => host.length)) - 2);
    const x = (/** number */ time) => LEFT + ((time - from) / (until - from)) * (width - LEFT);
    const y = (/** !Place */ {host, seat}) => tops.get(host) + PADDING + seat * PITCH;
    const height = bottom - BETWEEN;
    return html`<div class="story" tabindex="0" role="group" aria-label="Which VM ran on which host"><svg
        width=${width} height=${height} viewBox="0 0 ${width} ${height}">
        ${[...seats.keys()].map((host) => svg`<rect class="band" x=${LEFT} y=${tops.get(host)} width=${width - LEFT}
            height=${heightOf(host)} rx="4"/><text class="host" x="0" y=${tops.get(host) + 20}>${host}</text>`)}
        ${selection(chosen, x, height)}${ticks(all, from, until, x, height)}
        ${history.gaps.map((gap) => svg`<rect class="unrecorded" x=${x(Date.parse(gap.from))} y=${TOP}
            width=${Math.max(2, x(Date.parse(gap.until)) - x(Date.parse(gap.from)))} height=${height - TOP}/>`)}
        ${repeat(threads, (thread) => thread.vm, (thread) => threadPart(thread, x, y, letters))}
        ${vacancies.filter(({start, end}) => x(end) - x(start) > 70).map(({host, start, end}) => {
            const middle = (x(start) + x(end)) / 2;
            const line = tops.get(host) + heightOf(host) / 2;
            return svg`<text class="empty" x=${middle} y=${line - 2}>empty</text>
                <text class="empty time" x=${middle} y=${line + 15}>${clock((end - start) / 1000)}</text>`;
        })}</svg></div>`;
}

/**
 * @param {!Story} story
 * @param {!Cluster} cluster
 * @return {!Object} below the picture, a row for each service with its outages and its VM's migrations
 */
function services({weave: {from, until, threads}, history}, cluster) {
    const outages = history.serviceOutages ?? [];
    const vms = cluster.services
        .filter(({vm, regular}) => outages.some((it) => it.resource === vm) || (regular && threads.some((it) => it.vm === vm)))
        .map((it) => it.vm);
    if (!vms.length) return html``;
    const x = (/** number */ time) => LEFT + Math.max(0, Math.min(1, (time - from) / (until - from))) * (width - LEFT);
    const height = vms.length * (PITCH + 6);
    return html`<div class="services" tabindex="0" role="group" aria-label="When each service was down"><svg
        width=${width} height=${height} viewBox="0 0 ${width} ${height}">${vms.map((vm, index) => {
        const top = index * (PITCH + 6);
        const bar = (/** string */ look, /** number */ start, /** number */ end, /** string */ text) => svg`<rect class=${look}
            x=${x(start)} y=${top} width=${Math.max(2, x(end) - x(start))} height=${PITCH}><title>${vm}: ${text}</title></rect>`;
        return svg`<text x="0" y=${top + 10}>service of ${vm}</text>${bar('quiet', from, until, 'no outage is known')}
            ${history.moves.filter((it) => it.resource === vm && it.how === 'migrated')
                .map((it) => bar('migrating', Date.parse(it.began), Date.parse(it.began) + (it.took ?? 0) * 1000, 'migrating'))}
            ${outages.filter((it) => it.resource === vm)
                .map((it) => bar('down', Date.parse(it.from), it.until ? Date.parse(it.until) : until, 'its service is down'))}`;
    })}</svg></div>`;
}

/**
 * @param {!Thread} thread
 * @param {function(number): number} x
 * @param {function(!Place): number} y
 * @param {number} letters how many of its name fit
 * @return {!Object}
 */
function threadPart(thread, x, y, letters) {
    const label = thread.vm.length > letters ? thread.vm.slice(0, letters - 1) + '…' : thread.vm;
    const first = thread.pieces.find((piece) => piece.kind !== 'attempt');
    const {route, find} = page;
    const isHit = (find && thread.vm.includes(find)) || (route.kind === 'vm' && route.id === thread.vm);
    return svg`<a class="thread ${isHit ? 'hit' : ''}" href=${address('timeline', 'vm', thread.vm)} aria-label=${thread.vm}>
        <title>${thread.vm}</title>${threadLines(thread, x, y)}
        ${first ? svg`<text x=${x(first.start) - 8} y=${y(first.from) + 3.8}>${label}</text>` : nothing}</a>`;
}

/**
 * @param {!api.Decision|undefined} chosen
 * @param {function(number): number} x
 * @param {number} height
 * @return {!Object} the time in which the decision was carried out
 */
function selection(chosen, x, height) {
    const moves = chosen?.moves.filter((move) => move.began) ?? [];
    if (!moves.length) return html``;
    const start = Math.min(...moves.map((move) => Date.parse(move.began)));
    const end = Math.max(...moves.map((move) => Date.parse(move.began) + (move.took ?? 0) * 1000));
    return svg`<rect class="chosen" x=${x(start)} y=${TOP} width=${Math.max(2, x(end) - x(start))} height=${height - TOP}/>`;
}

/**
 * @param {!Array<!api.Decision>} all the newest first
 * @param {number} from
 * @param {number} until
 * @param {function(number): number} x
 * @param {number} height
 * @return {!Array<!Object>} the decisions over the picture, with as many words as there is room for
 */
function ticks(all, from, until, x, height) {
    const inside = all.filter((it) => it.moves.length && Date.parse(it.at) >= from && Date.parse(it.at) <= until).reverse();
    return inside.map((decision, index) => {
        const time = Date.parse(decision.at);
        const next = inside[index + 1];
        const room = ((next ? x(Date.parse(next.at)) : x(until)) - x(time)) / LETTER - 2;
        const start = when(time, now()).slice(-5);
        const words = `${start} ${decision.summary ?? ''}`;
        const text = [words, `${start} ${decision.moves[0].resource}${decision.moves.length > 1 ? ' …' : ''}`, start, ''].find((it) => it.length <= room) ?? '';
        const look = decision.moves.some(isOutage) ? 'tick outage' : 'tick';
        return svg`<a class=${look} href=${address('timeline', 'decision', decision.number)} aria-label=${words}>
            <path d="M${x(time)} ${text ? 16 : TOP - 4}V${height}"/><text x=${x(time) + 4} y="13">${text}</text></a>`;
    });
}
