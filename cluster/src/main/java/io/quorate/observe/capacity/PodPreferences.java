package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.LabelSelector;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodAffinity;
import io.fabric8.kubernetes.api.model.PodAntiAffinity;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.api.model.PreferredSchedulingTerm;
import io.fabric8.kubernetes.api.model.WeightedPodAffinityTerm;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.Preference;
import io.quorate.port.cache.CachingReader;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Scores nodes by the preferred rules of a group's pods, because the pin to a node leaves the scheduler nothing to score. */
public final class PodPreferences {

    /** A spread has no weight of its own, so it only breaks ties. */
    private static final int SPREAD_WEIGHT = 1;

    /** @param pods by value of the topology key, how many other pods the rule selects */
    private record PeerRule(String topologyKey, int weight, boolean attracts, Map<String, Long> pods) {

        int penalty(Node node) {
            var count = label(node, topologyKey).map(pods::get).orElse(0L);
            if (attracts) {
                return count == 0 && !pods.isEmpty() ? weight : 0;
            }
            return Math.toIntExact(weight * count);
        }
    }

    private final CachingReader api;
    private final PeerPods peers;
    private final Declaration declared;
    private final List<PreferredSchedulingTerm> nodeRules;
    private final List<PeerRule> peerRules;

    /** The rules about other pods are evaluated only for a group with {@code spec.owners}, because no other group is ranked by them. */
    public PodPreferences(CachingReader api, PeerPods peers, Declaration declared, List<Pod> pods) {
        this.api = api;
        this.peers = peers;
        this.declared = declared;
        nodeRules = pods.stream().flatMap(pod -> Stream.ofNullable(pod.getSpec().getAffinity()))
                .flatMap(affinity -> Stream.ofNullable(affinity.getNodeAffinity()))
                .flatMap(affinity -> affinity.getPreferredDuringSchedulingIgnoredDuringExecution().stream()).toList();
        peerRules = declared.pool().isEmpty()
                ? List.of()
                : pods.stream().flatMap(pod -> peerRules(pod.getSpec())).toList();
    }

    public Preference of(Node node) {
        return new Preference(
                nodeRules.stream().filter(rule -> !NodeTerms.Term.of(rule.getPreference()).matches(node))
                        .mapToInt(PreferredSchedulingTerm::getWeight).sum(),
                peerRules.stream().mapToInt(rule -> rule.penalty(node)).sum());
    }

    private Stream<PeerRule> peerRules(PodSpec spec) {
        var affinity = Optional.ofNullable(spec.getAffinity());
        var near = affinity.map(Affinity::getPodAffinity)
                .map(PodAffinity::getPreferredDuringSchedulingIgnoredDuringExecution).orElse(List.of());
        var apart = affinity.map(Affinity::getPodAntiAffinity)
                .map(PodAntiAffinity::getPreferredDuringSchedulingIgnoredDuringExecution).orElse(List.of());
        return Stream.of(rules(near, true), rules(apart, false),
                spec.getTopologySpreadConstraints().stream()
                        .filter(spread -> "ScheduleAnyway".equals(spread.getWhenUnsatisfiable()))
                        .map(spread -> new PeerRule(spread.getTopologyKey(), SPREAD_WEIGHT, false,
                                count(List.of(), spread.getLabelSelector(), spread.getTopologyKey()))))
                .flatMap(rules -> rules);
    }

    /** Leaves out the terms that select namespaces, because the operator may not list those. */
    private Stream<PeerRule> rules(List<WeightedPodAffinityTerm> terms, boolean attracts) {
        return terms.stream().filter(term -> term.getPodAffinityTerm().getNamespaceSelector() == null)
                .map(term -> rule(term, attracts));
    }

    private PeerRule rule(WeightedPodAffinityTerm weighted, boolean attracts) {
        var term = weighted.getPodAffinityTerm();
        return new PeerRule(term.getTopologyKey(), weighted.getWeight(), attracts,
                count(term.getNamespaces(), term.getLabelSelector(), term.getTopologyKey()));
    }

    /** The group's own pods do not count, because they stop before the next ones start. */
    private Map<String, Long> count(List<String> namespaces, LabelSelector selector, String topologyKey) {
        if (selector == null) {
            return Map.of();
        }
        return (namespaces.isEmpty() ? List.of(declared.namespace()) : namespaces).stream()
                .flatMap(namespace -> peers.of(namespace, selector, api.liveReadsSince()).stream()
                        .filter(peer -> !(namespace.equals(declared.namespace())
                                && peer.group().equals(declared.name()))))
                .flatMap(peer -> api.cachedNode(peer.node()).flatMap(node -> label(node, topologyKey)).stream())
                .collect(Collectors.groupingBy(domain -> domain, Collectors.counting()));
    }

    private static Optional<String> label(Node node, String key) {
        return Optional.ofNullable(node.getMetadata().getLabels()).map(labels -> labels.get(key));
    }
}
