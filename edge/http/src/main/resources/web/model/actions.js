import * as api from './api.js';
import {changed} from './changed.js';
import {words} from './commands.js';
import {address} from './route.js';
import {list} from './words.js';

/** Each change that the page can make is a command line. This module knows what the API needs for it. */

/** @typedef {{method: string, path: string, body: (!Object|undefined)}} */
export let Request;

/**
 * What the operator has confirmed: the plan, if the action has one, and whether its outages or risks are accepted.
 *
 * @typedef {{plan: ?api.Plan, accepts: boolean, now: number}}
 */
export let Consent;

/**
 * `question` is for `POST /v1/plan`. `remark` says what no plan shows. `shows` is the address at which its progress is seen.
 *
 * @typedef {{
 *   line: string,
 *   title: string,
 *   question: ?Object,
 *   remark: string,
 *   shows: string,
 *   requests: function(!Consent): !Array<!Request>
 * }}
 */
export let Action;

/** @typedef {{names: !Array<string>, options: !Map<string, string>}} */
let Arguments;

/** Options with a value, and those without. A command with any other is left to the terminal. */
const VALUED = ['--on', '--reason', '--until', '--within'];
const FLAGS = ['--always', '--cancel', '--partly', '--plan', '--poweroff', '--remove', '--start-only', '--stay'];

/** In advice, these stand for a name that the reader has to fill in. */
const PLACEHOLDERS = ['VM', 'HOST', 'OTHER'];

const UNITS = {m: 60e3, h: 3600e3, d: 86400e3};

const escaped = (/** string */ part) => encodeURIComponent(part);

/**
 * @param {string} title
 * @param {?Object} question
 * @param {function(!Consent): !Array<!Request>} requests
 * @param {{remark: (string|undefined), shows: (string|undefined)}=} more
 * @return {!Action}
 */
function action(title, question, requests, more) {
    return {line: '', title, question, requests, remark: more?.remark ?? '', shows: more?.shows ?? ''};
}

/**
 * @param {string} method
 * @param {string} path
 * @param {!Object=} body
 * @return {!Array<!Request>}
 */
function one(method, path, body) {
    return [{method, path, body}];
}

/**
 * @param {string} verb of the title
 * @param {string} word of the plan's question, and of the path
 * @return {function(!Arguments): !Action}
 */
function onResource(verb, word) {
    return ({names: [vm]}) => action(`${verb} ${vm}`, {[word]: [vm]},
        ({accepts}) => one('POST', `resources/${escaped(vm)}/${word}?acceptOutages=${accepts}`));
}

/**
 * Without a host, the VM goes where the plan has shown.
 *
 * @param {string} verb
 * @param {string} word
 * @param {string} how
 * @return {function(!Arguments): !Action}
 */
function move(verb, word, how) {
    return ({names: [vm, host]}) => action(`${verb} ${vm}${host ? ` to ${host}` : ''}`, {[word]: {[vm]: host ?? ''}},
        ({plan, accepts}) => one('POST', 'moves', {vm, to: host ?? words(plan?.command ?? '')[3], how, acceptOutages: accepts}));
}

/**
 * @param {string} kind `pin` or `avoid`
 * @param {function(string, string): string} title
 * @return {function(!Arguments): ?Action}
 */
function wish(kind, title) {
    return ({names: [vm, host], options}) => {
        const until = options.get('--until');
        const [, count, unit] = /^(\d+)([mhd])$/.exec(until ?? '') ?? [];
        if (!host || (until && !unit)) return null;
        const end = (/** number */ now) => (until ? new Date(now + Number(count) * UNITS[unit]).toISOString().slice(0, 19) + 'Z' : undefined);
        return action(title(vm, host), {[kind]: {[vm]: host}},
            ({accepts, now}) => one('PUT', `wishes/${escaped(vm)}?acceptOutages=${accepts}`, {kind, host, until: end(now)}),
            {remark: until ? `It expires after ${until}.` : 'It lasts until the VM is unpinned.', shows: ''});
    };
}

/**
 * @param {string} title
 * @param {string} word
 * @param {string} remark
 * @return {function(!Arguments): !Action}
 */
function onRun(title, word, remark) {
    return () => action(title, null, () => one('POST', `maintenance/${word}`), {remark, shows: ''});
}

/**
 * @param {!Arguments} given
 * @return {!Action}
 */
