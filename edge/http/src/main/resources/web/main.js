import {render} from './lib/lit-html/lit-html.js';
import {connect, settleProgress} from './live/events.js';
import {draw, drawSoon, drawnBy, page} from './live/page.js';
import {migrating} from './model/cluster.js';
import {parse} from './model/route.js';
import {app, rememberHosts} from './view/app.js';
import {followFocus, onKey} from './view/keys.js';
import {glide} from './view/places.js';
import {showPlan} from './view/plan.js';
import {fitPicture} from './view/timeline.js';
import {drawWires} from './view/wires.js';

const root = /** @type {!HTMLElement} */ (document.getElementById('page'));

/** While something moves, the times that are shown go on. In milliseconds. */
const TICK = 1000;

drawnBy(() => {
    settleProgress();
    glide(() => render(app(), root));
    drawWires();
    fitPicture();
    showPlan();
    const {cluster, link} = page;
    if (!cluster) return;
    document.title = `${cluster.name} · Systole`;
    rememberHosts([...cluster.hosts.keys()]);
    if (link === 'live' && migrating(cluster).length) drawSoon(TICK);
});

addEventListener('hashchange', (event) => {
    const before = new URL(event.oldURL).hash;
    const {view} = page.route;
    page.route = parse(location.hash);
    draw();
    requestAnimationFrame(() => {
        if (view !== page.route.view) scrollTo(0, 0);
        followFocus(before);
    });
});
addEventListener('keydown', onKey);
addEventListener('resize', draw);

root.replaceChildren();
draw();
connect();
