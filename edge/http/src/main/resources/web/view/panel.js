import {html} from '../lib/lit-html/lit-html.js';
import {page} from '../live/page.js';
import {Cluster} from '../model/cluster.js';
import {Needs} from '../model/needs.js';
import {balancePanel} from './balance.js';
import {drainPanel} from './drain.js';
import {hostPanel} from './host.js';
import {maintenancePanel} from './maintenance.js';
import {panelHeader} from './parts.js';
import {shutdownPanel} from './shutdown.js';
import {vmPanel} from './vm.js';

/**
 * Everything about one thing, beside the view.
 *
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @return {!Object}
 */
export function panel(cluster, needs) {
    return html`<aside class="panel" aria-labelledby="panel-title" tabindex="-1">${content(cluster, needs)}</aside>`;
}

/**
 * @param {!Cluster} cluster
 * @param {!Needs} needs
 * @return {!Object}
 */
function content(cluster, needs) {
    const {kind, id} = page.route;
    if (kind === 'maintenance') return maintenancePanel(cluster);
    if (kind === 'balance') return balancePanel(cluster);
    if (kind === 'shutdown') return shutdownPanel();
    const host = cluster.hosts.get(id);
    if (kind === 'vm') {
        const vm = cluster.resources.get(id);
        if (vm) return vmPanel(vm, cluster, needs);
    } else if (host) return kind === 'host' ? hostPanel(host, cluster, needs) : drainPanel(kind, host, cluster);
    return html`${panelHeader(id)}<p class="lead">This cluster has no ${kind === 'vm' ? 'resource' : 'host'} of this name.</p>`;
}
