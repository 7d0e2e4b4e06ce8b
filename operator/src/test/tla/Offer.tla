-------------------------------- MODULE Offer --------------------------------
(*****************************************************************************)
(* Changing the voters of a running group. The operator first withdraws the  *)
(* old [VotingConfig] in the group's record [VotingRecord], while the holder *)
(* keeps running, and then offers the holder a new one. The same steps cover *)
(* installing agents in a running cluster, removing them, and keeping a      *)
(* group running whose agents fail on healthy nodes.                         *)
(*                                                                           *)
(* While a group has no config, its cgroups are never frozen and a seal      *)
(* proves nothing. A seal of the new config is evidence only after the       *)
(* holder has confirmed that it runs under that config.                      *)
(*****************************************************************************)
EXTENDS Voting

CONSTANTS OldList, NewList  \* the sets of voters before and after the change

VARIABLES
    record, \* the config in the record: "old", "off" (withdrawn), "offered", or "new" (confirmed)
    lives   \* the config that the holder of epoch 1 enforces: "old", "off" or "new"

offer == <<record, lives>>

Enough(list, n) == Cardinality(Votes(n) \cap list) >= Majority(list)
SealedBy(list) == Cardinality(sealed \cap list) >= Seals(list)

NotFrozen(n) == CASE lives = "old" -> Enough(OldList, n) [] lives = "off" -> TRUE [] lives = "new" -> Enough(NewList, n)
Evidence == CASE record = "old" -> SealedBy(OldList) [] record = "new" -> SealedBy(NewList) [] OTHER -> FALSE

(* The operator advances the record by compare-and-set. It never changes a record that already proves a stop. The
   holder learns of the withdrawal in HearOff, and adopts the new config in Accept. *)
Write ==
    /\ ~Evidence
    /\ \/ record = "old" /\ record' = "off"
       \/ record = "off" /\ record' = "offered"
       \/ record = "offered" /\ (On("the holder confirms an offer") => lives = "new") /\ record' = "new"
    /\ UNCHANGED <<lives, vars>>
HearOff == lives = "old" /\ record # "old" /\ lives' = "off" /\ UNCHANGED <<record, vars>>
Accept == lives = "off" /\ record \in {"offered", "new"} /\ lives' = "new" /\ UNCHANGED <<record, vars>>

(* Only one node is assigned epoch 1, because claims are written by compare-and-set. *)
OneHolder == \A m, n \in Nodes : told[m] = 1 /\ told[n] = 1 => m = n

SpecOffer ==
    /\ Init /\ record = "old" /\ lives = "old"
    /\ [][(Next /\ OneHolder' /\ UNCHANGED offer) \/ Write \/ HearOff \/ Accept]_<<vars, offer>>

(* If the record's config is sealed, the holder's cgroups are frozen. *)
EvidenceMeansStopped == \A n \in Nodes : told[n] = 1 /\ n \notin over /\ Evidence => ~NotFrozen(n)
(* TLC must find a violation of this property, which shows that a change of voters can complete. *)
NeverChanged == ~(record = "new" /\ \E n \in Nodes : told[n] = 1 /\ NotFrozen(n))
=============================================================================
