import {html, nothing} from '../lib/lit-html/lit-html.js';
import {repeat} from '../lib/lit-html/directives/repeat.js';
import {confirm} from '../live/actions.js';
import {ask} from '../live/answers.js';
import {draw, now, page} from '../live/page.js';
import {Action, actionOf, confirmation} from '../model/actions.js';
import * as api from '../model/api.js';
import {changed} from '../model/changed.js';
import {Cluster, drainProgress, permission} from '../model/cluster.js';
import {command as commandLine, quoted} from '../model/commands.js';
import {address} from '../model/route.js';
import {Run, Timetable, isComplete, timetable, withPlan} from '../model/timetable.js';
import {supposing} from '../model/whatif.js';
import {clock, list, many, range, sentence, span, when} from '../model/words.js';
import {icon} from './icons.js';
import {action, command, confirmButton, panelHeader, prose, smallAction} from './parts.js';
import {timetablePart} from './timetable.js';
import {suppose} from './whatif.js';

/** @type {!Run} what the panel shows */
let run = {kind: '', host: '', since: 0, expected: new Map()};

/** Why the host is to be drained, if somebody wrote it down. */
let reason = '';

/** When the plan in `run` was made. */
let plannedAt = 0;

/**
 * @param {string} kind `drain` or `undrain`
 * @param {!api.Host} host
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function drainPanel(kind, host, cluster) {
    const {name} = host;
    follow(kind, host);
    const phase = phaseOf(kind, host);
    // Once it has begun, the plan is what the cluster does by itself. To ask for the drain again would revive what was cancelled.
    const answer = phase === 'done' ? {value: null, problem: null, at: 0} : ask('plan', phase === 'planned' ? {[kind]: [name]} : {});
    const plan = /** @type {?api.Plan} */ (answer.value);
    if (plan && answer.at !== plannedAt) {
        run = withPlan(run, phase === 'planned' ? plan : concerning(plan, kind, name), answer.at);
        plannedAt = answer.at;
    }
    const title = `${kind === 'drain' ? 'Drain' : 'Undrain'} ${name}`;
    if (!plan && !run.since)
        return html`${panelHeader(title)}<p class="lead">${answer.problem?.detail ?? 'Making the plan.'}</p>`;
    const moves = run.since ? ask(`moves?from=${new Date(run.since).toISOString()}&until={now}`).value?.moves : [];
    const blockers = phase === 'planned'
        ? plan?.blockers ?? []
        : (host.drain?.blockers ?? []).map(({resource, reason, remedies, kind}) => ({vm: resource, host: name, reason, remedies, kind}));
    const movable = blockers.filter((it) => isMovable(it.vm, cluster));
    const causes = movable.length ? movable : blockers;
    const concerned = (moves ?? []).filter((/** !api.Move */ it) => (kind === 'drain' ? it.from : it.to) === name);
    const table = timetable(run, cluster, concerned, blockers, now());
    return html`${panelHeader(title)}<p class="lead">${lead(kind, phase, host, table, plan, cluster)}</p>
        ${repeat(causes.length && isLastInService(name, cluster) ? [causes] : alike(causes), (some) => some[0].kind, (some) => blockerPart(some, cluster))}
        ${causes.length < blockers.length ? html`<p class="dim">${list(blockers.filter((it) => !causes.includes(it)).map((it) => it.vm))}
            must stay as long as these VMs do.</p>` : nothing}
        ${phase === 'blocked' && host.drain?.nextTry ? html`<p class="lead">${prose(`The next attempt is at ${host.drain.nextTry}`)}</p>` : nothing}
        ${table.rows.length ? timetablePart(table, phase, kind === 'undrain') : nothing}
        ${verdict(kind, phase, host, table, plan?.takes ?? 0)}
        ${(phase === 'done' ? [host.quorumNote] : plan?.notes ?? []).filter(Boolean).map((note) => html`<p class="lead">${note}</p>`)}
        ${actions(kind, phase, host, plan)}`;
}

