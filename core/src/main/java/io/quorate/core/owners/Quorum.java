package io.quorate.core.owners;

import io.quorate.core.record.Sentences;
import io.quorate.core.spec.QuorumPolicy;
import io.quorate.core.state.GroupState;
import io.quorate.core.state.Surroundings.Readiness;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a group needs of its owners to be allowed to run, and whether it has it.
 *
 * @param online votes that count now
 * @param of votes in all
 * @param needed votes needed; 0 where the rule counts none
 * @param verdict the answer
 * @param missing owners that do not count, each with why
 * @param detail what the rule says beyond the count; empty if nothing
 */
public record Quorum(QuorumPolicy.Rule rule, int online, int of, int needed, Verdict verdict, List<String> missing,
        String detail) {

    /** Whether the group is quorate. */
    public enum Verdict {
        YES,
        /** Not enough owners are known to be online, and not enough are known to be lost: start nothing, stop nothing. */
        OPEN, NO
    }

    public Quorum {
        missing = List.copyOf(missing);
    }

    /**
     * The sets of online owners for which a rule by expression has to be evaluated, none under any other rule; and
     * whether quorum hangs on the answer, or only what would be if another owner were lost.
     */
    public static Map<Set<String>, Boolean> questions(GroupState state) {
        if (state.declared().quorum().rule() != QuorumPolicy.Rule.SUFFICIENT_RESOURCES) {
            return Map.of();
        }
        var asked = new HashMap<Set<String>, Boolean>();
        var committed = state.committed();
        for (var owners : committed.isEmpty()
                ? List.of(state.declared().nodes())
                : List.of(state.declared().nodes(), committed)) {
            var online = owners.stream().filter(n -> state.standing(n).votes()).collect(Collectors.toSet());
            asked.put(online, true);
            asked.put(owners.stream().filter(n -> state.standing(n).votes() || state.standing(n).undecided())
                    .collect(Collectors.toSet()), true);
            for (var lost : online) {
                asked.putIfAbsent(online.stream().filter(n -> !n.equals(lost)).collect(Collectors.toSet()), false);
            }
        }
        return asked;
    }

    public static Quorum of(GroupState state, List<String> owners) {
        var online = new TreeSet<String>();
        var possible = new TreeSet<String>();
        var missing = new ArrayList<String>();
        for (var node : owners) {
            var standing = state.standing(node);
            if (standing.votes()) {
                online.add(node);
            } else {
                missing.add(node + " (" + standing.words() + ")");
            }
            if (standing.votes() || standing.undecided()) {
                possible.add(node);
            }
        }
        return of(state, owners, online, possible, missing);
    }

    /** The same if one more owner were lost. */
    public static Quorum without(GroupState state, List<String> owners, String lost) {
        return of(state, owners, n -> !n.equals(lost) && state.standing(n).votes());
    }

    /** The same if these were online, and no others. */
    public static Quorum of(GroupState state, List<String> owners, Predicate<String> voting) {
        var online = new TreeSet<String>();
        owners.stream().filter(voting).forEach(online::add);
        return of(state, owners, online, online, List.of());
    }

    private static Quorum of(GroupState state, List<String> owners, Set<String> online, Set<String> possible,
            List<String> missing) {
        var policy = state.declared().quorum();
        if (policy.rule() == QuorumPolicy.Rule.SUFFICIENT_RESOURCES) {
            return sufficient(state, owners, online, possible, missing);
        }
        // More votes of the control plane than one would let it decide alone.
        var witness = policy.witness() && policy.rule() == QuorumPolicy.Rule.MAJORITY && owners.size() % 2 == 0 ? 1 : 0;
        var of = owners.size() + witness;
        var needed = switch (policy.rule()) {
            case MAJORITY -> of / 2 + 1;
            case AT_LEAST_ONE, SUFFICIENT_RESOURCES -> 1;
            case MINIMUM_ONLINE -> policy.minimumOnline();
        };
        var votes = online.size() + witness;
        var verdict = votes >= needed
                ? Verdict.YES
                : possible.size() + witness >= needed ? Verdict.OPEN : Verdict.NO;
        return new Quorum(policy.rule(), votes, of, needed, verdict, missing,
                witness == 1 ? "the control plane votes as a witness" : "");
    }

    /** Losing an owner never makes the rest suffice: so what is undecided decides only in its own favour. */
    private static Quorum sufficient(GroupState state, List<String> owners, Set<String> online, Set<String> possible,
            List<String> missing) {
        var unknown = new Readiness(false, state.surroundings().wrong()
                .orElse("the expression has not been evaluated for these owners"));
        var table = state.surroundings().sufficient();
        var now = table.getOrDefault(online, unknown);
        var best = table.getOrDefault(possible, unknown);
        var open = !now.yes() && (best.yes() || !table.containsKey(possible) || !table.containsKey(online));
        var verdict = now.yes() ? Verdict.YES : open ? Verdict.OPEN : Verdict.NO;
        return new Quorum(QuorumPolicy.Rule.SUFFICIENT_RESOURCES, online.size(), owners.size(), 0, verdict, missing,
                now.reason());
    }

    /** Returns the same count with the verdict {@link Verdict#OPEN}. */
    Quorum undecided() {
        return new Quorum(rule, online, of, needed, Verdict.OPEN, missing, detail);
    }

    public boolean yes() { return verdict == Verdict.YES; }

    public boolean no() { return verdict == Verdict.NO; }

    /** Whether it would last, whichever owner were lost: there is a vote more than is needed. */
    public boolean spare() {
        return needed > 0 && online > needed;
    }

    /** As shown in the QUORUM column. */
    public String summary() { return online + "/" + of; }

    /** The count, the need, and what is missing. */
    public String words() {
        return words("The group");
    }

    /** The same with another subject, for a list of owners that is not in force. */
    public String words(String subject) {
        var rest = missing.isEmpty() ? "." : ". Missing: " + String.join(", ", missing) + ".";
        return needed == 0
                ? subject + " has " + online + " of " + of + " owners online" + Sentences.detail(detail) + rest
                : subject + " has " + online + " of " + of + (detail.isEmpty() ? " owners online" : " votes")
                        + " and needs " + needed + Sentences.detail(detail) + rest;
    }
}