function shutdown({options}) {
    if (options.has('--cancel')) return action('End the shutdown', {cancelShutdown: true}, () => one('DELETE', 'shutdown'));
    const poweroff = options.has('--poweroff');
    const within = options.get('--within');
    return action(poweroff ? 'Power off the cluster' : 'Shut down the cluster', {shutdown: {poweroff, within}},
        ({accepts}) => one('POST', 'shutdown', {poweroff, within, acceptOutages: accepts}),
        {remark: 'What runs now starts again when all hosts have rebooted.', shows: address('overview')});
}

/** @type {!Object<string, function(!Arguments): ?Action>} by the words of the command */
const COMMANDS = {
    'drain': ({names, options}) => action(`Drain ${list(names)}${options.has('--partly') ? ' partly' : ''}`, {drain: names},
        ({accepts}) => one('POST', 'drains', {hosts: names, reason: options.get('--reason'), acceptOutages: accepts, partly: options.has('--partly')}),
        {remark: '', shows: address('overview', 'drain', names[0])}),
    'undrain': ({names, options}) => action(`Undrain ${list(names)}`, {undrain: names, stay: options.has('--stay')},
        ({accepts}) => names.flatMap((host) => one('DELETE', `drains/${escaped(host)}?stay=${options.has('--stay')}&acceptOutages=${accepts}`)),
        {remark: options.has('--stay') ? 'The VMs stay where they are now.' : '', shows: address('overview', 'undrain', names[0])}),
    'migrate': move('Migrate', 'migrate', 'live'),
    'relocate': move('Relocate', 'relocate', 'relocate'),
    'start': onResource('Start', 'start'),
    'stop': onResource('Stop', 'stop'),
    'restart': onResource('Restart', 'restart'),
    'cancel': onResource('Cancel the migration of', 'cancel'),
    'maintenance on': onResource('Stop managing', 'unmanage'),
    'maintenance off': onResource('Manage', 'manage'),
    'cleanup': ({names: [vm]}) => action(`Clean up ${vm}`, null,
        ({accepts}) => one('POST', `resources/${escaped(vm)}/cleanup?acceptOutages=${accepts}`),
        {remark: 'Its failures are cleared on all hosts. The cluster probes it, and then starts or moves it if it should.', shows: ''}),
    'pin': wish('pin', (vm, host) => `Pin ${vm} to ${host}`),
    'avoid': wish('avoid', (vm, host) => `Keep ${vm} away from ${host}`),
    'unpin': ({names: [vm]}) => action(`Unpin ${vm}`, {unpin: [vm]},
        ({accepts}) => one('DELETE', `wishes/${escaped(vm)}?acceptOutages=${accepts}`)),
    'check': ({names: [vm, spec], options}) => (spec || options.has('--remove')
        ? action(`${spec ? 'Set' : 'Remove'} the check of ${vm}`, {check: [{vm, spec}]},
            ({accepts}) => one(spec ? 'PUT' : 'DELETE', `service-checks/${escaped(vm)}?acceptOutages=${accepts}`, spec ? {spec} : undefined))
        : null),
    'depend': ({names: [vm], options}) => {
        const on = options.get('--on');
        const remove = options.has('--remove');
        const startOnly = options.has('--start-only');
        return on ? action(remove ? `End the dependency of ${vm} on ${on}` : `Make ${vm} depend on ${on}`, {depend: [{vm, on, startOnly, remove}]},
            ({accepts}) => (remove ? one('DELETE', `dependencies/${escaped(vm)}/${escaped(on)}?acceptOutages=${accepts}`)
                : one('POST', 'dependencies', {vm, on, startOnly, acceptOutages: accepts}))) : null;
    },
    'separate': ({names: vms, options}) => {
        const remove = options.has('--remove');
        const always = options.has('--always');
        return action(remove ? `Let ${list(vms)} share a host` : `Separate ${list(vms)}`, {separate: [{vms, always, remove}]},
            ({accepts}) => (remove ? one('DELETE', `separations/${vms.map(escaped).join(',')}?acceptOutages=${accepts}`)
                : one('POST', 'separations', {vms, always, acceptOutages: accepts})));
    },
    'fence': ({names: [host]}) => (['status', 'test'].includes(host) ? null : action(`Fence ${host}`, {lose: [host]},
        () => one('POST', 'fencings', {host, action: 'reboot'}), {remark: `Fencing cuts the power of ${host} at once.`, shows: ''})),
    'fence confirm': ({names: [host]}) => action(`Confirm that ${host} is off`, null, () => one('POST', `fencings/${escaped(host)}/confirm`),
        {remark: `Its VMs are then started elsewhere. If ${host} still runs, they run twice, which ruins their disks.`, shows: ''}),
    'config rollback': ({names: [number]}) => action(`Go back to the configuration ${number}`, {rollback: number},
        ({accepts}) => one('POST', `configurations/${escaped(number)}/rollback?acceptOutages=${accepts}`)),
    'maintenance run': ({names}) => action(`Begin the run with ${names[0]}`, {maintain: names},
        () => one('POST', 'maintenance', {hosts: names, asPlanned: true}),
        {remark: 'The run pauses before any other interruption.', shows: address('overview', 'maintenance')}),
};

