/*
 * A monotonic clock that asks the kernel about once a millisecond, for all programs of a machine (/etc/ld.so.preload).
 *
 * On hardware reading the clock is no system call. In User-mode Linux it is one, and QEMU reads it six times for each byte from libvirt.
 */
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

enum { CYCLES = 2000000, BILLION = 1000000000 };

static _Atomic unsigned long long asked, latest;

int clock_gettime(clockid_t clock, struct timespec *time) {
    if (clock != CLOCK_MONOTONIC) return syscall(SYS_clock_gettime, clock, time);
    unsigned long long cycle = __builtin_ia32_rdtsc();
    if (cycle - asked > CYCLES) {
        syscall(SYS_clock_gettime, clock, time);
        unsigned long long now = time->tv_sec * (unsigned long long)BILLION + time->tv_nsec, known = latest;
        while (known < now && !__atomic_compare_exchange_n(&latest, &known, now, 0, __ATOMIC_SEQ_CST, __ATOMIC_SEQ_CST)) {}
        asked = cycle;
    }
    unsigned long long now = latest;
    *time = (struct timespec){now / BILLION, now % BILLION};
    return 0;
}
