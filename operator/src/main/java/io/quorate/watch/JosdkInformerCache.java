package io.quorate.watch;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.IndexerResourceCache;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.observe.node.ControlPlaneNodes;
import io.quorate.port.InformerCache;
import io.quorate.port.objects.ClaimedVolumes;
import io.quorate.port.objects.OperatorScope;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The caches of the group controller's JOSDK informers.
 *
 * @param operatorNamespace selects the fencing methods that belong to this installation
 */
record JosdkInformerCache(String operatorNamespace, IndexerResourceCache<ResourceGroup> groups,
        InformerEventSource<Pod, ResourceGroup> pods,
        InformerEventSource<ConfigMap, ResourceGroup> records, WorkloadInformers workloads,
        InformerEventSource<Node, ResourceGroup> nodes,
        InformerEventSource<NodeFence, ResourceGroup> fences,
        InformerEventSource<FencingMethod, ResourceGroup> methods, StorageInformers storage) implements InformerCache {

    private static final String BY_GROUP = "by-group";

    private static final String BY_CLAIM = "by-claim";
    private static final String CONTROL_PLANE = "control-plane";

    JosdkInformerCache {
        nodes.addIndexers(
                Map.of(CONTROL_PLANE, n -> ControlPlaneNodes.isMember(n) ? List.of(CONTROL_PLANE) : List.of()));
        pods.addIndexers(Map.of(BY_GROUP, p -> List.of(
                key(p.getMetadata().getNamespace(), p.getMetadata().getLabels().get(Names.GROUP_LABEL))),
                BY_CLAIM,
                p -> ClaimedVolumes.names(p).map(claim -> key(p.getMetadata().getNamespace(), claim)).toList()));
    }

    private static String key(String namespace, String name) { return namespace + "/" + name; }

    @Override
    public Optional<ResourceGroup> group(String namespace, String name) {
        return groups.get(new ResourceID(name, namespace));
    }

    @Override
    public Optional<ConfigMap> groupRecord(String namespace, String name) {
        return records.get(new ResourceID(name, namespace));
    }

    @Override
    public List<Pod> pods(String namespace, String group) { return pods.byIndex(BY_GROUP, key(namespace, group)); }

    @Override
    public <T extends HasMetadata> Optional<T> workload(Class<T> kind, String namespace, String name) {
        return workloads.get(kind, namespace, name);
    }

    @Override
    public List<HasMetadata> workloads(String namespace, String group) { return workloads.ofGroup(namespace, group); }

    @Override
    public Optional<Node> node(String name) { return nodes.get(new ResourceID(name)); }

    @Override
    public Optional<CSINode> csiNode(String name) { return storage.csiNodes().get(new ResourceID(name)); }

    @Override
    public Optional<PersistentVolumeClaim> persistentVolumeClaim(String namespace, String name) {
        return storage.claims().get(new ResourceID(name, namespace));
    }

    @Override
    public List<Pod> podsUsing(String namespace, String claim) { return pods.byIndex(BY_CLAIM, key(namespace, claim)); }

    @Override
    public Stream<Node> allNodes() { return nodes.list(); }

    @Override
    public List<Node> controlPlaneNodes() { return nodes.byIndex(CONTROL_PLANE, CONTROL_PLANE); }

    @Override
    public Optional<NodeFence> nodeFence(String name) { return fences.get(new ResourceID(name)); }

    @Override
    public List<NodeFence> nodeFences() { return fences.list().toList(); }

    @Override
    public List<FencingMethod> fencingMethods() {
        return methods.list().filter(m -> OperatorScope.isManagedBy(operatorNamespace, m)).toList();
    }
}
