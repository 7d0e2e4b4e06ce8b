package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.CSINodeDriver;
import io.quorate.core.state.Barrier;
import io.quorate.port.ApiReader;
import io.quorate.port.objects.AgentCsiDriver;
import io.quorate.port.objects.CsiVolume;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The CSI drivers that a group's volumes need. The scheduler binds a pod to a node that lacks one, and the kubelet then cannot mount the volume.
 *
 * @param volumes by driver, a volume that needs it
 */
public record VolumeDrivers(SortedMap<String, String> volumes) {

    /** Leaves out the agent's volume, because the operator knows more about the agents than a CSINode does. */
    static VolumeDrivers of(List<Pod> pods, List<PersistentVolume> claimed) {
        var volumes = new TreeMap<String, String>();
        claimed.forEach(volume -> CsiVolume.of(volume)
                .ifPresent(csi -> volumes.put(csi.driver(), volume.getMetadata().getName())));
        pods.stream().flatMap(pod -> pod.getSpec().getVolumes().stream())
                .filter(volume -> volume.getCsi() != null && !AgentCsiDriver.isAgentVolume(volume))
                .forEach(volume -> volumes.put(volume.getCsi().getDriver(), volume.getName()));
        return new VolumeDrivers(volumes);
    }

    /** Returns a barrier for each driver that the node lacks. Without a CSINode object, nothing is known against the node. */
    Stream<Barrier> missingOn(ApiReader api, String node) {
        return volumes.isEmpty()
                ? Stream.empty()
                : api.csiNode(node).map(VolumeDrivers::registered).stream()
                        .flatMap(registered -> volumes.keySet().stream().filter(driver -> !registered.contains(driver)))
                        .map(driver -> new Barrier(
                                "the CSI driver " + driver + " of volume " + volumes.get(driver)
                                        + " is not registered on the node",
                                "runs the CSI driver " + driver, false));
    }

    public static Set<String> registered(CSINode node) {
        return Stream.ofNullable(node.getSpec()).flatMap(spec -> Stream.ofNullable(spec.getDrivers()))
                .flatMap(List::stream)
                .map(CSINodeDriver::getName).collect(Collectors.toSet());
    }
}
