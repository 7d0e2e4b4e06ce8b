#!/bin/sh -e
# Runs PostgreSQL in the directory of this script, and notes the time of each start.
here=${0%/*}
date +%s%3N >>"$here/starts"
if [ ! -d "$here/db" ]; then
  $BIN/initdb -D "$here/db" -U postgres -A trust --data-checksums
  echo 'host all all 198.18.0.0/15 trust' >>"$here/db/pg_hba.conf"
fi
exec $BIN/postgres -D "$here/db" -h '*' -k ''
