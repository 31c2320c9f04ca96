package io.systole.model;

/// An operation name that is not in {@link Task}. Only {@link TaskName#of} creates it, so that a known task is always a `Task`.
record OtherTask(String text) implements TaskName {
    @Override
    public String toString() {
        return text;
    }
}
