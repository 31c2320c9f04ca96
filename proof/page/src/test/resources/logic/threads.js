import {episodes} from '/model/episodes.js';
import {gist} from '/model/gist.js';
import {weave} from '/model/threads.js';
import {title} from '/model/titles.js';
import {NINE, at, moved} from './examples.js';
import {promise, same} from './promise.js';

const HOSTS = ['xen1', 'xen2'];
const past = (moves) => ({from: at(0), until: at(100), start: {db: 'xen1', web: 'xen2'}, moves, gaps: []});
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
    const picture = weave(past([{...there, how: 'restarted'}]), ['db', 'web'], HOSTS);
    same(['stay', 'outage', 'stay'], kinds(picture, 'db'));
});

promise('a stopped VM has no line until it is started', () => {
    const stop = {resource: 'db', how: 'stopped', from: 'xen1', began: at(10), took: 1};
    const start = {resource: 'db', how: 'started', to: 'xen2', began: at(50), took: 1};
    const {pieces} = weave(past([stop, start]), ['db'], HOSTS).threads[0];
    same([['xen1', at(0), at(10)], ['xen2', at(51), at(100)]],
        pieces.map((piece) => [piece.to.host, new Date(piece.start).toISOString(), new Date(piece.end).toISOString()]));
});

promise('an emptied host is told with its time', () => {
    const {vacancies} = weave(past([there, back]), ['db', 'web'], HOSTS);
    same([{host: 'xen1', start: NINE + 20e3, end: NINE + 50e3}], vacancies);
});

promise('the title counts emptied hosts and names what was interrupted', () => {
    const vacancies = [{host: 'xen1', start: NINE + 20e3, end: NINE + 50e3}];
    same('Today: one host emptied, no VM stopped', title([there, back], vacancies, NINE, NINE + 60e3));
    const restart = {...there, how: 'restarted'};
    same('Today: one host emptied, db was interrupted', title([restart, moved('web', 'xen1', 'xen2', 10, 10)], vacancies, NINE, NINE + 60e3));
    same('Today: db was interrupted', title([restart], vacancies, NINE, NINE + 60e3));
});

promise('moves with a long pause between them are two episodes', () => {
    const late = moved('db', 'xen1', 'xen2', 7200, 10);
    const found = episodes([{number: '2', at: at(7200), moves: [late]}, {number: '1', at: at(0), moves: [there, back]}]);
    same([1, 2], found.map((episode) => episode.moves.length));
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
