------------------------------- MODULE Watchdog -------------------------------
(*****************************************************************************)
(* Flush or reset, a design that the agent does not implement yet. One pod   *)
(* has a volume whose storage never rejects its node. When the lease ends,   *)
(* the guard kills the pod, and flushes and shuts down the file system. If   *)
(* that does not finish, a watchdog resets the node.                         *)
(*                                                                           *)
(* The voters appear as one lock and one seal, which Voting.tla justifies.   *)
(* Ticks include the clock drift. Every step may take any time, except that  *)
(* the watchdog fires on time. A dead agent is one that takes no step.       *)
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

VARIABLES votes, operator, node
vars == <<votes, operator, node>>

Booted == [
    lease    |-> 0,
    watch    |-> "none",      \* the agent's request to the guard: then "requested", "confirmed" and "dropped"
    guard    |-> "closed",    \* or "open", "feeding" or "disarming": it has decided, but not written yet
    timer    |-> Off,         \* the watchdog's ticks until the reset
    kubelet  |-> "idle",      \* then "mounting" and "done"
    volume   |-> "unmounted", \* or "writable" or "closed"
    pod      |-> "none",      \* then "running" and "killed"
    inFlight |-> FALSE,       \* a write has been submitted, and cannot be taken back
    flushed  |-> FALSE,
    rebooted |-> FALSE]

Init ==
    /\ votes = [lock |-> 0, sealed |-> FALSE, permanent |-> FALSE]
    /\ operator = [gateOpen |-> FALSE, deleted |-> FALSE, withdrawn |-> FALSE, sawReboot |-> FALSE, proven |-> FALSE]
    /\ node = Booted

Node(next) == node' = next /\ UNCHANGED <<votes, operator>>
Operator(next) == operator' = next /\ UNCHANGED <<votes, node>>

(* The kubelet has finished with the volume, and will not mount it again. *)
Unmounted == operator.deleted /\ node.kubelet # "mounting" /\ node.volume = "unmounted"

-------------------------------------------------------------------------------
Renew ==
    /\ ~votes.sealed
    /\ votes' = [votes EXCEPT !.lock = Lock]
    /\ node' = [node EXCEPT !.lease = Hold]
    /\ UNCHANGED operator

Release ==
    /\ IF On("a release waits for the unmount") THEN Unmounted ELSE node.pod = "killed"
    /\ votes' = [votes EXCEPT !.lock = 0]
    /\ node' = [node EXCEPT !.lease = 0]
    /\ UNCHANGED operator

GrantPermanently == ~votes.sealed /\ votes' = [votes EXCEPT !.permanent = TRUE] /\ UNCHANGED <<operator, node>>

Seal == votes.lock = 0 /\ ~votes.permanent /\ votes' = [votes EXCEPT !.sealed = TRUE] /\ UNCHANGED <<operator, node>>

Request == node.watch = "none" /\ Node([node EXCEPT !.watch = "requested"])

Drop ==
    /\ On("the watch ends only when no seal can count") => Unmounted \/ operator.withdrawn \/ votes.permanent
    /\ Node([node EXCEPT !.watch = "dropped"])

Agent == Renew \/ Release \/ GrantPermanently \/ Seal \/ Request \/ Drop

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
    /\ Node([node EXCEPT !.watch = "confirmed"])

DecideToDisarm ==
    /\ node.guard = "open"
    /\ On("a guard that exits leaves the watchdog armed") => node.watch \in {"none", "dropped"}
    /\ Node([node EXCEPT !.guard = "disarming"])

Disarm == node.guard = "disarming" /\ Node([node EXCEPT !.guard = "closed", !.timer = Off])

(* A crash or an upgrade. Linux feeds a watchdog that is closed without being disarmed. *)
Exit == node.guard = "open" /\ Node([node EXCEPT !.guard = "closed", !.timer = Timeout])
CrashBeforeWrite == node.guard \in {"feeding", "disarming"} /\ Node([node EXCEPT !.guard = "closed"])