/**
 * @param {!api.Plan} plan of the whole cluster
 * @param {string} kind
 * @param {string} host
 * @return {!api.Plan} with what leaves the host, or returns to it
 */
function concerning(plan, kind, host) {
    const isOurs = (/** {from: (string|undefined), to: (string|undefined)} */ it) => (kind === 'drain' ? it.from : it.to) === host;
    return changed(plan, {steps: plan.steps.filter(isOurs), outages: plan.outages.filter(isOurs)});
}

/**
 * Keeps what is known of the run while it is shown.
 *
 * @param {string} kind
 * @param {!api.Host} host
 */
function follow(kind, {name, state, drain: drained}) {
    const isUnderWay = kind === 'drain'
        ? Boolean(drained) && state !== 'refilling'
        : state === 'refilling' || (run.since > 0 && state === 'active');
    const isSame = run.kind === kind && run.host === name;
    if (!isSame || (run.since && !isUnderWay)) {
        run = {kind, host: name, since: 0, expected: new Map()};
        plannedAt = 0;
        reason = '';
    }
    if (isUnderWay && !run.since)
        run = changed(run, {since: kind === 'drain' && drained?.since ? Date.parse(drained.since) : begun(name)});
}

/**
 * @param {string} host
 * @return {number} when the VMs began to return to it
 */
function begun(host) {
    const returning = [...page.cluster.resources.values()].filter((vm) => vm.migration?.to === host);
    return Math.min(now(), ...returning.map((vm) => Date.parse(vm.migration.began)));
}

/**
 * @param {string} kind
 * @param {!api.Host} host
 * @return {string} `planned`, `running`, `blocked` or `done`
 */
function phaseOf(kind, {state}) {
    if (!run.since) return 'planned';
    if (kind === 'undrain') return state === 'refilling' ? 'running' : 'done';
    return state === 'blocked' ? 'blocked' : state === 'draining' ? 'running' : 'done';
}

/**
 * @param {string} kind
 * @param {string} phase
 * @param {!api.Host} host
 * @param {!Timetable} table
 * @param {?api.Plan} plan
 * @param {!Cluster} cluster
 * @return {!Object}
 */
function lead(kind, phase, host, {rows, start, end}, plan, cluster) {
    const isDrain = kind === 'drain';
    const there = rows.filter((row) => row.phase === 'there');
    const outages = rows.filter((row) => row.outage);
    const stay = rows.filter((row) => row.phase === 'stays');
    const {all, moved} = drainProgress(cluster, host.name);
    const progress = `${moved} of ${all.length} ${isDrain ? 'have left' : 'are back'}.`;
    const kept = plan?.cancelled.length ?? 0;
    if (!rows.length && kept) return html`The drain ends. ${many(kept, 'VM')} ${kept === 1 ? 'has' : 'have'} not left yet, and ${kept === 1 ? 'stays' : 'stay'}.`;
    if (!rows.length) return html`${isDrain ? `Nothing runs on ${host.name}.` : `Nothing has to go back to ${host.name}.`}`;
    switch (phase) {
        case 'running':
            return html`${progress} ${outages.length ? '' : 'All VMs keep running.'}`;
        case 'blocked':
            return html`${progress} ${list(stay.map((row) => row.vm), 3)} ${stay.length === 1 ? 'is' : 'are'} still here, and
                ${stay.length === 1 ? 'runs' : 'run'}.`;
        case 'done': {
            const took = span((end - start) / 1000);
            const price = outages.length
                ? `${list(outages.map((row) => row.vm), 3)} ${outages.length === 1 ? 'was' : 'were'} interrupted for ${range(outages.map((row) => row.outage))}.`
                : 'None was stopped.';
            return html`${many(there.length - outages.length, 'VM')} ${isDrain ? 'left' : 'came back'} live in ${took}. ${price}`;
        }
        default: {
            const live = rows.length - stay.length - outages.length;
            if (stay.length) return html`${live} of ${rows.length} VMs can leave live. <b>${list(stay.map((row) => row.vm), 3)}
                ${stay.length === 1 ? 'needs' : 'need'} a decision from you.</b>`;
            const takes = span(plan?.takes ?? (end - start) / 1000);
            const verb = isDrain ? (live === 1 ? 'leaves' : 'leave') : live === 1 ? 'comes back' : 'come back';
            return outages.length
                ? html`${many(live, 'VM')} ${verb} live, in about ${takes}. <b>${list(outages.map((row) => row.vm), 3)}
                    ${outages.length === 1 ? 'is' : 'are'} interrupted for ${range(outages.map((row) => row.outage))}.</b>
                    ${outages.length === 1 ? sentence(outages[0].reason) : ''}`
                : html`<b>${many(live, 'VM')} ${verb} live, no outage,</b> in about ${takes}.`;
        }
    }
}

