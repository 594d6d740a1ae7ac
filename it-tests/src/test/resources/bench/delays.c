/*
 * Preloaded into the processes of a networked benchmark. It delays every flush, and each round trip to MariaDB, and adds up the
 * delays in the file COUNTERS. Networked.java defines COUNTERS, ROUND_TRIP_NANOS and FLUSH_NANOS. A proxy would use the brokers' CPU.
 */
#define _GNU_SOURCE
#include <errno.h>
#include <fcntl.h>
#include <stdbool.h>
#include <stdint.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/ioctl.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <time.h>
#include <unistd.h>

/* In the order of the components of Delays.java. */
enum kind { ROUND_TRIP, DATABASE_FLUSH, SERVER_FLUSH, KINDS };

static struct {
    struct {
        _Atomic int64_t count;
        _Atomic int64_t nanos;
    } counters[KINDS];
    /* Delays.java switches this while the processes run. */
    _Atomic bool enabled;
} *shared;

static bool is_database;

/* Whether the next bytes from this thread's client begin a round trip. MariaDB has a thread per connection. */
static _Thread_local bool answered;

__attribute__((constructor)) static void map_counters(void) {
    int file = open(COUNTERS, O_RDWR | O_CLOEXEC);
    shared = mmap(NULL, sizeof *shared, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
    if (shared == MAP_FAILED) {
        perror(COUNTERS);
        exit(EXIT_FAILURE);
    }
    close(file);
    is_database = strcmp(program_invocation_short_name, "mariadbd") == 0;
}

static int64_t now_nanos(void) {
    struct timespec now;
    clock_gettime(CLOCK_MONOTONIC, &now);
    return now.tv_sec * INT64_C(1000000000) + now.tv_nsec;
}

static void delay(enum kind kind, long nanos) {
    if (!shared->enabled) {
        return;
    }
    int64_t start = now_nanos();
    struct timespec left = {.tv_nsec = nanos};
    while (clock_nanosleep(CLOCK_MONOTONIC, 0, &left, &left) == EINTR) {
    }
    shared->counters[kind].count++;
    shared->counters[kind].nanos += now_nanos() - start;
}

static int flush(long system_call, int file) {
    delay(is_database ? DATABASE_FLUSH : SERVER_FLUSH, FLUSH_NANOS);
    return syscall(system_call, file);
}

int fsync(int file) {
    return flush(SYS_fsync, file);
}

int fdatasync(int file) {
    return flush(SYS_fdatasync, file);
}

/* A request that arrived before this answer was pipelined, and shares the current round trip. */
ssize_t send(int socket, const void *bytes, size_t length, int flags) {
    int waiting = 0;
    answered = is_database && shared->enabled && ioctl(socket, FIONREAD, &waiting) == 0 && waiting == 0;
    return sendto(socket, bytes, length, flags, NULL, 0);
}

ssize_t recv(int socket, void *bytes, size_t length, int flags) {
    ssize_t received = recvfrom(socket, bytes, length, flags, NULL, NULL);
    if (received > 0 && answered) {
        answered = false;
        delay(ROUND_TRIP, ROUND_TRIP_NANOS);
    }
    return received;
}
