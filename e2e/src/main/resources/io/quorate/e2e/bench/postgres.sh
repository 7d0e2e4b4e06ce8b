#!/bin/sh -e
# Runs PostgreSQL in PGDATA or in the directory of this script, and notes the time of each start.
here=${0%/*}
db=${PGDATA:-$here/db}
date +%s%3N >>"$here/starts"
if [ ! -d "$db" ]; then
  $BIN/initdb -D "$db" -U postgres -A trust --data-checksums
  echo 'host all all 198.18.0.0/15 trust' >>"$db/pg_hba.conf"
  sync "$db/pg_hba.conf"
fi
exec $BIN/postgres -D "$db" -h '*' -k ''
