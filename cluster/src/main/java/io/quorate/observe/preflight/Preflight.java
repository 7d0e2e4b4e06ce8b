package io.quorate.observe.preflight;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.core.reason.Kubectl;
import io.quorate.core.reason.Reason;
import io.quorate.core.state.NextPods.Risk;
import io.quorate.observe.capacity.ClaimUser;
import io.quorate.observe.capacity.TemplatePods;
import io.quorate.port.ApiReader;
import io.quorate.port.objects.Attachments;
import io.quorate.port.objects.ClaimedVolumes;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks what the next pods of a group need on any other node: the objects that they refer to, and volumes that nothing else holds. */
public record Preflight(ApiReader api, Kubectl kubectl) {

    /**
     * Returns the risks, the gravest first.
     *
     * @param pods the group's current pods
     * @param claimUsers returns the pods with claims on a node
     */
    public List<Risk> check(List<Pod> pods, Function<String, List<ClaimUser>> claimUsers) {
        return Stream.concat(pods.stream().flatMap(this::missingObjects),
                pods.stream().flatMap(pod -> heldVolumes(pod, claimUsers))).distinct().toList();
    }

    /** Lists the pods with claims on a node live. It reads the group's namespace, because RBAC may forbid listing a node's pods. */
    public List<ClaimUser> liveClaimUsers(String node) {
        return ClaimUser.of(api.podsWithLabels(kubectl.namespace(), Map.of()).stream()
                .filter(pod -> node.equals(pod.getSpec().getNodeName())).toList());
    }

    private Stream<Risk> missingObjects(Pod pod) {
        var workload = TemplatePods.workloadOf(api, pod);
        return new MissingObjects(api, kubectl).of(workload.flatMap(TemplatePods::next).orElse(pod),
                workload.map(TemplatePods::generatedClaims).orElse(List.of()));
    }

    private Stream<Risk> heldVolumes(Pod pod, Function<String, List<ClaimUser>> claimUsers) {
        var node = pod.getSpec().getNodeName();
        var claims = ClaimedVolumes.names(pod).toList();
        if (node == null || claims.isEmpty()) {
            return Stream.empty();
        }
        return claimUsers.apply(node).stream()
                .filter(user -> user.namespace().equals(kubectl.namespace()) && claims.contains(user.claim())
                        && !user.group().equals(kubectl.group()))
                .sorted(Comparator.comparing(ClaimUser::pod))
                .flatMap(user -> MissingObjects.ifPermitted(
                        () -> isExclusive(user.claim(), node) ? Optional.of(held(user, node)) : Optional.empty()))
                .limit(1);
    }

    private boolean isExclusive(String claim, String node) {
        return ClaimedVolumes.volumes(api, api.persistentVolumeClaim(kubectl.namespace(), claim).stream())
                .anyMatch(volume -> Attachments.isAttachedExclusively(api, volume, node));
    }

    private Risk held(ClaimUser user, String node) {
        var remedy = kubectl.describePod("Make the workload of " + user.pod()
                + " a resource of the group, so that both move together, or stop it", user.pod());
        return new Risk(Reason.VolumeInUse,
                "Pod " + user.pod() + " is not part of the group, and keeps PersistentVolumeClaim " + user.claim()
                        + " attached to " + node + ", so no other node can use it. " + remedy.text() + ".",
                List.of(remedy));
    }
}
