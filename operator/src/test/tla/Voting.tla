-------------------------------- MODULE Voting --------------------------------
(***************************************************************************)
(* At most one node runs a group, by votes that run out.                   *)
(*                                                                         *)
(* A voter keeps on disk the last thing that it gave its word for [PersistedVote].  *)
(* It repeats that at any time, also right after a start. It gives its word*)
(* for anything higher only when its last grant has run out, or its holder *)
(* has said that it is over. A seal is the word that nobody runs the group *)
(* under an epoch, by the same rule.                                       *)
(*                                                                         *)
(* The operator appears only as Tell: any node may be told at any time to  *)
(* run the group under any epoch. So what holds here holds with two        *)
(* operators that see old records, without compare-and-set, and after etcd *)
(* was restored.                                                           *)
(*                                                                         *)
(* Time goes by in ticks, for all alike: Hold stands for [LeaseTiming.hold] with *)
(* what clocks may differ, and the time to stop. Messages are late or lost.*)
(* A request that was late is one with less time left when the voter gets  *)
(* it; a grant ages under way. Of two grants from one voter to one node    *)
(* only the newer is kept: the older gives no more.                        *)
(*                                                                         *)
(* Broken names rules that are left out: the mutants.                      *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets, TLC

CONSTANTS
    Nodes,      \* each may run the group, and votes
    Nobody,     \* model value
    Hold,       \* ticks for which a grant counts for the holder, from when it asked
    Lock,       \* ticks for which the voter keeps it, from when it was asked
    MaxEpoch,
    MaxStarts,  \* starts of agents
    Broken

On(rule) == rule \notin Broken

(* [VotingConfig.isMajority], [VotingConfig.isSealQuorum] *)
Majority(list) == Cardinality(list) \div 2 + 1
Seals(list) == Cardinality(list) - Majority(list) + (IF On("any seals meet any grants") THEN 1 ELSE 0)

VARIABLES
    told,   \* epoch under which a node was told to run the group, 0 for none: on its disk
    over,   \* nodes that will never run it under that epoch again: on their disk
    word,   \* what a voter gave its word for last: on its disk
    lock,   \* ticks until a voter's last grant has run out
    way,    \* ticks that are left of a grant under way from a voter to a node, 0 for none
    vote,   \* ticks for which a voter's grant still counts for a node
    sealed, \* who has answered that epoch 1 is sealed
    starts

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

(* [LeaseHolder.expiresAt]: its processes are not frozen. *)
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

(* [Voter.respond]. The holder asks each second; so does one that was frozen, and goes on as soon as it has votes enough. *)
Grant(v, n) ==
    /\ told[n] > 0 /\ n \notin over
    /\ Again(v, n) \/ Higher(v, n)
    /\ word' = [word EXCEPT ![v] = [epoch |-> told[n], who |-> n]]
    /\ lock' = [lock EXCEPT ![v] = Lock]
    /\ \E left \in 1..Hold :
        IF v = n THEN vote' = [vote EXCEPT ![n][v] = Max(@, left)] /\ UNCHANGED way
        ELSE way' = [way EXCEPT ![n][v] = Max(@, left)] /\ UNCHANGED vote
    /\ UNCHANGED <<told, over, sealed, starts>>

(* [Voter.release]: its holder runs the group no more under the epoch of its word. *)
Release(v) ==
    /\ lock[v] > 0 /\ word[v].who # Nobody
    /\ word[v].who \in over \/ word[v].epoch < told[word[v].who]
    /\ lock' = [lock EXCEPT ![v] = 0]
    /\ UNCHANGED <<told, over, word, way, vote, sealed, starts>>

(* [Voter.seal] *)
Seal(v) ==
    /\ v \notin sealed
    /\ On("a seal waits for the last grant") => lock[v] = 0
    /\ word' = [word EXCEPT ![v] = IF @.epoch <= 1 /\ On("a seal is on disk") THEN [epoch |-> 1, who |-> Nobody] ELSE @]
    /\ sealed' = sealed \cup {v}
    /\ UNCHANGED <<told, over, lock, way, vote, starts>>

(* [Voter.restore]. What was granted before is forgotten: it may have been just now. *)
Start(v) ==
    /\ starts < MaxStarts
    /\ starts' = starts + 1
    /\ lock' = [lock EXCEPT ![v] = IF On("silence after a start") /\ word[v].who # Nobody THEN Lock ELSE 0]
    /\ word' = IF On("a voter with another disk is another voter") THEN word ELSE [word EXCEPT ![v] = NoWord]
    /\ UNCHANGED <<told, over, way, vote, sealed>>

-----------------------------------------------------------------------------
(* The holder *)

Uncounted(n) == vote' = [vote EXCEPT ![n] = Nothing] /\ way' = [way EXCEPT ![n] = Nothing]

(* [LeaseHolder.withConfig] *)
Tell(n, e) ==
    /\ told[n] < e
    /\ told' = [told EXCEPT ![n] = e] /\ over' = over \ {n}
    /\ Uncounted(n)
    /\ UNCHANGED <<word, lock, sealed, starts>>

(* Its pod has ended for good. *)
End(n) ==
    /\ told[n] > 0 /\ n \notin over
    /\ over' = over \cup {n}
    /\ Uncounted(n)
    /\ UNCHANGED <<told, word, lock, sealed, starts>>

(* [LeaseHolder.recordResponse] *)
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

-----------------------------------------------------------------------------
AtMostOne == \A m, n \in Nodes : Runs(m) /\ Runs(n) => m = n

(* What was told to run under a sealed epoch does not run, and never will. *)
Sealed == Cardinality(sealed) >= Seals(Nodes)
SealedMeansStopped == \A n \in Nodes : Sealed /\ Runs(n) => told[n] > 1

(* Must be violated: after a seal another one runs. *)
NeverFollowed == ~(Sealed /\ \E m, n \in Nodes : told[m] = 1 /\ Runs(n) /\ word[m].who = Nobody)
=============================================================================
