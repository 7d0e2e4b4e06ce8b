#!/bin/sh
# RealNode.setStartsContainers creates this file.
case " $* " in *" create "*) [ ! -e /run/no-new-containers ] || exit 1 ;; esac
# Built here, runc has no libseccomp: it would refuse every container that is to have fewer system calls.
case " $* " in *" create "*) $RUNC --version | grep -q libseccomp || $NODE no-seccomp "$@" ;; esac
exec $RUNC "$@"
