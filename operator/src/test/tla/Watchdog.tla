------------------------------- MODULE Watchdog -------------------------------
(*****************************************************************************)
(* Flush or reset. One pod has a volume whose storage never rejects its      *)
(* node. When the lease ends, the guard kills the pod, and flushes and shuts *)
(* down the file system. If that does not finish, a watchdog resets the node. *)
(*                                                                           *)
(* The voters appear as one lock and one seal, which Voting.tla justifies.   *)
(* Ticks include the clock drift. Every step may take any time, except that  *)
(* the watchdog fires on time. A dead agent is one that takes no step.       *)
(*                                                                           *)
(* The operator may act on any report that the agent has ever sent. That     *)
(* covers a record which follows stale reports. The scheduling gate is left  *)
(* out: it waits only so long, and no proof depends on it.                   *)
(*                                                                           *)
(* Broken lists the rules that are switched off. Those named "assumed" are   *)
(* properties of the node that Quorate cannot enforce.                       *)
(*****************************************************************************)
EXTENDS Naturals

CONSTANTS
    Hold,    \* [LeaseTiming.hold]
    Lock,    \* [LeaseTiming.lock]
    Timeout, \* of the watchdog
    Broken

On(rule) == rule \notin Broken
Off == Timeout + 1
Less(t) == IF t = 0 THEN 0 ELSE t - 1

VARIABLES votes, reports, operator, node
vars == <<votes, reports, operator, node>>

Booted(boot) == [
    boot     |-> boot,
    lease    |-> 0,
    watch    |-> "none",      \* the agent's request to the guard: then "requested", "confirmed" and "dropped"
    guard    |-> "closed",    \* or "open", "feeding" or "disarming": it has decided, but not written yet
    timer    |-> Off,         \* the watchdog's ticks until the reset
    kubelet  |-> "idle",      \* then "mounting" and "done"
    volume   |-> "unmounted", \* or "writable", "closed", or "unmounting": not in the mount table, but still writing
    pod      |-> "none",      \* then "running" and "killed"
    inFlight |-> FALSE,       \* a write has been submitted, and cannot be taken back
    flushed  |-> FALSE]

(* The node stays off after its second boot, which bounds the model. *)
PoweredOff == 3
IsOn == node.boot # PoweredOff

Init ==
    /\ votes = [lock |-> 0, sealed |-> FALSE]
    /\ reports = [armedBoots |-> {}, unmounted |-> FALSE] \* [NodeStorage.Pod]
    /\ operator = [boot |-> 1, deleted |-> FALSE, stopped |-> FALSE, withdrawn |-> FALSE, proven |-> FALSE]
    /\ node = Booted(1)

Node(next) == IsOn /\ node' = next /\ UNCHANGED <<votes, reports, operator>>
Operator(next) == operator' = next /\ UNCHANGED <<votes, reports, node>>
Votes(next) == votes' = next /\ UNCHANGED <<reports, operator, node>>

-------------------------------------------------------------------------------
Renew ==
    /\ IsOn /\ ~votes.sealed
    /\ votes' = [votes EXCEPT !.lock = Lock]
    /\ node' = [node EXCEPT !.lease = Hold]
    /\ UNCHANGED <<reports, operator>>

Release ==
    /\ IF On("a release waits for the unmount") THEN reports.unmounted ELSE node.pod = "killed"
    /\ votes' = [votes EXCEPT !.lock = 0]
    /\ node' = [node EXCEPT !.lease = 0]
    /\ UNCHANGED <<reports, operator>>

Seal == votes.lock = 0 /\ Votes([votes EXCEPT !.sealed = TRUE])

Request == node.watch = "none" /\ Node([node EXCEPT !.watch = "requested"])

(* [WatchRenewal.next] *)
Drop ==
    /\ On("the watch ends only when no seal can count") => reports.unmounted \/ operator.withdrawn
    /\ Node([node EXCEPT !.watch = "dropped"])

Agent == Renew \/ Release \/ Seal \/ Request \/ Drop

-------------------------------------------------------------------------------
MayFeed == node.watch # "confirmed" \/ node.lease > 0 \/ node.flushed

(* Opening the device feeds it too. *)
DecideToFeed ==
    /\ \/ node.guard = "open" /\ (On("feeding needs a lease or a flush") => MayFeed)
       \/ node.guard = "closed" /\ (On("opening needs a lease or a flush") => MayFeed)
    /\ Node([node EXCEPT !.guard = "feeding"])

Feed == node.guard = "feeding" /\ Node([node EXCEPT !.guard = "open", !.timer = Timeout])

Confirm ==
    /\ node.watch = "requested"
    /\ IF On("the guard confirms each request") THEN node.guard = "open" ELSE node.timer # Off
    /\ On("a confirmation needs the lease") => node.lease > 0
    /\ node' = [node EXCEPT !.watch = "confirmed"]
    /\ reports' = [reports EXCEPT !.armedBoots = @ \cup {node.boot}]
    /\ UNCHANGED <<votes, operator>>

DecideToDisarm ==
    /\ node.guard = "open"
    /\ On("a guard that exits leaves the watchdog armed") => node.watch \in {"none", "dropped"}
    /\ Node([node EXCEPT !.guard = "disarming"])

Disarm == node.guard = "disarming" /\ Node([node EXCEPT !.guard = "closed", !.timer = Off])

(* A crash or an upgrade. Linux feeds a watchdog that is closed without being disarmed. *)
Exit == node.guard = "open" /\ Node([node EXCEPT !.guard = "closed", !.timer = Timeout])
CrashBeforeWrite == node.guard \in {"feeding", "disarming"} /\ Node([node EXCEPT !.guard = "closed"])

