/*
 * Shifts the wall clock of one process; the machine's clock stays as it is.
 *
 * Loaded by LD_PRELOAD. The variable ORDEAL_CLOCK names a file of five 64-bit integers in the byte
 * order of the machine, which the harness writes while the process runs:
 *
 *   0  nanoseconds to add to the wall clock
 *   1  drift in parts per million, counted from 2
 *   2  monotonic time in nanoseconds at which the drift began
 *   3  readings of the clock that were shifted so far (written here)
 *   4  1 once this library has mapped the file (written here)
 *
 * The variable ORDEAL_BIND gives the process an IPv4 address of its own: a server that would listen on
 * every address of the machine listens on that one, as it would in a container of its own.
 *
 * The variable ORDEAL_HOSTS names a file of lines "ADDRESS NAME", in which getaddrinfo looks first.
 *
 * Monotonic clocks are never touched. Only functions that every C library has are called, none by a
 * version of glibc, so that one file serves all distributions. The build runs the script 'compile'.
 */
#define _GNU_SOURCE
#include <arpa/inet.h>
#include <fcntl.h>
#include <netdb.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/mman.h>
#include <sys/socket.h>
#include <sys/syscall.h>
#include <sys/time.h>
#include <time.h>
#include <unistd.h>

extern char *getenv(const char *name);

/* In libdl before glibc 2.34, which every JVM loads; without it each reading is a system call. */
[[gnu::weak]] extern void *dlsym(void *handle, const char *name);

enum { OFFSET, DRIFT, SINCE, READS, MAPPED, LENGTH };

static constexpr long long SECOND = 1'000'000'000;

static long long unshifted[LENGTH];
static long long *control = unshifted;
static int (*read_clock)(clockid_t, struct timespec *);

[[gnu::constructor]]
static void load(void) {
  if (dlsym != nullptr) {
    read_clock = (int (*)(clockid_t, struct timespec *))dlsym((void *)-1L, "clock_gettime");
  }
  const char *path = getenv("ORDEAL_CLOCK");
  int file = path == nullptr ? -1 : open(path, O_RDWR);
  if (file < 0) {
    return;
  }
  void *page = mmap(nullptr, sizeof unshifted, PROT_READ | PROT_WRITE, MAP_SHARED, file, 0);
  close(file);
  if (page != MAP_FAILED) {
    control = page;
    __atomic_store_n(&control[MAPPED], 1, __ATOMIC_RELAXED);
  }
}

static int read_real(clockid_t clock, struct timespec *time) {
  return read_clock != nullptr ? read_clock(clock, time) : (int)syscall(SYS_clock_gettime, clock, time);
}

static long long monotonic(void) {
  struct timespec now;
  read_real(CLOCK_MONOTONIC, &now);
  return now.tv_sec * SECOND + now.tv_nsec;
}

int clock_gettime(clockid_t clock, struct timespec *time) {
  int result = read_real(clock, time);
  if (result != 0 || (clock != CLOCK_REALTIME && clock != CLOCK_REALTIME_COARSE)) {
    return result;
  }
  long long offset = __atomic_load_n(&control[OFFSET], __ATOMIC_RELAXED);
  long long drift = __atomic_load_n(&control[DRIFT], __ATOMIC_RELAXED);
  if (drift != 0) {
    offset += (monotonic() - __atomic_load_n(&control[SINCE], __ATOMIC_RELAXED)) / 1000000 * drift;
  }
  if (offset != 0) {
    long long nanos = time->tv_sec * SECOND + time->tv_nsec + offset;
    time->tv_sec = nanos / SECOND;
    time->tv_nsec = nanos % SECOND;
    __atomic_fetch_add(&control[READS], 1, __ATOMIC_RELAXED);
  }
  return result;
}

int gettimeofday(struct timeval *restrict time, [[maybe_unused]] void *restrict zone) {
  struct timespec now;
  int result = clock_gettime(CLOCK_REALTIME, &now);
  time->tv_sec = now.tv_sec;
  time->tv_usec = now.tv_nsec / 1000;
  return result;
}

time_t time(time_t *seconds) {
  struct timespec now;
  clock_gettime(CLOCK_REALTIME, &now);
  if (seconds != nullptr) {
    *seconds = now.tv_sec;
  }
  return now.tv_sec;
}

/* Has a name of its own in C, since C libraries declare bind with different types. */
int bind_own(int socket, const struct sockaddr *address, socklen_t length) __asm__("bind");

int bind_own(int socket, const struct sockaddr *address, socklen_t length) {
  const char *own = address == nullptr ? nullptr : getenv("ORDEAL_BIND");
  struct sockaddr_in v4;
  struct sockaddr_in6 v6;
  if (own != nullptr && length == sizeof v4 && address->sa_family == AF_INET) {
    v4 = *(const struct sockaddr_in *)address;
    if (v4.sin_port != 0 && v4.sin_addr.s_addr == INADDR_ANY) {
      v4.sin_addr.s_addr = inet_addr(own);
      address = (const struct sockaddr *)&v4;
    }
  } else if (own != nullptr && length == sizeof v6 && address->sa_family == AF_INET6) {
    v6 = *(const struct sockaddr_in6 *)address;
    if (v6.sin6_port != 0 && IN6_IS_ADDR_UNSPECIFIED(&v6.sin6_addr)) {
      v6.sin6_addr.s6_addr16[5] = 0xffff; /* ::ffff:a.b.c.d */
      v6.sin6_addr.s6_addr32[3] = inet_addr(own);
      address = (const struct sockaddr *)&v6;
    }
  }
  return (int)syscall(SYS_bind, socket, address, length);
}

/* Returns the address of a name in ORDEAL_HOSTS, as a part of the buffer; else the name. */
static const char *look_up(const char *name, char *buffer, size_t size) {
  const char *path = name == nullptr ? nullptr : getenv("ORDEAL_HOSTS");
  int file = path == nullptr ? -1 : open(path, O_RDONLY | O_CLOEXEC);
  if (file < 0) {
    return name;
  }
  ssize_t length = read(file, buffer, size - 1);
  close(file);
  buffer[length < 0 ? 0 : length] = 0;
  for (char *line; (line = strsep(&buffer, "\n")) != nullptr;) {
    const char *address = strsep(&line, " ");
    if (line != nullptr && strcmp(line, name) == 0) {
      return address;
    }
  }
  return name;
}

int getaddrinfo(const char *name, const char *service, const struct addrinfo *hints,
                struct addrinfo **result) {
  typeof(getaddrinfo) *next = dlsym == nullptr ? nullptr : dlsym((void *)-1L, "getaddrinfo");
  char hosts[4096]; /* the largest cluster has 67 nodes */
  return next == nullptr ? EAI_FAIL : next(look_up(name, hosts, sizeof hosts), service, hints, result);
}
