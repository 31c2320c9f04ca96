/**
 * The cluster's time. It is known only when an event tells it; in between it is reckoned.
 * A simulated cluster may run many times faster than this browser's clock.
 */
export class Clock {
    constructor() {
        /** @private {number} the cluster's time when it was last told */
        this.told = 0;
        /** @private {number} the browser's time then */
        this.here = 0;
        /** @private {number} seconds of the cluster in one of the browser */
        this.speed = 1;
    }

    /**
     * @param {number} time of the cluster, in milliseconds
     * @param {number} here the browser's time
     */
    tell(time, here) {
        const passed = here - this.here;
        const speed = (time - this.told) / passed;
        if (this.told && passed > 900) this.speed = Math.abs(speed - 1) < 0.25 ? 1 : Math.max(1, speed);
        if (this.told && passed <= 900 && time <= this.now(here)) return;
        this.told = time;
        this.here = here;
    }

    /**
     * @param {number} here the browser's time
     * @return {number} the cluster's, in milliseconds
     */
    now(here) {
        return this.told + (here - this.here) * this.speed;
    }
}
