package io.systole.random.continuity;

import io.systole.random.promise.Promise;

/// A promise that a plan breaks.
record Breach(Promise promise, String resource, String how) {
    @Override
    public String toString() {
        return promise.name() + " " + resource + ": " + how;
    }
}
