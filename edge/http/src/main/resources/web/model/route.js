/**
 * What the address names: a view, and beside it one thing. `#overview/drain/xen2`
 *
 * @typedef {{view: string, kind: string, id: string}}
 */
export let Route;

export const VIEWS = ['overview', 'vms', 'dependencies', 'timeline', 'fencing', 'doctor', 'configuration'];

/**
 * @param {string} hash
 * @return {!Route}
 */
export function parse(hash) {
    const [view, kind = '', ...rest] = hash.replace(/^#/, '').split('/').map(decode);
    return {view: VIEWS.includes(view) ? view : 'overview', kind, id: rest.join('/')};
}

/**
 * @param {string} text
 * @return {string}
 */
function decode(text) {
    try {
        return decodeURIComponent(text);
    } catch (malformed) {
        return text;
    }
}

/**
 * @param {string} view
 * @param {string=} kind
 * @param {string=} id
 * @return {string}
 */
export function address(view, kind = '', id = '') {
    return '#' + [view, kind, id].filter(Boolean).map(encodeURIComponent).join('/');
}

/**
 * @param {!Route} route
 * @return {boolean} whether the side panel shows it; the rest is a choice within the view
 */
export function isPanel(route) {
    return ['drain', 'undrain', 'host', 'vm', 'maintenance', 'balance', 'shutdown'].includes(route.kind);
}