Kill == Node([node EXCEPT !.pod = "killed"])

Flush ==
    /\ On("the pod is killed before the flush") => node.pod = "killed"
    /\ On("the flush waits for requests in flight") => ~node.inFlight
    /\ On("a volume that is not mounted yet is not flushed") => node.volume = "writable"
    /\ Node([node EXCEPT !.flushed = TRUE,
                         !.volume = IF @ = "writable" /\ On("the file system is shut down") THEN "closed" ELSE @])

Guard == DecideToFeed \/ Feed \/ Confirm \/ DecideToDisarm \/ Disarm \/ Exit \/ CrashBeforeWrite \/ Kill \/ Flush

-------------------------------------------------------------------------------
(* The kubelet mounts the volume without asking the agent. It may miss a later deletion of the pod. *)
ReadPod ==
    /\ operator.gateOpen /\ ~operator.deleted
    /\ \/ node.kubelet = "idle"
       \/ node.kubelet = "done" /\ ~On("assumed: no driver remounts a flushed volume")
    /\ On("assumed: a kubelet reports its boot before it reads its pods") => node.rebooted = operator.sawReboot
    /\ Node([node EXCEPT !.kubelet = "mounting"])

Mount == node.kubelet = "mounting" /\ Node([node EXCEPT !.kubelet = "done", !.volume = "writable"])

Start == node.volume = "writable" /\ node.pod = "none" /\ node.lease > 0 /\ Node([node EXCEPT !.pod = "running"])

(* A mounted file system also writes without a process. *)
Submit == node.volume = "writable" /\ Node([node EXCEPT !.inFlight = TRUE])
Complete == Node([node EXCEPT !.inFlight = FALSE])

Unmount == operator.deleted /\ node.pod # "running" /\ ~node.inFlight /\ Node([node EXCEPT !.volume = "unmounted"])

(* By the watchdog, or for any other reason. *)
Reset == Node([Booted EXCEPT !.rebooted = TRUE])

Tick ==
    /\ node.timer # 0
    /\ On("assumed: the guard does not stall between its check and the feed") => node.guard # "feeding"
    /\ votes' = [votes EXCEPT !.lock = Less(@)]
    /\ node' = [node EXCEPT !.lease = Less(@), !.timer = IF @ = Off THEN Off ELSE @ - 1]
    /\ UNCHANGED operator

Machine == ReadPod \/ Mount \/ Start \/ Submit \/ Complete \/ Unmount \/ Reset \/ Tick

-------------------------------------------------------------------------------
OpenGate ==
    /\ On("the gate waits for the watchdog") => node.watch = "confirmed"
    /\ Operator([operator EXCEPT !.gateOpen = TRUE])

Delete == Operator([operator EXCEPT !.deleted = TRUE])
Withdraw == Operator([operator EXCEPT !.withdrawn = TRUE])
SeeReboot == node.rebooted /\ Operator([operator EXCEPT !.sawReboot = TRUE])

AcceptSeal ==
    /\ operator.deleted /\ votes.sealed /\ ~operator.withdrawn
    /\ On("a new boot must report the unmount") => ~operator.sawReboot \/ Unmounted
    /\ Operator([operator EXCEPT !.proven = TRUE])

AcceptKubeletProof ==
    /\ operator.deleted /\ node.pod = "killed"
    /\ On("the kubelet's proof waits for the unmount") => Unmounted
    /\ Operator([operator EXCEPT !.proven = TRUE])

Next == Agent \/ Guard \/ Machine \/ OpenGate \/ Delete \/ Withdraw \/ SeeReboot \/ AcceptSeal \/ AcceptKubeletProof
Spec == Init /\ [][Next]_vars

NoLateWrite == operator.proven => ~node.inFlight /\ node.pod # "running"

(* TLC must find a violation of this property, which shows that a flushed node can be left without a reset. *)
NeverLeftAfterFlush == ~(operator.proven /\ node.volume = "closed" /\ ~node.rebooted)
=============================================================================
