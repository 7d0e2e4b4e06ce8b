-------------------------------- MODULE Voting --------------------------------
(*****************************************************************************)
(* The quorum lease of the package io.quorate.core.voting: at most one node  *)
(* runs a group, because a node needs unexpired votes from a majority. Names *)
(* in brackets refer to the Java code, and SpecTest checks them.             *)
(*                                                                           *)
(* A voter persists its latest vote [PersistedVote]. It renews that vote at  *)
(* any time, even right after a restart. It votes for another node, under a  *)
(* higher epoch, only after its lock has expired or the holder has released  *)
(* the vote. A seal is a vote for no node, and follows the same rule.        *)
(*                                                                           *)
(* The operator appears only as the action Tell: any node may be assigned    *)
(* any epoch at any time. The invariants therefore also hold with two        *)
(* operators that read stale records, without compare-and-set, and after     *)
(* etcd was restored from a backup.                                          *)
(*                                                                           *)
(* Time passes in ticks that are the same for all nodes. Hold stands for     *)
(* [LeaseTiming.hold] plus the clock drift and the time to freeze the        *)
(* cgroups. Messages may be delayed or lost. A delayed request yields a      *)
(* grant with fewer ticks left, and a grant also ages in flight. Of two      *)
(* grants from one voter to one node, only the newer is kept, because the    *)
(* older adds nothing.                                                       *)
(*                                                                           *)
(* Broken is the set of safety rules that are switched off. VotingModelTest  *)
(* uses it to show that each rule is needed.                                 *)
(*****************************************************************************)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS
    Nodes,      \* each node votes and may run the group
    Nobody,     \* a model value: the holder of a sealed or unused vote
    Hold,       \* ticks for which the holder counts a grant, from sending the request
    Lock,       \* ticks for which the voter is locked, from receiving the request
    MaxEpoch,
    MaxStarts,  \* the maximum number of agent restarts
    Broken

On(rule) == rule \notin Broken

(* [VotingConfig.isMajority], [VotingConfig.isSealQuorum] *)
Majority(list) == Cardinality(list) \div 2 + 1
Seals(list) == Cardinality(list) - Majority(list) + (IF On("any seals meet any grants") THEN 1 ELSE 0)

VARIABLES
    told,   \* the epoch assigned to each node, 0 for none; persisted [LeaseHolder.config]
    over,   \* the nodes that have released their epoch; persisted [LeaseHolder.released]
    word,   \* each voter's latest vote or seal; persisted [Voter.vote]
    lock,   \* ticks until each voter's lock expires [Voter.lockedUntil]
    way,    \* way[n][v]: ticks left of a grant in flight from voter v to node n, 0 for none
    vote,   \* vote[n][v]: ticks for which node n still counts the grant of voter v [LeaseHolder.grants]
    sealed, \* the voters that have sealed epoch 1
    starts  \* the number of agent restarts so far

vars == <<told, over, word, lock, way, vote, sealed, starts>>

Max(a, b) == IF a > b THEN a ELSE b
Less(t) == IF t = 0 THEN 0 ELSE t - 1
Nothing == [v \in Nodes |-> 0]
NoWord == [epoch |-> 0, who |-> Nobody]

Init ==
    /\ told = Nothing
    /\ over = {}
    /\ word = [v \in Nodes |-> NoWord]
    /\ lock = Nothing
    /\ way = [n \in Nodes |-> Nothing]
    /\ vote = [n \in Nodes |-> Nothing]
    /\ sealed = {}
    /\ starts = 0

(* [LeaseHolder.expiresAt]: a node runs the group, with its cgroups not frozen, while a majority of votes counts. *)
Votes(n) == {v \in Nodes : vote[n][v] > 0}
Runs(n) == Cardinality(Votes(n)) >= Majority(Nodes)

-----------------------------------------------------------------------------
(* The voter *)

Again(v, n) ==
    /\ word[v].epoch = told[n] /\ word[v].who # Nobody
    /\ On("the same again only for the same node") => word[v].who = n
Higher(v, n) ==
    /\ word[v].epoch < told[n]
    /\ On("nothing new while a grant lasts") => lock[v] = 0 \/ word[v].who = n

(* [Voter.respond]: voter v grants a request of node n, either as a renewal (Again) or for a higher epoch (Higher). A
   holder keeps requesting votes after it has self-fenced, and resumes as soon as it has a majority. *)
Grant(v, n) ==
    /\ told[n] > 0 /\ n \notin over
    /\ Again(v, n) \/ Higher(v, n)
    /\ word' = [word EXCEPT ![v] = [epoch |-> told[n], who |-> n]]
    /\ lock' = [lock EXCEPT ![v] = Lock]
    /\ \E left \in 1..Hold :
        IF v = n THEN vote' = [vote EXCEPT ![n][v] = Max(@, left)] /\ UNCHANGED way
        ELSE way' = [way EXCEPT ![n][v] = Max(@, left)] /\ UNCHANGED vote
    /\ UNCHANGED <<told, over, sealed, starts>>

(* [Voter.release]: the voter unlocks because its holder no longer runs the group under the epoch of the vote. The
   holder reports that itself, or the operator does, by settling this or a later epoch of the holder. *)
Release(v) ==
    /\ lock[v] > 0 /\ word[v].who # Nobody
    /\ word[v].who \in over \/ word[v].epoch < told[word[v].who]
    /\ lock' = [lock EXCEPT ![v] = 0]
    /\ UNCHANGED <<told, over, word, way, vote, sealed, starts>>

