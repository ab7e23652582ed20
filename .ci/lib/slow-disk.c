// SPDX-License-Identifier: Apache-2.0
// A library for LD_PRELOAD that adds 50 ms to every force. See .ci/speed.
#define _GNU_SOURCE
#include <sys/syscall.h>
#include <unistd.h>

static int force(long call, int file) {
  usleep(50 * 1000);
  return syscall(call, file);
}

int fsync(int file) { return force(SYS_fsync, file); }

int fdatasync(int file) { return force(SYS_fdatasync, file); }