/** @type {!Object<string, function(!Arguments): ?Action>} the same for those without a name */
const BARE = {
    'shutdown': shutdown,
    'maintenance resume': () => action('Resume the run', {resume: true}, () => one('POST', 'maintenance/resume?acceptOutages=true')),
    'maintenance pause': onRun('Pause the run', 'pause', 'No further host is drained until the run is resumed.'),
    'maintenance skip': onRun('Skip the present host', 'skip', 'It is put back in service as it is, and gets back the VMs that can return live.'),
    'maintenance abort': onRun('Skip all remaining hosts', 'abort', 'No further host is drained.'),
};

/**
 * @param {!Array<string>} all the words after the command's own
 * @return {?Arguments} null if one is not understood
 */
function parsed(all) {
    const names = [];
    const options = new Map();
    for (let i = 0; i < all.length; i++) {
        if (VALUED.includes(all[i])) options.set(all[i], all[++i]);
        else if (FLAGS.includes(all[i])) options.set(all[i], '');
        else if (all[i].startsWith('-') || PLACEHOLDERS.includes(all[i])) return null;
        else names.push(all[i]);
    }
    return {names, options};
}

/**
 * @param {!Array<string>} all the words of one command
 * @return {?Action}
 */
function single([program, ...rest]) {
    if (program !== 'systole') return null;
    for (const length of [2, 1]) {
        const name = rest.slice(0, length).join(' ');
        const given = parsed(rest.slice(length));
        const table = given?.names.length ? COMMANDS : BARE;
        if (given && Object.hasOwn(table, name)) return table[name](given);
    }
    return null;
}

/**
 * @param {!Array<!Object>} questions
 * @return {!Object} one that asks about all of them
 */
function merged(questions) {
    const all = {};
    for (const [name, value] of questions.flatMap((it) => Object.entries(it)))
        all[name] = Array.isArray(value) ? [...(all[name] ?? []), ...value] : typeof value === 'object' ? {...all[name], ...value} : value;
    return all;
}

/**
 * @param {string} line one command, or several with `&&` between them
 * @return {?Action} null if the API can't carry it out
 */
export function actionOf(line) {
    const commands = [[]];
    for (const word of words(line)) word === '&&' ? commands.push([]) : commands.at(-1).push(word);
    const parts = commands.map(single);
    if (parts.includes(null)) return null;
    const questions = parts.map((it) => it.question).filter(Boolean);
    return {
        line,
        title: parts.map((it) => it.title).join('; '),
        question: questions.length ? merged(questions) : null,
        remark: parts.map((it) => it.remark).join(' ').trim(),
        shows: parts[0].shows,
        requests: (consent) => parts.flatMap((it) => it.requests(consent)),
    };
}

/**
 * @param {string} host
 * @param {string} line the command that continues the run
 * @return {!Action}
 */
export function workDone(host, line) {
    return changed(action(`End the work on ${host}`, {undrain: [host]}, () => one('POST', 'maintenance/worked')), {line});
}

/**
 * @param {!api.BalanceMove} move
 * @return {!Action}
 */
export function balancing({resource, to}) {
    return changed(action(`Migrate ${resource} to ${to.host}`, {migrate: {[resource]: to.host}}, () => one('POST', 'balance')),
        {line: 'systole balance --no-wait'});
}

/**
 * @param {string} title
 * @param {?api.Plan} plan
 * @return {string} for the button that confirms it: with what it interrupts
 */
export function confirmation(title, plan) {
    const isNamed = (/** string */ vm) => title === `Stop ${vm}` || title === `Restart ${vm}` || title.endsWith(' the cluster');
    const names = [...new Set((plan?.outages ?? []).map((it) => it.vm))].filter((vm) => !isNamed(vm));
    const pinned = plan?.pinned ?? [];
    return `${title}${names.length ? `, and interrupt ${list(names, 3)}` : ''}${pinned.length ? `, against the pin of ${list(pinned, 2)}` : ''}`;
}
