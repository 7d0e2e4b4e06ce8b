package io.quorate.act;

import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.Node;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.quorate.api.v1alpha1.FencingMethod;
import io.quorate.api.v1alpha1.Names;
import io.quorate.api.v1alpha1.NodeFence;
import io.quorate.api.v1alpha1.RemediationTemplateSpec;
import io.quorate.core.fence.FenceState.Answer;
import io.quorate.core.fence.FenceState.Attempt;
import io.quorate.core.reason.Reason;
import io.quorate.core.step.Refusal;
import io.quorate.observe.node.Nodes;
import io.quorate.port.ApiException;
import io.quorate.port.FencingApi;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;

/**
 * A fencing method that is another operator's: an object made of its template and named after the node; its conditions
 * are the answer. The contract is that of medik8s: the template's kind without "Template", {@code spec.template.spec}
 * as its spec, {@code Succeeded} or {@code FenceAgentActionSucceeded} as the result, deleted when the node is back.
 *
 * <p>Some operators declare the node out of service once it is off, and succeed only when no deleted pod is left there.
 * Quorate holds a group's pod until it is proven stopped, so each would wait for the other: what is declared while they
 * carry a request out is their answer.
 *
 * <p>An object that somebody else made is only read. If it was there when the attempt began, it may have begun before the
 * pods were deleted, and its success proves nothing about them: it is waited for until it is over. One that came later is
 * as good as Quorate's own. What came later is seen, not read from clocks, and forgotten with the process: then it is
 * something that was there.
 */
final class Remediation {

    private static final List<String> RESULTS = List.of("FenceAgentActionSucceeded", "Succeeded");

    /** It notes the machine when it begins, and never deletes one that is younger than the request. */
    private static final String OF_MACHINES = "MachineDeletionRemediation";
    /** By what their kinds say, nobody can know that a node has stopped. */
    private static final Map<String, String> UNPROVEN = Map.of(
            "customized-user-remediation.medik8s.io", "CustomizedUserRemediation reports no result",
            "storage-based-remediation.medik8s.io",
            "StorageBasedRemediation can report a node as fenced while it is still running");

    /**
     * What was there when an attempt was first looked at.
     *
     * @param objects uids of those that were for the node
     * @param serving whether the node was seen since, and nobody had declared it out of service
     */
    private record Before(Set<String> objects, boolean serving) {}

    private final FencingApi api;
    private final Map<String, Before> before = new ConcurrentHashMap<>();

    Remediation(FencingApi api) {
        this.api = api;
    }

    Answer answer(NodeFence fence, FencingMethod method, Attempt attempt, Optional<Node> node) {
        var found = objects(fence, method.getSpec().remediationTemplate());
        var serving = node.filter(n -> !declaredOff(n)).isPresent();
        var first = before.merge(key(fence, attempt), new Before(
                found.stream().map(o -> o.getMetadata().getUid()).collect(Collectors.toSet()), serving),
                (b, now) -> new Before(b.objects(), b.serving() || now.serving()));
        var own = found.stream().filter(o -> own(fence, attempt, o)).findFirst();
        var later = found.stream().filter(o -> madeFor(o).isEmpty())
                .filter(o -> !first.objects().contains(o.getMetadata().getUid())).findFirst();
        if (own.or(() -> later).isPresent()) {
            return answer(own.or(() -> later).get(), own.isPresent(),
                    first.serving() && !serving && node.isPresent());
        }
        return found.stream().filter(o -> inTheWay(fence, o)).findFirst()
                .map(o -> new Answer(Answer.Kind.RUNNING, named(o) + " was not created by Quorate and may have started"
                        + " before the pods were deleted; waiting for it to finish"))
                .orElse(new Answer(Answer.Kind.NONE, ""));
    }

    /** By somebody else than Quorate. */
    private static boolean declaredOff(Node node) {
        return node.getSpec().getTaints().stream()
                .anyMatch(t -> t.getKey().equals(Nodes.OUT_OF_SERVICE) && !Nodes.OWN.equals(t.getValue()));
    }

    /** @param declared whether the node was declared out of service since the attempt began */
    private static Answer answer(GenericKubernetesResource object, boolean own, boolean declared) {
        var what = named(object);
        if (succeeded(object)) {
            return new Answer(object.getKind().equals(OF_MACHINES) ? Answer.Kind.MACHINE_GONE : Answer.Kind.SUCCEEDED,
                    what);
        }
        if (silent(object)) {
            return new Answer(own ? Answer.Kind.WAITING : Answer.Kind.RUNNING,
                    what + " has no conditions yet; check that its remediation operator is running");
        }
        if (declared && "True".equals(status(object, "Processing"))) {
            return new Answer(Answer.Kind.SUCCEEDED, what + " has marked the node out of service");
        }
        return new Answer(failed(object) ? Answer.Kind.FAILED : Answer.Kind.RUNNING,
                failed(object) ? what + " has failed" : what);
    }

    /** How it stands with it then. */
    Answer begin(NodeFence fence, FencingMethod method, Attempt attempt) {
        var wanted = method.getSpec().remediationTemplate();
        var template = api.object(wanted.apiVersion(), wanted.kind(), wanted.namespace(), wanted.name());
        if (template.isEmpty()) {
            return new Answer(Answer.Kind.FAILED, missing(wanted));
        }
        var found = objects(fence, wanted);
        var earlier = found.stream().filter(o -> !own(fence, attempt, o) && !madeFor(o).isEmpty()).findFirst();
        if (earlier.isPresent()) {
            // What it has done was done before this fence's pods were deleted.
            api.delete(earlier.get());
            return new Answer(Answer.Kind.NONE, "waiting for " + named(earlier.get()) + " from an earlier attempt to"
                    + " be deleted");
        }
        if (found.stream().noneMatch(o -> inTheWay(fence, o))) {
            api.create(made(fence, key(fence, attempt), wanted, template.get()));
        }
        return new Answer(Answer.Kind.RUNNING, "");
    }

