package io.quorate.e2e.cli;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.quorate.api.v1alpha1.AdviceStatus;
import io.quorate.api.v1alpha1.HistoryEntry;
import io.quorate.api.v1alpha1.InDoubt;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.OwnerStatus.TakeOver;
import io.quorate.api.v1alpha1.OwnerStatus.Vote;
import io.quorate.api.v1alpha1.PhasesStatus;
import io.quorate.api.v1alpha1.QuorumRule;
import io.quorate.api.v1alpha1.QuorumStatus;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.api.v1alpha1.ResourceStatus;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Groups with an invented status, for pages that are larger than a test cluster. The node w4 is lost, and w8 is cordoned. */
final class SampleGroups {

    private static final List<String> NAMES = List.of("orders-db", "broker", "ledger", "scheduler", "cache", "search",
            "billing-db");

    private SampleGroups() {}

    /** @param note the message of the condition {@code ReadyToFailOver} */
    static ResourceGroup group(int index, int nodes, String note) {
        var name = index < NAMES.size() ? NAMES.get(index) : "app-" + index;
        var owners = IntStream.range(0, 3)
                .mapToObj(i -> "w" + ((index * 3 + index / 3 % 3 * (nodes < 10 ? 1 : 0) + i) % nodes + 1)).toList();
        var active = owners.getFirst();
        var stalled = active.equals("w4");
        var degraded = owners.contains("w4");
        var next = owners.stream().skip(1).filter(node -> !Set.of("w4", "w8").contains(node)).findFirst().orElseThrow();
        var group = new ResourceGroup();
        group.setMetadata(new ObjectMetaBuilder().withNamespace("shop").withName(name).withGeneration(1L).build());
        var problem = name
                + "-0 may still be running on w4 (no heartbeats). An administrator has to confirm that w4 is powered off. The group then starts on "
                + next + ".";
        var time = Instant.parse("2026-03-02T03:12:40Z").plusSeconds(4100L * index).toString();
        var move = index % 2 == 1
                ? new HistoryEntry(2L, time, "Failover", owners.getLast(), active, "NodeSilent",
                        index == 3 ? "NodeFenced" : "SelfFenced",
                        index == 3
                                ? new PhasesStatus("20s", "0s", "6s", "3s", "29s")
                                : new PhasesStatus("10s", "1s", null, "3s", "14s"))
                : new HistoryEntry(2L, time, "Move", index % 4 == 2 ? owners.getLast() : "", active, "Cordoned",
                        "StopProof", new PhasesStatus(null, "2s", null, "2s", "4s"));
        group.setStatus(new ResourceGroupStatus(1L, active, active, next, 2L,
                new QuorumStatus(QuorumRule.Majority, degraded ? 2 : 3, 3, 2, degraded ? 0 : 1,
                        degraded ? "2/3" : "3/3"),
                owners.stream().map(node -> owner(node, active)).toList(),
                List.of(new ResourceStatus("main", stalled ? ResourceStatus.State.InDoubt : ResourceStatus.State.Ready,
                        name + "-0", "", "", "")),
                stalled
                        ? List.of(new InDoubt(name + "-0", "", "main", "w4", "6f1c2b9e-52d4-4b7a-9c1e-0a3d8e7f5b21",
                                null, List.of("Attested"), null))
                        : List.of(),
                null, List.of(move), null,
                stalled
                        ? List.of(new AdviceStatus("Only after you have verified that w4 is powered off",
                                "kubectl quorate confirm-stopped w4 --boot-id 6f1c2b9e-52d4-4b7a-9c1e-0a3d8e7f5b21"))
                        : List.of(),
                List.of(condition("Active", !stalled, stalled ? "EvidenceMissing" : "InstancesReady", ""),
                        condition("Ready", !stalled, stalled ? "FenceNeeded" : "Active",
                                stalled ? problem : "The group is active on " + active + "."),
                        condition("Stalled", stalled, stalled ? "FenceNeeded" : "NoPersonNeeded", ""),
                        condition("ReadyToFailOver", !degraded, degraded ? "NoMargin" : "SuccessorReady", note))));
        return group;
    }

    private static OwnerStatus owner(String node, String active) {
        return switch (node) {
            case "w4" -> new OwnerStatus(node, Vote.Missing, TakeOver.Impossible, "NodeSilent",
                    "Node w4 sends no heartbeats (Lease renewals).", null);
            case "w8" ->
                new OwnerStatus(node, Vote.Counted, node.equals(active) ? TakeOver.Active : TakeOver.Impossible,
                        "Cordoned", "Node w8 is cordoned.", null);
            default -> new OwnerStatus(node, Vote.Counted, node.equals(active) ? TakeOver.Active : TakeOver.Ready,
                    "Eligible", "", null);
        };
    }

    private static Condition condition(String type, boolean holds, String reason, String message) {
        return new ConditionBuilder().withType(type).withStatus(holds ? "True" : "False").withReason(reason)
                .withMessage(message).build();
    }
}
