----------------------------- MODULE Membership -----------------------------
(***************************************************************************)
(* How a group that selects its owners by label changes its owner list.    *)
(* Quorate.tla covers how a stop is proven, and Handover.tla how the voters*)
(* change; both are single steps here. Every node matches the selector.    *)
(*                                                                         *)
(* An operator decides on the current state, and writes later by           *)
(* compare-and-set. Two operators may each have a write pending.           *)
(*                                                                         *)
(* Broken names the rules that are left out.                               *)
(***************************************************************************)
EXTENDS Naturals, FiniteSets

CONSTANTS MaxFaults, MaxEpoch, Broken

On(rule) == rule \notin Broken
Nodes == 1..6
First == 1..3

VARIABLES
    rec,      \* [GroupRecord]: owners, the nodes of instances that are not proven stopped, the epoch and the voters
    pending,  \* the records that operators are about to write
    node,     \* "up", "silent", or "deleted": the Node object is gone, and the machine may still run
    runs,     \* the nodes on which an instance really runs
    known,    \* the highest epoch that each node's agent knows
    faults,
    phase     \* "normal"; "split": most owners are silent for good; "restored": etcd was restored

vars == <<rec, pending, node, runs, known, faults, phase>>

Backup == [owners |-> First, used |-> {1}, epoch |-> 1, voters |-> First, recreated |-> FALSE]

Init ==
    /\ rec = Backup /\ pending = {} /\ node = [n \in Nodes |-> "up"] /\ runs = {1}
    /\ known = [n \in Nodes |-> IF n \in First THEN 1 ELSE 0] /\ faults = 0 /\ phase = "normal"

Up == {n \in Nodes : node[n] = "up"}
Quorate(list) == 2 * Cardinality(list \cap Up) > Cardinality(list)
(* [GroupRecord.uses] *)
Removable == IF On("an owner in use stays") THEN rec.owners \ rec.used ELSE rec.owners
(* Candidates are alike, so the lowest ones are taken. Pools do not reuse names. *)
Candidates(count) ==
    LET free == {n \in Up : \A o \in rec.owners : n > o} IN {n \in free : Cardinality({m \in free : m <= n}) <= count}
Swapped(out) == (rec.owners \ out) \cup Candidates(Cardinality(out))

(* [OwnerSelection.obstacle]: any one owner may be replaced, for whatever cause. *)
Replacements ==
    {[rec EXCEPT !.owners = Swapped({n})] : n \in {n \in Removable :
        /\ Candidates(1) # {} /\ Quorate(Swapped({n}))
        /\ On("quorum under the old list") => Quorate(rec.owners)
        /\ On("the voters follow first") => rec.used = {} \/ Cardinality(Swapped({n}) \ rec.voters) <= 1}}

(* [OwnerSelection.withoutQuorum], [OwnerSelection.laterEpoch] *)
Recreations ==
    LET gone == {n \in Removable : node[n] = "deleted" \/ (~On("only deleted owners without quorum") /\ node[n] = "silent")}
    IN IF /\ ~Quorate(rec.owners) /\ Cardinality(Swapped(gone)) = Cardinality(rec.owners) /\ Quorate(Swapped(gone))
          /\ On("no agent knows a later epoch") => \A n \in Up : known[n] <= rec.epoch
       THEN {[rec EXCEPT !.owners = Swapped(gone), !.recreated = TRUE]} ELSE {}

(* [Settlement.recorded], [Starting.claim], [NewVoters.steps] *)
Others ==
    {[rec EXCEPT !.used = rec.used \ {n}] : n \in rec.used \ runs}
    \cup IF ~Quorate(rec.owners) THEN {}
         ELSE IF rec.used # {} THEN {[rec EXCEPT !.voters = rec.owners, !.recreated = FALSE]} \ {rec}
         ELSE IF rec.epoch = MaxEpoch THEN {}
         ELSE {[rec EXCEPT !.used = {n}, !.epoch = rec.epoch + 1, !.voters = rec.owners, !.recreated = FALSE] : n \in rec.owners \cap Up}

Decide ==
    /\ Cardinality(pending) < 2
    /\ \E next \in Replacements \cup Recreations \cup Others : pending' = pending \cup {next}
    /\ UNCHANGED <<rec, node, runs, known, faults, phase>>

(* [GroupRecords.write]: the other pending write meets a conflict. A claimed node starts its instance. *)
Write ==
    \E next \in pending :
        /\ rec' = next
        /\ pending' = IF On("compare-and-set") THEN {} ELSE pending \ {next}
        /\ runs' = runs \cup (next.used \ rec.used)
        /\ known' = [n \in Nodes |-> IF n \in next.used /\ next.epoch > known[n] THEN next.epoch ELSE known[n]]
        /\ UNCHANGED <<node, faults, phase>>

Stop == phase # "restored" /\ \E n \in runs : runs' = runs \ {n} /\ UNCHANGED <<rec, pending, node, known, faults, phase>>

Fail ==
    /\ phase = "normal" /\ faults < MaxFaults /\ faults' = faults + 1
    /\ \E n \in rec.owners \cup First, how \in {"silent", "deleted"} : node[n] = "up" /\ node' = [node EXCEPT ![n] = how]
    /\ UNCHANGED <<rec, pending, runs, known, phase>>

Split ==
    /\ phase = "normal" /\ pending = {} /\ ~Quorate(rec.owners) /\ \A n \in Nodes : node[n] # "deleted"
    /\ phase' = "split" /\ UNCHANGED <<rec, pending, node, runs, known, faults>>

(* The pool has been replaced since the backup. The agent of a running instance is assumed to reach the operator. *)
Restore ==
    /\ phase = "normal" /\ runs \subseteq Up /\ \A n \in First : node[n] = "deleted"
    /\ rec' = Backup /\ pending' = {} /\ phase' = "restored" /\ UNCHANGED <<node, runs, known, faults>>

Spec == Init /\ [][Decide \/ Write \/ Stop \/ Fail \/ Split \/ Restore]_vars

AtMostOne == Cardinality(runs) <= 1
UsedNodesAreOwners == rec.used \subseteq rec.owners
MinorityNeverRecruits == phase = "split" => ~Quorate(rec.owners)
(* An instance keeps a majority of its voters when the former owners are shut down. *)
VotersKeepUp == rec.used # {} /\ ~rec.recreated => Cardinality(rec.voters \ rec.owners) <= 1

(* TLC must find a violation, which shows that a whole pool can be replaced. *)
NeverRenewed == ~(rec.owners \cap First = {} /\ runs # {})
=============================================================================
