package io.quorate.observe;

import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.core.record.GroupRecord;
import io.quorate.core.spec.Declaration;
import io.quorate.core.state.AgentObservations;
import io.quorate.core.state.FreezeLimits;
import io.quorate.core.state.NextPods;
import io.quorate.core.state.ObservedNode;
import io.quorate.core.state.PoolNodes;
import io.quorate.core.state.Surroundings;
import io.quorate.core.state.Surroundings.Readiness;
import io.quorate.observe.policy.Declarations;
import io.quorate.observe.policy.Expressions;
import io.quorate.observe.workload.ObjectReading;
import io.quorate.port.ApiException;
import io.quorate.port.cache.CachingReader;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Reads what a group depends on beyond its own nodes and pods; a group that declares no such thing costs no read. */
final class SurroundingsReading {

    private final ObjectReading objects;
    private final OtherGroups others;
    private final Rivals rivals;
    private final OptionalReads optional;
    private final Depth depth;

    SurroundingsReading(CachingReader api, Expressions readiness, OptionalReads optional, Depth depth) {
        this.depth = depth;
        this.optional = optional;
        this.objects = new ObjectReading(api, readiness);
        this.others = new OtherGroups(api);
        this.rivals = new Rivals(api::cachedGroup);
    }

    Surroundings of(ResourceGroup group, Declaration declared, GroupRecord record, Collection<ObservedNode> nodes,
            List<Relocation> asked, AgentObservations testimony, Duration monotonicNow, Set<String> podsWithAgentVolume,
            FreezeLimits freezeLimits, Optional<String> refusing,
            Set<String> vitalToControlPlane, NextPods nextPods, Instant now) {
        var readiness = new HashMap<String, Readiness>();
        var wrong = objects(group, readiness, record.finished());
        var otherGroups = optional.orElse(() -> others.of(declared, nodes), Map::<String, Surroundings.Other>of);
        var competitors = rivals.of(declared, record, nodes, now, depth);
        return new Surroundings(readiness, Map.of(), Declarations.window(group, now), otherGroups, competitors,
                asked.stream().map(RelocationReading::sight).toList(), testimony, monotonicNow, podsWithAgentVolume,
                freezeLimits, wrong, refusing, vitalToControlPlane, optional.qualify(nextPods), PoolNodes.NONE);
    }

    /**
     * Fills in how ready each object is; returns what is wrong with the first expression that nothing can meet.
     *
     * @param finished by resource, the Job that has been ready
     */
    private Optional<String> objects(ResourceGroup group, Map<String, Readiness> readiness,
            Map<String, String> finished) {
        Optional<String> wrong = Optional.empty();
        for (var resource : Optional.ofNullable(group.getSpec().resources()).orElse(List.of())) {
            var job = Optional.ofNullable(finished.get(resource.name()));
            try {
                if (resource.ref() != null) {
                    readiness.put(resource.name(), objects.of(group.getMetadata().getNamespace(), resource, job));
                }
            } catch (ApiException e) {
                optional.tolerate(e);
                readiness.put(resource.name(), new Readiness(false, "it cannot be read", job));
            } catch (Expressions.Invalid e) {
                var why = "spec.resources[" + resource.name() + "].readiness.expression cannot be evaluated: "
                        + e.getMessage() + "; the resources after " + resource.name() + " wait until you correct the"
                        + " expression";
                readiness.put(resource.name(), new Readiness(false, why, job));
                wrong = wrong.or(() -> Optional.of(why));
            }
        }
        return wrong;
    }
}
