import {html, nothing} from '../lib/lit-html/lit-html.js';
import {ask} from '../live/answers.js';
import {page} from '../live/page.js';
import * as api from '../model/api.js';
import {Needs} from '../model/needs.js';
import {isPanel} from '../model/route.js';
import {configuration} from './configuration.js';
import {dependencies} from './dependencies.js';
import {doctor} from './doctor.js';
import {fencing} from './fencing.js';
import {help} from './keys.js';
import {overview} from './overview.js';
import {panel} from './panel.js';
import {planDialog} from './plan.js';
import {signInPage} from './sign-in.js';
import {timeline} from './timeline.js';
import {strips, topLine} from './top.js';
import {vars} from './vars.js';
import {vms} from './vms.js';

const VIEWS = {overview, vms, dependencies, timeline, fencing, doctor, configuration};

/** @return {!Object} the whole page */
export function app() {
    if (page.link === 'signed-out') return signInPage();
    const {cluster, route} = page;
    if (!cluster) return html`${topLine()}<div class="page"><main id="main" tabindex="-1">${opening()}</main></div>`;
    const needs = needsNow();
    const isOpen = isPanel(route);
    return html`${topLine()}${strips(cluster)}<div class="page ${isOpen ? 'open' : ''}">
        <main id="main" tabindex="-1">${VIEWS[route.view](cluster, needs)}</main>
        ${isOpen ? panel(cluster, needs) : nothing}</div>
        ${page.supposed ? html`<div class="frame" aria-hidden="true"></div>` : nothing}
        ${page.note ? html`<div class="note" aria-hidden="true">${page.note}</div>` : nothing}${help()}${planDialog()}`;
}

/** As it is stored, for the next visit. */
let remembered = localStorage.getItem('hosts') ?? '[]';

/** @param {!Array<string>} hosts */
export function rememberHosts(hosts) {
    const names = JSON.stringify(hosts);
    if (names === remembered) return;
    remembered = names;
    localStorage.setItem('hosts', names);
}

/** @return {!Object} before the first answer: the columns of the last visit, still empty */
function opening() {
    const all = /** @type {!Array<string>} */ (JSON.parse(remembered));
    const hosts = all.length > 6 ? [] : all;
    return html`<p class="opening" role="status">${page.link === 'lost'
        ? `${location.host} does not answer. Trying again.` : `Reading the cluster from ${location.host}`}</p>
        <div class="hosts waiting" ${vars({'--count': hosts.length})}>${hosts.map((host) => html`<section class="host"><header><h2>${host}</h2></header></section>`)}</div>`;
}

/** @type {{source: ?api.Dependencies, count: number, needs: !Needs}} */
let known = {source: null, count: 0, needs: new Needs({orderings: [], colocations: []}, [])};

/** @return {!Needs} made anew only when the configuration or the resources have changed */
function needsNow() {
    const source = /** @type {?api.Dependencies} */ (ask('dependencies').value);
    const {resources} = page.cluster;
    if (source && (source !== known.source || resources.size !== known.count))
        known = {source, count: resources.size, needs: new Needs(source, [...resources.values()])};
    return known.needs;
}
