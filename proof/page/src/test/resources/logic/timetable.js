import {drainProgress, fromState} from '/model/cluster.js';
import {timetable, withPlan} from '/model/timetable.js';
import {NINE, at, host, live, moved, plan, state, vm} from './examples.js';
import {promise, same} from './promise.js';

const planned = {kind: 'drain', host: 'xen2', since: 0, expected: new Map()};
const steps = [live('db', 'xen2', 'xen1', 0, 40), live('web', 'xen2', 'xen1', 40, 10)];
const drain = {since: at(0), ran: ['db', 'web'], remaining: ['db', 'web'], blockers: []};
const started = {...withPlan(planned, plan({steps}), NINE), since: NINE};

function during(resources) {
    return fromState(state([host('xen1'), host('xen2', {state: 'draining', drain})], resources));
}

const seconds = (table) => table.rows.map((row) => row.bars.map((bar) => [(bar.start - NINE) / 1000, (bar.end - NINE) / 1000]));

promise('before the run the rows are the plan', () => {
    const table = timetable(withPlan(planned, plan({steps}), NINE), during([vm('db', 'xen2'), vm('web', 'xen2')]), [], [], NINE);
    same([['db', 'waits', 'xen1'], ['web', 'waits', 'xen1']], table.rows.map((row) => [row.vm, row.phase, row.to]));
    same([[[0, 40]], [[40, 50]]], seconds(table));
});

promise('what has arrived shows its real times, and the rest waits', () => {
    const cluster = during([vm('db', 'xen1'), vm('web', 'xen2')]);
    const table = timetable(started, cluster, [moved('db', 'xen2', 'xen1', 1, 30)], [], NINE + 35e3);
    same(['there', 'waits'], table.rows.map((row) => row.phase));
    same([[[1, 31]], [[40, 50]]], seconds(table));
});

promise('a slow migration pushes what comes after it', () => {
    const migration = {from: 'xen2', to: 'xen1', began: at(0), share: 0.5, left: 60};
    const cluster = during([vm('db', 'xen2', {state: 'migrating', migration}), vm('web', 'xen2')]);
    const table = timetable(started, cluster, [], [], NINE + 60e3);
    same([[[0, 120]], [[60, 70]]], seconds(table));
    same(60, table.rows[0].takes);
});

promise('a failed migration stays visible, and the VM goes on to wait where it runs', () => {
    const cluster = during([vm('db', 'xen2'), vm('web', 'xen1')]);
    const failed = moved('db', 'xen2', 'xen1', 0, 20, {failure: 'timed out'});
    const table = timetable(started, cluster, [failed, moved('web', 'xen2', 'xen1', 20, 10)], [], NINE + 30e3);
    const db = table.rows.find((row) => row.vm === 'db');
    same(['waits', ['failed', 'waits']], [db.phase, db.bars.map((bar) => bar.phase)]);
});

promise('a group has not left while its members are there, nor a VM while it migrates', () => {
    const migration = {from: 'xen2', to: 'xen1', began: at(0)};
    const hosts = [host('xen1'), host('xen2', {state: 'draining', drain: {...drain, ran: ['db', 'web', 'front']}})];
    const resources = [vm('db', 'xen1', {state: 'migrating', migration}), vm('web', 'xen1'), vm('ip', 'xen2', {group: 'front'})];
    same({all: ['db', 'web', 'ip'], moved: 1}, drainProgress(fromState(state(hosts, resources)), 'xen2'));
});

promise('what stays elsewhere after a drain is not awaited', () => {
    const hosts = [host('xen1'), host('xen2', {state: 'refilling', drain: {...drain, ran: ['db', 'web', 'ip'], remaining: ['db']}})];
    const cluster = fromState(state(hosts, [vm('db', 'xen1'), vm('web', 'xen2'), vm('ip', 'xen1')]));
    same({all: ['db', 'web'], moved: 1}, drainProgress(cluster, 'xen2'));
    same(2, timetable({...planned, kind: 'undrain', since: NINE}, cluster, [], [], NINE).rows.length);
});

promise('what cannot leave comes last', () => {
    const blockers = [{vm: 'db', host: 'xen2', reason: '', remedies: []}];
    const run = withPlan(planned, plan({steps: [steps[1]], blockers}), NINE);
    const table = timetable(run, during([vm('db', 'xen2'), vm('web', 'xen2')]), [], blockers, NINE);
    same([['web', 'waits'], ['db', 'stays']], table.rows.map((row) => [row.vm, row.phase]));
});

promise('an outage is shown with its seconds', () => {
    const outages = [{vm: 'ip', from: 'xen2', to: 'xen1', seconds: 3, reason: 'it cannot migrate', remedies: []}];
    const table = timetable(withPlan(planned, plan({outages}), NINE), during([vm('ip', 'xen2')]), [], [], NINE);
    same([['ip', 3]], table.rows.map((row) => [row.vm, row.outage]));
});

promise('a page that is opened in the middle of a run shows all that ran there', () => {
    const late = {...planned, since: NINE};
    const table = timetable(late, during([vm('db', 'xen1'), vm('web', 'xen2')]), [moved('db', 'xen2', 'xen1', 0, 30)], [], NINE + 31e3);
    same([['db', 'there'], ['web', 'waits']], table.rows.map((row) => [row.vm, row.phase]));
});
