import * as api from './api.js';
import {Cluster, machines} from './cluster.js';
import {Needs} from './needs.js';
import {StateWords, stateWords} from './states.js';

/**
 * A VM in the table. `cores` is its measured load, if its host reports it. `needs` has only VMs.
 *
 * @typedef {{
 *   vm: !api.Resource,
 *   state: !StateWords,
 *   cores: (number|undefined),
 *   needs: !Array<string>,
 *   neededBy: !Array<string>
 * }}
 */
export let TableRow;

/** @typedef {{column: string, isReversed: boolean}} */
export let Order;

const NAMES = new Intl.Collator('en', {numeric: true});

/** @type {!Object<string, function(!TableRow, !TableRow): number>} by column: the worst and the largest come first */
const COMPARISONS = {
    name: (a, b) => NAMES.compare(a.vm.id, b.vm.id),
    state: (a, b) => a.state.rank - b.state.rank,
    host: (a, b) => NAMES.compare(a.vm.host ?? '', b.vm.host ?? ''),
    memory: (a, b) => (b.vm.memory ?? -1) - (a.vm.memory ?? -1),
    load: (a, b) => (b.cores ?? -1) - (a.cores ?? -1),
    check: (a, b) => Number(!a.vm.check) - Number(!b.vm.check),
    needs: (a, b) => b.needs.length - a.needs.length,
    neededBy: (a, b) => b.neededBy.length - a.neededBy.length,
};

/**
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @param {!Array<!api.LoadReport>} reports
 * @param {string} filter words, each of which must be in the name, the host or the state
 * @param {!Order} order
 * @return {!Array<!TableRow>}
 */
export function tableRows(cluster, needs, reports, filter, {column, isReversed}) {
    const vms = machines(cluster);
    const ids = new Set(vms.map((vm) => vm.id));
    const cores = new Map(reports.flatMap(({host, vms: there}) => there.map((it) => [`${host} ${it.resource}`, it.demand.cores])));
    const wanted = filter.toLowerCase().split(/\s+/);
    const rows = vms
        .map((vm) => ({
            vm,
            state: stateWords(vm),
            cores: cores.get(`${vm.host} ${vm.id}`),
            needs: needs.of(vm.id).filter((id) => ids.has(id)),
            neededBy: needs.by(vm.id),
        }))
        .filter(({vm, state}) => wanted.every((word) => `${vm.id} ${vm.host ?? ''} ${state.text}`.toLowerCase().includes(word)));
    return rows.sort((a, b) => (isReversed ? -1 : 1) * COMPARISONS[column](a, b) || COMPARISONS.name(a, b));
}
