package io.quorate.port.client;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.DeleteOptionsBuilder;
import io.fabric8.kubernetes.api.model.Event;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import io.fabric8.kubernetes.api.model.ListOptionsBuilder;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.NodeStatus;
import io.fabric8.kubernetes.api.model.PersistentVolume;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodTemplate;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Status;
import io.fabric8.kubernetes.api.model.StatusDetails;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.MutatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.admissionregistration.v1.ValidatingWebhookConfiguration;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.ReplicaSet;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewBuilder;
import io.fabric8.kubernetes.api.model.authentication.TokenReviewStatus;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.policy.v1.EvictionBuilder;
import io.fabric8.kubernetes.api.model.resource.v1.DeviceClass;
import io.fabric8.kubernetes.api.model.storage.CSIDriver;
import io.fabric8.kubernetes.api.model.storage.CSINode;
import io.fabric8.kubernetes.api.model.storage.VolumeAttachment;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.dsl.base.ResourceDefinitionContext;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.Relocation;
import io.quorate.api.v1alpha1.ResourceGroup;
import io.quorate.port.AdmissionApi;
import io.quorate.port.AgentApi;
import io.quorate.port.Api;
import io.quorate.port.ApiException;
import io.quorate.port.EvictionApi;
import io.quorate.port.FencingApi;
import io.quorate.port.SecretApi;
import io.quorate.port.ValidatingWebhookApi;
import io.quorate.port.objects.ObjectTrimmer;
import io.quorate.port.objects.OperatorScope;
import io.quorate.port.objects.Unreadable;
import java.net.HttpURLConnection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Supplier;

