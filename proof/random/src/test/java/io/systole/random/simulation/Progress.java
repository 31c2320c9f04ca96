package io.systole.random.simulation;

/// Reports regularly how many transitions the walks have carried out.
public final class Progress {
    private static final int EVERY = 20_000;

    private final int most;
    private final long started = System.nanoTime();
    private int done;
    private int reported;

    public Progress(int most) {
        this.most = most;
    }

    /// Called when a walk has ended.
    public synchronized void add(long seed, int transitions) {
        done += transitions;
        if (done / EVERY == reported) return;
        reported = done / EVERY;
        System.out.printf(
                "%d of %d transitions carried out, at seed %d, after %d s%n",
                done, most, seed, (System.nanoTime() - started) / 1_000_000_000);
    }

    public synchronized int done() {
        return done;
    }
}
