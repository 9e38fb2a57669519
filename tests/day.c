/* Another day for a process: its wall clock and the dates of its files are AHEAD seconds later.
 * scripts/on-day loads it. Under libfaketime 0.9.10 Redis hangs and Python's sleep fails. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <pthread.h>
#include <semaphore.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

typedef struct timespec Time;
#define REAL(name) \
  static __typeof__(name) *real; \
  if (!real) real = dlsym(RTLD_NEXT, #name)

/* Allocators ask the time before anything can be looked up: until then the kernel is asked. */
static int (*quick)(clockid_t, Time *);
__attribute__((constructor)) static void begin(void) { quick = dlsym(RTLD_NEXT, "clock_gettime"); }

int clock_gettime(clockid_t clock, Time *now) {
  int failed = quick ? quick(clock, now) : syscall(SYS_clock_gettime, clock, now);
  if (!failed && (clock == CLOCK_REALTIME || clock == CLOCK_REALTIME_COARSE)) now->tv_sec += AHEAD;
  return failed;
}

int gettimeofday(struct timeval *told, void *zone) {
  Time now;
  clock_gettime(CLOCK_REALTIME, &now);
  TIMESPEC_TO_TIMEVAL(told, &now);
  if (zone) memset(zone, 0, sizeof(struct timezone));
  return 0;
}

time_t time(time_t *told) {
  Time now;
  clock_gettime(CLOCK_REALTIME, &now);
  return told ? *told = now.tv_sec : now.tv_sec;
}

/* The kernel waits by the true clock. A condition doesn't tell which clock it has, but no machine
 * has run for fifteen years; and "for ever" stays as it is. */
#define WAITS(name, parameters, ...) \
  int name parameters { \
    REAL(name); \
    Time end = *until; \
    if (end.tv_sec > 500000000L && end.tv_sec < 9000000000L) end.tv_sec -= AHEAD; \
    return real(__VA_ARGS__); \
  }
WAITS(pthread_cond_timedwait, (pthread_cond_t *c, pthread_mutex_t *m, const Time *until), c, m, &end)
WAITS(pthread_cond_clockwait,
      (pthread_cond_t *c, pthread_mutex_t *m, clockid_t k, const Time *until), c, m, k, &end)
WAITS(pthread_mutex_timedlock, (pthread_mutex_t *m, const Time *until), m, &end)
WAITS(sem_timedwait, (sem_t *s, const Time *until), s, &end)
WAITS(sem_clockwait, (sem_t *s, clockid_t k, const Time *until), s, k, &end)
WAITS(clock_nanosleep, (clockid_t k, int how, const Time *until, Time *left), k, how, &end, left)

/* Python's sources keep their dates, or all of the machine's would be compiled anew. */
static int is_source(const char *path) {
  const char *ending = strrchr(path, '.');
  return ending && !strcmp(ending, ".py");
}

#define DATES(name, parameters, path, ...) \
  int name parameters { \
    REAL(name); \
    int failed = real(__VA_ARGS__); \
    if (!failed && !is_source(path)) s->st_atime += AHEAD, s->st_mtime += AHEAD, s->st_ctime += AHEAD; \
    return failed; \
  }
#define ALL_DATES(bits) \
  DATES(stat##bits, (const char *p, struct stat##bits *s), p, p, s) \
  DATES(lstat##bits, (const char *p, struct stat##bits *s), p, p, s) \
  DATES(fstat##bits, (int f, struct stat##bits *s), "", f, s) \
  DATES(fstatat##bits, (int f, const char *p, struct stat##bits *s, int how), p, f, p, s, how)
ALL_DATES()
ALL_DATES(64)

#define SETS(name, parameters, path, ...) \
  int name parameters { \
    REAL(name); \
    Time both[2], *set = given ? memcpy(both, given, sizeof both) : NULL; \
    if (set && !is_source(path)) set[0].tv_sec -= AHEAD, set[1].tv_sec -= AHEAD; \
    return real(__VA_ARGS__); \
  }
SETS(utimensat, (int f, const char *p, const Time given[2], int how), p, f, p, set, how)
SETS(futimens, (int f, const Time given[2]), "", f, set)
