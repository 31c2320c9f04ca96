import * as api from './api.js';

/**
 * Which resources need which: what must run before something else may start.
 */
export class Needs {
    /**
     * @param {!api.Dependencies} dependencies which may name groups and clones
     * @param {!Array<{id: string, group: (string|undefined)}>} resources
     */
    constructor(dependencies, resources) {
        /** @private {!Map<string, !Set<string>>} */
        this.below = new Map();
        /** @private {!Map<string, !Set<string>>} */
        this.above = new Map();
        /** @private {!Map<string, !Set<string>>} the part of `above` that is stopped first */
        this.stopped = new Map();
        /** @private {!Map<string, !Set<string>>} */
        this.apart = new Map();
        /** @private {!Map<string, !Set<string>>} answers of `allBy`, which is asked for every VM in every picture */
        this.dependants = new Map();
        /** @private {!Map<string, !Array<string>>} resources by their own name, and by that of their group */
        this.named = new Map();
        for (const {id, group} of resources) {
            this.below.set(id, new Set());
            this.above.set(id, new Set());
            this.stopped.set(id, new Set());
            this.named.set(id, [id]);
            if (group) this.named.set(group, [...(this.named.get(group) ?? []), id]);
        }
        for (const {first, then, kind, symmetrical} of dependencies.orderings)
            this.connect(first, then, (one, other) => {
                this.below.get(other).add(one);
                this.above.get(one).add(other);
                if (symmetrical && kind === 'mandatory') this.stopped.get(one).add(other);
            });
        for (const colocation of dependencies.colocations) {
            if (!colocation.score.startsWith('-')) continue;
            this.connect(colocation.resource, colocation.with, (one, other) => {
                this.separate(one, other);
                this.separate(other, one);
            });
        }
    }

    /**
     * @param {string} name of a resource or a group
     * @param {string} other
     * @param {function(string, string)} link
     * @private
     */
    connect(name, other, link) {
        for (const one of this.named.get(name) ?? [])
            for (const another of this.named.get(other) ?? []) if (one !== another) link(one, another);
    }

    /**
     * @param {string} one
     * @param {string} other
     * @private
     */
    separate(one, other) {
        if (!this.apart.has(one)) this.apart.set(one, new Set());
        this.apart.get(one).add(other);
    }

    /**
     * @param {string} id
     * @return {!Array<string>} what it needs itself
     */
    of(id) {
        return [...(this.below.get(id) ?? [])];
    }

    /**
     * @param {string} id
     * @return {!Array<string>} what needs it itself
     */
    by(id) {
        return [...(this.above.get(id) ?? [])];
    }

    /**
     * @param {string} id
     * @return {!Set<string>} all that it needs, also through others
     */
    allOf(id) {
        return reachable(id, this.below);
    }

    /**
     * @param {string} id
     * @return {!Set<string>} all that needs it, also through others
     */
    allBy(id) {
        if (!this.dependants.has(id)) this.dependants.set(id, reachable(id, this.above));
        return this.dependants.get(id);
    }

    /**
     * @param {string} id
     * @return {!Set<string>} all that stops before it does
     */
    stoppedWith(id) {
        return reachable(id, this.stopped);
    }

    /**
     * @param {string} id
     * @param {string} needed
     * @return {boolean} whether it needs the other only to start
     */
    isStartOnly(id, needed) {
        return !this.stopped.get(needed)?.has(id);
    }

    /**
     * @param {string} id
     * @return {!Array<string>} what must not run on the same host
     */
    apartFrom(id) {
        return [...(this.apart.get(id) ?? [])];
    }
}

/**
 * @param {string} start
 * @param {!Map<string, !Set<string>>} next
 * @return {!Set<string>}
 */
function reachable(start, next) {
    const found = new Set();
    const open = [start];
    while (open.length)
        for (const id of next.get(open.pop()) ?? [])
            if (!found.has(id) && id !== start) {
                found.add(id);
                open.push(id);
            }
    return found;
}
