package io.quorate.cli;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.quorate.api.v1alpha1.OwnerStatus;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.RelocationSpec;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.cli.access.Spelling;
import io.quorate.cli.model.GroupView;
import io.quorate.core.reason.Reason;
import io.quorate.core.record.Sentences;
import io.quorate.core.spec.Declaration;
import io.quorate.observe.policy.Declarations;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A move that a user asks for, judged by the group's status.
 *
 * @param to empty for a move away from the active node
 */
record MoveRequest(ResourceGroup declared, Optional<String> to, Instant until) {

    private static final int MAX_PREFIX = 50;

    /** Refuses a request that the operator would refuse, or that would wait for something other than the move. */
    void check(List<Relocation> current) {
        var group = GroupView.of(declared);
        var target = group.name() + " -n " + group.namespace();
        var explain = " Run kubectl quorate explain " + target + ".";
        var owners = group.owners().stream().map(OwnerStatus::node).toList();
        if (declared.getSpec() == null || owners.isEmpty()) {
            throw new IllegalStateException(
                    group.name() + " has no owners in its status yet, or this plugin cannot read it." + explain);
        }
        if (to.isPresent() && !owners.contains(to.get())) {
            throw new IllegalArgumentException("--to " + to.get() + ": the owners of " + group.name() + " are "
                    + String.join(", ", owners) + "." + Spelling.suggest(to.get(), owners));
        }
        if (!current.isEmpty()) {
            throw new IllegalStateException("Relocation " + current.getFirst().getMetadata().getName()
                    + " is still in effect. End it first with kubectl quorate move " + target + " --cancel.");
        }
        if (Declarations.of(declared).run() != Declaration.Run.ALWAYS) {
            throw new IllegalStateException(group.name() + " does not move while spec.run is "
                    + declared.getSpec().run() + ". Run kubectl quorate resume " + target + ".");
        }
        if (to.isEmpty() && group.activeNode().isEmpty()) {
            throw new IllegalStateException("--away: " + group.name() + " is not active on any node." + explain);
        }
        if (group.failover().hasReason(Reason.DependencyMissing, Reason.VolumeInUse)
                && !to.equals(Optional.of(group.activeNode()))) {
            throw new IllegalStateException(
                    Sentences.join(group.name() + " could not start on another node.", group.failover().message())
                            + explain);
        }
        var candidates = group.owners().stream()
                .filter(owner -> to.map(owner.node()::equals).orElse(!owner.node().equals(group.activeNode())))
                .toList();
        if (candidates.stream().noneMatch(this::canTakeOver)) {
            throw new IllegalStateException(Sentences.join(
                    to.map(node -> "--to " + node + ": the node").orElse("--away: no other owner")
                            + (to.isPresent() ? " cannot" : " can") + " take over.",
                    Sentences.join(candidates.stream().map(OwnerStatus::message).toList())));
        }
    }

    /** Naming a node overrides its avoidance after failures, and the failover policy Never. */
    private boolean canTakeOver(OwnerStatus owner) {
        return owner.takeOver() != OwnerStatus.TakeOver.Impossible || to.isPresent()
                && (Reason.Avoided.matches(owner.reason()) || Reason.FailoverNever.matches(owner.reason()));
    }

    String effect() {
        var group = GroupView.of(declared);
        var destination = to.orElse(group.nextNode().isEmpty() ? "another owner" : group.nextNode());
        return group.name() + (group.activeNode().isEmpty()
                ? " will start on " + destination + " once it can."
                : destination.equals(group.activeNode())
                        ? " is already on " + destination + ", and will be kept there."
                        : " will stop on " + group.activeNode() + " before it starts on " + destination
                                + ". It is down in between.");
    }

    String afterwards() {
        return "It is kept " + to.map(node -> "on " + node).orElse("off " + declared.getStatus().activeNode())
                + " until " + until + ". Afterwards it "
                + (Declarations.of(declared).failback().automatic()
                        ? "may move back (failback: Automatic)."
                        : "stays where it is (failback: Never).");
    }

    Relocation relocation() {
        var meta = declared.getMetadata();
        var relocation = new Relocation();
        relocation.setMetadata(new ObjectMetaBuilder().withNamespace(meta.getNamespace())
                .withGenerateName(meta.getName().substring(0, Math.min(meta.getName().length(), MAX_PREFIX))
                        .replaceAll("[-.]+$", "") + "-")
                .build());
        relocation.setSpec(new RelocationSpec(meta.getName(), to.orElse(null),
                to.isPresent() ? null : declared.getStatus().activeNode(), until.toString(), null));
        return relocation;
    }
}
