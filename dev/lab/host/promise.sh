#!/bin/sh
# Simulates capacity on a lab host by overriding nproc, MemTotal in /proc/meminfo and `df -Pk`. Adds no real capacity.
# Simulated memory replaces /proc/meminfo with a snapshot taken at host start, so MemFree, MemAvailable and the other
# lines never change.
# LAB_PROMISE_CPUS, LAB_PROMISE_MEMORY_KIB, LAB_PROMISE_DISK_KIB   values to report (each optional)
# LAB_PROMISE_BIN, LAB_PROMISE_DF, LAB_PROMISE_MEMINFO             path overrides for tests
set -eu

# This directory precedes /usr/bin in the PATH of root and sudo.
bin=${LAB_PROMISE_BIN:-/usr/local/bin}
df=${LAB_PROMISE_DF:-/usr/bin/df}

if [ -n "${LAB_PROMISE_CPUS:-}" ]; then
  printf '#!/bin/sh\n# Simulated by the lab.\necho %s\n' "$LAB_PROMISE_CPUS" > "$bin/nproc"
  chmod 755 "$bin/nproc"
fi

if [ -n "${LAB_PROMISE_MEMORY_KIB:-}" ]; then
  meminfo=${LAB_PROMISE_MEMINFO:-/run/lab/meminfo}
  sed "s/^MemTotal:.*/MemTotal:       $LAB_PROMISE_MEMORY_KIB kB/" /proc/meminfo > "$meminfo"
  [ -n "${LAB_PROMISE_MEMINFO:-}" ] || mount --bind "$meminfo" /proc/meminfo
fi

if [ -n "${LAB_PROMISE_DISK_KIB:-}" ]; then
  cat > "$bin/df" <<END
#!/bin/sh
# Simulated by the lab: reports the given size, almost all free. A nearly full disk reports its real values.
[ "\${1:-}" = -Pk ] || exec $df "\$@"
$df "\$@" | awk -v size=$LAB_PROMISE_DISK_KIB '
  NR > 1 && \$5 + 0 < 95 { used = int(size / 100); \$2 = size; \$3 = used; \$4 = size - used; \$5 = "1%" }
  { print }'
END
  chmod 755 "$bin/df"
fi