/** A real API server. Reads carry no resourceVersion, so they are consistent. */
public final class KubernetesApi
        implements
            Api,
            FencingApi,
            AdmissionApi,
            SecretApi,
            AgentApi,
            ValidatingWebhookApi,
            EvictionApi {

    private static final String LEASES = "kube-node-lease";
    private static final long PAGE_SIZE = 250;

    private final KubernetesClient client;
    private final String operator;
    private final JsonPatches patches;

    /** @param operator the namespace of the operator that asks: it knows of no fencing methods but its own */
    public KubernetesApi(KubernetesClient client, String operator) {
        this.client = client;
        this.operator = operator;
        patches = new JsonPatches(client);
    }

    @Override
    public Optional<ResourceGroup> group(String namespace, String name) {
        return find(() -> client.resources(ResourceGroup.class).inNamespace(namespace).withName(name).get());
    }

    /** Takes the operator's finalizer off a group that is being deleted; those of others stay. */
    public void release(ResourceGroup group) {
        var meta = group.getMetadata();
        var finalizer = "/metadata/finalizers/" + meta.getFinalizers().indexOf(Names.RELEASE);
        var patch = """
                [{"op": "test", "path": "/metadata/uid", "value": "%s"},
                 {"op": "test", "path": "%s", "value": "%s"},
                 {"op": "remove", "path": "%s"}]""".formatted(meta.getUid(), finalizer, Names.RELEASE, finalizer);
        find(() -> patches.send("apis/quorate.io/v1alpha1/namespaces/" + meta.getNamespace() + "/resourcegroups/"
                + meta.getName(), patch, ResourceGroup.class));
    }

    @Override
    public Optional<ConfigMap> configMap(String namespace, String name) {
        return find(() -> client.configMaps().inNamespace(namespace).withName(name).get());
    }

    @Override
    public Optional<Node> node(String name) {
        return find(() -> client.nodes().withName(name).get());
    }

    @Override
    public List<Pod> podsOn(String node) {
        return call(() -> client.pods().inAnyNamespace().withField("spec.nodeName", node).list().getItems());
    }

    @Override
    public boolean attached(String node) {
        return call(() -> client.storage().v1().volumeAttachments().list().getItems().stream()
                .anyMatch(a -> node.equals(a.getSpec().getNodeName())));
    }

    @Override
    public void patchNode(String name, String jsonPatch) {
        call(() -> patches.send("api/v1/nodes/" + name, jsonPatch, Node.class));
    }

    @Override
    public Optional<Lease> nodeLease(String node) {
        return find(() -> client.leases().inNamespace(LEASES).withName(node).get());
    }

    @Override
    public Optional<Pod> pod(String namespace, String name) {
        return find(() -> client.pods().inNamespace(namespace).withName(name).get());
    }

    @Override
    public List<Pod> podsWithLabels(String namespace, Map<String, String> labels) {
        return call(() -> client.pods().inNamespace(namespace).withLabels(labels).list().getItems());
    }

    @Override
    public List<Pod> podsBound(String node) {
        // From the API server's cache, which knows the pods of each node: the answer costs no more than they do.
        return call(() -> client.pods().inAnyNamespace().withField("spec.nodeName", node)
                .list(new ListOptionsBuilder().withResourceVersion("0").build()).getItems());
    }

    @Override
    public Optional<PersistentVolumeClaim> persistentVolumeClaim(String namespace, String name) {
        return find(() -> client.persistentVolumeClaims().inNamespace(namespace).withName(name).get());
    }

    @Override
    public Optional<CSIDriver> csiDriver(String name) {
        return find(() -> client.storage().v1().csiDrivers().withName(name).get());
    }

    @Override
    public Optional<VolumeAttachment> volumeAttachment(String name) {
        return find(() -> client.storage().v1().volumeAttachments().withName(name).get());
    }

    @Override
    public void annotateCsiDriver(String name, String annotation, String value) {
        call(() -> client.storage().v1().csiDrivers().withName(name).patch(PatchContext.of(PatchType.JSON_MERGE),
                annotation(annotation, value)));
    }

    @Override
    public List<String> volumesInUse(String node) {
        return call(() -> Optional.ofNullable(client.nodes().withName(node).get()).map(Node::getStatus)
                .map(NodeStatus::getVolumesInUse).orElse(List.of()));
    }

    @Override
    public void replaceVolumesInUse(String node, List<String> expected, List<String> next) {
        var path = "/status/volumesInUse";
        var patch = client.getKubernetesSerialization()
                .asJson(List.of(Map.of("op", "test", "path", path, "value", expected),
                        Map.of("op", "replace", "path", path, "value", next)));
        call(() -> patches.send("api/v1/nodes/" + node + "/status", patch, Node.class));
    }

    @Override
    public void deleteVolumeAttachment(String name) {
        call(() -> client.storage().v1().volumeAttachments().withName(name).delete());
    }

    @Override
    public Optional<CSINode> csiNode(String name) {
        return find(() -> client.resources(CSINode.class).withName(name).get());
    }

    @Override
    public List<DeviceClass> deviceClasses() {
        return permitted(() -> client.resources(DeviceClass.class).list().getItems());
    }

    @Override
    public <T extends HasMetadata> Optional<T> referenced(Class<T> kind, String namespace, String name) {
        return find(() -> namespace == null
                ? client.resources(kind).withName(name).get()
                : client.resources(kind).inNamespace(namespace).withName(name).get())
                .map(ObjectTrimmer::withoutContent);
    }

    @Override
    public Optional<PersistentVolume> persistentVolume(String name) {
        return find(() -> client.persistentVolumes().withName(name).get());
    }

    @Override
    public Optional<StatefulSet> statefulSet(String namespace, String name) {
        return find(() -> client.apps().statefulSets().inNamespace(namespace).withName(name).get());
    }

    @Override
    public Optional<Deployment> deployment(String namespace, String name) {
        return find(() -> client.apps().deployments().inNamespace(namespace).withName(name).get());
    }

    @Override
    public Optional<ReplicaSet> replicaSet(String namespace, String name) {
        return find(() -> client.apps().replicaSets().inNamespace(namespace).withName(name).get());
    }

    @Override
    public List<EndpointSlice> endpointSlices(String namespace, String service) {
        return call(() -> client.discovery().v1().endpointSlices().inNamespace(namespace)
                .withLabel("kubernetes.io/service-name", service).list().getItems());
    }

    @Override
    public List<Relocation> relocations(String namespace) {
        return Unreadable.without(
                call(() -> client.resources(Relocation.class).inNamespace(namespace).list().getItems()));
    }

    @Override
    public void updateStatus(Relocation relocation) {
        call(() -> client.resource(relocation).updateStatus());
    }

    @Override
    public void delete(Relocation relocation) {
        delete(relocation, "/apis/" + relocation.getApiVersion() + "/namespaces/"
                + relocation.getMetadata().getNamespace() + "/relocations/");
    }

    @Override
    public List<NodeFence> nodeFences() {
        return Unreadable.without(call(() -> client.resources(NodeFence.class).list().getItems()));
    }

    @Override
    public List<FencingMethod> fencingMethods() {
        return Unreadable.without(call(() -> client.resources(FencingMethod.class).list().getItems())).stream()
                .filter(m -> OperatorScope.isManagedBy(operator, m)).toList();
    }

    @Override
    public NodeFence create(NodeFence fence) {
        return call(() -> client.resource(fence).create());
    }

    @Override
    public Optional<NodeFence> nodeFence(String name) {
        return find(() -> client.resources(NodeFence.class).withName(name).get())
                .filter(f -> f.getSpec() != null);
    }

    @Override
    public void updateStatus(NodeFence fence) {
        call(() -> client.resource(fence).updateStatus());
    }

    @Override
    public void delete(NodeFence fence) {
        delete(fence, "/apis/" + fence.getApiVersion() + "/nodefences/");
    }

    @Override
    public void updateStatus(FencingMethod method) {
        call(() -> client.resource(method).updateStatus());
    }

    @Override
    public Optional<PodTemplate> podTemplate(String namespace, String name) {
        return find(() -> client.resources(PodTemplate.class).inNamespace(namespace).withName(name).get());
    }

    @Override
    public List<Job> openJobs(String namespace) {
        return permitted(() -> client.batch().v1().jobs().inNamespace(namespace).withField("status.successful", "0")
                .list().getItems());
    }

    @Override
    public List<CronJob> cronJobs(String namespace) {
        return permitted(() -> client.batch().v1().cronjobs().inNamespace(namespace).list().getItems());
    }

    /** Returns an empty list if RBAC forbids the request, as the chart of an earlier version may, or if the kind is not served. */
    private static <T> List<T> permitted(Supplier<List<T>> list) {
        try {
            return call(list);
        } catch (ApiException e) {
            if (e.code() == HttpURLConnection.HTTP_FORBIDDEN || e.code() == HttpURLConnection.HTTP_NOT_FOUND) {
                return List.of();
            }
            throw e;
        }
    }

    @Override
    public Optional<Job> job(String namespace, String name) {
        return find(() -> client.batch().v1().jobs().inNamespace(namespace).withName(name).get());
    }

    @Override
    public void create(Job job) {
        call(() -> client.resource(job).create());
    }

    @Override
    public void delete(Job job) {
        delete(job, "/apis/batch/v1/namespaces/" + job.getMetadata().getNamespace() + "/jobs/");
    }

    @Override
    public void rehearse(Job job) {
        call(() -> client.resource(job).dryRun(true).create());
    }

    @Override
    public Optional<GenericKubernetesResource> object(String apiVersion, String kind, String namespace, String name) {
        return call(() -> definition(client, apiVersion, kind)).flatMap(
                c -> find(() -> client.genericKubernetesResources(c).inNamespace(namespace).withName(name).get()));
    }

    @Override
    public List<GenericKubernetesResource> objects(String apiVersion, String kind) {
        return call(() -> definition(client, apiVersion, kind)
                .map(c -> client.genericKubernetesResources(c).inAnyNamespace().list().getItems()).orElse(List.of()));
    }

    /** How objects of any kind that namespaces have are asked for; empty where there is no such kind. */
    public static Optional<ResourceDefinitionContext> definition(KubernetesClient client, String apiVersion,
            String kind) {
        return Optional.ofNullable(client.getApiResources(apiVersion)).stream().flatMap(l -> l.getResources().stream())
                .filter(r -> r.getKind().equals(kind) && r.getNamespaced() && !r.getName().contains("/")).findFirst()
                .map(r -> ResourceDefinitionContext.fromApiResource(apiVersion, r));
    }

    @Override
    public void create(GenericKubernetesResource object) {
        call(() -> client.resource(object).create());
    }

    @Override
    public void rehearse(GenericKubernetesResource object) {
        call(() -> client.resource(object).dryRun(true).create());
        call(() -> client.resource(object).dryRun(true).delete());
    }

    @Override
    public void delete(GenericKubernetesResource object) {
        call(() -> definition(client, object.getApiVersion(), object.getKind()))
                .ifPresent(d -> delete(object, "/apis/" + object.getApiVersion() + "/namespaces/"
                        + object.getMetadata().getNamespace() + "/" + d.getPlural() + "/"));
    }

    /** That very object, which may be gone, and not another one that was made under its name since. */
    private void delete(HasMetadata object, String path) {
        // For Jobs alone the API server's own choice is to leave the pods behind.
        var options = new DeleteOptionsBuilder().withNewPreconditions(null, object.getMetadata().getUid())
                .withPropagationPolicy("Background").build();
        try {
            call(() -> client.raw(path + object.getMetadata().getName(), "DELETE", options));
        } catch (ApiException e) {
            if (!e.overtaken()) {
                throw e;
            }
        }
    }

    @Override
    public ResourceGroup updateStatus(ResourceGroup group) {
        return call(() -> client.resource(group).updateStatus());
    }

    @Override
    public ConfigMap create(ConfigMap map) {
        return call(() -> client.resource(map).create());
    }

    @Override
    public ConfigMap update(ConfigMap map) {
        return call(() -> client.resource(map).update());
    }

    @Override
    public void create(Event event) {
        call(() -> client.resource(event).create());
    }

    @Override
    public Pod createDryRun(Pod pod) {
        return call(() -> client.resource(pod).dryRun(true).create());
    }

    @Override
    public Optional<Pod> patchPod(String namespace, String name, String jsonPatch) {
        return find(() -> patches.send(path(namespace, name), jsonPatch, Pod.class));
    }

    @Override
    public void patchPodStatus(String namespace, String name, String jsonPatch) {
        call(() -> patches.send(path(namespace, name) + "/status", jsonPatch, Pod.class));
    }

    private static String path(String namespace, String pod) {
        return "api/v1/namespaces/" + namespace + "/pods/" + pod;
    }

    @Override
    public List<Event> podEvents(String namespace, String uid) {
        return call(() -> client.v1().events().inNamespace(namespace).withField("involvedObject.uid", uid).list()
                .getItems());
    }

    @Override
    public List<Event> events(String namespace, String kind, String name, String reason) {
        return call(() -> client.v1().events().inNamespace(namespace).withField("involvedObject.kind", kind)
                .withField("involvedObject.name", name).withField("reason", reason).list().getItems());
    }

    private static String annotation(String name, String value) {
        return "{\"metadata\":{\"annotations\":{\"" + name + "\":\"" + value + "\"}}}";
    }

    /** By way of the status, with which nobody can change what the workload runs. */
    @Override
    public void annotate(String kind, String namespace, String name, String annotation, String value) {
        var patch = annotation(annotation, value);
        var merge = PatchContext.of(PatchType.JSON_MERGE);
        call(() -> switch (kind) {
            case "StatefulSet" -> client.apps().statefulSets().inNamespace(namespace).withName(name)
                    .subresource("status").patch(merge, patch);
            case "Deployment" -> client.apps().deployments().inNamespace(namespace).withName(name)
                    .subresource("status").patch(merge, patch);
            default -> throw new IllegalArgumentException(kind);
        });
    }

    @Override
    public Optional<Pod> deletePod(String namespace, String name, String uid, String resourceVersion,
            OptionalLong graceSeconds) {
        var options = new DeleteOptionsBuilder().withNewPreconditions(resourceVersion, uid)
                .withGracePeriodSeconds(graceSeconds.isPresent() ? graceSeconds.getAsLong() : null).build();
        var answer = call(() -> client.raw("/" + path(namespace, name), "DELETE", options));
        return client.getKubernetesSerialization().<KubernetesResource>unmarshal(answer) instanceof Pod pod
                ? Optional.of(ObjectTrimmer.trim(pod))
                : Optional.empty();
    }

    @Override
    public Optional<MutatingWebhookConfiguration> webhook(String name) {
        return find(() -> client.admissionRegistration().v1().mutatingWebhookConfigurations().withName(name).get());
    }

    @Override
    public Optional<ValidatingWebhookConfiguration> validatingWebhook(String name) {
        return find(() -> client.admissionRegistration().v1().validatingWebhookConfigurations().withName(name).get());
    }

    @Override
    public void evictDryRun(String namespace, String pod) {
        var eviction = new EvictionBuilder().withNewMetadata().withName(pod).endMetadata().build();
        call(() -> client.raw("/" + path(namespace, pod) + "/eviction?dryRun=All", "POST", eviction));
    }

    @Override
    public void update(ValidatingWebhookConfiguration webhook) { call(() -> client.resource(webhook).update()); }

    @Override
    public void update(MutatingWebhookConfiguration webhook) {
        call(() -> client.resource(webhook).update());
    }

    @Override
    public Optional<Secret> secret(String name) {
        return find(() -> client.secrets().inNamespace(operator).withName(name).get());
    }

    @Override
    public void update(Secret secret) {
        call(() -> client.resource(secret).update());
    }

    @Override
    public TokenReviewStatus review(String token, String audience) {
        return call(() -> client.tokenReviews().create(new TokenReviewBuilder().withNewSpec().withToken(token)
                .withAudiences(audience).endSpec().build()).getStatus());
    }

    @Override
    public Optional<String> tokenKeys() { return find(() -> client.raw("/openid/v1/jwks")); }

    @Override
    public Map<String, String> nodesOfPods(String serviceAccount) {
        var pods = client.pods().inNamespace(operator).withField("spec.serviceAccountName", serviceAccount);
        var nodes = new HashMap<String, String>();
        var next = new ListOptionsBuilder().withLimit(PAGE_SIZE);
        do {
            var page = call(() -> pods.list(next.build()));
            page.getItems().stream().filter(p -> !p.isMarkedForDeletion() && p.getSpec().getNodeName() != null)
                    .forEach(p -> nodes.put(p.getMetadata().getUid(), p.getSpec().getNodeName()));
            next.withContinue(page.getMetadata().getContinue());
        } while (next.hasContinue() && !next.getContinue().isEmpty());
        return Map.copyOf(nodes);
    }

    private static <T> Optional<T> find(Supplier<T> request) { return Optional.ofNullable(call(request)); }

    private static <T> T call(Supplier<T> request) {
        try {
            return ObjectTrimmer.trimResponse(request.get());
        } catch (KubernetesClientException e) {
            throw told(e);
        }
    }

    /** What the API server has said to somebody else who uses the client; empty for any other failure. */
    public static Optional<ApiException> told(Exception failure) {
        return failure instanceof KubernetesClientException e ? Optional.of(told(e)) : Optional.empty();
    }

    private static ApiException told(KubernetesClientException e) {
        var explained = Optional.ofNullable(e.getStatus()).map(Status::getDetails).map(StatusDetails::getCauses)
                .filter(causes -> !causes.isEmpty()).isPresent();
        var said = Optional.ofNullable(e.getStatus()).map(Status::getMessage)
                .or(() -> Optional.ofNullable(e.getMessage())) // A timeout in the client has no message.
                .orElseGet(() -> "The request failed: " + Objects.requireNonNullElse(e.getCause(), e));
        return new ApiException(e.getCode(), explained, said, e);
    }

    @Override
    public void updateDryRun(Pod pod) {
        call(() -> patches.send(path(pod.getMetadata().getNamespace(), pod.getMetadata().getName()) + "?dryRun=All",
                "[]", Pod.class));
    }

    @Override
    public <T extends HasMetadata> Optional<T> untrimmed(Class<T> kind, String namespace, String name) {
        try {
            return Optional.ofNullable(client.resources(kind).inNamespace(namespace).withName(name).get());
        } catch (KubernetesClientException e) {
            throw told(e);
        }
    }
}
