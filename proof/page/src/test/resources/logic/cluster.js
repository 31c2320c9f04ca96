import {cutOff, fromState, machinesOn, migrating, permission, withEvent, withProgress} from '/model/cluster.js';
import {host, state, vm} from './examples.js';
import {promise, same} from './promise.js';

const before = fromState(state([host('xen1'), host('xen2')], [vm('db', 'xen1')]));

promise('events before the first state are ignored', () => {
    same(null, withEvent(null, 'resource', vm('db', 'xen1')));
});

promise('a resource event replaces the resource, and leaves the old cluster as it was', () => {
    const after = withEvent(before, 'resource', vm('db', 'xen2'));
    same('xen2', after.resources.get('db').host);
    same('xen1', before.resources.get('db').host);
});

promise('a state event without hosts keeps the hosts', () => {
    const {hosts, resources, ...rest} = state([], []);
    same(['xen1', 'xen2'], [...withEvent(before, 'state', rest).hosts.keys()]);
});

promise('the hosts are choosing a new DC only if there was one', () => {
    const {hosts, resources, dc, ...rest} = state([], []);
    same(true, withEvent(before, 'state', rest).isElecting);
    same(false, fromState({...state([], []), dc: undefined}).isElecting);
});

promise('a VM that migrates is on both hosts, and its progress is laid over it', () => {
    const migration = {from: 'xen1', to: 'xen2', began: '2026-12-17T09:00:00Z'};
    const moving = withEvent(before, 'resource', vm('db', 'xen1', {state: 'migrating', migration}));
    const after = withProgress(moving, [{resource: 'db', share: 0.5, left: 20}]);
    same([['db'], ['db']], ['xen1', 'xen2'].map((name) => machinesOn(after, name).map((it) => it.id)));
    same([0.5], migrating(after).map((it) => it.migration.share));
});

promise('a migration that would end after its timeout is cut off', () => {
    const began = '2026-12-17T09:00:00Z';
    const rest = (left, limit) => cutOff({began, left, limit}, Date.parse(began) + 70e3);
    same([50, undefined, undefined], [rest(60, 120), rest(40, 120), rest(60, undefined)]);
});

promise('an empty host may be shut down only if the server says so', () => {
    same('May be shut down', permission(host('xen2', {state: 'empty', mayShutDown: true})));
    same('Keep it on for the quorum', permission(host('xen2', {state: 'empty', mayShutDown: false, quorumNote: 'Without xen2 …'})));
});

promise('removed hosts and resources are gone', () => {
    const after = withEvent(before, 'removed', {host: 'xen2', resource: 'db'});
    same([1, 0], [after.hosts.size, after.resources.size]);
});

promise('a host that was empty stays so while others are busy, until something runs there', () => {
    const drain = {ran: ['db'], remaining: [], blockers: []};
    const empty = withEvent(before, 'host', host('xen2', {state: 'empty', drain}));
    const next = (change) => withEvent(empty, 'host', host('xen2', {state: 'draining', drain, ...change})).hosts.get('xen2').state;
    same(['empty', 'draining'], [next({}), next({drain: {...drain, remaining: ['db']}})]);
    same('draining', withEvent(before, 'host', host('xen2', {state: 'draining', drain})).hosts.get('xen2').state);
});
