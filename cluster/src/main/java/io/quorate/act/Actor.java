package io.quorate.act;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.api.v1alpha1.ResourceGroupStatus;
import io.quorate.core.record.Evidence;
import io.quorate.core.state.Agents;
import io.quorate.core.state.ObservedPod;
import io.quorate.core.step.Change;
import io.quorate.core.step.Step;
import io.quorate.observe.Observation;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import io.quorate.port.objects.Attachments;
import io.quorate.record.GroupRecords;
import io.quorate.record.NodeRecords;
import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;

/**
 * Carries out one step, guarded by the versions it was decided on: it happens exactly as it was meant, or not at all.
 */
public final class Actor {

    private final Api api;
    private final GroupRecords groupRecords;
    private final NodeRecords nodeRecords;
    private final String namespace;
    private final Clock clock;
    private final Agents agents;

    public Actor(Api api, GroupRecords groupRecords, NodeRecords nodeRecords, String namespace, Clock clock,
            Agents agents) {
        this.agents = agents;
        this.api = api;
        this.clock = clock;
        this.namespace = namespace;
        this.groupRecords = groupRecords;
        this.nodeRecords = nodeRecords;
    }

    /** Returns a copy that reads and writes through another API. */
    public Actor using(Api other) {
        return new Actor(other, groupRecords.using(other), nodeRecords.using(other), namespace, clock, agents);
    }

    /**
     * Whether the step was taken. If not, the world has moved on since it was decided: look and decide anew.
     *
     * @throws ApiException if the API server refused for another reason, or did not answer
     */
    public boolean take(Step step, Observation seen) {
        try {
            return carryOut(step, seen);
        } catch (ApiException e) {
            if (e.overtaken()) {
                return false;
            }
            throw e;
        }
    }

    private boolean carryOut(Step step, Observation seen) {
        var uid = seen.group().getMetadata().getUid();
        return switch (step) {
            case Step.WriteRecord s -> {
                groupRecords.write(seen.group(), seen.recordVersion(), s.next(), s.change() == Change.Rebuilt);
                yield true;
            }
            case Step.WriteNodeRecord s -> {
                nodeRecords.write(Optional.ofNullable(seen.nodeRecordVersions().get(s.next().node())), s.next());
                yield true;
            }
            case Step.ShowEpoch s -> {
                show(seen.group(), s.epoch());
                yield true;
            }
            case Step.HoldPod s -> patch(seen, s.pod(), pod -> PodPatch.hold(pod, seen.recordUid(),
                    seen.group().getMetadata().getName(), s.pod().resource()));
            case Step.StampPod s -> patch(seen, s.pod(), pod -> PodPatch.stamp(pod, s.epoch(), uid));
            case Step.OpenGate s -> patch(seen, s.pod(), pod -> PodPatch.open(pod, s.node(), s.epoch(), uid));
            case Step.LetPodGo s -> {
                if (s.pod().forced()) {
                    s.evidence().ifPresent(evidence -> detach(seen, s.pod(), evidence));
                }
                yield removeFinalizer(seen, s.pod());
            }
            case Step.FailPod s ->
                patch(seen, s.pod(), api::patchPodStatus, pod -> PodPatch.failed(pod, now(), s.reason()));
            case Step.WakeWorkload s -> {
                api.annotate(s.workload().kind(), seen.group().getMetadata().getNamespace(), s.workload().name(),
                        Names.WOKEN, now());
                yield true;
            }
            case Step.DeletePod s -> delete(seen, s.pod(), OptionalLong.empty());
            case Step.ForceDeletePod s -> {
                if (!s.pod().held()) {
                    detach(seen, s.pod(), s.evidence());
                }
                yield delete(seen, s.pod(), OptionalLong.of(0));
            }
            case Step.AskFence s -> {
                api.create(FenceRequest.of(namespace, s.node(), s.machine(), s.covers(), s.priority(), s.cause()));
                yield true;
            }
            case Step.AskSeal s -> {
                agents.seal(uid, s.licence());
                yield true;
            }
            case Step.LetRecordGo _ -> {
                groupRecords.letGo(seen.group(), seen.recordVersion().orElseThrow());
                yield true;
            }
        };
    }

    private void show(ResourceGroup group, long epoch) {
        var changed = new ResourceGroup();
        changed.setMetadata(group.getMetadata());
        changed.setSpec(group.getSpec());
        var before = Optional.ofNullable(group.getStatus()).orElse(ResourceGroupStatus.EMPTY);
        // What is about to be started is suspended no more, should nobody live to say so.
        changed.setStatus(before.withEpoch(epoch).withConditions(
                group.conditions().stream().filter(c -> !"Suspended".equals(c.getType())).toList()));
        api.updateStatus(changed);
    }

    private String now() { return clock.instant().truncatedTo(ChronoUnit.SECONDS).toString(); }

    /**
     * An admission rule that is newer than the pod may reject every update of it, or mutate an immutable field. Such rules do not match
     * the status subresource, through which finalizers can be changed too.
     */
    private boolean removeFinalizer(Observation seen, ObservedPod pod) {
        try {
            return patch(seen, pod, PodPatch::letGo);
        } catch (ApiException e) {
            if (!e.refused()) {
                throw e;
            }
            return patch(seen, pod, api::patchPodStatus, PodPatch::letGo);
        }
    }

    private boolean patch(Observation seen, ObservedPod sight, Function<Pod, String> patch) {
        return patch(seen, sight, api::patchPod, patch);
    }

    /** One of the pod's endpoints that take a JSON Patch. */
    private interface Endpoint {
        void patch(String namespace, String name, String patch);
    }

    private boolean patch(Observation seen, ObservedPod sight, Endpoint endpoint, Function<Pod, String> patch) {
        var pod = unchanged(seen, sight);
        try {
            pod.ifPresent(p -> endpoint.patch(p.getMetadata().getNamespace(), sight.name(), patch.apply(p)));
            return pod.isPresent();
        } catch (ApiException e) {
            if (e.untold() && unchanged(seen, sight).isEmpty()) {
                return false;
            }
            throw e;
        }
    }

    private Optional<Pod> unchanged(Observation seen, ObservedPod sight) {
        return api.pod(seen.group().getMetadata().getNamespace(), sight.name())
                .filter(p -> p.getMetadata().getResourceVersion().equals(sight.resourceVersion()));
    }

    /** With this step the pod's object goes: no kubelet will take its volumes off its node any more. */
    private void detach(Observation seen, ObservedPod sight, Evidence.Kind evidence) {
        switch (evidence) {
            // The detach is what shuts a frozen node out.
            case SelfFenced -> unchanged(seen, sight).ifPresent(p -> Attachments.detachAll(api, p));
            // The chart grants the permissions only together with the agents.
            case NodeFenced, Attested ->
                Optional.of(sight).filter(_ -> !agents.equals(Agents.NONE)).flatMap(pod -> unchanged(seen, pod))
                        .ifPresent(p -> Attachments.tryToDetachAll(api, p));
            // Kubernetes detaches by itself, or the node may still write.
            case StopProof, NeverBound, OutOfService, NodeDeleted, Unfenced -> {
            }
        }
    }

    private boolean delete(Observation seen, ObservedPod sight, OptionalLong grace) {
        api.deletePod(seen.group().getMetadata().getNamespace(), sight.name(), sight.uid(), sight.resourceVersion(),
                grace);
        return true;
    }
}
