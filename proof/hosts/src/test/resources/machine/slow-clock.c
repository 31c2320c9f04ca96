// Preloaded into QEMU, this makes all clocks of its machine run at a quarter of their speed.
//
// To its programs the emulated processor is then four times as fast. Otherwise their periodic work alone would take all of it, and
// Pacemaker would kill its daemons for answering late.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <poll.h>
#include <signal.h>
#include <time.h>

enum { FACTOR = 4, SECOND = 1000000000 };

static long nanoseconds(const struct timespec *time) { return time->tv_sec * SECOND + time->tv_nsec; }

static struct timespec timespec(long nanoseconds) { return (struct timespec){nanoseconds / SECOND, nanoseconds % SECOND}; }

int clock_gettime(clockid_t clock, struct timespec *time) {
    static int (*real)(clockid_t, struct timespec *);
    if (!real) real = dlsym(RTLD_NEXT, "clock_gettime");
    int result = real(clock, time);
    if (result == 0 && clock == CLOCK_MONOTONIC) *time = timespec(nanoseconds(time) / FACTOR);
    return result;
}

// QEMU waits here for its next timer.
int ppoll(struct pollfd *files, nfds_t count, const struct timespec *timeout, const sigset_t *signals) {
    static int (*real)(struct pollfd *, nfds_t, const struct timespec *, const sigset_t *);
    if (!real) real = dlsym(RTLD_NEXT, "ppoll");
    if (!timeout) return real(files, count, NULL, signals);
    struct timespec longer = timespec(nanoseconds(timeout) * FACTOR);
    return real(files, count, &longer, signals);
}