    /** Whether it is somebody else's and under way, or has the name that Quorate's would have. */
    private static boolean inTheWay(NodeFence fence, GenericKubernetesResource object) {
        return madeFor(object).isEmpty()
                && (!succeeded(object) && !failed(object)
                        || object.getMetadata().getName().equals(fence.getSpec().node()));
    }

    /** Why it could not be begun now; empty if nothing is known against it. */
    Optional<Refusal> trouble(NodeFence trial, FencingMethod method) {
        var wanted = method.getSpec().remediationTemplate();
        var template = api.object(wanted.apiVersion(), wanted.kind(), wanted.namespace(), wanted.name());
        if (template.isEmpty()) {
            return FenceActor.refuse(Reason.TemplateMissing, missing(wanted));
        }
        // Whether such objects may be read shows only when one is: there need not be any.
        objects(trial, wanted);
        api.rehearse(made(trial, "trial", wanted, template.get()));
        return Optional.empty();
    }

    /** What to know of the method, though it can be used; may be empty. */
    static String hint(FencingMethod method) {
        var group = method.getSpec().remediationTemplate().apiVersion().replaceAll("/.*", "");
        return Optional.ofNullable(UNPROVEN.get(group))
                .map(why -> why + ", so a fence waits for the node to reboot; after the timeout it falls back to the"
                        + " next method or to manual confirmation")
                .orElse("");
    }

    private static String named(GenericKubernetesResource object) {
        return object.getKind() + " " + object.getMetadata().getNamespace() + "/" + object.getMetadata().getName();
    }

    private static String missing(RemediationTemplateSpec wanted) {
        return wanted.kind() + " " + wanted.namespace() + "/" + wanted.name() + " does not exist; create it";
    }

    private static GenericKubernetesResource made(NodeFence fence, String key, RemediationTemplateSpec wanted,
            GenericKubernetesResource template) {
        var made = new GenericKubernetesResource();
        made.setApiVersion(wanted.apiVersion());
        made.setKind(wanted.remediationKind());
        made.setMetadata(new ObjectMetaBuilder().withNamespace(wanted.namespace()).withName(fence.getSpec().node())
                .addToAnnotations("remediation.medik8s.io/template-name", wanted.name())
                .addToAnnotations(Names.REMEDIATED_NODE, fence.getSpec().node()) // NodeHealthCheck then makes no other
                .addToAnnotations(Names.NODE_FENCE, key)
                .addToLabels("app.kubernetes.io/managed-by", "quorate").build());
        made.setAdditionalProperty("spec", Optional.<Object>ofNullable(template.get("spec", "template", "spec"))
                .orElse(Map.of()));
        return made;
    }

    /** The node is back, or the next method is to be tried: the other operator undoes what it did. */
    void end(NodeFence fence, FencingMethod method, Attempt attempt) {
        before.remove(key(fence, attempt));
        objects(fence, method.getSpec().remediationTemplate()).stream().filter(o -> own(fence, attempt, o))
                .forEach(api::delete);
    }

    private static String key(NodeFence fence, Attempt attempt) {
        return fence.getMetadata().getUid() + " " + attempt.method() + " " + attempt.number();
    }

    /** Those for the node, of any name and namespace; where they may not be listed, the one that has its name. */
    private List<GenericKubernetesResource> objects(NodeFence fence, RemediationTemplateSpec template) {
        var node = fence.getSpec().node();
        try {
            return api.objects(template.apiVersion(), template.remediationKind()).stream()
                    .filter(o -> node.equals(annotations(o).getOrDefault(Names.REMEDIATED_NODE,
                            o.getMetadata().getName())))
                    .toList();
        } catch (ApiException e) {
            if (e.code() != HttpURLConnection.HTTP_FORBIDDEN) {
                throw e;
            }
            return api.object(template.apiVersion(), template.remediationKind(), template.namespace(), node).stream()
                    .toList();
        }
    }

    private static boolean own(NodeFence fence, Attempt attempt, GenericKubernetesResource object) {
        return key(fence, attempt).equals(madeFor(object));
    }

    private static String madeFor(GenericKubernetesResource object) {
        return annotations(object).getOrDefault(Names.NODE_FENCE, "");
    }

    private static Map<String, String> annotations(GenericKubernetesResource object) {
        return Optional.ofNullable(object.getMetadata().getAnnotations()).orElse(Map.of());
    }

    private static boolean succeeded(GenericKubernetesResource object) {
        return RESULTS.stream().anyMatch(type -> "True".equals(status(object, type)));
    }

    /** While it is processed, it may succeed yet. */
    private static boolean failed(GenericKubernetesResource object) {
        return RESULTS.stream().anyMatch(type -> "False".equals(status(object, type)))
                && !"True".equals(status(object, "Processing"));
    }

    private static boolean silent(GenericKubernetesResource object) {
        return !(object.get("status", "conditions") instanceof List<?> conditions) || conditions.isEmpty();
    }

    private static String status(GenericKubernetesResource object, String type) {
        return object.get("status", "conditions") instanceof List<?> conditions
                ? conditions.stream().filter(c -> c instanceof Map<?, ?> m && type.equals(m.get("type")))
                        .map(c -> String.valueOf(((Map<?, ?>) c).get("status"))).findFirst().orElse("")
                : "";
    }
}
