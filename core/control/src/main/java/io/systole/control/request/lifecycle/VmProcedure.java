package io.systole.control.request.lifecycle;

import io.systole.control.request.change.Request;

/// A planned `add`, `edit` or `remove`: its request, and the steps around that change of the CIB. They don't run with `--plan`, or
/// without consent.
///
/// @param beforeChange runs again if the configuration has changed meanwhile
/// @param afterChange  runs even if an earlier command has made the change
public record VmProcedure(Request request, Step beforeChange, Step afterChange) {
    public interface Step {
        void run() throws InterruptedException;
    }
}
