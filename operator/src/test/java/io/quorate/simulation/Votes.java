package io.quorate.simulation;

import io.quorate.api.v1alpha1.QuorumRule;
import io.quorate.api.v1alpha1.QuorumSpec;
import io.quorate.api.v1alpha1.ResourceGroupSpec;
import io.quorate.api.v1alpha1.Witness;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** A second, plain account of what a group's quorum needs. */
final class Votes {

    private Votes() {}

    /** How many of these owners it takes; of an even number the control plane may be one more. */
    static int needed(QuorumSpec quorum, List<String> owners) {
        var witnessed = quorum.witness() == Witness.ControlPlane && owners.size() % 2 == 0;
        return switch (quorum.rule()) {
            case Majority -> witnessed ? owners.size() / 2 : owners.size() / 2 + 1;
            case AtLeastOne -> 1;
            case MinimumOnline -> quorum.minimumOnline();
            case SufficientResources -> Integer.parseInt(quorum.expression().replaceAll("\\D", ""));
        };
    }

    /** Returns the nodes that may run the group, followed by those that only vote. */
    static List<String> owners(ResourceGroupSpec spec) {
        var voters = Optional.ofNullable(spec.quorum()).map(QuorumSpec::voters).orElse(List.of());
        return Stream.concat(spec.nodes().stream(), voters.stream()).toList();
    }

    /** Returns the spec with these shuffled owners. If the list ends with n1, that node only votes, provided that the API allows it. */
    static ResourceGroupSpec withOwners(ResourceGroupSpec spec, List<String> owners) {
        var quorum = spec.quorum();
        var hasVoter = owners.size() > 2 && owners.getLast().equals("n1") && quorum.rule() == QuorumRule.Majority
                && quorum.witness() != Witness.ControlPlane;
        return new ResourceGroupSpec(hasVoter ? owners.subList(0, owners.size() - 1) : owners, spec.run(),
                new QuorumSpec(quorum.rule(), quorum.minimumOnline(), quorum.expression(), quorum.witness(),
                        quorum.onLoss(),
                        hasVoter ? List.of(owners.getLast()) : null),
                spec.startup(), spec.failover(), spec.failback(), spec.fencing(), spec.resources(), spec.constraints(),
                spec.priority(), spec.objectives(), null);
    }
}
