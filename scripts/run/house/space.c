/* A library for LD_PRELOAD that gives each machine of the demo a disk of its own.
 *
 * The exporter measures a file system with statvfs, which no recording can answer. For a folder
 * with the file `.space`, this function answers with the two numbers in it: all bytes, and free
 * bytes. A tmpfs would need a user namespace, which Ubuntu forbids. */
#define _GNU_SOURCE
#include <dlfcn.h>
#include <limits.h>
#include <stdio.h>
#include <sys/statvfs.h>

int statvfs(const char *folder, struct statvfs *found) {
  int (*real)(const char *, struct statvfs *) = dlsym(RTLD_NEXT, "statvfs");
  char path[PATH_MAX];
  snprintf(path, sizeof path, "%s/.space", folder);
  FILE *file = fopen(path, "re");
  if (!file) return real(folder, found);

  unsigned long size = 0, free = 0;
  int numbers = fscanf(file, "%lu %lu", &size, &free);
  fclose(file);
  if (numbers != 2) return real(folder, found);

  /* Blocks and inodes as ext4 has them by default. */
  *found = (struct statvfs){.f_bsize = 4096, .f_frsize = 4096, .f_namemax = 255};
  found->f_blocks = size / 4096;
  found->f_bfree = found->f_bavail = free / 4096;
  found->f_files = size / 16384;
  found->f_ffree = found->f_favail = found->f_files - (size - free) / 131072;
  return 0;
}
