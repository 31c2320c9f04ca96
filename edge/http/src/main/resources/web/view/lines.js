import {nothing, svg} from '../lib/lit-html/lit-html.js';
import {Piece, Place, Thread} from '../model/threads.js';

/** Half the width of a curve that would be too steep to see, in pixels. */
const STEEP = 4;

/**
 * The lines of a VM: where it stayed, and where it moved.
 *
 * @param {!Thread} thread
 * @param {function(number): number} x of a time
 * @param {function(!Place): number} y
 * @return {!Object} SVG
 */
export function threadLines({pieces}, x, y) {
    const of = (/** string */ kind) => pieces.filter((piece) => piece.kind === kind);
    const path = (/** string */ look, /** !Array<!Piece> */ list) => (list.length
        ? svg`<path class=${look} d=${list.map((piece) => line(piece, x, y)).join('')}/>`
        : nothing);
    return svg`${path('stay', of('stay'))}${path('move', of('move'))}
        ${path('attempt', of('attempt'))}${path('outage', of('outage'))}`;
}

/**
 * @param {!Piece} piece
 * @param {function(number): number} x
 * @param {function(!Place): number} y
 * @return {string}
 */
function line({kind, from, to, start, end}, x, y) {
    let x1 = x(start);
    let x2 = x(end);
    const y1 = y(from);
    const y2 = y(to);
    if (kind === 'stay') return `M${round(x1)} ${round(y1)}H${round(x2)}`;
    if (x2 - x1 < 2 * STEEP) {
        const middle = (x1 + x2) / 2;
        x1 = middle - STEEP;
        x2 = middle + STEEP;
    }
    // A migration that fails gets half the way.
    if (kind === 'attempt') {
        const turn = (x1 + x2) / 2;
        return `M${round(x1)} ${round(y1)}Q${round(turn)} ${round(y1)} ${round(turn)} ${round((y1 + y2) / 2)}`;
    }
    const middle = round((x1 + x2) / 2);
    return `M${round(x1)} ${round(y1)}C${middle} ${round(y1)} ${middle} ${round(y2)} ${round(x2)} ${round(y2)}`;
}

/**
 * @param {number} value
 * @return {number}
 */
function round(value) {
    return Math.round(value * 10) / 10;
}
