import * as api from './api.js';
import {changed} from './changed.js';
import {Cluster, drainProgress} from './cluster.js';

/**
 * The timetable of a drain or undrain: the same rows before, during and after the run.
 *
 * All times are the cluster's, in milliseconds.
 */

/**
 * Part of a row: one attempt to move.
 *
 * @typedef {{start: number, end: number, phase: string, share: number}}
 */
export let Bar;

/**
 * `phase`: `waits`, `moves`, `there` or `stays`. `how`: `live`, `restart`, `start` or `stop`.
 * `outage` and `takes` are in seconds.
 *
 * @typedef {{
 *   vm: string,
 *   to: string,
 *   phase: string,
 *   how: string,
 *   outage: number,
 *   takes: number,
 *   reason: string,
 *   bars: !Array<!Bar>
 * }}
 */
export let Row;

/** @typedef {{rows: !Array<!Row>, start: number, end: number, now: number}} */
export let Timetable;

/**
 * A step of a plan with its absolute time. It is due if the latest plan has it.
 *
 * @typedef {{step: !api.Step, outage: number, start: number, isDue: boolean}}
 */
export let Expected;

/**
 * What is shown of a run. `expected` keeps the order of the rows, and what the plan said about VMs that have
 * moved since. `since` is 0 before the run.
 *
 * @typedef {{kind: string, host: string, since: number, expected: !Map<string, !Expected>}}
 */
export let Run;

/**
 * @param {!Run} run
 * @param {!api.Plan} plan the latest: it has only what is still to be done
 * @param {number} at when it was made
 * @return {!Run}
 */
export function withPlan(run, plan, at) {
    const outages = new Map(plan.outages.map((outage) => [outage.vm, outage.seconds]));
    const expected = new Map([...(run.since ? run.expected : [])].map(([vm, it]) => [vm, changed(it, {isDue: false})]));
    const steps = [...plan.steps].sort((a, b) => a.starts - b.starts || b.takes - a.takes);
    for (const step of steps)
        expected.set(step.vm, {step, outage: outages.get(step.vm) ?? 0, start: at + step.starts * 1000, isDue: true});
    for (const {vm, from, to, seconds, reason} of plan.outages)
        if (!plan.steps.some((step) => step.vm === vm)) {
            const step = {vm, from, to, how: 'restart', starts: 0, takes: seconds, fails: false, reason: [reason]};
            expected.set(vm, {step, outage: seconds, start: at, isDue: true});
        }
    return changed(run, {expected});
}

/**
 * @param {!Run} run
 * @param {!Cluster} cluster
 * @param {!Array<!api.Move>} moves what has moved since the run began
 * @param {!Array<!api.Blocker>} blockers
 * @param {number} now
 * @return {!Timetable}
 */
export function timetable(run, cluster, moves, blockers, now) {
    const stuck = new Set(blockers.map((blocker) => blocker.vm));
    const ids = new Set([...run.expected.keys(), ...(run.since ? drainProgress(cluster, run.host).all : []), ...stuck]);
    const rows = [...ids].map((id) => row(id, run, cluster, moves, stuck, now));
    delayed(rows, run.since ? now : 0);
    const bars = rows.flatMap((it) => it.bars);
    const start = run.since || Math.min(now, ...bars.map((bar) => bar.start));
    const end = Math.max(start + 1000, ...bars.map((bar) => bar.end));
    return {rows: rows.sort(byTime), start, end, now};
}

/**
 * @param {string} id
 * @param {!Run} run
 * @param {!Cluster} cluster
 * @param {!Array<!api.Move>} moves
 * @param {!Set<string>} stuck
 * @param {number} now
 * @return {!Row}
 */
function row(id, run, cluster, moves, stuck, now) {
    const resource = cluster.resources.get(id) ?? memberOf(cluster, id);
    const expected = run.expected.get(id);
    const migration = resource?.migration;
    const done = run.since
        ? moves.filter((move) => move.resource === (resource?.id ?? id) && move.took !== undefined)
        : [];
    const last = done.filter((move) => !move.failure).at(-1);
    const isThere = Boolean(run.since && resource?.host && !migration
        && (resource.host === run.host) === (run.kind === 'undrain'));
    const bars = done.map(finished);
    const shown = {
        vm: id,
        phase: 'waits',
        takes: 0,
        bars,
        to: (isThere ? resource?.host : migration?.to ?? expected?.step.to) ?? '',
        how: last && isThere ? (last.how === 'migrated' ? 'live' : 'restart') : expected?.step.how ?? 'live',
        outage: last && last.how !== 'migrated' ? last.took ?? 0 : expected?.outage ?? 0,
        reason: (expected?.isDue && !isThere && expected.step.reason.at(-1)) || '',
    };
    if (migration) {
        const began = Date.parse(migration.began);
        const left = migration.left ?? Math.max(1, (expected?.step.takes ?? 0) - (now - began) / 1000);
        const end = now + left * 1000;
        const share = migration.share ?? (now - began) / (end - began);
        bars.push({start: began, end, phase: 'moves', share});
        return changed(shown, {phase: 'moves', takes: left});
    }
    // The history comes a little later.
    if (isThere && !last && expected)
        bars.push({start: Math.max(run.since, now - expected.step.takes * 1000), end: now, phase: 'there', share: 1});
    if (isThere) return changed(shown, {phase: 'there', takes: last?.took ?? expected?.step.takes ?? 0});
    if (stuck.has(id) || !expected?.isDue) return changed(shown, {phase: stuck.has(id) ? 'stays' : 'waits'});
    bars.push(planned(expected));
    return changed(shown, {takes: expected.step.takes});
}

/**
 * @param {!Expected} expected
 * @return {!Bar}
 */
function planned({start, step}) {
    return {start, end: start + step.takes * 1000, phase: 'waits', share: 0};
}

/**
 * @param {!Cluster} cluster
 * @param {string} group
 * @return {!api.Resource|undefined} a member, which is where the group is
 */
function memberOf(cluster, group) {
    return [...cluster.resources.values()].find((resource) => resource.group === group);
}

/**
 * @param {!api.Move} move
 * @return {!Bar}
 */
function finished(move) {
    const start = Date.parse(move.began);
    const phase = move.failure ? 'failed' : 'there';
    return {start, end: start + (move.took ?? 0) * 1000, phase, share: 1};
}

/**
 * Moves what should have begun already, and all after it, to the present.
 *
 * @param {!Array<!Row>} rows
 * @param {number} now
 */
function delayed(rows, now) {
    const waiting = rows.flatMap((it) => it.bars).filter((bar) => bar.phase === 'waits');
    const delay = Math.max(0, now - Math.min(...waiting.map((bar) => bar.start)));
    for (const bar of waiting) {
        bar.start += delay;
        bar.end += delay;
    }
}

/**
 * @param {!Row} a
 * @param {!Row} b
 * @return {number}
 */
function byTime(a, b) {
    const stays = Number(a.phase === 'stays') - Number(b.phase === 'stays');
    const start = (/** !Row */ row) => row.bars[0]?.start ?? Number.MAX_VALUE;
    return stays || start(a) - start(b) || (b.bars[0]?.end ?? 0) - (a.bars[0]?.end ?? 0);
}

/**
 * @param {!Timetable} table
 * @return {boolean} whether its end is that of the whole run: each VM has moved, or is planned to
 */
export function isComplete({rows}) {
    return rows.every((it) => it.phase === 'there' || it.phase === 'moves' || it.bars.at(-1)?.phase === 'waits');
}
