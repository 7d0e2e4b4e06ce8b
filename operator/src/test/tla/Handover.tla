------------------------------- MODULE Handover -------------------------------
(*****************************************************************************)
(* A running pod moves to a new epoch with other voters [NewVoters]. The     *)
(* write that begins epoch 2 also records its config, and keeps the config   *)
(* of epoch 1 [VotingRecord.previousConfigs]. The holder may be lost at any  *)
(* step, and a seal is evidence at every step.                               *)
(*                                                                           *)
(* Voting.tla shows that a voter seals only after its last grant has run     *)
(* out, and never grants a sealed epoch again. This model takes that as      *)
(* given, and has no clock.                                                  *)
(*****************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS OldList, NewList, Broken

On(rule) == rule \notin Broken

VARIABLES
    record,   \* the epochs whose configs the record lists
    assigned, \* the holder's epoch; persisted [LeaseHolder.config]
    permit,   \* the epoch whose lease bounds the pod's permit [Permit.epoch]
    granted,  \* granted[e]: the voters whose grant for epoch e may still count
    sealed    \* sealed[v]: the highest epoch that voter v has sealed

vars == <<record, assigned, permit, granted, sealed>>

Nodes == OldList \cup NewList
Voters(e) == IF e = 1 THEN OldList ELSE NewList
Majority(e) == Cardinality(Voters(e)) \div 2 + 1
Epoch == IF 2 \in record THEN 2 ELSE 1

HasLease(e) == Cardinality(granted[e] \cap Voters(e)) >= Majority(e)
IsSealed(e) == Cardinality({v \in Voters(e) : sealed[v] >= Epoch}) > Cardinality(Voters(e)) - Majority(e)

(* [VotingRecord.isSealQuorum] *)
Evidence == \A e \in record : IsSealed(e)

Init ==
    /\ record = {1} /\ assigned = 1 /\ permit = 1
    /\ granted = [e \in 1..2 |-> {}]
    /\ sealed = [v \in Nodes |-> 0]

(* [VotingRecordUpdates.withNewVoters] *)
BeginEpoch ==
    /\ record = {1}
    /\ record' = IF ~On("the old voters must seal too") THEN {2} ELSE {1, 2}
    /\ UNCHANGED <<assigned, permit, granted, sealed>>

(* The holder has reported the pod as guarded under epoch 2. *)
Confirm ==
    /\ record = {1, 2}
    /\ IF On("the old config stays until the permit has changed") THEN permit = 2 ELSE assigned = 2
    /\ record' = {2}
    /\ UNCHANGED <<assigned, permit, granted, sealed>>

Assign == 2 \in record /\ assigned' = 2 /\ UNCHANGED <<record, permit, granted, sealed>>

(* [Assignment.nextPermit]: the pod keeps its permit until the new epoch has a lease. *)
Renew == HasLease(assigned) /\ permit' = assigned /\ UNCHANGED <<record, assigned, granted, sealed>>

Grant(v) ==
    /\ sealed[v] < assigned
    /\ granted' = [granted EXCEPT ![assigned] = @ \cup {v}]
    /\ UNCHANGED <<record, assigned, permit, sealed>>

Expire(v, e) == granted' = [granted EXCEPT ![e] = @ \ {v}] /\ UNCHANGED <<record, assigned, permit, sealed>>

Seal(v) ==
    /\ \A e \in 1..2 : v \notin granted[e]
    /\ sealed' = [sealed EXCEPT ![v] = Epoch]
    /\ UNCHANGED <<record, assigned, permit, granted>>

Next == BeginEpoch \/ Confirm \/ Assign \/ Renew \/ \E v \in Nodes : Grant(v) \/ Seal(v) \/ \E e \in 1..2 : Expire(v, e)
Spec == Init /\ [][Next]_vars

EvidenceMeansStopped == Evidence => ~HasLease(permit) /\ ~HasLease(assigned)

(* TLC must find a violation of this property, which shows that a holder that never learns of epoch 2 can be left. *)
NeverLeft == ~(Evidence /\ Epoch = 2 /\ assigned = 1)
=============================================================================
