package io.quorate.observe.workload;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.quorate.api.v1alpha1.ObjectRefSpec;
import io.quorate.api.v1alpha1.ResourceSpec;
import io.quorate.core.state.Surroundings.Readiness;
import io.quorate.observe.policy.Expressions;
import io.quorate.port.ApiException;
import io.quorate.port.ApiReader;
import java.net.HttpURLConnection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Whether an object is ready that a group waits for and that has no pods of the group: by what most kinds have in
 * common (kstatus), a Service by its endpoints, a PersistentVolumeClaim by its phase; or by an expression of the group's.
 */
public final class ObjectReading {

    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int TOO_MANY_REQUESTS = 429;
    private static final Set<String> TRUE_IF_READY = Set.of("Ready", "Available");
    private static final Set<String> FALSE_IF_READY = Set.of("Stalled", "Reconciling");

    private final ApiReader api;
    private final Expressions expressions;

    /** @param expressions keeps the compiled readiness expressions */
    public ObjectReading(ApiReader api, Expressions expressions) {
        this.api = api;
        this.expressions = expressions;
    }

    /**
     * @param finished the Job that the record says has been ready for this resource
     * @throws Expressions.Invalid if the resource's expression cannot be compiled
     */
    public Readiness of(String namespace, ResourceSpec resource, Optional<String> finished) throws Expressions.Invalid {
        var ref = resource.ref();
        var what = ref.kind() + " " + ref.name();
        var job = Optional.of(ref.name()).filter(_ -> "batch/v1 Job".equals(ref.apiVersion() + " " + ref.kind()));
        var before = job.filter(_ -> job.equals(finished));
        try {
            var found = api.object(ref.apiVersion(), ref.kind(), namespace, ref.name());
            // A hook of Helm runs again under its name, and is deleted as soon as it has succeeded: only a failure takes back what was.
            var still = before.filter(_ -> found.filter(ObjectReading::failed).isEmpty());
            if (still.isPresent() && found.filter(o -> !o.isMarkedForDeletion()).isEmpty()) {
                return new Readiness(true, "", still);
            }
            var problem = found.isEmpty()
                    ? Optional.of("does not exist; create it")
                    : problem(namespace, resource, found.get());
            return new Readiness(problem.isEmpty(), problem.map(p -> what + " " + p).orElse(""),
                    problem.isEmpty() && !failed(found.get()) ? job : still);
        } catch (ApiException e) {
            // One object whose API fails, for example through its conversion webhook, must not block stops and failovers.
            if (e.code() == HttpURLConnection.HTTP_UNAUTHORIZED || e.code() == TOO_MANY_REQUESTS) {
                throw e;
            }
            if (e.code() != HttpURLConnection.HTTP_FORBIDDEN) {
                return new Readiness(false, what + " cannot be read: " + e.getMessage(), before);
            }
            return new Readiness(false, what + " cannot be read because Quorate lacks the permission; grant get on its"
                    + " kind in a ClusterRole labelled quorate.io/watched: \"true\"", before);
        }
    }

    private static boolean failed(GenericKubernetesResource job) {
        return conditions(job).anyMatch(c -> "Failed".equals(c.get("type")) && "True".equals(c.get("status")));
    }

    private Optional<String> problem(String namespace, ResourceSpec resource, GenericKubernetesResource object)
            throws Expressions.Invalid {
        if (object.getMetadata().getDeletionTimestamp() != null) {
            return Optional.of("is being deleted");
        }
        return resource.readiness() == null
                ? byKind(namespace, resource.ref(), object)
                : byExpression(resource.readiness().expression(), object);
    }

    private Optional<String> byExpression(String expression, GenericKubernetesResource object)
            throws Expressions.Invalid {
        try {
            return expressions.holds(expression, tree(MAPPER.valueToTree(object)))
                    ? Optional.empty()
                    : Optional.of("does not meet its readiness expression yet");
        } catch (Expressions.Unanswered e) {
            return Optional.of("does not meet its readiness expression yet: " + e.getMessage());
        }
    }

    /** As CEL knows values: its whole numbers are longs. */
    private static Object tree(JsonNode node) {
        return switch (node.getNodeType()) {
            case OBJECT -> node.properties().stream().filter(e -> !e.getValue().isNull())
                    .collect(Collectors.toMap(Map.Entry::getKey, e -> tree(e.getValue())));
            case ARRAY -> node.valueStream().filter(n -> !n.isNull()).map(ObjectReading::tree).toList();
            case BOOLEAN -> node.booleanValue();
            case NUMBER -> node.isIntegralNumber() ? (Object) node.longValue() : (Object) node.doubleValue();
            default -> node.asText();
        };
    }

    private Optional<String> byKind(String namespace, ObjectRefSpec ref, GenericKubernetesResource object) {
        return switch (ref.apiVersion() + " " + ref.kind()) {
            case "v1 Service" -> service(namespace, object);
            case "v1 PersistentVolumeClaim" -> "Bound".equals(object.get("status", "phase"))
                    ? Optional.empty()
                    : Optional.of("is not bound to a volume yet");
            default -> unobserved(object).or(() -> conditions(object).flatMap(c -> wrong(c).stream()).findFirst());
        };
    }

    private Optional<String> service(String namespace, GenericKubernetesResource service) {
        var elsewhere = "ExternalName".equals(service.get("spec", "type"));
        return elsewhere || api.endpointSlices(namespace, service.getMetadata().getName()).stream()
                .flatMap(s -> Optional.ofNullable(s.getEndpoints()).orElse(List.of()).stream())
                .anyMatch(ObjectReading::serves) ? Optional.empty() : Optional.of("has no ready endpoint");
    }

    /** Unknown is to be taken for ready, says the API. */
    private static boolean serves(Endpoint endpoint) {
        return endpoint.getConditions() == null || !Boolean.FALSE.equals(endpoint.getConditions().getReady());
    }

    private static Optional<String> unobserved(GenericKubernetesResource object) {
        return object.get("status", "observedGeneration") instanceof Number seen
                && object.getMetadata().getGeneration() != null
                && seen.longValue() < object.getMetadata().getGeneration()
                        ? Optional.of("has a change that its controller has not observed yet")
                        : Optional.empty();
    }

    private static Stream<Map<?, ?>> conditions(GenericKubernetesResource object) {
        return object.get("status", "conditions") instanceof List<?> all
                ? all.stream().<Map<?, ?>>mapMulti((one, found) -> {
                    if (one instanceof Map<?, ?> condition) {
                        found.accept(condition);
                    }
                })
                : Stream.empty();
    }

    private static Optional<String> wrong(Map<?, ?> condition) {
        var holds = "True".equals(condition.get("status"));
        var type = String.valueOf(condition.get("type"));
        return TRUE_IF_READY.contains(type) && !holds || FALSE_IF_READY.contains(type) && holds
                ? Optional.of("has the condition " + type + "=" + condition.get("status")
                        + " " + condition.get("reason"))
                : Optional.empty();
    }
}