(* [Voter.seal]: a voter that is not locked seals epoch 1. *)
Seal(v) ==
    /\ v \notin sealed
    /\ On("a seal waits for the last grant") => lock[v] = 0
    /\ word' = [word EXCEPT ![v] = IF @.epoch <= 1 /\ On("a seal is on disk") THEN [epoch |-> 1, who |-> Nobody] ELSE @]
    /\ sealed' = sealed \cup {v}
    /\ UNCHANGED <<told, over, lock, way, vote, starts>>

(* [Assignment.restrict]: a voter that is asked to seal an epoch stops renewing its vote for it. The request is not
   persisted with the vote, may reach any voter, and may be taken back, so Next needs no action for it: it only omits
   Grant steps. SpecRevoked below shows what it achieves. *)

(* [Voter.restore]: an agent restarts. It does not know when it last granted its vote, so it stays locked for a full
   Lock. *)
Start(v) ==
    /\ starts < MaxStarts
    /\ starts' = starts + 1
    /\ lock' = [lock EXCEPT ![v] = IF On("silence after a start") /\ word[v].who # Nobody THEN Lock ELSE 0]
    /\ word' = IF On("a voter with another disk is another voter") THEN word ELSE [word EXCEPT ![v] = NoWord]
    /\ UNCHANGED <<told, over, way, vote, sealed>>

-----------------------------------------------------------------------------
(* The holder *)

Uncounted(n) == vote' = [vote EXCEPT ![n] = Nothing] /\ way' = [way EXCEPT ![n] = Nothing]

(* [LeaseHolder.withConfig]: an operator assigns node n a higher epoch, and n discards its votes. *)
Tell(n, e) ==
    /\ told[n] < e
    /\ told' = [told EXCEPT ![n] = e] /\ over' = over \ {n}
    /\ Uncounted(n)
    /\ UNCHANGED <<word, lock, sealed, starts>>

(* [LeaseHolder.release]: the node's pods have terminated, and it gives up its epoch. *)
End(n) ==
    /\ told[n] > 0 /\ n \notin over
    /\ over' = over \cup {n}
    /\ Uncounted(n)
    /\ UNCHANGED <<told, word, lock, sealed, starts>>

(* [LeaseHolder.recordResponse]: node n receives a grant from voter v. *)
Hear(n, v) ==
    /\ way[n][v] > 0
    /\ vote' = [vote EXCEPT ![n][v] = Max(@, IF On("a grant counts from the request") THEN way[n][v] ELSE Hold)]
    /\ way' = [way EXCEPT ![n][v] = 0]
    /\ UNCHANGED <<told, over, word, lock, sealed, starts>>

-----------------------------------------------------------------------------
Tick ==
    /\ lock' = [v \in Nodes |-> Less(lock[v])]
    /\ vote' = [n \in Nodes |-> [v \in Nodes |-> Less(vote[n][v])]]
    /\ way' = [n \in Nodes |-> [v \in Nodes |-> Less(way[n][v])]]
    /\ UNCHANGED <<told, over, word, sealed, starts>>

Next ==
    \/ \E v \in Nodes : Start(v) \/ Seal(v) \/ Release(v)
    \/ \E n \in Nodes, v \in Nodes : Grant(v, n) \/ Hear(n, v)
    \/ \E n \in Nodes : End(n) \/ \E e \in 1..MaxEpoch : Tell(n, e)
    \/ Tick

Spec == Init /\ [][Next]_vars
Symmetry == Permutations(Nodes)

(* Revoking the votes of a holder that still reaches its voters. The holder of epoch 1 has a fresh vote from everyone and
   keeps asking. Time passes, and a free voter seals. *)
SpecRevoked ==
    /\ \E h \in Nodes :
        /\ told = [Nothing EXCEPT ![h] = 1]
        /\ word = [v \in Nodes |-> [epoch |-> 1, who |-> h]]
        /\ vote = [n \in Nodes |-> [v \in Nodes |-> IF n = h THEN Hold ELSE 0]]
    /\ lock = [v \in Nodes |-> Lock] /\ way = [n \in Nodes |-> Nothing] /\ over = {} /\ sealed = {} /\ starts = 0
    /\ [][\/ Tick
          \/ \E v \in Nodes : Start(v) \/ Seal(v)
          \/ \E n, v \in Nodes : Hear(n, v) \/ (Grant(v, n) /\ (On("a voter that is to seal does not renew") => v = n))]_vars
    /\ WF_vars(Tick) /\ \A v \in Nodes : WF_vars(Seal(v))

-----------------------------------------------------------------------------
AtMostOne == \A m, n \in Nodes : Runs(m) /\ Runs(n) => m = n

(* Once enough voters have sealed epoch 1, no node runs the group under it. *)
Sealed == Cardinality(sealed) >= Seals(Nodes)
SealedMeansStopped == \A n \in Nodes : Sealed /\ Runs(n) => told[n] > 1

(* The other voters complete the seal, even if the holder never learns of the request and keeps voting for itself. *)
EventuallySealed == <>Sealed

(* TLC must find a violation of this property, which shows that another node can take over after a seal. *)
NeverFollowed == ~(Sealed /\ \E m, n \in Nodes : told[m] = 1 /\ Runs(n) /\ word[m].who = Nobody)
=============================================================================
