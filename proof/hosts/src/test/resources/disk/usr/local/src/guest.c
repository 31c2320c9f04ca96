/*
 * A guest that reports whether it was ever interrupted.
 *
 * It is the boot sector of its own disk and writes a line to its serial port some nine times a second:
 *
 *     boot 1 tick 42|boot 1 tick 42
 *
 * It says it twice, because a migration can come in the middle of a line: the host that gets the bar gets one whole half.
 *
 * Boots are counted on the disk, ticks in memory. So as long as a guest runs, even while it migrates to another host,
 * the first number stays and the second grows by one. The BIOS does the rest: its clock wakes the guest, its disk
 * service reads and writes.
 *
 * With BUSY it also rewrites 4 MiB of its memory 18 times a second, and reboots if a page has lost a write.
 *
 * With BIG it first writes to each page of its MEMORY but 8 MiB. 256 MiB then take minutes to migrate at 1 MiB/s. Empty pages take no time.
 *
 * With STEADY it then keeps writing to them in turn, at 0.4 MiB/s.
 *
 * With WRITER it counts the ticks on the disk, too, and goes on from there after a boot. It tells a tick only when the disk has
 * acknowledged the write and a flush. So a tick that is told twice is a lost write.
 *
 * SECTOR is where it counts, on the first track. On a disk with a file system that is the beginning of a file.
 *
 * With VARIABLES each boot leaves a mark in the flash chip of the UEFI variables: a B, at 4096 plus the number of the boot.
 *
 * With REBOOTS it resets itself that many times, each between 1 and 4 s after a boot.
 *
 * With SLOW it ticks once a second, for hosts on which each write is costly.
 *
 * `make-guest` compiles it.
 */

__asm__("ljmp $0, $start\n"
        "start: xor %ax, %ax; mov %ax, %ds; mov %ax, %es; mov %ax, %ss; mov $0x7c00, %esp; call live\n"
        ".section .mark, \"aw\"; .word 0xaa55; .text\n"); /* marks a boot sector for the BIOS */

enum { SERIAL_PORT = 0x3f8, SERIAL_STATUS = 0x3fd, READY_TO_SEND = 0x20, READ = 0x0201, WRITE = 0x0301 };

static unsigned *const boots = (unsigned *)0x8000; /* the disk's sector number SECTOR, once it is read */

static void disk(int what) {
    __asm__ volatile("int $0x13" : "+a"(what) : "b"(boots), "c"(SECTOR + 1), "d"(0x80) : "memory", "cc");
}

#ifdef WRITER
enum { DISK_DATA = 0x1f0, DISK_COUNT = 0x1f2, DISK_SECTOR, DISK_COMMAND = 0x1f7, WRITE_SECTORS = 0x30, FLUSH_CACHE = 0xe7, DISK_BUSY = 0x80, DISK_ERROR = 0x01 };

#define OUT(port, value) __asm__ volatile("outb %b0, %w1" ::"a"((char)(value)), "d"((short)(port)))

static __attribute__((noinline)) unsigned char await_disk(void) {
    for (unsigned char status;;) {
        __asm__ volatile("cli; inb %w1, %0" : "=a"(status) : "d"((short)DISK_COMMAND));
        if (!(status & DISK_BUSY)) return status & DISK_ERROR;
        __asm__ volatile("sti; hlt");
    }
}

/* The BIOS can't flush, and would use a whole core while the storage hangs. Its last call has selected the disk and its first 256 sectors. */
static void store(unsigned tick) {
    boots[1] = tick;
    for (;;) {
        OUT(DISK_COUNT, 1);
        OUT(DISK_SECTOR, SECTOR);
        OUT(DISK_COMMAND, WRITE_SECTORS);
        __asm__ volatile("mov %0, %%si; mov $128, %%cx; rep outsl" ::"i"(boots), "d"((short)DISK_DATA) : "si", "cx", "memory");
        if (await_disk()) continue;
        OUT(DISK_COMMAND, FLUSH_CACHE);
        if (!await_disk()) return;
    }
}
#endif

static void send(char c) {
    unsigned char status;
    do __asm__ volatile("inb %w1, %0" : "=a"(status) : "d"(SERIAL_STATUS));
    while (!(status & READY_TO_SEND));
    __asm__ volatile("outb %0, %w1" ::"a"(c), "d"(SERIAL_PORT));
}

static void text(const char *s) {
    while (*s) send(*s++);
}

static void number(unsigned n) {
    if (n > 9) number(n / 10);
    send('0' + n % 10);
}

static void tell(unsigned tick, char end) {
    text("boot "), number(*boots), text(" tick "), number(tick), send(end);
}

static void sleep(unsigned sweeps) {
#ifdef SPINNING
    volatile unsigned *const clock = (unsigned *)0x46c; /* where the BIOS counts its ticks */
    __asm__ volatile("sti");
    for (unsigned before = *clock; *clock == before;) {}
#else
    __asm__ volatile("sti; hlt"); /* the clock of the BIOS ticks 18 times a second */
#endif
#ifdef BUSY
    /* A change of CR0.WP flushes the emulator's TLB, without which a migration misses writes. It checks no segment limits. */
#define FLUSH __asm__ volatile("mov %%cr0, %%eax; btc $16, %%eax; mov %%eax, %%cr0" ::: "eax", "memory")
    FLUSH;
    for (unsigned *page = (unsigned *)0x100000; page < (unsigned *)0x500000; page += 1024) {
        if (sweeps && *page != sweeps) __asm__ volatile("ljmp $0xffff, $0");
        *page = sweeps + 1;
    }
    FLUSH;
#endif
#ifdef STEADY
    for (unsigned i = 0; i < 6; i++) *(volatile unsigned *)(0x100000 + (6 * sweeps + i) % 0x10000 * 4096) = sweeps + 2;
#endif
}

void live(void) {
#if defined BIG || defined STEADY
    for (volatile unsigned *page = (unsigned *)0x100000; page < (unsigned *)((MEMORY - 7) << 20); page += 1024) *page = 1;
#endif
    disk(READ);
    ++*boots;
    disk(WRITE);
#ifdef VARIABLES
    /* The chip of 528 KiB lies below the BIOS of 256 KiB, which ends at 4 GiB. */
    enum { PROGRAM_BYTE = 0x10, READ_ARRAY = 0xff };
    volatile unsigned char *mark = (unsigned char *)0xfff3c000 + 4096 + *boots;
    __asm__("" : "+r"(mark)); /* the assembler would cut a constant address to 16 bits */
    *mark = PROGRAM_BYTE, *mark = 'B', *mark = READ_ARRAY;
#endif
#ifdef WRITER
    for (unsigned tick = boots[1] + 1;; tick++) {
        store(tick);
#else
    for (unsigned tick = 1;; tick++) {
#endif
        tell(tick, '|'), tell(tick, '\n');
        for (unsigned half = 0; half < 2; half++) sleep(2 * (tick - 1) + half);
#if REBOOTS
        enum { KEYBOARD_COMMAND = 0x64, RESET = 0xfe };
        if (*boots <= REBOOTS && tick == 9 + *boots * 7 % 27) __asm__ volatile("outb %b0, %1" ::"a"(RESET), "N"(KEYBOARD_COMMAND));
#endif
#ifdef SLOW
        for (unsigned char rest = 16; rest; rest--) __asm__ volatile("sti; hlt");
#endif
    }
}
