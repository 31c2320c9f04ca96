import {html, nothing} from '../lib/lit-html/lit-html.js';
import {signOut} from '../live/actions.js';
import {draw, page} from '../live/page.js';
import {Cluster} from '../model/cluster.js';
import {exactly, sentence} from '../model/words.js';
import {LOGO, icon} from './icons.js';
import {choice, supposedStrip} from './whatif.js';

const VIEWS = {
    overview: 'Overview',
    vms: 'VMs',
    dependencies: 'Dependencies',
    timeline: 'Timeline',
    fencing: 'Fencing',
    doctor: 'Doctor',
    configuration: 'Configuration',
};

/** @return {!Object} */
export function topLine() {
    const {cluster, route, session} = page;
    return html`<header class="top"><a class="mark" href="#overview" title=${session ? `Systole ${session.version}` : nothing}>${LOGO}Systole <i>${cluster?.name}</i></a>
        <nav aria-label="Views">${Object.keys(VIEWS).map((view) => html`<a href="#${view}"
            aria-current=${route.view === view ? 'page' : 'false'}>${VIEWS[view]}</a>`)}</nav>
        <div class="tools"><label class="find">${icon('find')}<span class="unseen">Find a VM</span><input id="find"
                placeholder="Find" autocomplete="off" spellcheck="false" .value=${page.find} @input=${find} @keydown=${openFound}><kbd>/</kbd></label>
            ${cluster ? choice(cluster, 'What if…') : nothing}<span class="link-state">${linkState()}</span>
            ${session && session.user !== 'root' ? html`<button class="link user" type="button" title="Sign out" @click=${signOut}
                >${session.user}</button>` : nothing}
            <button class="square" type="button" aria-label="Dark or light" @click=${changeTheme}>${icon('theme')}</button></div></header>`;
}

/** @return {string} */
function linkState() {
    const {link, session, cluster} = page;
    if (link === 'lost') return 'Not connected';
    if (!cluster) return 'Connecting';
    if (session && !session.mayChange) return 'Read only';
    if (cluster.isElecting) return 'No DC';
    return session?.host ? `Live from ${session.host}` : 'Live';
}

/** @param {!Event} event */
function find(event) {
    page.find = /** @type {!HTMLInputElement} */ (event.target).value.trim();
    draw();
}

/** @param {!KeyboardEvent} event */
function openFound(event) {
    const input = /** @type {!HTMLInputElement} */ (event.target);
    if (event.key === 'Escape') {
        page.find = '';
        input.blur();
        draw();
    }
    if (event.key !== 'Enter' || !page.find || !page.cluster) return;
    const ids = [...page.cluster.resources.keys()].filter((id) => id.includes(page.find));
    ids.sort((a, b) => a.indexOf(page.find) - b.indexOf(page.find) || a.length - b.length);
    if (ids.length) location.hash = `#${page.route.view}/vm/${encodeURIComponent(ids[0])}`;
}

function changeTheme() {
    const {dataset} = document.documentElement;
    const isDark = dataset['theme']
        ? dataset['theme'] === 'dark'
        : matchMedia('(prefers-color-scheme: dark)').matches;
    dataset['theme'] = isDark ? 'light' : 'dark';
    localStorage.setItem('theme', dataset['theme']);
}

/**
 * What everybody must know before touching anything: at most one strip, and the what-if.
 *
 * @param {!Cluster} cluster
 * @return {!Object}
 */
export function strips(cluster) {
    const {link, session, lostAt} = page;
    const strip = (/** string */ title, /** !Object|string */ text) =>
        html`<div class="strip warn" role="status"><p><b>${title}</b> ${text}</p></div>`;
    let first = html``;
    if (link === 'lost')
        first = strip('Connection lost.', html`What you see is from ${exactly(page.clock.now(lostAt))}. The VMs don’t depend on
            this page. Trying again${otherHosts(cluster)}.`);
    else if (cluster.protection.urgency === 'emergency' && (page.route.view !== 'overview' || page.supposed))
        first = html`<div class="strip emergency" role="alert"><p><b>Emergency.</b> <a href="#overview">${sentence(cluster.protection.reason)}</a></p></div>`;
    else if (cluster.isElecting)
        first = strip('The hosts are choosing a new DC.', 'Running migrations continue. Commands wait until it is there, usually a few seconds.');
    else if (session && !session.mayChange) first = strip('You have read-only access.', session.reason ?? '');
    return html`${first}${supposedStrip(cluster)}`;
}

/**
 * Every host serves this page; so there is a way on when this one is gone.
 *
 * @param {!Cluster} cluster
 * @return {!Object|string}
 */
function otherHosts(cluster) {
    const [name, ...domain] = location.hostname.split('.');
    if (!cluster.hosts.has(name)) return '';
    const others = [...cluster.hosts.keys()].filter((host) => host !== name).slice(0, 3);
    return html`. Or go to ${others.map((host) => html`<a href=${location.href.replace(location.hostname,
        [host, ...domain].join('.'))}>${host}</a> `)}`;
}