Kill == node.pod = "running" /\ Node([node EXCEPT !.pod = "killed"])

(* [GroupFlush] closes what it finds in the mount table. *)
Flush ==
    /\ On("only a pod that has started is flushed") => node.pod # "none"
    /\ On("the pod is killed before the flush") => node.pod # "running"
    /\ On("the flush waits for requests in flight") => ~node.inFlight
    /\ On("the flush waits for an unmount that is under way") => node.volume # "unmounting"
    /\ Node([node EXCEPT !.flushed = TRUE,
                         !.volume = IF @ = "writable" /\ On("the file system is shut down") THEN "closed" ELSE @])

(* [VolumeTracker.track], [WatchRequest.stoppedPods] *)
ReportUnmount ==
    /\ IsOn
    /\ On("only a stopped pod is reported as unmounted") => operator.stopped \/ operator.proven
    /\ \/ node.volume = "unmounted"
       \/ node.volume = "unmounting" /\ ~On("the report waits for an unmount that is under way")
    /\ reports' = [reports EXCEPT !.unmounted = TRUE]
    /\ UNCHANGED <<votes, operator, node>>

Guard ==
    \/ DecideToFeed \/ Feed \/ Confirm \/ DecideToDisarm \/ Disarm \/ Exit \/ CrashBeforeWrite
    \/ Kill \/ Flush \/ ReportUnmount

-------------------------------------------------------------------------------
(* The kubelet mounts the volume without asking the agent. It may miss a later deletion of the pod. *)
ReadPod ==
    /\ ~operator.deleted
    /\ \/ node.kubelet = "idle"
       \/ node.kubelet = "done" /\ ~On("assumed: no driver remounts a flushed volume")
    /\ On("assumed: a kubelet reports its boot before it reads its pods") => node.boot = operator.boot
    /\ Node([node EXCEPT !.kubelet = "mounting"])

Mount == node.kubelet = "mounting" /\ Node([node EXCEPT !.kubelet = "done", !.volume = "writable"])

Start ==
    /\ node.volume = "writable" /\ node.pod = "none" /\ node.lease > 0 /\ ~operator.stopped
    /\ Node([node EXCEPT !.pod = "running"])

(* A mounted file system also writes without a process. *)
Submit == node.volume \in {"writable", "unmounting"} /\ Node([node EXCEPT !.inFlight = TRUE])
Complete == Node([node EXCEPT !.inFlight = FALSE])

(* [StopProof] *)
ReportStop ==
    /\ IsOn /\ operator.deleted /\ node.pod # "running"
    /\ On("assumed: a kubelet reports no stop while it mounts") => node.kubelet # "mounting"
    /\ Operator([operator EXCEPT !.stopped = TRUE])

BeginUnmount ==
    /\ operator.deleted /\ node.pod # "running" /\ node.volume = "writable"
    /\ Node([node EXCEPT !.volume = "unmounting"])

EndUnmount ==
    /\ operator.deleted /\ node.volume \in {"unmounting", "closed"} /\ ~node.inFlight
    /\ Node([node EXCEPT !.volume = "unmounted"])

(* By the watchdog, or for any other reason. *)
Reset == Node(Booted(node.boot + 1))

Tick ==
    /\ node.timer # 0
    /\ On("assumed: the guard does not stall between its check and the feed") => node.guard # "feeding"
    /\ votes' = [votes EXCEPT !.lock = Less(@)]
    /\ node' = [node EXCEPT !.lease = Less(@), !.timer = IF @ = Off THEN Off ELSE @ - 1]
    /\ UNCHANGED <<reports, operator>>

Machine ==
    ReadPod \/ Mount \/ Start \/ Submit \/ Complete \/ ReportStop \/ BeginUnmount \/ EndUnmount \/ Reset \/ Tick

-------------------------------------------------------------------------------
Delete == Operator([operator EXCEPT !.deleted = TRUE])

(* Permanent votes have the same effect: from now on, no seal can count. *)
Withdraw == Operator([operator EXCEPT !.withdrawn = TRUE])

SeeBoot == IsOn /\ Operator([operator EXCEPT !.boot = node.boot])

(* [LateWrites.isWatched] *)
AcceptSeal ==
    /\ operator.deleted /\ votes.sealed /\ ~operator.withdrawn
    /\ On("a seal needs a confirmed watch") =>
        \E boot \in reports.armedBoots : On("a watch counts only in its own boot") => boot = operator.boot
    /\ Operator([operator EXCEPT !.proven = TRUE])

(* [LateWrites.awaitsUnmount] *)
AcceptKubeletProof ==
    /\ operator.stopped
    /\ On("the kubelet's proof waits for the unmount") => reports.unmounted
    /\ Operator([operator EXCEPT !.proven = TRUE])

Next == Agent \/ Guard \/ Machine \/ Delete \/ Withdraw \/ SeeBoot \/ AcceptSeal \/ AcceptKubeletProof
Spec == Init /\ [][Next]_vars

NoLateWrite == operator.proven => ~node.inFlight /\ node.pod # "running"

(* TLC must find a violation of these properties. They show that a flushed node can be left without a reset, *)
(* and that a seal counts again for a pod that has started after a reboot.                                   *)
NeverLeftAfterFlush == ~(operator.proven /\ node.volume = "closed" /\ node.boot = 1)
NeverLeftAfterSecondFlush == ~(operator.proven /\ node.volume = "closed" /\ reports.armedBoots = {1, 2})
=============================================================================