/**
 * @param {string} host
 * @param {!Cluster} cluster
 * @return {boolean}
 */
function isLastInService(host, cluster) {
    return ![...cluster.hosts.values()].some((it) => it.name !== host && (it.state === 'active' || it.state === 'refilling'));
}

/**
 * What keeps VMs on the host, and the ways out. The one without an outage comes first.
 *
 * @param {!Array<!api.Blocker>} blockers with the same kind of reason
 * @param {!Cluster} cluster
 * @return {!Object}
 */
function blockerPart(blockers, cluster) {
    const {host, reason, remedies} = blockers[0];
    const vms = blockers.map((blocker) => blocker.vm);
    const others = [...cluster.hosts.values()].filter((it) => it.name !== host);
    const drained = others.filter((it) => it.state === 'empty').map((it) => it.name);
    const isAlone = isLastInService(host, cluster);
    const retries = (cluster.hosts.get(host)?.drain?.blockers ?? []).filter((it) => vms.includes(it.resource)).map((it) => it.retry);
    const retry = [...new Set(retries.filter(Boolean))].join(' && ');
    const advice = (/** !api.Blocker */ it) => (retry ? nothing : it.remedies.slice(0, 1).map((remedy) => prose(`Next step: ${remedy}`)));
    return html`<section class="blocker"><p><b>${list(vms)} can’t leave yet:</b> ${isAlone ? 'No other host is in service.' : prose(reason)}</p>
        ${isAlone || retry || !remedies.length ? nothing : html`<p>${advice(blockers[0])}</p>`}
        ${isAlone || vms.length === 1 ? nothing : html`<details><summary>Likewise ${list(vms.slice(1))}</summary>
            ${blockers.slice(1).map((it) => html`<p><b>${it.vm}:</b> ${prose(it.reason)} ${advice(it)}</p>`)}</details>`}
        ${retry ? action('Try again live', retry, true) : nothing}
        ${isAlone ? drained.map((name) => html`<div class="actions"><a class="button main" href=${address('overview', 'undrain', name)}
            >Undrain ${name} first</a>${command(commandLine('undrain', name))}</div>`)
            : vms.filter((vm) => isMovable(vm, cluster)).map((vm) => relocation(cluster.resources.get(vm)?.group ?? vm))}</section>`;
}

/**
 * @param {string} vm
 * @return {!Object}
 */
function relocation(vm) {
    const line = commandLine('relocate', vm);
    return html`<div class="actions">${smallAction(`Relocate ${vm}, with an outage`, line)}${command(line)}</div>`;
}

/**
 * @param {!Array<!api.Blocker>} blockers
 * @return {!Array<!Array<!api.Blocker>>} those with the same kind of reason together
 */
function alike(blockers) {
    const groups = new Map();
    for (const blocker of blockers) {
        if (!groups.has(blocker.kind)) groups.set(blocker.kind, []);
        groups.get(blocker.kind).push(blocker);
    }
    return [...groups.values()];
}

/**
 * The last line of the table.
 *
 * @param {string} kind
 * @param {string} phase
 * @param {!api.Host} host
 * @param {!Timetable} table
 * @param {number} takes until all is done, by the plan
 * @return {!Object}
 */
