import {Action} from '../model/actions.js';
import * as api from '../model/api.js';
import {Clock} from '../model/clock.js';
import {Cluster} from '../model/cluster.js';
import {Route, parse} from '../model/route.js';
import {Supposition} from '../model/whatif.js';

/**
 * All that the page knows. Views only read it; events and actions change it, and then ask for a new picture.
 *
 * `considered` is the action whose plan is shown, and `problem` why the server has refused it.
 *
 * `link` is `opening`, `live`, `lost` or `signed-out`. `changes` counts the changes of the cluster.
 *
 * @type {{
 *   cluster: ?Cluster,
 *   session: ?api.Session,
 *   link: string,
 *   lostAt: number,
 *   clock: !Clock,
 *   changes: number,
 *   route: !Route,
 *   find: string,
 *   supposed: ?Supposition,
 *   problem: ?api.Problem,
 *   considered: ?{action: !Action, done: ?function()},
 *   isSending: boolean,
 *   note: string
 * }}
 */
export const page = {
    cluster: null,
    session: null,
    link: 'opening',
    lostAt: 0,
    clock: new Clock(),
    changes: 0,
    route: parse(location.hash),
    find: '',
    supposed: null,
    problem: null,
    considered: null,
    isSending: false,
    note: '',
};

/** @return {number} the cluster's time; while the connection is lost, that of what is shown */
export function now() {
    return page.clock.now(page.link === 'lost' ? page.lostAt : performance.now());
}

/** Between two pictures that show only progress, in milliseconds. */
const PROGRESS_PACE = 300;

let paint = () => {};
let isDue = false;
let timer = 0;

/** @param {function()} painter draws the whole page */
export function drawnBy(painter) {
    paint = painter;
}

/** Draws the page in the next frame, once for all that has changed until then. */
export function draw() {
    if (isDue) return;
    isDue = true;
    requestAnimationFrame(() => {
        isDue = false;
        clearTimeout(timer);
        timer = 0;
        paint();
    });
}

/**
 * For what may wait a moment.
 *
 * @param {number=} pause in milliseconds
 */
export function drawSoon(pause = PROGRESS_PACE) {
    timer ||= setTimeout(draw, pause);
}
