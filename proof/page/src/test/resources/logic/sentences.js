import {Clock} from '/model/clock.js';
import {fromState} from '/model/cluster.js';
import {command} from '/model/commands.js';
import {address, parse} from '/model/route.js';
import {statement, supposedStatement} from '/model/statement.js';
import {tilesOn} from '/model/tiles.js';
import {changes, supposing} from '/model/whatif.js';
import {comparison} from '/model/why.js';
import {withFirstCommand} from '/model/words.js';
import {clock, list, many, range, sentence, span} from '/model/words.js';
import {NINE, host, live, plan, state, vm} from './examples.js';
import {promise, same} from './promise.js';

const say = ({parts}) => parts.map(([text]) => text).join(' ').replaceAll('\u00a0', ' ').replaceAll(' ,', ',');
const vms = [vm('db', 'xen1'), vm('web', 'xen2')];
const hosts = (more) => [host('xen1'), host('xen2', more)];

promise('numbers and times are said as people say them', () => {
    same(['1\u00a0VM', '8\u00a0VMs'], [many(1, 'VM'), many(8, 'VM')]);
    same(['0:42', '1:03:20'], [clock(42), clock(3800)]);
    same(['42 s', '2 min 30 s', '3 min', '12 min'], [span(42), span(150), span(178), span(720)]);
    same(['db', 'db and web', 'a, b and 3 more'], [list(['db']), list(['db', 'web']), list([...'abcde'], 2)]);
    same('34 to 74 seconds', range([74, 34, 50]));
});

promise('a sentence begins with a capital letter, but a name stays as it is', () => {
    same(['The host is lost.', 'xen1 is lost.', 'db runs.'], ['the host is lost', 'xen1 is lost', 'db runs'].map(sentence));
});

promise('a protected cluster says what it can lose', () => {
    same('Protected. The cluster can lose any one host now, and every VM would come back.', say(statement(fromState(state(hosts(), vms)))));
    same('Protected. The cluster can lose xen2 now, and every VM would come back.',
        say(statement(fromState(state(hosts(), vms, {mayLose: ['xen2']})))));
});

promise('an accepted danger is named beside the verdict', () => {
    same('Apart from what is accepted: fence-race.', statement(fromState(state(hosts(), vms, {accepted: ['fence-race']}))).facts.join(' '));
});

promise('a drained host is maintenance, and no risk', () => {
    const drain = {ran: [], remaining: [], blockers: []};
    const cluster = fromState(state(hosts({state: 'empty', drain}), vms, {level: 'in-maintenance', reason: 'xen2 is drained', mayLose: []}));
    same('In maintenance. xen2 is drained. Until it is back, the cluster can lose no other host.', say(statement(cluster)));
});

promise('a risk is told with its reason and its remedy', () => {
    const said = statement(fromState(state(hosts(), vms, {level: 'at-risk', reason: 'xen2 is lost', remedy: 'Repair it.', mayLose: []})));
    same(['At risk. xen2 is lost.', ['Repair it.']], [say(said), said.facts]);
});

promise('a supposed failure says how long the outages would last', () => {
    const outages = [{vm: 'web', from: 'xen2', to: 'xen1', seconds: 34, reason: 'xen2 is lost', remedies: []}];
    const cluster = fromState(state(hosts(), vms));
    same('If xen2 failed, 1 VM would be interrupted for 34 seconds, and come back.',
        say(supposedStatement(supposing({lose: ['xen2']}), changes(plan({outages}), cluster), cluster)));
});

promise('a migration that would fail leaves the VM running', () => {
    const steps = [live('web', 'xen2', 'xen1', 0, 30, true), live('web', 'xen2', 'xen1', 40, 30)];
    const supposed = supposing({drain: ['xen2'], failMigrations: ['web']});
    const cluster = fromState(state(hosts(), vms));
    const said = supposedStatement(supposed, changes(plan({steps}), cluster), cluster);
    same('If xen2 was drained and web failed to migrate, 1 VM would move live, and no VM would be interrupted.', say(said));
    same('web would stay on xen2 and run on, and migrate at the second try', said.facts[0]);
});

promise('a VM that is not heard of is unknown, never stopped', () => {
    const cluster = fromState(state(hosts({state: 'lost'}), [vm('web', 'xen2', {state: 'unknown'})]));
    const outlook = {now: NINE, stuck: new Set(), supposed: null, changes: null};
    same(['unknown'], tilesOn(cluster.hosts.get('xen2'), cluster, outlook).map((tile) => tile.look));
});

promise('in a what-if a VM is shown where it was and where it would be', () => {
    const cluster = fromState(state(hosts(), vms));
    const outlook = {now: NINE, stuck: new Set(), supposed: supposing({drain: ['xen2']}), changes: changes(plan({steps: [live('web', 'xen2', 'xen1', 0, 9)]}), cluster)};
    const looks = (name) => tilesOn(cluster.hosts.get(name), cluster, outlook).map((tile) => `${tile.id} ${tile.look}`);
    same([['db rests', 'web would'], ['web gone']], [looks('xen1'), looks('xen2')]);
});

promise('an address names a view and a thing, and survives strange names', () => {
    same({view: 'overview', kind: 'vm', id: 'a/b c'}, parse(address('overview', 'vm', 'a/b c')));
    same('overview', parse('#nonsense').view);
});

promise('a command line quotes what a shell would split', () => {
    same("systole drain xen1 --reason 'new kernel'", command('drain', 'xen1', '--reason', 'new kernel'));
});

promise('the clock follows a cluster that runs faster than the browser', () => {
    const time = new Clock();
    time.tell(NINE, 0);
    same(NINE + 1000, time.now(1000));
    time.tell(NINE + 30000, 1000);
    same(NINE + 60000, time.now(2000));
});

promise('a VM at rest has its reasons, and hosts that are only less preferred are possible', () => {
    const hosts = [
        {name: 'xen3', chosen: true, possible: true, score: '100', reasons: []},
        {name: 'xen1', chosen: false, possible: true, score: '0', reasons: ['db prefers xen3 to xen1']},
        {name: 'xen2', chosen: false, possible: false, score: '-INFINITY', reasons: ['xen2 is on standby']},
    ];
    const why = {thing: 'db', answer: 'It stays.', because: ['xen3 is preferred'], advice: [], hosts};
    const {reasons, others} = comparison(why, 'xen3');
    same(['xen3 is preferred'], reasons);
    same(['It could run there. xen3 is preferred.', 'xen2 is on standby'], others.map((host) => host.reason));
    same(['It stays.', 'xen3 is preferred'], comparison(why, 'xen1').reasons);
});

promise('a fix shows one command', () => {
    same('Remove the ban: `systole unpin db`', withFirstCommand('Remove the ban: `systole unpin db`, or `pcs resource clear db`, or `crm resource clear db`.'));
});
