import {episodes} from '/model/episodes.js';
import {gist} from '/model/gist.js';
import {weave} from '/model/threads.js';
import {title} from '/model/titles.js';
import {NINE, at, moved} from './examples.js';
import {promise, same} from './promise.js';

const HOSTS = ['xen1', 'xen2'];
const past = (moves, downtimes = [], drains = []) =>
    ({from: at(0), until: at(100), start: {db: 'xen1', web: 'xen2'}, moves, downtimes, drains, gaps: []});
const down = (cause, from, until) => ({resource: 'db', cause, host: 'xen1', from: at(from), until: at(until), startedOn: 'xen2'});
const kinds = (picture, vm) => picture.threads.find((thread) => thread.vm === vm).pieces.map((piece) => piece.kind);
const there = moved('db', 'xen1', 'xen2', 10, 10);
const back = moved('db', 'xen2', 'xen1', 50, 10);

promise('the line of a VM that migrates has no gap', () => {
    const picture = weave(past([there, back]), ['db', 'web'], HOSTS);
    same(['stay', 'move', 'stay', 'move', 'stay'], kinds(picture, 'db'));
    const {pieces} = picture.threads[0];
    for (let i = 1; i < pieces.length; i++) {
        same(pieces[i - 1].end, pieces[i].start);
        same(pieces[i - 1].to, pieces[i].from);
    }
    same(NINE + 100e3, pieces.at(-1).end);
});

promise('a VM that comes back gets its old seat', () => {
    const {pieces} = weave(past([there, back]), ['db', 'web'], HOSTS).threads[0];
    same(pieces[0].from, pieces.at(-1).to);
});

promise('a failed migration is an attempt beside a line that goes on', () => {
    const picture = weave(past([{...there, failure: 'timed out'}]), ['db', 'web'], HOSTS);
    same(['attempt', 'stay'], kinds(picture, 'db'));
});

promise('a restart is an outage in the line', () => {
    const picture = weave(past([{...there, how: 'restarted'}], [down('stopped', 10, 20)]), ['db', 'web'], HOSTS);
    same(['stay', 'outage', 'stay'], kinds(picture, 'db'));
});

promise('the line of a VM that dies with its host ends then, and not at its next start', () => {
    const start = {resource: 'db', how: 'started', to: 'xen2', began: at(50), took: 1};
    const {pieces} = weave(past([start], [down('lost', 10, 51)]), ['db'], HOSTS).threads[0];
    same([['stay', at(0), at(10)], ['outage', at(10), at(51)], ['stay', at(51), at(100)]],
        pieces.map((piece) => [piece.kind, new Date(piece.start).toISOString(), new Date(piece.end).toISOString()]));
});

promise('the title counts emptied hosts and names what was interrupted', () => {
    const say = (...history) => title(past(...history), NINE + 60e3);
    const drain = {host: 'xen1', from: at(5), emptied: at(20)};
    same('Today: one host emptied, no VM stopped', say([there, back], [], [drain]));
    same('Today: one host emptied, db was stopped', say([], [down('stopped', 10, 20)], [drain]));
    same('Today: db went down for an unknown reason', say([], [down('unknown', 10, 20)], []));
    same('Today: db went down with its host', say([], [down('lost', 10, 20)], [{host: 'xen1', from: at(5)}]));
});

promise('moves with a long pause between them are two episodes', () => {
    const late = moved('db', 'xen1', 'xen2', 7200, 10);
    const found = episodes([{number: '2', at: at(7200), moves: [late]}, {number: '1', at: at(0), moves: [there, back]}], []);
    same([['2'], ['1']], found.map((episode) => episode.decisions));
});

promise('many moves are summed up, and few are told as the server does', () => {
    const vms = new Set(['a', 'b', 'c']);
    const leaving = ['a', 'b', 'c'].map((id, index) => moved(id, 'xen2', index ? 'xen1' : 'xen3', 0, 9));
    const say = (moves) => gist({number: '1', at: at(0), summary: 'as told', moves}, vms).replace('\u00a0', ' ');
    same('3 VMs leave xen2 live', say(leaving));
    same('2 VMs leave xen2 live, a restarts', say([{...leaving[0], how: 'restarted'}, leaving[1], leaving[2]]));
    same('2 VMs leave xen2 live, the migration of a was cancelled', say([{...leaving[0], failure: 'it was cancelled'}, leaving[1], leaving[2]]));
    same('as told', say(leaving.slice(1)));
});

promise('a VM that arrived although its migration reported a failure is drawn on the target', () => {
    const {pieces} = weave(past([{...there, failure: 'timed out'}, back]), ['db', 'web'], HOSTS).threads[0];
    same(['xen1', 'xen2', 'xen1'], pieces.filter((piece) => piece.kind === 'stay').map((piece) => piece.from.host));
});
