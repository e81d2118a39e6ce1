// Preloaded into a contestant. Adds a millisecond to each call that waits for the disk.
// If SLOW_SYNC_SWITCH names a file, it does so only while that file exists.
#define _GNU_SOURCE
#include <dlfcn.h>
#include <fcntl.h>
#include <stdlib.h>
#include <sys/uio.h>
#include <unistd.h>

#define REAL(name) \
  static __typeof__(&name) real; \
  if (!real) real = (__typeof__(&name))dlsym(RTLD_NEXT, #name)

static const useconds_t delay_us = 1000;

static void delay(void) {
  const char *path = getenv("SLOW_SYNC_SWITCH");
  if (!path || access(path, F_OK) == 0) usleep(delay_us);
}

// The store opens its segments with O_DSYNC, so it calls no fsync for them.
static void delay_if_durable(int fd) {
  if (fcntl(fd, F_GETFL) & O_DSYNC) delay();
}

int fsync(int fd) {
  REAL(fsync);
  delay();
  return real(fd);
}

int fdatasync(int fd) {
  REAL(fdatasync);
  delay();
  return real(fd);
}

ssize_t pwrite64(int fd, const void *bytes, size_t count, off64_t offset) {
  REAL(pwrite64);
  delay_if_durable(fd);
  return real(fd, bytes, count, offset);
}

ssize_t pwritev64(int fd, const struct iovec *parts, int count, off64_t offset) {
  REAL(pwritev64);
  delay_if_durable(fd);
  return real(fd, parts, count, offset);
}
