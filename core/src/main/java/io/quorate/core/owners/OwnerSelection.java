package io.quorate.core.owners;

import io.quorate.core.record.Instance;
import io.quorate.core.record.Lists;
import io.quorate.core.record.VotingRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.Recorded;
import io.quorate.core.voting.Member;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Proposes the next owner list of a group that selects its owners by label. Quorum is always counted over a committed list, never over
 * the nodes that match. {@code Membership.tla} models these rules.
 */
public final class OwnerSelection {
    private OwnerSelection() {}

    /** @param why a sentence without its period */
    public record Proposal(List<String> owners, String why) {}

    /** Which other nodes of the pool the planner has to see. */
    public enum Need {
        NONE,
        /** Those that the pod prefers to an owner. */
        PREFERRED,
        /** Those on which the group's pods can be scheduled. */
        SUITABLE, ANY
    }

    public static Need need(Situation s) {
        if (!applies(s)) {
            return Need.NONE;
        }
        var vacancies = Vacancy.of(s);
        if (s.list().size() < count(s) || s.state().committed().isEmpty()
                || Lists.any(vacancies, v -> v.cause().compareTo(Vacancy.Cause.CANNOT_RUN) < 0)) {
            return Need.ANY;
        }
        if (vacancies.isEmpty()) {
            return Need.NONE;
        }
        return vacancies.getFirst().cause() == Vacancy.Cause.CANNOT_RUN ? Need.SUITABLE : Need.PREFERRED;
    }

    public static boolean applies(Situation s) {
        return s.declared().pool().isPresent() && !s.declared().deleting()
                && !(s.state().recorded() instanceof Recorded.Unreadable);
    }

    /** Returns how many more nodes the pool needs for a full list of owners. Its other nodes are known only while an owner is sought. */
    public static int shortage(Situation s) {
        if (need(s) != Need.ANY) {
            return 0;
        }
        var pool = s.state().surroundings().pool().nodes();
        var staying = Lists.filter(s.list(),
                node -> pool.containsKey(node) && pool.get(node).matches() && !pool.get(node).leaving());
        return Math.max(0, count(s) - staying.size() - OwnerCandidates.of(s.state(), s.list()).size());
    }

    /** Returns the first proposal that is safe now. */
    public static Optional<Proposal> next(Situation s) {
        return applies(s) ? Lists.find(proposals(s), proposal -> obstacle(s, proposal).isEmpty()) : Optional.empty();
    }

    /** Returns the changes for which there are candidates, the most urgent first. */
    static List<Proposal> proposals(Situation s) {
        if (s.quorum().no()) {
            return withoutQuorum(s);
        }
        var size = s.list().size();
        var proposals = new ArrayList<Proposal>();
        if (size > count(s)) {
            dispensable(s).forEach(
                    node -> proposals.add(new Proposal(without(s, List.of(node)), "spec.owners.count is " + count(s))));
            return proposals;
        }
        if (size < count(s)) {
            filled(s, s.list(), size + 1)
                    .ifPresent(list -> proposals.add(new Proposal(list, "spec.owners.count is " + count(s))));
        }
        for (var vacancy : Vacancy.of(s)) {
            filled(s, without(s, List.of(vacancy.node())), size)
                    .filter(list -> vacancy.isFilledBy(s, list))
                    .ifPresent(list -> proposals.add(new Proposal(list, vacancy.describe())));
        }
        // Otherwise a pod that is labelled after the first list was chosen could not be adopted.
        if (s.record().held().isEmpty()
                && Lists.any(s.record().unsettled(Instance::ungated), i -> !s.list().contains(i.node()))) {
            dispensable(s).forEach(node -> filled(s, without(s, List.of(node)), size)
                    .filter(list -> OwnerCandidates.runsWorkload(s.state(), list.getLast()))
                    .ifPresent(list -> proposals.add(new Proposal(list, "the workload runs on " + list.getLast()))));
        }
        return proposals;
    }

    /** Only deleted owners are replaced, and together. A minority that replaced silent ones would recruit its own majority. */
    private static List<Proposal> withoutQuorum(Situation s) {
        var deleted = Lists.filter(Vacancy.of(s), v -> v.cause() == Vacancy.Cause.DELETED).stream()
                .limit(OwnerCandidates.of(s.state(), s.list()).size()).toList();
        return filled(s, without(s, deleted.stream().map(Vacancy::node).toList()), s.list().size())
                .filter(list -> Quorum.of(s.state(), list).yes()).map(list -> new Proposal(list, describe(deleted)))
                .stream().toList();
    }

    /** Returns why the proposal cannot be committed now. */
    static Optional<String> obstacle(Situation s, Proposal proposal) {
        if (s.declared().run() == Declaration.Run.PAUSED) {
            return Optional.of("Nothing is replaced while spec.run is Paused.");
        }
        if (s.quorum().no()) {
            return laterEpoch(s);
        }
        if (!s.quorum().yes() || !Quorum.of(s.state(), proposal.owners()).yes()) {
            return Optional.of("The owners change only while both the old and the new list have quorum.");
        }
        if (Lists.any(s.record().unsettled(),
                i -> !i.ungated() && (!s.record().rightful(i) || s.pod(i).filter(p -> !p.deleted()).isEmpty()))) {
            return Optional.of("The owners change once the previous instance is proven stopped.");
        }
        return Optional.of("The owners change once the agents have applied the previous change.")
                .filter(_ -> outrunsVoters(s, proposal));
    }

    /** Returns whether the list would differ in more than one node from the voters under which an instance may run. */
    private static boolean outrunsVoters(Situation s, Proposal proposal) {
        var configs = s.record().mandate().filter(_ -> Lists.any(s.record().unsettled(), s.record()::guards))
                .map(VotingRecord::configs).orElse(List.of());
        return Lists.any(configs, config -> {
            var voters = config.voters().stream().map(Member::node).toList();
            return Lists.filter(proposal.owners(), n -> !voters.contains(n)).size() > 1
                    || Lists.filter(voters, n -> !proposal.owners().contains(n)).size() > 1;
        });
    }

    /** After a restore of etcd, the group may be running on nodes that its record has never listed. */
    private static Optional<String> laterEpoch(Situation s) {
        var latest = s.state().surroundings().pool().latestEpoch();
        if (latest.isEmpty()) {
            return Optional.of("The operator has a new leader, which waits for the agents of all nodes to connect.");
        }
        return Optional.of("An agent knows epoch " + latest.getAsLong()
                + ", which is later than the group's record, as after a restore of etcd."
                + " Replace spec.owners with spec.nodes that lists the group's last owners, and change it back once the group runs.")
                .filter(_ -> latest.getAsLong() > s.record().epoch());
    }

    /** Returns the owners that are not in use: the vacancies, and then the others from the last to the first. */
    private static List<String> dispensable(Situation s) {
        return Stream
                .concat(Vacancy.of(s).stream().map(Vacancy::node),
                        s.list().reversed().stream().filter(n -> !s.record().uses(n)))
                .distinct().toList();
    }

    private static Optional<List<String>> filled(Situation s, List<String> staying, int size) {
        return Optional.of(OwnerCandidates.extend(s.state(), s.record(), s.list(), staying, size))
                .filter(list -> list.size() == size);
    }

    private static List<String> without(Situation s, List<String> nodes) {
        return Lists.filter(s.list(), n -> !nodes.contains(n));
    }

    static String describe(List<Vacancy> vacancies) {
        return vacancies.stream().map(Vacancy::describe).collect(Collectors.joining("; "));
    }

    static int count(Situation s) { return s.declared().pool().orElseThrow().count(); }
}
