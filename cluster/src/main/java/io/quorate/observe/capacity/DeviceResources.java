package io.quorate.observe.capacity;

import io.fabric8.kubernetes.api.model.Pod;
import io.quorate.observe.workload.PodRequests;
import io.quorate.port.ApiReader;
import java.util.List;

/** Finds the extended resources that a DeviceClass supplies. A node need not list them as allocatable, so only the scheduler can judge them. */
final class DeviceResources {

    private static final String IMPLICIT_PREFIX = "deviceclass.resource.kubernetes.io/";

    private DeviceResources() {}

    /** Makes no request for pods without extended resources. */
    static List<String> of(ApiReader api, List<Pod> pods) {
        return pods.stream().flatMap(pod -> PodRequests.of(pod).keySet().stream())
                .filter(resource -> resource.contains("/")).distinct()
                .filter(resource -> resource.startsWith(IMPLICIT_PREFIX)
                        || api.deviceClasses().stream()
                                .anyMatch(supplier -> resource.equals(supplier.getSpec().getExtendedResourceName())))
                .toList();
    }
}