function verdict(kind, phase, host, table, takes) {
    const {rows, end, start} = table;
    const isDone = phase === 'done';
    const left = phase === 'running' ? (end - now()) / 1000 : Math.max(takes, (end - start) / 1000);
    const time = !isComplete(table) || phase === 'blocked' ? '' : phase === 'running' ? `in about ${clock(left)}` : `${clock(left)} after the start`;
    if (kind === 'undrain') {
        const there = rows.filter((row) => row.phase === 'there').length;
        return html`<p class="verdict ${isDone ? 'yes' : ''}">${icon('check')}${isDone
            ? html`<b>Everything is back</b>` : html`<span>Back again: ${there} of ${rows.length}</span>
            <span class="side">${time}</span>`}</p>`;
    }
    if (isDone)
        return html`<p class="verdict ${host.mayShutDown ? 'yes' : ''}">${icon('power')}<b>${permission(host)}</b>
            <span class="side">${rows.length ? `since ${when(end, now())}` : ''}</span></p>`;
    const stay = rows.filter((row) => row.phase === 'stays').map((row) => row.vm);
    const side = stay.length ? `not before ${list(stay, 2)} can leave` : time;
    return html`<p class="verdict">${icon('power')}<span>Safe to power off: <b>no</b></span><span class="side">${side}</span></p>`;
}

/**
 * @param {string} kind
 * @param {string} phase
 * @param {!api.Host} host
 * @param {?api.Plan} plan
 * @return {!Object}
 */
function actions(kind, phase, {name}, plan) {
    const undrain = commandLine('undrain', name);
    if (kind === 'undrain') {
        if (phase === 'done') return html``;
        if (phase === 'running') return html`<p class="dim">The VMs come back by themselves.</p>`;
        return html`${confirmed(undrain, plan)}<div class="foot"><h3>Leave the VMs where they are?</h3>
            <div class="actions">${smallAction(`Undrain only ${name}`, `${undrain} --stay`)}${command(`${undrain} --stay`)}</div></div>`;
    }
    if (phase === 'running') return action('Cancel and go back', undrain);
    if (phase !== 'planned')
        return html`<div class="actions"><a class="button" href=${address('overview', 'undrain', name)}>Undrain ${name}</a>
            ${command(undrain)}</div>`;
    const longest = plan?.steps.filter((step) => step.how === 'live').sort((a, b) => b.takes - a.takes)[0];
    const partly = Boolean(plan?.blockers.length);
    const line = partly ? commandLine('drain', name, '--partly') : commandLine('drain', name);
    const told = reason ? `${line} --reason ${quoted(reason)}` : line;
    return html`<label class="field">Reason<input .value=${reason} placeholder="optional"
            autocomplete="off" @input=${noteReason}></label>
        ${confirmed(told, plan)}
        <div class="foot">${longest ? html`<p><button class="link" type="button" @click=${() =>
            suppose(supposing({drain: [name], failMigrations: [longest.vm]}))}>What if ${longest.vm} fails to migrate?</button></p>` : nothing}
        <p><a class="link" href=${address('overview', 'maintenance')}>Several hosts need the same work?</a></p></div>`;
}

/**
 * The panel is the plan, so its button needs no dialog.
 *
 * @param {string} line
 * @param {?api.Plan} plan
 * @return {!Object}
 */
function confirmed(line, plan) {
    const chosen = /** @type {!Action} */ (actionOf(line));
    return html`<div class="actions">${confirmButton(confirmation(chosen.title, plan), () => confirm(chosen, plan), Boolean(plan?.outages.length))}
        ${command(line)}</div>`;
}

/** @param {!Event} event */
function noteReason(event) {
    reason = /** @type {!HTMLInputElement} */ (event.target).value.trim();
    draw();
}

/**
 * @param {string} id
 * @param {!Cluster} cluster
 * @return {boolean} false for an instance of a clone, such as storage, which follows the VMs
 */
function isMovable(id, cluster) {
    return ['vm', 'service'].includes(cluster.resources.get(id)?.kind ?? '');
}
